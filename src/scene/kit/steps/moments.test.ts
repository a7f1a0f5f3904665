import { expect, it } from 'vitest';
import { createCluster } from '../../../engine/index.ts';
import { lookAhead } from '../../../engine/testing/stories.ts';
import type { Beat } from '../../../model/protocol/story.ts';
import { deedOf } from './deeds.ts';
import { isInManager, momentsOf } from './moments.ts';
import { edgesOf, faredBetween, placeOf } from './users-bar.ts';

const beat = (from: number, more: Partial<Beat> = {}): Beat => ({
  fact: { say: 'pods-gone', pods: 1 },
  from,
  to: from + (more.laterMs ?? 0) + 1,
  actors: [],
  parts: [],
  objects: [],
  messages: [],
  ...more,
});

const wait = { because: 'heartbeat', settings: [] } as const;
const failing = { say: 'requests-fail', requests: 9, unanswered: 3, oneIn: 3 } as const;
const BEATS = [
  beat(999),
  beat(1_000, { fact: failing, to: 3_000, isOfRequests: true }),
  beat(3_000, { laterMs: 42_000, wait }),
  beat(45_001),
  beat(45_002, { fact: { say: 'nothing-changed' } }),
];

const outlineOf = (count?: number): unknown[] =>
  momentsOf(BEATS, count).map(({ at, wait, steps }) => [at, wait, steps.map(({ place }) => place)]);

it('begins a moment after each wait, which lasts from the step before', () => {
  expect(outlineOf()).toEqual([
    [999, undefined, [0]],
    [45_000, { ms: 44_000, reason: wait }, [2, 3]],
  ]);
});

it('has the wait that goes on, but none of the steps after it', () => {
  expect(outlineOf(0)).toEqual([]);
  expect(outlineOf(1).at(-1)).toEqual([45_000, { ms: 44_000, reason: wait }, []]);
});

it('the users’ bar bridges lucky seconds, and lies under the moments in which it changes', () => {
  const requests = [0, 2, 20, 22, 46, 90].flatMap((from, i, all) =>
    i + 1 < all.length ? { from: from * 1000, to: (all[i + 1] as number) * 1000, isBad: i % 2 === 1 } : [],
  );
  const edges = edgesOf(momentsOf(BEATS), BEATS, 90_000);
  const bar = faredBetween(requests, edges[0] as number, edges.at(-1) as number, BEATS);
  expect(bar.map(({ from, label }) => [from, label])).toEqual([
    [999, 'All are served'],
    [2_000, 'One request in 3 fails'],
    [46_000, 'All are served again'],
  ]);
  const xs = [0, 100, 200, 300];
  expect(bar.map(({ from }) => Math.round(placeOf(from, edges, xs) / 10))).toEqual([0, 5, 25]);
  expect(faredBetween([], 0, 1_000, BEATS)).toEqual([]);
});

it('tells the loss of a node in short deeds, and knows who runs in the controller manager', () => {
  const cluster = createCluster({ seed: 1 });
  cluster.run('kubectl create deployment shop --image=orrery/shop:1.1 --replicas=3');
  cluster.settle();
  cluster.startFault({ kind: 'node-power-off', target: 'kind-worker2' });
  const lines = momentsOf(lookAhead(cluster, 'gist').beats).map(({ steps }) =>
    steps.map(({ beat }) => `${isInManager(beat) ? '*' : ''}${Object.values(deedOf(beat)).join(' ')}`).join('; '),
  );
  expect(lines).toEqual([
    'You unplug kind-worker2',
    expect.stringMatching(/^\*Node controller marks kind-worker2 NotReady/),
    expect.stringMatching(
      /^\*Taint eviction controller evicts the pod; \*ReplicaSet controller creates a pod; Scheduler picks kind-worker/,
    ),
  ]);
});
