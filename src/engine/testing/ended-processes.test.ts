import { expect, it } from 'vitest';
import { createCluster } from '../index.ts';

it('a controller manager that has crashed creates none of the pods that waited for its rate limit', () => {
  const cluster = createCluster({ seed: 1, workers: 2 });
  cluster.run('kubectl create deployment web --image=nginx --replicas=200');
  cluster.advance(3_000);
  cluster.inject({ kind: 'component-crash', target: 'kube-controller-manager', stay: true });
  cluster.advance(100);
  const created = cluster.list('Pod', 'default').length;
  expect(created).toBeLessThan(200);
  cluster.advance(10_000);
  expect(cluster.list('Pod', 'default')).toHaveLength(created);
});
