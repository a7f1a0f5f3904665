// @module-tag slow
// @module-tag first

import { load } from 'js-yaml';
import { expect, it } from 'vitest';
import { lessonAt } from '../../../scripts/texts/lesson-files.ts';
import { loadAllParts } from '../../engine/parts.ts';
import type { Lesson } from '../format/lesson.ts';
import { gradeOf } from '../grade/grade.ts';
import { Student } from '../grade/test-student.ts';
import { homeworkOf } from '../homework/homework.ts';
import { lessonOf } from '../homework/test-example.ts';
import { reviewOf } from './review.ts';

loadAllParts();

function doubtsIn(stops: readonly object[], isHomework = false): string[] {
  const lesson = lessonOf(JSON.stringify({ lesson: 2, title: 'Lab', cluster: { workers: 2 }, stops }));
  const { doubts, end } = reviewOf({ lesson, isHomework });
  expect(end).toBeUndefined();
  return doubts.map(({ kind, stop, path }) => `${kind} ${stop} ${path}`);
}

const CREATE = 'kubectl create deployment web --image=nginx:1.27 --replicas=3';
const deploy = { text: 'Deploy.', until: { pods: 'app=web', are: 'ready', count: 3 }, solution: [CREATE] };
const cordoned = { objects: 'Node/kind-worker', where: { 'spec.unschedulable': true } };
const drained = { ran: 'kubectl drain kind-worker', strict: true };
const drain = {
  text: 'Drain.',
  until: [cordoned, { pods: 'app=web', node: 'kind-worker', count: 0 }],
  solution: ['kubectl drain kind-worker --ignore-daemonsets'],
};

it('an answer that a restarted scheduler makes false is found, unless it stays down or the moment is meant', () => {
  const stop = (fault: object, answer: object = {}) => ({
    name: 'No scheduler',
    prepare: [{ break: { kind: 'component-crash', target: 'scheduler', ...fault } }],
    question: {
      ask: 'Well?',
      answers: [
        { text: 'Pending', right: true, happens: { pods: 'app=web', are: 'unplaced', count: 3 }, ...answer },
        { text: 'None', reply: 'No.', happens: { pods: 'app=web', count: 0 } },
      ],
    },
    do: [CREATE],
    until: { pods: 'app=web', count: 3 },
  });
  expect(doubtsIn([stop({ stay: true, forMs: 50_000 })])).toEqual(['passing 0 question.answers[0].happens']);
  expect(doubtsIn([stop({ stay: true, forMs: 50_000 }, { momentary: true })])).toEqual([]);
  expect(doubtsIn([stop({ stay: true })])).toEqual([]);
});

it('a task that is easier without the one before it is found, also across the stops of homework', {
  tags: 'long',
}, () => {
  expect(doubtsIn([{ name: 'Both', tasks: [deploy, drain] }])).toEqual(['out-of-order 0 tasks[1].until']);
  expect(doubtsIn([{ name: 'Both', tasks: [deploy, { ...drain, afterPrevious: true }] }])).toEqual([]);
  const steps = [deploy, drain].map((task) => ({ name: task.text, tasks: [task] }));
  expect(doubtsIn(steps)).toEqual([]);
  expect(doubtsIn(steps, true)).toEqual(['wrong-work 1 tasks[0].until', 'skipped 1 tasks[0].until']);
});

it('a task that is passed by a part of its solution, or by waiting, is found', () => {
  const exposed = { ...deploy, solution: [`${CREATE} && kubectl expose deployment web --port=80`] };
  const started = { ...deploy, until: { objects: 'Deployment/web' } };
  const waited = { ...deploy, afterPrevious: true, solution: ['kubectl rollout restart deployment web'] };
  expect(doubtsIn([{ name: 'Part', tasks: [exposed, { ...drain, until: cordoned }] }])).toEqual([
    'partial 0 tasks[0].until',
    'wrong-work 0 tasks[1].until',
  ]);
  expect(doubtsIn([{ name: 'Wait', tasks: [started, waited] }])).toEqual(['idle 0 tasks[1].until']);
});

