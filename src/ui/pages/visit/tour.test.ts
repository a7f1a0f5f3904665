// @module-tag slow

import fc from 'fast-check';
import { afterEach, expect, it, vi } from 'vitest';
import { createWorkerSource } from '../../../client/client.ts';
import type { LineListeners } from '../../../client/engine-connection.ts';
import { sampleInCi } from '../../../engine/testing/effort.ts';
import { record } from '../../../headless/record-visit.ts';
import type { ToWorker } from '../../../model/channel/messages.ts';
import type { RecordedVisit } from '../../../model/runs/first-visit.ts';
import { countEndpoints } from '../../../model/traffic/requests.ts';
import { Stepper } from '../../../replay/stepper.ts';
import { askedScene } from '../../../scene/kit/answered.ts';
import { COMPONENT_PARTS } from '../../../scene/map/parts.ts';
import { openEngine } from '../../../worker/open.ts';
import { createSession } from '../../session/create-session.ts';
import type { Session } from '../../session/session.ts';
import { chainOf } from './chain.ts';
import { detourNarrationOf } from './detour-narration.ts';
import { mapView } from './map-view.ts';
import { narrationOf } from './narration.ts';
import { outageOf } from './outage.ts';
import { beatOf, isFast, partsAt, planOf, STEPS, STOPS, type Step, stopOf } from './steps.ts';
import { type Bookmark, Tour } from './tour.ts';
import { turnAt } from './turns.ts';

const recording: RecordedVisit = JSON.parse(JSON.stringify(record()));
const ONE = 'kind-worker';
const TWO = 'kind-worker2';
const THREE = 'kind-worker3';
let live: Session;

