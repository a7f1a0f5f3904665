import { expect, it } from 'vitest';
import type { Pod } from '../../../../model/api/generated/types.ts';
import { createCluster } from '../../../index.ts';
import { isReady } from '../pod-control.ts';

const agent = (image: string): object => ({
  apiVersion: 'apps/v1',
  kind: 'DaemonSet',
  metadata: { name: 'agent' },
  spec: {
    minReadySeconds: 5,
    updateStrategy: { rollingUpdate: { maxUnavailable: 15 } },
    selector: { matchLabels: { app: 'agent' } },
    template: { metadata: { labels: { app: 'agent' } }, spec: { containers: [{ name: 'agent', image }] } },
  },
});

it('counts the nodes whose old pods go while the first new ones are being created', () => {
  const cluster = createCluster({ seed: 1, controlPlanes: 0, workers: 40, addons: false });
  cluster.apply(agent('nginx:1.27'));
  cluster.advance(30_000);
  cluster.apply(agent('nginx:1.28'));
  const ready = Array.from({ length: 300 }, () => {
    cluster.advance(100);
    return (cluster.list('Pod') as Pod[]).filter((pod) => isReady(pod) && !pod.metadata.deletionTimestamp).length;
  });
  expect([Math.min(...ready), ready.at(-1)]).toEqual([25, 40]);
});