it('homework that wrong work passes gets conditions that catch it, whatever names a student has', {
  tags: 'long',
}, () => {
  const written = (until: readonly string[]): string => `lesson: 2
title: Loose
cluster: { workers: 2 }
vary: { app: [web, shop] }
files: { service.yaml: '{ apiVersion: v1, kind: Service, metadata: { name: door }, spec: { ports: [{ port: 80, targetPort: 8080 }] } }' }
stops:
  - name: Deploy
    tasks:
      - text: Run three replicas of nginx:1.27, named $app.
        until: ${until[0]}
        solution: [kubectl create deployment $app --image=nginx:1.27 --replicas=3]
      - { text: Create the Service door on port 80., until: ${until[1]}, solution: [kubectl apply -f service.yaml] }
  - name: Drain
    prepare: [kubectl create deployment cart --image=nginx:1.27 --replicas=2]
    tasks:
      - { text: Move cart away., until: ${until[2]}, solution: [kubectl drain kind-worker --ignore-daemonsets] }
`;
  const doubtsOf = (until: readonly string[]) => reviewOf({ lesson: lessonOf(written(until)), isHomework: true });
  const { doubts } = doubtsOf([
    '{ pods: app=$app, are: ready }',
    '{ objects: Service/door }',
    '{ pods: app=cart, node: kind-worker, count: 0 }',
  ]);
  // The task does not name the target port, so any will do.
  expect(doubts.map(({ passedBy }) => passedBy?.map(({ what, wrong }) => wrong || what))).toEqual([
    ['httpd:2.4', '2', 'kubectl rollout pause deployment/web'],
    ['81'],
    ['kubectl delete deployment/cart', 'kubectl delete deployment/web'],
  ]);
  expect(doubts[0]?.tighter).toContain('objects: Deployment/$app');
  const suggested = doubts.map(({ tighter, additions = [] }) => [tighter, ...additions].join(', '));
  expect(doubtsOf(suggested)).toEqual({ doubts: [] });
});

it('a Service that never answers, a cordon and a grant of everything get conditions that catch them', {
  tags: 'long',
}, () => {
  const tasks = [
    { text: 'Expose.', until: { objects: 'Service/web' }, solution: ['kubectl expose deployment web --port=80'] },
    { ...drain, until: cordoned },
    {
      text: 'Allow.',
      until: { can: 'list pods', as: 'ada' },
      solution: ['kubectl create rolebinding ada --clusterrole=view --user=ada'],
    },
  ];
  const stops = [{ name: 'All', prepare: [CREATE], tasks }];
  const lesson = lessonOf(JSON.stringify({ lesson: 2, title: 'Lab', cluster: { workers: 2 }, stops }));
  expect(reviewOf({ lesson, isHomework: true }).doubts.map(({ tighter }) => tighter)).toEqual([
    expect.stringContaining('{ reaches: Service/default/web, from: kind-control-plane }'),
    expect.stringContaining(
      '{ pods: app=web, node: kind-worker, count: 0 }, { pods: app=web, are: ready }, { ran: "kubectl drain kind-worker"',
    ),
    expect.stringContaining('{ can: "delete secrets", as: ada, count: 0 }'),
  ]);
});

it('a suggested condition keeps the variables of earlier stops, and is accepted', { tags: 'long' }, () => {
  const doubtsOf = (until: string) => {
    const lesson = lessonOf(`lesson: 2
title: Lab
cluster: { workers: 2 }
vary: { app: [blog, wiki], size: [3, 4] }
stops:
  - name: Deploy
    tasks:
      - text: Deploy it.
        until: { pods: app=$app, are: ready, count: $size }
        solution: [kubectl create deployment $app --image=nginx --replicas=$size]
  - name: Drain
    tasks:
      - text: Drain a node, and keep $size pods of $app from step 1 running.
        until: ${until}
        solution: ${JSON.stringify(drain.solution)}`);
    return reviewOf({ lesson, isHomework: true }).doubts;
  };
  const tighter = doubtsOf(JSON.stringify(cordoned))[0]?.tighter ?? '';
  expect(tighter).toContain('{ pods: app=$app, are: ready, count: $size }');
  expect(doubtsOf(tighter)).toEqual([]);
});

