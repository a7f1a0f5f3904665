/** Measurements of the engine alone, without a page around it. */
import { benchScheduling } from '../../src/engine/components/scheduler/bench.ts';
import { type Cluster, type ClusterOptions, createCluster, type SimulatedCluster } from '../../src/engine/index.ts';
import { EtcdGroup } from '../../src/engine/testing/etcd-group.ts';
import { play, recordedCommands } from '../../src/engine/testing/recorded-commands.ts';
import { planOf } from '../../src/engine/testing/simulation/plan.ts';
import { runPlan } from '../../src/engine/testing/simulation/run.ts';
import { busyHour, seekTimes } from '../../src/runs/saving/history-bench.ts';
import { draftCosts } from './drafts.ts';

export const HOUR_MS = 3_600_000;

export function createDefault(): number {
  const stop = cpuSeconds();
  createCluster();
  return stop() * 1000;
}

/** From `apply` of a Deployment and its Service until all pods are Ready and listed in EndpointSlices. */
export function startPods(replicas: number, workers: number): { seconds: number; cluster: Cluster } {
  const cluster = createCluster({ seed: 1, workers });
  const stop = cpuSeconds();
  deployAndWait(cluster, replicas);
  return { seconds: stop(), cluster };
}

export function drafts(options: ClusterOptions, replicas: number): Record<string, number> {
  return draftCosts({
    create: () => createCluster({ seed: 1, ...options }),
    run: (cluster) => deployAndWait(cluster, replicas),
  });
}

function deployAndWait(cluster: Cluster, replicas: number): void {
  cluster.apply(manifests(replicas));
  // Asked once a virtual second: the question must not be what is measured.
  for (let second = 0; second < 3_600; second++) {
    cluster.advance(1_000);
    if (readyReplicas(cluster) === replicas && listedAddresses(cluster) === replicas) return;
  }
  throw new Error(`${readyReplicas(cluster)} of ${replicas} pods ready, ${listedAddresses(cluster)} addresses listed`);
}

export function idle(workers: number, virtualMs: number, more: ClusterOptions = {}): number {
  const cluster = createCluster({ seed: 1, workers, ...more });
  const stop = cpuSeconds();
  cluster.advance(virtualMs);
  return virtualMs / 1000 / stop();
}

/** How long a group of three has no leader after the leader crashed, over many seeds. */
export function elections(): number[] {
  return Array.from({ length: 400 }, (_, seed) => {
    const group = new EtcdGroup({ size: 3, seed });
    const leader = group.elect();
    // Not always at the same moment after the last heartbeat.
    group.advance(1_000 + ((seed * 37) % 100));
    group.crash(leader);
    const crashedAt = group.now;
    group.elect();
    return group.now - crashedAt;
  });
}

/** From a client's transaction at the leader to its answer, the way there and back included, one write at a time. */
export function commits(members: number): number[] {
  return Array.from({ length: 40 }, (_, seed) => {
    const group = new EtcdGroup({ size: members, seed });
    const leader = group.elect();
    group.advance(1_000);
    return Array.from({ length: 25 }, (_write, i) => {
      const write = group.put(leader, 'key', i);
      group.until(() => write.answer !== undefined);
      return (write.answeredAt as number) - write.at;
    });
  }).flat();
}

export function idleEtcd(members: number, virtualMs: number): number {
  const group = new EtcdGroup({ size: members });
  group.elect();
  const stop = cpuSeconds();
  group.advance(virtualMs);
  return virtualMs / 1000 / stop();
}

export function percentile(values: readonly number[], p: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor((sorted.length * p) / 100))] as number;
}

export function scheduling(nodes: number): number {
  const pods = 10_000;
  const run = benchScheduling(nodes, pods);
  const stop = cpuSeconds();
  const bound = run();
  const seconds = stop();
  if (bound !== pods) throw new Error(`${bound} of ${pods} pods found a node`);
  return pods / seconds;
}