vi.stubGlobal('document', { addEventListener: () => {}, querySelector: () => null });
vi.stubGlobal('matchMedia', () => ({ matches: true }));
vi.mock('../../../client/engine-connection.ts', () => ({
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
    const { lead, rest } = narrationOf(tour.store.getState(), live.mirror);
    return `${lead} ${rest}`;
  };
  const plug = (...nodes: readonly string[]): void => {
    for (const node of nodes) tour.plug(node);
  };
  return { tour, comesTo, plug };
}

it.each(sampleInCi([ONE, TWO, THREE], 1))(
  'the engine goes on where the recording is after the plug of %s',
  async (node) => {
    const { tour, plug } = visit(recording);
    plug(node);
    const recorded = tour.store.getState().shown as Session;
    expect(recorded).not.toBe(live);
    expect(outageOf(recorded.mirror).unnoticed).toEqual([node]);
    await tour.settled;
    expect(tour.store.getState()).toMatchObject({ step: 'cut', shown: live });
    const last = recording.cuts[node]?.at(-1)?.frame;
    live.source.pause();
    await live.source.query({ ask: 'call', service: 'run', name: 'pass', given: last?.now ?? 0 });
    const [theirs, ours] = [recorded, live].map(({ mirror }) =>
      mirror.podsOnNode(node).filter((key) => key.includes('/shop-')),
    );
    expect(ours).toEqual(theirs);
    const untilEnd = (seconds: readonly { at: number }[] = []) =>
      seconds.filter(({ at }) => at < (last?.now ?? 0) - 5_000);
    expect(untilEnd(live.mirror.users[0]?.seconds)).toMatchObject(
      untilEnd(last?.users?.[0]?.seconds).map(({ meanMs: _mean, ...tally }: { at: number; meanMs?: number }) => tally),
    );
  },
);

/** What the words of each step take for granted. `rules` are the lines on each working node. */
const UNNOTICED = { unnoticed: 1, endpoints: 3, rules: [3, 3], running: 2 };
const REROUTED = { unnoticed: 0, endpoints: 2, rules: [2, 2], running: 2, pods: 3 };
const REPAIRED = { endpoints: 3, rules: [3, 3], running: 3, areAllServed: true };
const CLAIMS: Readonly<Record<Step, object>> = {
  start: { running: 3 },
  cut: UNNOTICED,
  noticing: { running: 2 },
  noticed: { ...REROUTED, areAllServed: true },
  service: UNNOTICED,
  rules: UNNOTICED,
  board: { ...UNNOTICED, unnoticed: 0 },
  missed: { ...UNNOTICED, unnoticed: 0 },
  endpoint: { ...REROUTED, rules: [3, 3] },
  routed: REROUTED,
  wanted: REROUTED,
  replacing: REROUTED,
  created: { ...REROUTED, pods: 4, unbound: 1 },
  placed: { ...REROUTED, pods: 4, unbound: 0 },
  started: REPAIRED,
  whole: REPAIRED,
};

async function expectTrueWords(tour: Tour): Promise<void> {
  const { mirror, source } = live;
  const state = tour.store.getState();
  const { step, cut, detour } = state;
  const { lead, rest } = detour
    ? detourNarrationOf(mirror, (await source.query({ ask: 'diagnosis' })) ?? { apps: 0, findings: [] })
    : narrationOf(state, mirror);
  const off = mirror.faults.map(({ fault }) => fault.target);
  expect(lead + rest).not.toMatch(/undefined|NaN|4 nodes/);
  if (detour) return void expect(lead).toMatch([/^Every node/, /^One node/, /^2 nodes/, /^3 nodes/][off.length] ?? '');
  const outage = outageOf(mirror);
  const working = [ONE, TWO, THREE].filter((node) => !off.includes(node));
  const trees = await Promise.all(
    working.map((node) => source.query({ ask: 'serviceRules', node, service: 'default/shop' })),
  );
  const shops = (keys: readonly string[]): number => keys.filter((key) => key.includes('/shop-')).length;
  expect({
    ...outage,
    step,
    unnoticed: outage.unnoticed.length,
    endpoints: countEndpoints(mirror, 'Service/default/shop').ready,
    rules: trees.map((all) => all?.[0]?.pickers[0]?.endpoints.length),
    pods: shops(mirror.keysOfKind('Pod')),
    unbound: mirror.unboundPods().length,
  }).toMatchObject({ step, off: cut ? [cut.node] : [], ...CLAIMS[step] });
  for (const [name] of lead.matchAll(/worker\d?/g)) expect(shops(mirror.podsOnNode(`kind-${name}`))).toBe(2);
  for (const [name] of rest.matchAll(/worker\d?/g)) expect(off).toEqual([`kind-${name}`]);
  expect(turnAt(step, mirror)?.options.some(({ reply }) => reply === undefined)).not.toBe(false);
}

const pass = (ms: number): Promise<void> => new Stepper(live).passTo(live.mirror.now + ms);

it('adds one component at a time, until the last step shows the rest', () => {
  const componentsAt = (step: Step) => COMPONENT_PARTS.filter((part) => partsAt(step).has(part)).length;
  for (const [i, step] of STEPS.slice(1, -1).entries())
    expect(componentsAt(step) - componentsAt(STEPS[i] as Step)).toBeLessThan(2);
});

it.each([1, 2, 3])(
  'says only what is true and reaches its end, with random plugs and Back (seed %i)',
  { tags: 'long' },
  async (seed) => {
    const dice = fc.sample(fc.noBias(fc.nat(599)), { seed, numRuns: 2_000 });
    const roll = (sides: number): number => (dice.pop() as number) % sides;
    const nodes = [ONE, TWO, THREE];
    const { tour, comesTo, plug } = visit();
    await tour.settled;
    await pass(roll(100) * 100);
    plug(nodes[seed % 3] as string);
    for (const step of STEPS.slice(1)) {
      await comesTo(step);
      await expectTrueWords(tour);
      if (roll(2) === 0) {
        for (let plugs = roll(3); plugs >= 0; plugs--) {
          plug(nodes[roll(3)] as string);
          await tour.settled;
          await pass([0, 2_000, 25_000, 70_000][roll(4)] as number);
          await expectTrueWords(tour);
        }
        tour.next();
        await comesTo(stopOf(step));
        expect(tour.store.getState().detour).toBeUndefined();
        await expectTrueWords(tour);
        if (isFast(step)) tour.next();
      } else if (step !== 'cut' && STOPS.includes(STEPS[STEPS.indexOf(step) - 1] as Step) && roll(3) === 0) {
        tour.back();
        await tour.settled;
        await expectTrueWords(tour);
        tour.next();
      }
      await comesTo(step);
      // The words must hold for as long as time runs.
      const [after, ms = 0] = planOf(step).to ?? [];
      const { story, cut } = tour.store.getState();
      const at = after === 'cut' ? cut?.at : after && beatOf(story, after)?.to;
      if (at !== undefined && step !== 'whole') await pass(at + ms - live.mirror.now);
      if (isFast(step)) live.source.play();
      else {
        await expectTrueWords(tour);
        tour.next();
      }
    }
    await tour.leave();
    expect(outageOf(live.mirror).running).toBe(3);
  },
);

it('steps aside for a second plug before the engine is there, and goes back to the start', async () => {
  const { tour, comesTo, plug } = visit(recording);
  plug(ONE, TWO);
  await tour.settled;
  expect(tour.store.getState().detour).toBeDefined();
  await expectTrueWords(tour);
  for (const step of ['cut', 'start'] as const) {
    tour.back();
    await comesTo(step);
    await expectTrueWords(tour);
  }
});

it.each(sampleInCi(['endpoint', 'cut', 'placed'] as const, 1))('resumes at a bookmark of the step %s', async (step) => {
  const bookmark = { step, cut: { node: TWO, at: 19_000 } };
  const { tour, comesTo } = visit(recording, bookmark);
  const passed = new Set([tour.store.getState().step]);
  tour.store.subscribe((state) => passed.add(state.step));
  await comesTo(step);
  expect([...passed]).toEqual([step]);
  expect(tour.bookmark).toEqual(bookmark);
  await expectTrueWords(tour);
  tour.back();
  await comesTo(STOPS[STOPS.indexOf(step) - 1] as Step);
  await expectTrueWords(tour);
});

it.each([
  ['rules', [/rules\/.*iptables/]],
  ['created', [/^word\/.*Terminating/]],
  ['whole', [/^node\/.*Control.plane/, /^chain\/2 .*Controllers/]],
] as const)('on a phone, the picture of the step %s has what its words speak of', async (step, wanted) => {
  const { tour, comesTo } = visit(recording, { step, cut: { node: TWO, at: 19_000 } });
  await comesTo(step);
  const state = tour.store.getState();
  const chain = step === 'whole' ? chainOf(state) : undefined;
  const room = { width: 390, height: 500 };
  const { boxes } = await askedScene((query) => live.source.query(query), mapView(state, chain), live.mirror, {}, room);
  const seen = boxes.map(({ id, marks }) =>
    [id, ...marks.map((mark) => (mark.type === 'text' ? mark.text : ''))].join(' '),
  );
  const numbers = chain?.links.map(({ number }) => new RegExp(`^chain/${number} `)) ?? [];
  for (const pattern of [...wanted, ...numbers]) expect(seen).toContainEqual(expect.stringMatching(pattern));
});
