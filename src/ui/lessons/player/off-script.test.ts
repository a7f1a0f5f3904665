// @module-tag slow

import { expect, it, vi } from 'vitest';
import type { LineListeners } from '../../../client/engine-connection.ts';
import type { Lesson, Stop } from '../../../lessons/format/lesson.ts';
import { flawsOf } from '../../../lessons/prove/proof.ts';
import type { ToWorker } from '../../../model/channel/messages.ts';
import { openEngine } from '../../../worker/open.ts';
import { sentencesOn } from './contradictions.ts';
import { noteOnReplaced } from './replaced.ts';
import { restartStop } from './runner.ts';
import { Reader } from './test-reader.ts';

vi.stubGlobal('document', { addEventListener: () => {} });
vi.stubGlobal('matchMedia', () => ({ matches: true }));
vi.mock('../../../client/engine-connection.ts', () => ({
  openLine({ hear }: LineListeners) {
    const post = openEngine((message) => queueMicrotask(() => hear(message)));
    return { post: (message: ToWorker) => queueMicrotask(() => post(message)) };
  },
}));

const reader = new Reader();

const tasks = [{ text: 'Look.', until: { ran: 'kubectl get pods' }, solution: ['kubectl get pods'] }];
const prepare: Stop['prepare'] = [
  'kubectl create deployment web --image=nginx:1.27 --replicas=3',
  'kubectl create service nodeport web --tcp=80:80',
  'sleep 20',
  { users: { to: 'Service/default/web', perSecond: 2 } },
  'sleep 3',
];
const lessonOf = (first: Partial<Stop>, second: Partial<Stop> = {}): Lesson => ({
  lesson: 2,
  title: 'Web',
  cluster: { workers: 2 },
  stops: [
    { name: 'First', prepare, tasks, ...first },
    { name: 'Second', tasks, ...second },
  ],
});
const scale = (count: number): string => `kubectl scale deployment web --replicas=${count}`;

it('leaves a stop alone that assumes nothing of what an act has changed, and marks a later one that does', async () => {
  await reader.open(
    lessonOf({ say: 'All three pods have names.' }, { intro: 'There are three pods.', assumes: { intro: [3] } }),
  );
  await reader.type(scale(7));
  expect((await reader.finish()).ending).toEqual([]);
  const { opening, isInherited } = await reader.goOn();
  expect([sentencesOn(opening), isInherited]).toEqual(['`web` wants 7 pods, and the lesson expects 3.', true]);
  expect((await reader.type(scale(3))).opening).toEqual([]);
});

it('says why a task that waits for a number of pods stays open', async () => {
  const until = [{ ran: 'kubectl get pods' }, { pods: 'app=web', count: 3 }];
  await reader.open(lessonOf({ tasks: tasks.map((task) => ({ ...task, until })) }));
  expect(await reader.type(scale(7))).toMatchObject({ opening: [{ what: 'wanted' }], isInherited: false });
});

it('remembers an outage that is over, until the stop is started again', async () => {
  await reader.open(lessonOf({ say: 'The site stayed open.', assumes: { say: ['requests'] } }));
  await reader.type(scale(0));
  await reader.type(scale(3), 20);
  expect(await reader.finish()).toMatchObject({ ending: [{ what: 'failed' }], isInherited: false });
  await restartStop(reader.session);
  expect((await reader.finish()).ending).toEqual([]);
});

it('fills in live counts, and ties a sentence to a condition', async () => {
  const n = { pods: 'app=web', take: 'count', live: true };
  const sayIf = { objects: 'Secret', count: 0 };
  await reader.open(lessonOf({ let: { n }, intro: 'You begin with $n.', say: 'You have $n.', sayIf }));
  await reader.type(scale(5));
  expect(await reader.finish()).toMatchObject({ opening: [], ending: [] });
  expect(reader.stop).toMatchObject({ intro: 'You begin with 3.', say: 'You have 5.' });
  expect((await reader.type('kubectl create secret generic key')).ending).toMatchObject([{ what: 'condition' }]);
  expect(flawsOf(lessonOf({ sayIf }, { sayIf: { objects: 'Secret' } })).map(([path]) => path)).toEqual([
    'stops[1].sayIf',
  ]);
});

it('names what a preparation takes from the reader, also in a puzzle', async () => {
  const puzzle = { prepare: ['kubectl delete deployments --all'], prepareReason: 'Room is short.', cook: {} };
  await reader.open(lessonOf({}, puzzle));
  await reader.type('kubectl create deployment blog --image=nginx');
  await reader.finish();
  await reader.goOn();
  expect(noteOnReplaced(reader.stop, reader.state.visits)).toBe(
    'This step has removed your Deployment `blog`. Room is short.',
  );
});
