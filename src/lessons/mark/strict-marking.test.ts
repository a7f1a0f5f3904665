// @module-tag slow

import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import type { SimulatedCluster } from '../../engine/cluster.ts';
import { sampleInCi } from '../../engine/testing/effort.ts';
import { filled, type Step } from '../../model/steps/steps.ts';
import { History } from '../../runs/history/history.ts';
import { Performer, stepHostOf } from '../../runs/steps/performer.ts';
import { Watch } from '../../runs/steps/watch.ts';
import type { StopData } from '../format/calls.ts';
import type { Lesson } from '../format/lesson.ts';
import { filesAt } from '../format/stop-files.ts';
import { variablesOf } from '../format/variation.ts';
import { gradeOf } from '../grade/grade.ts';
import { Student } from '../grade/test-student.ts';
import { lessonOf } from '../homework/test-example.ts';
import { enter } from '../play/stops.ts';
import { reportOn, reportOnGoal } from '../play/task-calls.ts';
import { clusterFor } from '../prove/proof.ts';
import { judgeExam } from './exams.ts';
import { streakOf } from './goals.ts';
import { solveTasks } from './tasks.ts';
import { playAttempt } from './test-attempt.ts';

type Entered = readonly [SimulatedCluster, StopData];

const builtIn = (name: string): Lesson => lessonOf(readFileSync(`src/lessons/course/${name}.yaml`, 'utf8'));
const lessonWith = (stop: object, format = 2): Lesson =>
  lessonOf(
    JSON.stringify({
      lesson: format,
      title: 'Lab',
      cluster: { workers: 2 },
      stops: [{ name: 'One', ...stop }],
    }),
  );

function entered(lesson: Lesson, index = 0): Entered {
  const host = stepHostOf(clusterFor(lesson));
  let names = variablesOf(lesson, 1);
  for (const [i, stop] of lesson.stops.entries()) {
    const files = filesAt(lesson, i);
    names = enter(host, { stop, files, names }).names;
    if (i === index) return [host.cluster, { stop, files, names }];
    solveTasks(host, new Watch(host.cluster), filled(stop.tasks ?? [], names));
  }
  throw new Error('There is no such stop.');
}

function outcomeOf(stop: Entered, ...steps: Step[]): string {
  const { passes, marks } = playAttempt(...stop, steps, 90_000);
  return passes ? 'passes' : (marks.find(({ failure }) => failure)?.failure?.why ?? 'open');
}

function typeIn(history: History, line: string): void {
  history.advanceTo(history.cluster.now + 1_000);
  history.input({ act: 'type', terminal: '1', text: `${line}\n` }, () => {});
  history.advanceTo(history.cluster.now + 40_000);
}

