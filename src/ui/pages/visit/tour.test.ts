import { afterEach, expect, it, vi } from 'vitest';
import { record } from '../../../headless/record-visit.ts';
import type { RecordedVisit } from '../../../model/runs/first-visit.ts';
import { createWorkerSource } from '../../../worker/client.ts';
import type { LineListeners } from '../../../worker/engine-connection.ts';
import { openEngine } from '../../../worker/open.ts';
import type { ToWorker } from '../../../worker/protocol.ts';
import { createSession } from '../../session/create-session.ts';
import type { Session } from '../../session/session.ts';
import { narrationOf } from './narration.ts';
import { outageOf } from './outage.ts';
import { REPLAY_STEPS, type Step } from './steps.ts';
import { type Bookmark, Tour } from './tour.ts';

const recording: RecordedVisit = JSON.parse(JSON.stringify(record()));
const [ONE, TWO, THREE] = ['kind-worker', 'kind-worker2', 'kind-worker3'];
let live: Session;

vi.stubGlobal('document', { addEventListener: () => {}, querySelector: () => null });
vi.stubGlobal('matchMedia', () => ({ matches: true }));
vi.mock('../../../worker/engine-connection.ts', () => ({
  openLine({ hear }: LineListeners) {
    const post = openEngine((message) => queueMicrotask(() => hear(message)));
    return { post: (message: ToWorker) => queueMicrotask(() => post(message)), close: () => post({ type: 'pause' }) };
  },
}));
afterEach(() => live.close());

function visit(recorded?: RecordedVisit, bookmark?: Bookmark) {
  live = createSession(createWorkerSource());
  const tour = new Tour(live, recorded, bookmark);
  const comesTo = async (step: Step): Promise<string> => {
    await tour.settled;
    await vi.waitUntil(() => tour.store.getState().step === step, { timeout: 60_000 });
    await tour.settled;
    const { lead, rest } = narrationOf(tour.store.getState(), outageOf(live.mirror));
    return `${lead} ${rest}`;
  };
  const plug = (...nodes: readonly string[]): void => {
    for (const node of nodes) tour.plug(node);
  };
  return { tour, comesTo, plug };
}

it.each([ONE, TWO, THREE])('the engine goes on where the recording is after the plug of %s', async (node) => {
  const { tour, plug } = visit(recording);
  plug(node);
  const recorded = tour.store.getState().shown as Session;
  expect(recorded).not.toBe(live);
  expect(outageOf(recorded.mirror).unnoticed).toEqual([node]);
  await tour.settled;
  expect(tour.store.getState()).toMatchObject({ step: 'cut', shown: live });
  const last = recording.cuts[node]?.at(-1)?.frame;
  live.source.pause();
  await live.source.query({ ask: 'lesson', call: 'pass', with: last?.now ?? 0 });
  const [theirs, ours] = [recorded, live].map(({ mirror }) =>
    mirror.podsOnNode(node).filter((key) => key.includes('/shop-')),
  );
  expect(ours).toEqual(theirs);
  const untilEnd = (seconds: readonly { at: number }[] = []) =>
    seconds.filter(({ at }) => at < (last?.now ?? 0) - 5_000);
  expect(untilEnd(live.mirror.users[0]?.seconds)).toMatchObject(
    untilEnd(last?.users?.[0]?.seconds).map(({ meanMs: _mean, ...tally }: { at: number; meanMs?: number }) => tally),
  );
});

it('shows the repair, and then rewinds to each write, forwards and backwards', async () => {
  const { tour, comesTo, plug } = visit();
  plug(TWO);
  expect(await comesTo('cut')).toMatch(/One node is dead/);
  tour.next(0);
  expect(await comesTo('noticed')).toMatch(/^Right\. It noticed after [45]\d seconds.*only two run/);
  tour.next();
  expect(await comesTo('replaced')).toMatch(/A new pod runs on worker3?,/);
  const seen = [];
  for (const step of REPLAY_STEPS) {
    tour.next();
    await comesTo(step);
    const { unnoticed, running, areAllServed } = outageOf(live.mirror);
    seen.push([step, unnoticed.length, running, areAllServed, live.mirror.unboundPods().length].join());
  }
  expect(seen).toEqual([
    'board,1,2,false,0',
    'missed,0,2,false,0',
    'routed,0,2,true,0',
    'created,0,2,true,1',
    'placed,0,2,true,0',
    'started,0,3,true,0',
    'whole,0,3,true,0',
  ]);
  for (const _ of [1, 2, 3]) tour.back();
  await comesTo('created');
  expect(live.mirror.unboundPods()).toHaveLength(1);
  await tour.leave();
  expect(outageOf(live.mirror)).toMatchObject({ off: [TWO], running: 3 });
});

it('follows a reader who pulls every plug, puts one back, and goes back to the start', async () => {
  const { tour, comesTo, plug } = visit(recording);
  plug(ONE, ONE);
  await comesTo('back');
  plug(ONE, TWO, THREE);
  await comesTo('dark');
  plug(THREE);
  expect(await comesTo('cut')).toMatch(/Two nodes are dead/);
  tour.next(2);
  expect(await comesTo('noticed')).toMatch(/only one runs/);
  tour.next();
  expect(await comesTo('replaced')).toMatch(/New pods are running/);
  expect(
    tour.store
      .getState()
      .trail.map(({ what }) => what)
      .join(' '),
  ).toBe('silent endpoints removed created placed running endpoints');
  plug(ONE, ONE);
  await comesTo('harmless');
  tour.restart();
  await comesTo('start');
  expect(outageOf(live.mirror)).toMatchObject({ off: [], running: 3 });
});

it('resumes at a bookmark, from where the reader can go back and on', async () => {
  const bookmark = { step: 'placed', off: [TWO] } as const;
  const { tour, comesTo } = visit(recording, bookmark);
  expect(await comesTo('placed')).toMatch(/picks worker3?\./);
  expect(tour.bookmark).toEqual(bookmark);
  tour.back();
  await comesTo('created');
  expect(live.mirror.unboundPods()).toHaveLength(1);
  tour.next();
  await comesTo('placed');
  expect(live.mirror.unboundPods()).toHaveLength(0);
});

it.each([
  ['cut', 'noticed'],
  ['noticed', 'replaced'],
] as const)('resumes before the repair at %s, and goes on to %s', async (step, next) => {
  const { tour, comesTo } = visit(recording, { step, off: [TWO] });
  expect(await comesTo(step)).not.toContain('undefined');
  expect(tour.bookmark).toEqual({ step, off: [TWO] });
  tour.next();
  await comesTo(next);
});