it('a task is not made to depend on earlier work that it does not name, and one that does is found', {
  tags: 'long',
}, () => {
  const stops = (until: object) => [
    { name: 'Deploy', tasks: [deploy] },
    { name: 'Drain', prepare: [CREATE.replace('web', 'api')], tasks: [{ ...drain, until }] },
  ];
  const lesson = lessonOf(JSON.stringify({ lesson: 2, title: 'Lab', cluster: { workers: 2 }, stops: stops(cordoned) }));
  const tighter = reviewOf({ lesson, isHomework: true }).doubts[0]?.tighter;
  expect(tighter).toContain('app=api');
  expect(tighter).not.toContain('app=web');
  const empty = { pods: 'all', are: 'evictable', namespace: '*', node: 'kind-worker', count: 0 };
  expect(load(tighter ?? '')).toContainEqual(empty);
  const running = [empty, { pods: 'app=web', are: 'ready' }, { stoppedApps: 'all', count: 0 }];
  expect(doubtsIn(stops([...drain.until, ...running, drained]), true)).toEqual(['dependent 1 tasks[0].until']);
});

it('a number of pods is not asked for twice, and a drain cannot be done by hand', { tags: 'long' }, () => {
  const doubtsOf = (until: unknown) => {
    const stops = [{ name: 'Both', tasks: [deploy, { ...drain, until }] }];
    const lesson = lessonOf(JSON.stringify({ lesson: 2, title: 'Lab', cluster: { workers: 2 }, stops }));
    return reviewOf({ lesson, isHomework: true }).doubts;
  };
  const until = load(doubtsOf([...drain.until, deploy.until])[0]?.tighter ?? '');
  expect(until).toEqual([...drain.until, { pods: 'app=web', are: 'ready' }, drained]);
  expect(doubtsOf(until)).toEqual([]);
});

it('the condition that is suggested for a drain holds against a dry run and against removing the app first', {
  tags: 'long',
}, () => {
  const lessonWith = (until: unknown) => {
    const stops = [deploy, { ...drain, until }].map((task) => ({ name: task.text, tasks: [task] }));
    return lessonOf(JSON.stringify({ lesson: 2, title: 'Lab', cluster: { workers: 2 }, stops }));
  };
  const [doubt] = reviewOf({ lesson: lessonWith([cordoned, drained]), isHomework: true }).doubts;
  expect(doubt?.passedBy?.map(({ what }) => what)).toEqual(['cordoned', 'deleted']);
  const lesson = lessonWith(load(doubt?.tighter ?? ''));
  expect(reviewOf({ lesson, isHomework: true })).toEqual({ doubts: [] });
  const isDrainedBy = (line: string, first = CREATE) =>
    gradeOf({ lesson, work: new Student(lesson).type(first).next().type(line, 30).handIn() }).done[1];
  const [solution = ''] = drain.solution;
  expect(isDrainedBy(solution)).toBe(true);
  expect(isDrainedBy(solution, 'ls')).toBe(true);
  expect(isDrainedBy(`kubectl cordon kind-worker; kubectl delete pods --all; ${solution} --dry-run=client`)).toBe(
    false,
  );
  expect(isDrainedBy(`kubectl delete deployment web; ${solution}`)).toBe(false);
  expect(isDrainedBy(`kubectl scale deployment web --replicas=0; ${solution}`)).toBe(false);
});

it('no dry run passes a task that looks only at the terminal, and a task is made to ask for the app that it is about', {
  tags: 'long',
}, () => {
  const tasks = [
    { text: 'Scale.', until: { output: 'web scaled' }, solution: ['kubectl scale deployment web --replicas=2'] },
    { text: 'Store.', until: { output: 'configmap/a' }, solution: ['kubectl create configmap a -o name'] },
    {
      text: 'Bind.',
      until: { output: 'clusterrole' },
      solution: ['kubectl create clusterrole a --verb=get --resource=pods -o name'],
    },
    {
      text: 'Label.',
      until: { objects: 'Deployment/web', where: { 'metadata.labels.a': 'b' } },
      solution: ['kubectl label deployment web a=b'],
    },
  ];
  const stops = [{ name: 'All', prepare: [CREATE, { wait: deploy.until }], tasks }];
  const lesson = lessonOf(JSON.stringify({ lesson: 2, title: 'Lab', cluster: { workers: 2 }, stops }));
  expect(reviewOf({ lesson, isHomework: true }).doubts.map(({ kind, tighter }) => tighter ?? kind)).toEqual([
    expect.stringContaining('output: "web scaled" }, { pods: app=web, are: ready }'),
    '[{ objects: Deployment/web, where: { metadata.labels.a: b } }, { pods: app=web, are: ready }]',
  ]);
});

