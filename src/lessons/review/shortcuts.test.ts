// @module-tag slow

import { load } from 'js-yaml';
import { expect, it } from 'vitest';
import { loadAllParts } from '../../engine/parts.ts';
import { sampleInCi } from '../../engine/testing/effort.ts';
import type { Doubt } from '../format/calls.ts';
import type { Lesson } from '../format/lesson.ts';
import { gradeOf } from '../grade/grade.ts';
import { Student } from '../grade/test-student.ts';
import { lessonOf } from '../homework/test-example.ts';
import { reviewOf } from './review.ts';

loadAllParts();

const lessonWith = (...stops: object[]): Lesson =>
  lessonOf(JSON.stringify({ lesson: 2, title: 'Lab', cluster: { workers: 1 }, stops }));
const doubtsIn = (lesson: Lesson): readonly Doubt[] => reviewOf({ lesson, isHomework: true }).doubts;
const earns = (lesson: Lesson, line: string): boolean | undefined =>
  gradeOf({ lesson, work: new Student(lesson).type(line).handIn() }).done[0];

const CREATE = 'kubectl create deployment api --image=nginx:1.27';

it.each(
  sampleInCi(
    [
      {
        text: 'Fix api.',
        prepare: 'kubectl create deployment api --image=nginx:no-such-tag',
        until: { pods: 'app=api', are: 'ready' },
        solution: 'kubectl set image deployment api nginx=nginx:1.27',
        honest: 'kubectl set image deployment api nginx=nginx:1.28',
        lazy: 'kubectl run x --image=nginx -l app=api',
      },
      {
        text: 'Give api a memory limit of 128Mi.',
        prepare: CREATE,
        until: { succeeds: 'kubectl get deployment api -o yaml', contains: 'memory: 128Mi' },
        solution: 'kubectl set resources deployment api --limits=memory=128Mi',
        honest: 'kubectl set resources deployment api --limits=cpu=1,memory=128Mi',
        lazy: 'kubectl set resources deployment api --requests=memory=128Mi',
      },
      {
        text: 'Repair api without deleting the Deployment.',
        prepare: 'kubectl create deployment api --image=nginx:no-such-tag',
        until: { objects: 'Deployment/api', where: { 'status.readyReplicas': 1 } },
        solution: 'kubectl set image deployment api nginx=nginx:1.27',
        honest: 'kubectl set image deployment api nginx=nginx:1.28',
        lazy: `kubectl delete deployment api; ${CREATE}`,
      },
      {
        text: 'Fix the pod.',
        prepare: 'kubectl run solo --image=nginx:no-such-tag',
        until: { pods: 'all', are: 'unready', count: 0 },
        solution: 'kubectl set image pod solo solo=nginx:1.27',
        honest: 'kubectl delete pod solo; kubectl run solo --image=nginx',
        lazy: 'kubectl delete pod solo',
      },
      {
        text: 'Repair api.',
        prepare: 'kubectl create deployment api --image=nginx:no-such-tag',
        until: { objects: 'Deployment/api', where: { 'status.readyReplicas': 1 } },
        solution: 'kubectl set image deployment api nginx=nginx:1.27',
        honest: 'kubectl set image deployment api nginx=nginx:1.28',
        lazy: 'kubectl set image deployment api nginx=httpd',
      },
      {
        text: 'Finish the rollout of api, keeping a CPU request.',
        prepare: `${CREATE}; sleep 10; kubectl set resources deployment api --requests=cpu=64`,
        until: {
          objects: 'Deployment/api',
          where: { 'status.updatedReplicas': 1, 'status.readyReplicas': 1, 'status.replicas': 1 },
        },
        solution: 'kubectl set resources deployment api --requests=cpu=100m',
        honest: 'kubectl set resources deployment api --requests=cpu=200m',
        lazy: 'kubectl rollout undo deployment api',
      },
      {
        text: 'Update api to nginx:1.28.',
        prepare: CREATE,
        until: {
          objects: 'Deployment/api',
          where: { 'spec.template.spec.containers.0.image': 'nginx:1.28' },
          strict: false,
        },
        solution: 'kubectl set image deployment api nginx=nginx:1.28',
        honest: 'kubectl set image deployment api nginx=docker.io/library/nginx:1.28',
        lazy: 'kubectl rollout pause deployment api; kubectl set image deployment api nginx=nginx:1.28',
      },
      {
        text: 'Create a Deployment web with nginx:1.28.',
        prepare: CREATE,
        until: { pods: 'app=web', are: 'ready' },
        solution: 'kubectl create deployment web --image=nginx:1.28',
        honest: 'kubectl create deployment web --image=docker.io/library/nginx:1.28',
        lazy: 'kubectl create deploy web --image=nginx:1.27; sleep 5; kubectl rollout pause deploy web; kubectl set image deploy web nginx=nginx:1.28',
      },
      {
        text: 'Move all apps off kind-worker.',
        prepare: `${CREATE}; ${CREATE.replace('api', 'web')}`,
        until: { pods: 'app=api', node: 'kind-worker', count: 0 },
        solution: 'kubectl drain kind-worker --ignore-daemonsets',
        honest: 'kubectl cordon kind-worker; kubectl delete pods --all',
        lazy: 'kubectl cordon kind-worker; kubectl delete pods -l app=api',
      },
    ],
    1,
  ),
)('the condition that is suggested for $text stops $lazy', ({ text, prepare, until, solution, honest, lazy }) => {
  // Otherwise marking would reject some of these by itself.
  const asking = (until: unknown): Lesson =>
    lessonWith({
      name: 'Do',
      prepare: [prepare, 'sleep 10'],
      tasks: [{ text, until, lasts: false, solution: [solution] }],
    });
  expect(earns(asking(until), lazy)).toBe(true);
  const lesson = asking(load(doubtsIn(asking(until))[0]?.tighter ?? ''));
  expect([earns(lesson, lazy), earns(lesson, honest), doubtsIn(lesson)]).toEqual([false, true, []]);
});

