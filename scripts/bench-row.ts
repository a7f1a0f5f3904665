// Measures one row of bench-against.mjs, and prints it as JSON. It is bundled with the engine of each commit that is
// compared, so it may only use what the package has always exported.

import { type Cluster, createCluster } from '../src/engine/index.ts';

const IDLE_MS = 1_800_000;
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

/** From `createCluster` until all pods are ready. Each Service has a Deployment with an equal share of the pods. */
function startPods(workers: number, pods: number, services: number) {
  const stop = cpuSeconds();
  const cluster = createCluster({ seed: 1, workers });
  const createSeconds = stop();
  const apps = Array.from({ length: services }, (_, i) => ({
    name: `web-${i}`,
    replicas: Math.floor((pods + i) / services),
  }));
  cluster.apply(apps.flatMap(({ name, replicas }) => manifests(name, replicas)));
  // Asked once a virtual second: the question must not be what is measured.
  while (!apps.every(({ name, replicas }) => readyReplicas(cluster, name) === replicas)) {
    if (cluster.now / 1000 > patienceSeconds(pods)) throw new Error('the pods did not get ready');
    sampleMemory();
    cluster.advance(1_000);
  }
  return { seconds: stop(), createSeconds, virtualSeconds: cluster.now / 1000, messages: cluster.kernel.delivered };
}

function readyReplicas(cluster: Cluster, name: string): number {
  const deployment = cluster.get('Deployment', 'default', name) as { status?: { readyReplicas?: number } } | undefined;
  return deployment?.status?.readyReplicas ?? 0;
}

function manifests(name: string, replicas: number): object[] {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] } };
  const metadata = { name, namespace: 'default' };
  return [
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata,
      spec: { replicas, selector: { matchLabels: labels }, template },
    },
    { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: labels, ports: [{ port: 80 }] } },
  ];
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
  const [workers, pods, services] = row.split('x').map(Number) as [number, number, number];
  return startPods(workers, pods, services);
}

const measured = measure(process.argv[2] as string);
sampleMemory();
console.log(JSON.stringify({ ...measured, megabytes: peakBytes / 2 ** 20 }));
