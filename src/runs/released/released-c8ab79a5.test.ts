// @module-tag slow

/** The runs and the snapshot that c8ab79a5 saved. The README beside them says what must hold. */
import { expect, it } from 'vitest';
import type { SimulatedCluster } from '../../engine/cluster.ts';
import { createCluster, restore } from '../../engine/index.ts';
import type { Node, Pod } from '../../model/api/generated/types.ts';
import { sample } from '../../server/test-released.ts';
import { readRun } from '../file/run-file.ts';
import { open } from '../saving/test-runs.ts';

const WORKLOADS = { web: 3, api: 2, batch: 3, db: 1 };

type Listable = Pick<SimulatedCluster, 'list'>;

const isReady = ({ status }: Node | Pod): boolean =>
  status?.conditions?.some((one) => one.type === 'Ready' && one.status === 'True') === true;

/** How many ready pods each workload of the default namespace has. */
function readyPodsOf(cluster: Listable): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const { metadata } of (cluster.list('Pod', 'default') as Pod[]).filter(isReady)) {
    const [workload = ''] = metadata.name.split('-');
    counts[workload] = (counts[workload] ?? 0) + 1;
  }
  return counts;
}

/** The minor version of each ready node, by its name. */
function readyNodesOf(cluster: Listable): Record<string, string | undefined> {
  const nodes = (cluster.list('Node') as Node[]).filter(isReady);
  return Object.fromEntries(
    nodes.map(({ metadata, status }) => [metadata.name, status?.nodeInfo?.kubeletVersion.replace(/\.\d+$/, '')]),
  );
}

/** A corrected engine may send other messages, so the run has to end alike, whatever its digest is today. */
function openWhole(name: string, digest: string): SimulatedCluster {
  const run = readRun(sample(`c8ab79a5/${name}`));
  const { player, report } = open(run);
  expect(run.digest).toBe(digest);
  expect([report.differences, report.missed, report.failing]).toEqual([undefined, undefined, undefined]);
  return player.cluster;
}

const THREE_NODES = { 'kind-control-plane': 'v1.36', 'kind-worker': 'v1.36', 'kind-worker2': 'v1.36' };

it('a run has its apps, its users and the node that the autoscaler added', () => {
  const cluster = openWhole('autoscaled-run.json', '57873c353b40e680');
  expect(readyNodesOf(cluster)).toEqual({ ...THREE_NODES, 'kind-worker3': 'v1.36' });
  expect(readyPodsOf(cluster)).toEqual(WORKLOADS);
  expect(cluster.terminal('1').text).toMatch(/http:\/\/api:80\s+done3/);
  expect(cluster.users()).toMatchObject([
    { service: 'Service/default/web', entry: 'kind-worker2', served: { percent: 100 } },
  ]);
});

it('the YAML that was downloaded from it gives a new cluster the same workloads', () => {
  const cluster = createCluster({ seed: 1 });
  cluster.apply(sample('c8ab79a5/autoscaled-run.download.yaml'));
  cluster.advance(60_000);
  expect(readyPodsOf(cluster)).toEqual(WORKLOADS);
});

it('the run of a copied cluster has its pods under their names, and no real secret', () => {
  const cluster = openWhole('copied-run.json', 'c6c9ac09d921b42b');
  expect(Object.values(readyNodesOf(cluster))).toEqual(['v1.36', 'v1.36', 'v1.36']);
  const running = { spec: { nodeName: 'kind-worker' }, status: { phase: 'Running' } };
  expect(cluster.list('Pod', 'shop')).toMatchObject([
    { metadata: { name: 'till-6b8bf45f59-jgjjq', labels: { seen: 'yes' } }, ...running },
    { metadata: { name: 'till-6b8bf45f59-sg8kj' }, ...running },
  ]);
  const { data } = cluster.get('Secret', 'shop', 'till-key') as { data?: Record<string, string> };
  expect(Object.values(data ?? {}).map(atob)).toEqual(['placeholder']);
  expect(cluster.terminal('1').text).toMatch(/done4\s*\S*\s*$/);
});

it('a snapshot comes back as Kubernetes 1.36, with a node autoscaler that still works', () => {
  const cluster = restore(JSON.parse(sample('c8ab79a5/snapshot.json.gz')));
  cluster.advance(90_000);
  expect(cluster.run('kubectl version').text).toContain('Server Version: v1.36');
  expect(cluster.list('Pod', 'default')).toHaveLength(2);
  expect(cluster.get('ConfigMap', 'default', 'mine')).toMatchObject({ data: { name: 'Zoë' } });
  expect(cluster.list('Node')).toHaveLength(2);
  cluster.run('kubectl set resources deployment web --requests=cpu=1200m');
  cluster.advance(400_000);
  expect(Object.keys(readyNodesOf(cluster))).toHaveLength(3);
  expect(cluster.get('Deployment', 'default', 'web')).toMatchObject({
    status: { replicas: 2, updatedReplicas: 2, readyReplicas: 2 },
  });
});