function cpuNow(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

export function seeks(): number[] {
  return seekTimes(busyHour(cpuNow), cpuNow, 150);
}

/** What the kept moments of an hour take, beside the cluster itself and what it remembers of its messages. */
export function historyHour(): { heap: number; counted: number } {
  const heapNow = (): number => {
    globalThis.gc?.();
    return process.memoryUsage().heapUsed;
  };
  const history = busyHour(cpuNow);
  const counted = history.view().bytes / 2 ** 20;
  const full = heapNow();
  history.forgetPast();
  return { heap: (full - heapNow()) / 2 ** 20, counted };
}

/** Random runs of profile `ha`, faults, checks and healing included. */
export function simHours(): number {
  const stop = cpuSeconds();
  let virtualMs = 0;
  for (let seed = 1; seed <= 25; seed++) virtualMs += runPlan(planOf(seed, 'ha', 5)).virtualMs;
  return virtualMs / 1000 / stop();
}

/** A chain of at least 100 causes, from a container that crashes again and again back to its apply. */
export function why(): number {
  const cluster = createCluster({ seed: 1 });
  const command = ['sh', '-c', 'exit 1'];
  const spec = { containers: [{ name: 'c', image: 'busybox', command }] };
  cluster.apply({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'crash' }, spec });
  cluster.advance(HOUR_MS);
  const target = { kind: 'Pod', namespace: 'default', name: 'crash' };
  const links = cluster.why(target).length;
  const rounds = 100;
  const stop = cpuSeconds();
  for (let i = 0; i < rounds; i++) cluster.why(target);
  return ((stop() * 1000) / rounds / links) * 100;
}

/** What an act led to, among all causes that 1,000 pods have left. */
export function effects(): number {
  const { cluster } = startPods(1_000, 10);
  const act = (cluster as SimulatedCluster).kernel.log.acts[0]?.id ?? 0;
  const stop = cpuSeconds();
  cluster.effects(act);
  return stop() * 1000;
}

export function snapshot(cluster: Cluster): { bytes: number; ms: number } {
  const stop = cpuSeconds();
  const text = JSON.stringify(cluster.snapshot());
  return { ms: stop() * 1000, bytes: Buffer.byteLength(text) };
}

export function manifests(replicas: number): object[] {
  const labels = { app: 'web' };
  return [
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'web', namespace: 'default' },
      spec: {
        replicas,
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] } },
      },
    },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'web', namespace: 'default' },
      spec: { selector: labels, ports: [{ port: 80 }] },
    },
  ];
}

/** What the laptop works for each recorded command: the less of two plays, for the compiler's threads count too. */
export function commands(): number[] {
  const least: number[] = [];
  const seconds = cpuSeconds();
  const note = ({ n, workMs }: { n: number; workMs: number }): void => {
    least[n - 1] = Math.min(least[n - 1] ?? workMs, workMs);
  };
  for (let round = 0; round < 2; round++) play(recordedCommands(), note, () => seconds() * 1000);
  return least.sort((a, b) => a - b);
}

function readyReplicas(cluster: Cluster): number {
  const deployment = cluster.get('Deployment', 'default', 'web') as { status?: { readyReplicas?: number } } | undefined;
  return deployment?.status?.readyReplicas ?? 0;
}

function listedAddresses(cluster: Cluster): number {
  const slices = cluster.list('EndpointSlice', 'default') as {
    metadata: { labels?: Record<string, string> };
    endpoints?: { conditions?: { ready?: boolean } }[] | null;
  }[];
  return slices
    .filter((slice) => slice.metadata.labels?.['kubernetes.io/service-name'] === 'web')
    .flatMap((slice) => slice.endpoints ?? [])
    .filter((endpoint) => endpoint.conditions?.ready === true).length;
}

export function cpuSeconds(): () => number {
  const from = process.cpuUsage();
  return () => {
    const { user, system } = process.cpuUsage(from);
    return (user + system) / 1e6;
  };
}
