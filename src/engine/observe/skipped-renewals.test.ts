import { expect, it } from 'vitest';
import type { Lease } from '../../model/api/generated/types.ts';
import { timeOf } from '../api/time.ts';
import { createCluster } from '../cluster.ts';

it('shows a page the skipped renewals of the node that its reader looks at', () => {
  const cluster = createCluster({ seed: 1, workers: 70 });
  const shown = new Map<string, unknown>();
  cluster.observe(
    ({ objects }) => {
      for (const [key, object] of objects) shown.set(key, object);
    },
    () => ['kind-worker7'],
  );
  const ageOf = (node: string): number =>
    cluster.now - (timeOf((shown.get(`Lease/kube-node-lease/${node}`) as Lease).spec?.renewTime) as number);
  cluster.advance(100_000);
  expect(ageOf('kind-worker7')).toBeLessThan(11_000);
  expect(ageOf('kind-worker8')).toBeGreaterThan(60_000);

  cluster.inject({ kind: 'node-power-off', target: 'kind-worker7' });
  cluster.advance(30_000);
  expect(ageOf('kind-worker7')).toBeGreaterThanOrEqual(30_000);
  expect(ageOf('kind-worker7')).toBeLessThan(41_000);
});