describe('a fix must last', () => {
  const ONE_POD = 'kubectl set image $(kubectl get pods -o name | head -1) $program=$program:$good';
  const prepare = ['kubectl create deployment api --image=nginx:nope'];
  const until = { pods: 'app=api', are: 'ready' };
  const solution = ['kubectl set image deployment api nginx=nginx:1.27'];
  const task = { text: 'Repair api.', until, solution };
  const BY_HAND = 'kubectl set image pods -l app=api nginx=nginx:1.27';

  it('in a goal', { tags: 'long' }, () => {
    const lesson = builtIn('challenges/friday-release');
    const stops = lesson.stops.map((stop) => ({ ...stop, goal: stop.goal && { ...stop.goal, also: undefined } }));
    const friday = entered({ ...lesson, stops });
    expect(outcomeOf(friday, 'kubectl run spare --image=nginx -l app=$app')).toBe('relapse');
    expect(outcomeOf(friday, 'kubectl delete deployment $app', 'kubectl create deployment $app --image=nginx')).toBe(
      'passes',
    );
    const [start, stopData] = friday;
    const history = new History(start.fork(), () => 0);
    const report = () => reportOnGoal(history, stopData, start.now);
    typeIn(history, filled(ONE_POD, stopData.names));
    expect(report()).toMatchObject({ isMet: false, failure: { why: 'relapse', isShown: true } });
    typeIn(history, 'kubectl get pods');
    expect(report().failure?.why).toBe('relapse');
    expect(new Watch(history.cluster).count({ load: 'failing' })).toBe(100);
    typeIn(history, filled('kubectl rollout undo deployment $app', stopData.names));
    expect(report().isMet).toBe(true);
  });

  it('in a task, if the file asks for that', () => {
    expect(outcomeOf(entered(lessonWith({ prepare, tasks: [task] })), BY_HAND)).toBe('relapse');
    expect(outcomeOf(entered(lessonWith({ prepare, tasks: [{ ...task, lasts: false }] })), BY_HAND)).toBe('passes');
    for (const other of [{ solution: [BY_HAND] }])
      expect(outcomeOf(entered(lessonWith({ prepare, tasks: [{ ...task, ...other }] })), BY_HAND)).toBe('passes');
  });

  it('in a pod that makes calls of its own', { tags: 'long' }, () => {
    const calling = [
      'kubectl create deployment web --image=nginx:1.27; kubectl expose deployment web --port=80',
      `kubectl create deployment api --image=busybox:1.36 -- sh -c 'while true; do wget -qO- web; sleep 2; done'`,
      'sleep 15',
    ];
    const labelling = {
      text: 'Label the pods of api.',
      until: { pods: 'app=api,tier=back', are: 'ready' },
      solution: [`kubectl patch deployment api -p '{"spec":{"template":{"metadata":{"labels":{"tier":"back"}}}}}'`],
    };
    const stop = entered(lessonWith({ prepare: calling, tasks: [labelling] }));
    expect(outcomeOf(stop, 'kubectl label pods -l app=api tier=back')).toBe('relapse');
  });

  it('and the reader is not blamed for the pods that were deleted to show that', { tags: 'long' }, () => {
    const always = [{ holds: { pods: 'app=api', are: 'old' }, broken: 'You have deleted the pod.' }];
    const tasks = [{ ...task, always, lasts: true }];
    const [start, stopData] = entered(lessonWith({ prepare: [...prepare, 'sleep 5'], tasks }));
    const history = new History(start.fork(), () => 0);
    for (const line of [BY_HAND, 'kubectl get pods']) {
      typeIn(history, line);
      const { marks } = reportOn(history, { stopData, since: start.now, marks: [] });
      expect(marks[0]?.failure).toMatchObject({ why: 'relapse', isShown: true });
    }
    expect(new Watch(history.cluster).holds({ pods: 'app=api', are: 'ready' })).toBe(false);
  });

  it('in an exam', () => {
    const checks = [
      { text: 'It runs.', until },
      { text: 'It exists.', until: { objects: 'Deployment/api' } },
    ];
    const tasks = [{ title: 'api', text: task.text, domain: 'cka/workloads', points: 2, prepare, checks, solution }];
    const exam = entered(lessonWith({ exam: { minutes: 5, pass: 50, tasks } }));
    expect(judgeExam(playAttempt(...exam, [BY_HAND]).cluster, exam[1], exam[0])).toMatchObject({
      marks: [[false, true]],
      failures: [{ why: 'relapse' }],
    });
    expect(outcomeOf(exam, ...solution)).toBe('passes');
  });
});

describe('the whole attempt counts', () => {
  const drain = (node: string): string => `kubectl drain ${node} --ignore-daemonsets`;

  it('a budget after the drain comes too late', () => {
    const stop = entered(builtIn('advanced/drains'), 2);
    expect(outcomeOf(stop, drain('kind-worker2'), 'kubectl apply -f budget.yaml')).toBe('broken');
    expect(outcomeOf(stop, 'kubectl apply -f budget.yaml', drain('kind-worker2'))).toBe('passes');
  });

  it('a gap that nobody has looked at is found, and a rewind forgets it', { tags: 'long' }, () => {
    const stop = entered(builtIn('advanced/drains'), 4);
    expect(outcomeOf(stop, 'kubectl cordon kind-worker', 'kubectl rollout restart deployment shop')).toBe('passes');
    const [start, stopData] = stop;
    const history = new History(start.fork(), () => 0);
    const mark = () => reportOn(history, { stopData, since: start.now, marks: [] }).marks[0];
    typeIn(history, 'kubectl cordon kind-worker; kubectl delete pods --all; kubectl scale deploy shop --replicas=4');
    expect(mark()?.failure?.why).toBe('broken');
    history.seek(start.now);
    expect(mark()).toEqual({ isDone: false });
  });

  it('a task that was done too early has to be done again', { tags: 'long' }, () => {
    const stop = entered(builtIn('basics/volumes'), 3);
    const [edit = [], claim = [], save = [], replace = []] =
      stop[1].stop.tasks?.map(({ solution }) => [...solution, 'sleep 20']) ?? [];
    expect(outcomeOf(stop, ...edit, ...claim, ...replace, ...save)).toBe('early');
    expect(outcomeOf(stop, ...edit, ...claim, ...replace, ...save, ...replace)).toBe('passes');
  });

  it('an invariant cannot send test requests', () => {
    const always = [{ holds: { reaches: 'Service/default/web' }, broken: 'It was down.' }];
    expect(() => lessonWith({ tasks: [{ text: 'Do.', until: { pods: 'all' }, solution: ['ls'], always }] })).toThrow(
      /every change/,
    );
  });
});

