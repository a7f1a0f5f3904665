// @module-tag slow
// @module-tag first

import { expect, it } from 'vitest';
import { planOf } from './plan.ts';
import { runPlan } from './run.ts';
import { firstDifference, resultsOf } from './shortcuts.ts';
import { startCluster } from './start.ts';

it('large clusters take every shortcut, heal, and end as they do without shortcuts', {
  tags: 'long',
  timeout: 900_000,
}, () => {
  const outcomes = [1, 2, 3].map((seed) => runPlan(planOf(seed, 'large', 1), { compare: true }));
  expect(outcomes.map(({ failure }) => failure)).toEqual([undefined, undefined, undefined]);
  const taken = [...new Set(outcomes.flatMap(({ shortcuts }) => shortcuts))].sort();
  expect(taken).toEqual(['deferred Events', 'shared watches', 'sleeping Leases', 'steady probes']);
});

it('the comparison finds a pod that is not ready in only one of two runs', () => {
  const one = startCluster({ workers: 2 }, 1);
  const other = startCluster({ workers: 2, shortcuts: false }, 1);
  const difference = (): string | undefined => firstDifference(resultsOf(one), resultsOf(other));
  expect(difference()).toBeUndefined();
  const dns = one.list('Pod', 'kube-system').find(({ metadata }) => metadata.name.startsWith('coredns'));
  one.inject({ kind: 'probe-fail', target: `kube-system/${dns?.metadata.name}` });
  one.advance(40_000);
  expect(difference()).toContain('Deployment/kube-system/coredns');
});