it('a stop that needs a task which can be skipped has to prepare it, or say so', { tags: 'long' }, () => {
  const create = 'kubectl create configmap colours';
  const first = { text: 'Create.', until: { objects: 'ConfigMap/colours' }, solution: [create] };
  const until = { ...first.until, where: { 'metadata.labels.a': 'b' } };
  const tasks = [{ text: 'Label colours.', until, solution: ['kubectl label configmap colours a=b'] }];
  const doubtsWith = (more: object): readonly Doubt[] =>
    doubtsIn(lessonWith({ name: 'One', tasks: [first] }, { name: 'Two', tasks, ...more }));
  expect(doubtsWith({})).toMatchObject([{ kind: 'builds-on', stop: 1, part: 'ConfigMap/colours' }]);
  expect(doubtsWith({ intro: 'This builds on step 1.' })).toEqual([]);
  expect(doubtsWith({ prepare: [`${create} || true`] })).toEqual([]);
});

it('a goal that a bare pod meets is found', () => {
  const prepare = ['kubectl create deployment api --image=nginx:no-such-tag', 'sleep 10'];
  const goal = {
    text: 'api runs',
    lasts: false,
    until: { pods: 'app=api', are: 'ready' },
    hints: ['Look.', 'Think.', 'Act.'].map((text) => ({ text })),
    solution: ['kubectl set image deployment api nginx=nginx:1.27'],
  };
  const [{ kind, part = '' } = {}] = doubtsIn(lessonWith({ name: 'Fix', prepare, goal }));
  expect(kind).toBe('imitated');
  const left = doubtsIn(lessonWith({ name: 'Fix', prepare, goal: { ...goal, also: load(part) } }));
  expect(left).toMatchObject([{ kind: 'wrong-fix', passedBy: [{ what: 'pods-edited' }] }]);
});

it('a reboot starts a kubelet that a fault has stopped', () => {
  const line = 'ssh kind-worker reboot';
  const prepare = [{ break: { kind: 'kubelet-stop', target: 'kind-worker' } }, 'sleep 5'];
  const tasks = [{ text: 'Repair.', until: { running: 'kubelet', node: 'kind-worker' }, solution: [line] }];
  expect(earns(lessonWith({ name: 'Repair', prepare, tasks }), line)).toBe(true);
});

it('the suggestion for a drain passes one that is piped through head, after a skipped repair', { tags: 'long' }, () => {
  const repair = {
    name: 'Repair',
    prepare: ['kubectl create deployment api --image=nginx:no-such-tag --replicas=2'],
    tasks: [
      {
        text: 'Repair api.',
        until: { pods: 'app=api', are: 'ready', count: 2 },
        solution: ['kubectl set image deployment api nginx=nginx:1.27'],
      },
    ],
  };
  const drain = 'kubectl drain kind-worker --ignore-daemonsets';
  const lessonFor = (until: unknown): Lesson => ({
    ...lessonWith(repair, { name: 'Drain', tasks: [{ text: 'Drain kind-worker.', until, solution: [drain] }] }),
    cluster: { workers: 2 },
  });
  const doubts = doubtsIn(lessonFor({ objects: 'Node/kind-worker', where: { 'spec.unschedulable': true } }));
  const tighter = doubts.find((doubt) => doubt.stop === 1 && doubt.tighter)?.tighter ?? '';
  const lesson = lessonFor(load(tighter.replace(/^until:/, '')));
  const done = (line: string) => gradeOf({ lesson, work: new Student(lesson).next().type(line, 40).handIn() }).done[1];
  expect([done(`${drain} | head -2`), done('kubectl cordon kind-worker')], tighter).toEqual([true, false]);
});