it('a solution may look into a container', () => {
  const solution = ['kubectl exec deploy/web -- ls /', 'kubectl delete deploy/web'];
  const task = { text: 'Delete.', until: { objects: 'Deployment/web', count: 0 }, solution };
  expect(doubtsIn([{ name: 'Look', prepare: [CREATE, { wait: deploy.until }], tasks: [task] }])).toEqual([]);
});

it('our own lab is fair', { tags: 'long' }, () => {
  const lesson = lessonAt('src/lessons/course/lectures/architecture-lab.yaml');
  expect(reviewOf({ lesson, isHomework: true })).toEqual({ doubts: [] });
});

it('our lab gives no points for a forged status, or for labelling each node in turn', { tags: 'long' }, () => {
  const lab = lessonAt('src/lessons/course/lectures/architecture-lab.yaml');
  const stops = lab.stops.filter(({ name }) => name === 'First repair');
  const lesson = { ...lab, stops, vary: { ...lab.vary, node: ['kind-worker2'] } };
  const doneBy = (...lines: string[]) =>
    gradeOf({ lesson, work: lines.reduce((one, line) => one.type(line), new Student(lesson)).handIn() }).done;
  const ready = `--subresource=status -p '{"status":{"conditions":[{"type":"Ready","status":"True"}]}}'`;
  const forge = `for one in node/kind-worker2 $(kubectl get pods -o name); do kubectl patch $one ${ready}; done`;
  const label = (node: string): string => `kubectl label node ${node} fault=found`;
  const repair = 'ssh kind-worker2 systemctl start kubelet';
  const guesses = [label('kind-worker'), 'kubectl label node kind-worker fault-', label('kind-worker2')];
  expect(doneBy(forge, ...guesses)).toEqual([false, false]);
  expect(doneBy(repair, guesses.join('; '))).toEqual([true, false]);
  expect(doneBy(label('mistyped'), label('kind-worker2'), repair)).toEqual([true, true]);
});

it('a task is doubted if its text asks for another number than its condition', () => {
  expect(doubtsIn([{ name: 'Run', tasks: [{ ...deploy, text: 'Run 4 replicas.' }] }])).toEqual([
    'misnamed 0 tasks[0].text',
  ]);
});

it('a repair has to require the stopped component, which its picture does not give away', { tags: 'long' }, () => {
  const manifest = '/etc/kubernetes/manifests/kube-scheduler.yaml';
  const lessonWith = (until: unknown) => {
    const prepare = [`ssh kind-control-plane mv ${manifest} /root/x`, 'sleep 5', CREATE];
    const tasks = [{ text: 'Repair web.', until, solution: [`ssh kind-control-plane mv /root/x ${manifest}`] }];
    return lessonOf(
      JSON.stringify({ lesson: 2, title: 'Lab', cluster: { workers: 1 }, stops: [{ name: 'Repair', prepare, tasks }] }),
    );
  };
  const tighter = reviewOf({ lesson: lessonWith(deploy.until), isHomework: true }).doubts[0]?.tighter ?? '';
  expect(tighter).toContain('{ running: scheduler }');
  const lesson = lessonWith(load(tighter));
  expect(reviewOf({ lesson, isHomework: true }).doubts).toEqual([]);
  expect(homeworkOf(lesson).lesson.stops[0]?.show).toEqual(['workers', 'services']);
});

it('a file that a task names and that students do not get is found', () => {
  const task = {
    text: 'Apply menu.yaml.',
    until: { objects: 'ConfigMap/menu' },
    solution: ['kubectl apply -f menu.yaml'],
  };
  const files = { 'menu.yaml': '{ apiVersion: v1, kind: ConfigMap, metadata: { name: menu } }' };
  const unlistedIn = (stop: object): unknown[] => {
    const lesson: Lesson = { lesson: 2, title: 'Menu', files, stops: [{ name: 'Menu', tasks: [task], ...stop }] };
    const { doubts } = reviewOf({ lesson, isHomework: true, triesFixes: false });
    return doubts.filter(({ kind }) => kind === 'unlisted').map(({ part }) => part);
  };
  expect([unlistedIn({}), unlistedIn({ files: ['menu.yaml'] })]).toEqual([['menu.yaml'], []]);
});
