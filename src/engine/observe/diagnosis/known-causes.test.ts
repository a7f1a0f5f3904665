// @module-tag slow

/** `npm run causes` measures the same on any range of seeds. */
import { expect, it } from 'vitest';
import { createCluster } from '../../index.ts';
import { bySuite, IS_LONG, SEED } from '../../testing/effort.ts';
import { brokenPromisesOf, type KnownCause, names, trialOf } from '../../testing/known-causes/trial.ts';

const seeds = (count: number): number[] => Array.from({ length: count }, (_, i) => (SEED - 1) * 1_000 + i + 1);

it.each(seeds(bySuite({ ci: 3, long: 10 })))('names one cause, and predicts what happens: seed %i', (seed) => {
  const trial = trialOf(seed, 1);
  const findings = trial.cluster.diagnose({ forecast: IS_LONG });
  const [cause] = trial.causes as [KnownCause];
  expect(
    findings.map((one) => names(one, cause) || one.sentence),
    cause.title,
  ).toEqual([true]);
  expect(findings.flatMap((one) => brokenPromisesOf(trial, one))).toEqual([]);
});

it.each(seeds(bySuite({ ci: 2, long: 10 })))('names both of two causes, and nothing else: seed %i', (seed) => {
  const { cluster, causes } = trialOf(seed, 2);
  const findings = cluster.diagnose({ forecast: false });
  const named = findings.map((one) => causes.find((cause) => names(one, cause))?.title ?? one.sentence);
  expect(new Set(named)).toEqual(new Set(causes.map(({ title }) => title)));
});

it('leaves the cluster and its future as they are', () => {
  const cluster = createCluster({ seed: 1, workers: 2 });
  cluster.run('kubectl create deployment web --image=nginx --replicas=2');
  cluster.advance(20_000);
  expect(cluster.diagnose()).toEqual([]);
  cluster.inject({ kind: 'node-power-off', target: 'kind-worker' });
  const unasked = cluster.fork();
  expect(cluster.diagnose()).toMatchObject([
    {
      subject: 'Node//kind-worker',
      outlook: { heals: 'pods', sentence: expect.stringContaining('about 6 min') },
      repair: { acts: [{ act: 'heal' }] },
    },
  ]);
  for (const one of [cluster, unasked]) one.advance(60_000);
  expect(cluster.digest()).toBe(unasked.digest());
});

it.each(['node-power-off', 'kubelet-stop'])('one repair ends a %s that was made twice', (kind) => {
  const cluster = createCluster();
  const made = [1, 2].map(() => cluster.inject({ kind, target: 'kind-worker' }));
  cluster.advance(60_000);
  const [finding] = cluster.diagnose();
  expect(finding?.repair?.acts).toEqual(made.map((id) => ({ act: 'heal', id })));
});
