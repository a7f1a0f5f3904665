// Measures one row of against.mjs, and prints it as JSON. It is bundled with the engine of each commit that is
// compared, so it may only use what the package has always exported.

import { type Cluster, type ClusterOptions, createCluster } from '../../src/engine/index.ts';
import { APPS, type App, boutique, type Manifest } from './apps.ts';
import { experimentsOn } from './experiments.ts';

const [askedRow, version] = String(process.argv[2]).split('@') as [string, ClusterOptions['version']];

const IDLE_MS = 1_800_000;
const SETTLE_MS = 120_000;
const IDLE_PODS_MS = 600_000;
/** The controller manager creates 20 pods a second, and the rest takes less than this. */
const patienceSeconds = (pods: number): number => 600 + pods / 5;

/** Sampled once a virtual second, because Linux lets a process inherit its parent's `maxRSS`. */
let peakBytes = 0;

function sampleMemory(): void {
  peakBytes = Math.max(peakBytes, process.memoryUsage.rss());
}

function cpuSeconds(): () => number {
  const from = process.cpuUsage();
  return () => {
    const { user, system } = process.cpuUsage(from);
    return (user + system) / 1e6;
  };
}

/** From `createCluster` until all pods are ready. With `thenIdle`, the ten minutes after the next two count instead. */
function startPods(workers: number, manifests: readonly Manifest[], thenIdle: boolean) {
  let stop = cpuSeconds();
  const cluster = createCluster({ seed: 1, workers, ...(version && { version }) });
  const createSeconds = stop();
  const failed = cluster.apply(manifests).find(({ verb }) => verb === 'failed');
  if (failed) throw new Error(failed.status?.message);
  const starting = manifests.filter(({ spec }) => spec && 'replicas' in spec);
  const pods = starting.reduce((sum, workload) => sum + replicasOf(workload), 0);
  // Asked once a virtual second: the question must not be what is measured.
  while (starting.length > 0) {
    if (cluster.now / 1000 > patienceSeconds(pods)) throw new Error('the pods did not get ready');
    sampleMemory();
    if (isReady(cluster, starting.at(-1) as Manifest)) starting.pop();
    else cluster.advance(1_000);
  }
  if (!thenIdle)
    return {
      seconds: stop(),
      createSeconds,
      virtualSeconds: cluster.now / 1000,
      messages: cluster.kernel.delivered,
      pods,
    };
  cluster.advance(SETTLE_MS);
  const before = cluster.kernel.delivered;
  stop = cpuSeconds();
  cluster.advance(IDLE_PODS_MS);
  return { seconds: stop(), messages: cluster.kernel.delivered - before };
}

const replicasOf = ({ spec }: Manifest): number => (spec as { replicas: number }).replicas;

function isReady(cluster: Cluster, workload: Manifest): boolean {
  const { kind, metadata } = workload;
  const stored = cluster.get(kind, metadata.namespace, metadata.name) as { status?: { readyReplicas?: number } };
  return stored?.status?.readyReplicas === replicasOf(workload);
}

/** Half an hour of a cluster in which nothing happens, without its creation. */
function idle(profile: 'kind' | 'ha') {
  const cluster = createCluster({ seed: 1, profile });
  const before = cluster.kernel.delivered;
  const stop = cpuSeconds();
  cluster.advance(IDLE_MS);
  return { seconds: stop(), messages: cluster.kernel.delivered - before };
}

/** The default cluster, as the first of its process. */
function create() {
  const stop = cpuSeconds();
  const cluster = createCluster();
  return { seconds: stop(), messages: cluster.kernel.delivered };
}

function measure(row: string) {
  if (row === 'create') return create();
  if (row === 'idle') return idle('kind');
  if (row === 'idle-ha') return idle('ha');
  if (row.startsWith('experiments-')) return experimentsOn(row.slice('experiments-'.length), cpuSeconds);
  const [, shape = 'bare', size = '', thenIdle] = /^(?:([a-z]+)-)?([\dx]+)(-idle)?$/.exec(row) ?? [];
  const [workers, pods, services] = size.split('x').map(Number) as [number, number, number];
  const times = (length: number, make: (i: number) => Manifest[]) => Array.from({ length }, (_, i) => make(i)).flat();
  // Each Service has a workload with an equal share of the pods. A shop has a node's worth of them.
  const manifests =
    shape === 'boutique'
      ? times(workers, (i) => boutique(`shop-${i}`))
      : times(services, (i) => (APPS[shape] as App)(`web-${i}`, Math.floor((pods + i) / services)));
  return startPods(workers, manifests, thenIdle !== undefined);
}

const measured = measure(askedRow);
sampleMemory();
console.log(JSON.stringify({ ...measured, megabytes: peakBytes / 2 ** 20 }));
