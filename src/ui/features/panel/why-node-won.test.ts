import { expect, it } from 'vitest';
import { createCluster } from '../../../engine/index.ts';
import type { SchedulingDecision } from '../../../model/views/scheduler.ts';
import { whyNodeWon } from './why-node-won.ts';

it('tells a tie from a win, and both from the only node that fits', () => {
  const cluster = createCluster({ seed: 1, workers: 2 });
  const reasonFor = (pod: string): string | undefined => {
    cluster.apply({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: pod },
      spec: { containers: [{ name: 'main', image: 'nginx', resources: { requests: { cpu: '1' } } }] },
    });
    cluster.advance(500);
    return whyNodeWon(cluster.schedulingDecision('default', pod) as SchedulingDecision);
  };
  expect(reasonFor('first')).toMatch(/^kind-worker2? tied with kind-worker2? at \d+ points.* at random\.$/);
  expect(reasonFor('second')).toMatch(/highest score.*lead came from NodeResources/);
  cluster.run('kubectl cordon kind-worker');
  expect(reasonFor('third')).toMatch(/^kind-worker2 was the only node/);
});