it.each(
  sampleInCi(
    [
      {
        text: 'Give api a Service that answers on port 80.',
        until: { reaches: 'Service/default/api', from: 'kind-worker' },
        solution: ['kubectl expose deployment api --port=80'],
        lazy: 'kubectl expose deployment api --port=8080 --target-port=80',
        unusual: 'kubectl create service nodeport api --tcp=81:81,80:80',
      },
      {
        text: 'Empty kind-worker2, so that no new pods land there.',
        until: [
          { objects: 'Node/kind-worker2', where: { 'spec.unschedulable': true } },
          { pods: 'app=api', node: 'kind-worker2', count: 0 },
          { pods: 'app=api', are: 'ready', count: 3 },
          { stoppedApps: 'all', count: 0 },
        ],
        solution: ['kubectl drain kind-worker2 --ignore-daemonsets'],
        lazy: 'kubectl cordon kind-worker2; kubectl delete pods -l app=api',
        unusual: 'kubectl taint node kind-worker2 disk=new:NoExecute',
      },
      {
        text: 'Create web with nginx:1.28.',
        until: {
          objects: 'Deployment/web',
          where: { 'status.readyReplicas': 1, 'spec.template.spec.containers.0.image': 'nginx:1.28' },
        },
        solution: ['kubectl create deployment web --image=nginx:1.28'],
        lazy: 'kubectl create deploy web --image=nginx:1.27; sleep 9; kubectl rollout pause deploy web; kubectl set image deploy web nginx=nginx:1.28',
        unusual: 'kubectl create deploy web --image=nginx:1.28; sleep 1; kubectl rollout pause deploy web',
      },
    ],
    1,
  ),
)('homework of format 1 is marked as its text means it: $text', ({ lazy, unusual, ...task }) => {
  const earns = (line: string): boolean | undefined => {
    const lesson = lessonWith(
      { prepare: ['kubectl create deployment api --image=nginx:1.27 --replicas=3'], tasks: [task] },
      1,
    );
    return gradeOf({ lesson, work: new Student(lesson).type(line, 20).handIn() }).done[0];
  };
  expect([earns(lazy), earns(unusual)]).toEqual([false, true]);
});

it('each way inside `any` is as strict as it would be alone', () => {
  const image = { objects: 'Deployment/web', where: { 'spec.template.spec.containers.0.image': 'nginx:1.28' } };
  const task = { text: 'Update web.', solution: ['kubectl set image deploy/web nginx=nginx:1.28'] };
  const prepare = ['kubectl create deployment web --image=nginx:1.27'];
  const tasks = [{ ...task, until: { any: [{ output: 'is up to date' }, [image]] } }];
  const stop = entered(lessonWith({ prepare, tasks }));
  expect(outcomeOf(stop, 'echo is up to date')).not.toBe('passes');
  expect(outcomeOf(stop, 'sleep 9; kubectl rollout pause deploy/web', ...task.solution)).not.toBe('passes');
  expect(outcomeOf(stop, ...task.solution)).toBe('passes');
});

it('a refused goal gives the reason that fits, if it has one', () => {
  const [start, stopData] = entered(builtIn('challenges/missing-piece'));
  const streakAfter = (...steps: Step[]) => {
    const performer = new Performer(stepHostOf(start.fork()), {});
    performer.inTurn(filled(steps, stopData.names), 'test');
    performer.pass(90_000);
    return streakOf(performer.watch.cluster, stopData, start);
  };
  const fewer = streakAfter(...(stopData.stop.goal?.solution ?? []), 'kubectl scale deployment $app --replicas=1');
  expect(fewer).toMatchObject({ lacksRest: true, isAside: true, shortfall: { why: 'replicas', found: '1' } });
  expect(streakAfter('kubectl set env deployment/$app $variable=other')).toEqual({
    seconds: 0,
    lacksRest: true,
    isMet: false,
  });
});
