import { expect, it } from 'vitest';
import { createCluster } from '../index.ts';

it('a workload beyond the object limit stops growing, says why, and can be scaled down', () => {
  const cluster = createCluster({ workers: 1, nodeResources: { pods: '8' } });
  const limit = (cluster.store()?.keys.size ?? 0) + 100;
  cluster.kernel.objectLimit = limit;
  cluster.run('kubectl create deployment big --image=nginx:1.27 --replicas=100000');
  cluster.advance(40_000);
  expect(cluster.list('Pod').length).toBeLessThan(limit);
  expect([cluster.isFull, cluster.fork().isFull]).toEqual([true, true]);
  expect(cluster.run('kubectl describe rs').text).toContain(`orrery: the page has room for ${limit} objects`);
  expect(cluster.run('kubectl create configmap mine').status).toBe(0);
  cluster.run('kubectl scale deployment big --replicas=2');
  cluster.advance(90_000);
  expect([cluster.isFull, cluster.list('Pod', 'default').length]).toEqual([false, 2]);
});
