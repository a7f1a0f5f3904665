import { expect, it } from 'vitest';
import type { Pod } from '../../../model/api/generated/types.ts';
import type { NodeUse, UseStep } from '../../../model/pictures/resources.ts';
import { createCluster, perform } from '../../index.ts';

const MIB = 2 ** 20;

function running(image: string, resources: object = {}) {
  const cluster = createCluster({ seed: 1, workers: 1, nodeResources: { cpu: '2' } });
  cluster.apply([
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: 'orrery-images' },
      data: { app: `{image: app, ${image}}` },
    },
    {
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'app' },
      spec: { containers: [{ name: 'app', image: 'app:1', resources }] },
    },
  ]);
  cluster.advance(10_000);
  const { metadata, spec, status } = cluster.get('Pod', 'default', 'app') as Pod;
  const about = { node: spec.nodeName, uid: metadata.uid ?? '', container: 'app' };
  return {
    cluster,
    ip: status?.podIP,
    steps: () => cluster.forPicture({ name: 'containerUse', about }) as UseStep[],
    use: () => (cluster.forPicture({ name: 'nodeUse', about }) as NodeUse).pods[about.uid],
  };
}

it('a container gets no more CPU than its limit, or than its node has', () => {
  const limited = running('cpuMillis: 900', { limits: { cpu: '300m' } });
  expect(limited.steps().at(-1)).toMatchObject({ wantedMillis: 900, cpuMillis: 300, cpuLimit: 300 });
  expect(limited.use()?.cpuMillis).toBe(300);
  // The kubelet, containerd and the node's agents use the rest.
  expect(running('cpuMillis: 5000').use()?.cpuMillis).toBe(1973);
});

it('answers cost CPU for as long as requests come', () => {
  const { cluster, ip, steps } = running('ports: [8080], answerCpuMs: 20, cpuMillis: 0');
  perform(cluster, { act: 'ask', users: { to: `http://${ip}:8080`, from: 'kind-worker', perSecond: 10 } });
  cluster.advance(20_000);
  expect(steps().at(-1)?.cpuMillis).toBeCloseTo(200, -1);
  perform(cluster, { act: 'stopAsking' });
  cluster.advance(15_000);
  expect(steps().at(-1)?.cpuMillis).toBe(0);
});

it('the memory of a container that leaks is followed across its restarts', () => {
  const { cluster, steps } = running('memoryMiB: 10, leakMiBPerMinute: 120', { limits: { memory: '35Mi' } });
  cluster.advance(30_000);
  const all = steps().map(({ memoryBytes, isOutOfMemory }) => (isOutOfMemory ? 'killed' : memoryBytes / MIB));
  const changes = all.filter((one, i) => one !== all[i - 1]);
  expect(changes.slice(0, 10)).toEqual([10, 20, 30, 35, 'killed', 10, 20, 30, 35, 'killed']);
});
