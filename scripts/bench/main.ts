// How fast and how large the engine is, without a page around it: `npm run bench [-- name ...]`.
// One line of JSON per figure. Each is measured in a process of its own, so that none warms up another; CPU time, not
// wall time: the garbage collector's and the compiler's threads count too.
// `--against COMMIT` compares two engines instead; see against.mjs.

import { spawnSync } from 'node:child_process';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { benchScheduling } from '../../src/engine/components/scheduler/bench.ts';
import { type Cluster, type ClusterOptions, createCluster, type SimulatedCluster } from '../../src/engine/index.ts';
import { EtcdGroup } from '../../src/engine/testing/etcd-group.ts';
import { helmCommand, helmFiftyTemplates } from '../../src/engine/testing/helm-bench.ts';
import { endpointChange, firstSync, packetRate, requestRate } from '../../src/engine/testing/network-bench.ts';
import { reconcileTen, settleParents } from '../../src/engine/testing/operator-bench.ts';
import { play, recordedCommands } from '../../src/engine/testing/recorded-commands.ts';
import { planOf } from '../../src/engine/testing/simulation/plan.ts';
import { runPlan } from '../../src/engine/testing/simulation/run.ts';
import { applyDocuments, jobPods } from '../../src/engine/testing/workload-bench.ts';
import { busyHour, seekTimes } from '../../src/runs/saving/history-bench.ts';
import { draftCosts } from './drafts.ts';

interface Measurement {
  readonly unit: string;
  /** What is aimed at; absent where as good as possible is the aim. */
  readonly target?: number;
  /** Whether more is better than the target; less is without it. */
  readonly moreIsBetter?: boolean;
  readonly measure: () => Measured | Promise<Measured>;
}

/** One value, or several by name: each gets a line of its own. */
type Measured = number | Readonly<Record<string, number | OwnUnit>>;
/** A part of a figure that is measured along with it, and has no target. */
type OwnUnit = { readonly value: number; readonly unit: string };

const HOUR_MS = 3_600_000;
const FIGURES: Readonly<Record<string, Measurement>> = {
  'create-default': { unit: 'CPU ms', target: 400, measure: createDefault },
  'pods-10': { unit: 'CPU s', measure: () => startPods(10, 10).seconds },
  'pods-100': { unit: 'CPU s', measure: () => startPods(100, 10).seconds },
  'pods-1000': { unit: 'CPU s', target: 1, measure: () => startPods(1_000, 10).seconds },
  drafts: { unit: '% of pods-1000', measure: () => drafts({ workers: 10 }, 1_000) },
  'drafts-ha': { unit: '% of starting 100 pods', measure: () => drafts({ profile: 'ha' }, 100) },
  'job-pods-1000': { unit: 'CPU s', target: 1, measure: () => jobPods(cpuSeconds, 1_000) },
  'pods-3000': { unit: 'CPU s', target: 4, measure: () => startPods(3_000, 28).seconds },
  'operator-reconcile': { unit: 'CPU ms', target: 2, measure: () => reconcileTen(cpuSeconds) },
  'operator-1000': { unit: 'CPU s', target: 10, measure: () => settleParents(cpuSeconds, 1_000) },
  'apply-500': { unit: 'CPU s', measure: () => applyDocuments(cpuSeconds, 500) },
  'apply-5000': { unit: 'CPU s', measure: () => applyDocuments(cpuSeconds, 5_000) },
  'idle-10': { unit: 'virtual s per CPU s', target: 2_000, moreIsBetter: true, measure: () => idle(10, HOUR_MS) },
  'idle-100': { unit: 'virtual s per CPU s', target: 500, moreIsBetter: true, measure: () => idle(100, HOUR_MS / 2) },
  'idle-1000': { unit: 'virtual s per CPU s', moreIsBetter: true, measure: () => idle(1_000, HOUR_MS / 20) },
  'idle-ha': {
    unit: 'virtual s per CPU s',
    target: 3_600,
    moreIsBetter: true,
    measure: () => idle(3, HOUR_MS / 2, { profile: 'ha' }),
  },
  'grade-100': {
    unit: 'CPU s',
    target: 300,
    measure: async () => (await import('./homework.ts')).gradeFiles(cpuSeconds(), 100),
  },
  'dump-3000': { unit: 'CPU s', target: 20, measure: async () => (await import('./dump.ts')).openDump(100) },
  'dump-6000': { unit: 'CPU s', target: 40, measure: async () => (await import('./dump.ts')).openDump(200) },
  'import-2000': {
    unit: 'CPU s',
    target: 10,
    measure: async () => (await import('./import.ts')).openRepository(cpuSeconds(), 2_000),
  },
  'serve-rest': {
    unit: '% of a core, with 100 watches',
    target: 2,
    measure: async () => (await import('./bridge.ts')).serveAtRest(),
  },
  ...Object.fromEntries(
    [
      [30, 50],
      [300, 500],
    ].map(([workloads = 0, target]): [string, Measurement] => [
      `apps-view-${workloads}`,
      {
        unit: 'CPU ms',
        target,
        measure: async () => (await import('./views.ts')).appsLayout(cpuSeconds, workloads),
      },
    ]),
  ),
  'render-15': { unit: 'CPU s', target: 3, measure: async () => (await import('./render.ts')).renderSeconds(15) },
  'drill-boutique': {
    unit: 'CPU s',
    measure: async () => (await import('./drill.ts')).drillSeconds(),
  },
  'drill-growth': { unit: 'ratio', measure: async () => (await import('./drill.ts')).drillGrowth() },
  'election-p50': { unit: 'virtual ms', measure: () => percentile(elections(), 50) },
  'election-p99': { unit: 'virtual ms', measure: () => percentile(elections(), 99) },
  ...Object.fromEntries(
    [1, 3, 5, 7].flatMap((members) =>
      [50, 99].map((p): [string, Measurement] => [
        `commit-${members}-p${p}`,
        { unit: 'virtual ms', measure: () => percentile(commits(members), p) },
      ]),
    ),
  ),
  'idle-etcd-3': { unit: 'virtual s per CPU s', moreIsBetter: true, measure: () => idleEtcd(3, HOUR_MS) },
  'sim-hours': { unit: 'cluster-hours per core-hour', target: 3_600, moreIsBetter: true, measure: simHours },
  'scheduling-1000': { unit: 'pods/CPU s', target: 4_000, moreIsBetter: true, measure: () => scheduling(1_000) },
  'scheduling-5000': { unit: 'pods/CPU s', target: 4_000, moreIsBetter: true, measure: () => scheduling(5_000) },
  'proxy-first-sync': { unit: 'CPU ms', target: 150, measure: () => firstSync(cpuSeconds) },
  'proxy-change': { unit: 'CPU ms', target: 2, measure: () => endpointChange(cpuSeconds) },
  packets: { unit: 'packets/CPU s', target: 200_000, moreIsBetter: true, measure: () => packetRate(cpuSeconds) },
  'requests-1000': {
    unit: 'virtual s per CPU s',
    target: 10,
    moreIsBetter: true,
    measure: () => requestRate(cpuSeconds, manifests(10)),
  },
  'command-p50': { unit: 'CPU ms', target: 50, measure: () => percentile(commands(), 50) },
  'command-max': { unit: 'CPU ms', target: 50, measure: () => percentile(commands(), 100) },
  'helm-command-max': { unit: 'CPU ms', target: 50, measure: () => helmCommand(cpuSeconds) },
  'helm-50': { unit: 'CPU ms', target: 500, measure: () => helmFiftyTemplates(cpuSeconds) },
  'seek-p50': { unit: 'CPU ms', target: 100, measure: () => percentile(seeks(), 50) },
  'seek-max': { unit: 'CPU ms', target: 100, measure: () => percentile(seeks(), 100) },
  'history-hour': { unit: 'MB of heap per busy virtual hour', target: 96, measure: () => historyHour().heap },
  'history-hour-counted': { unit: 'MB as the page says', target: 96, measure: () => historyHour().counted },
  'why-100': { unit: 'CPU ms', target: 10, measure: why },
  'effects-act': { unit: 'CPU ms', target: 250, measure: effects },
  'snapshot-default-bytes': { unit: 'bytes', measure: () => snapshot(createCluster({ seed: 1 })).bytes },
  'snapshot-default-ms': { unit: 'CPU ms', measure: () => snapshot(createCluster({ seed: 1 })).ms },
  'snapshot-pods-1000-bytes': { unit: 'bytes', measure: () => snapshot(startPods(1_000, 10).cluster).bytes },
  'snapshot-pods-1000-ms': { unit: 'CPU ms', measure: () => snapshot(startPods(1_000, 10).cluster).ms },
};
/** Downloads, gzipped, and what `npm run size` calls their journeys. */
const SIZES: Readonly<Record<string, string>> = {
  'size-index-page': 'first visit',
  'size-embed-page': 'embed before Play',
};
/** One run of the browser measures them all. */
let measuredSizes: readonly Size[] | undefined;
/** Figures of the built page in a real Chromium, by scripts/bench/page.mjs. */
const PAGE: Readonly<Record<string, Omit<Measurement, 'measure'>>> = {
  'page-first-act': { unit: 'ms on a slow line', target: 2700 },
  'page-start': { unit: 'times as long as the build in AGAINST' },
  'page-cpu-traffic': { unit: 'times as much as the build in AGAINST' },
  'page-lesson': { unit: 'ms', target: 1000 },
  'page-open-run': { unit: 'times as long as an empty run', target: 1.7 },
  'page-lab-next': { unit: 'times as long as an empty lab', target: 1.5 },
  'page-click': { unit: 'ms', target: 100 },
  'page-click-story': { unit: 'ms', target: 500 },
  'page-cause': { unit: 'ms', target: 300 },
  'page-blame-shop': { unit: 'ms', target: 2000 },
  'page-blame-boutique': { unit: 'ms', target: 5000 },
  'page-forecast-task': { unit: 'ms', target: 50 },
  'page-load-task': { unit: 'CPU ms, 4 times slower', target: 50 },
  'gallery-memory': { unit: 'MB', target: 150 },
  'gallery-memory-live': { unit: 'MB', target: 200 },
  'page-frames-1x': { unit: 'ms, 95 % of frames', target: 17 },
  'page-frames-story': { unit: 'ms, 95 % of frames', target: 17 },
  // Two of the screen's frames are measured as 33.3 or 33.4 ms.
  'page-frames-fleet': { unit: 'ms, 95 % of frames', target: 33.5 },
  'page-frames-map': { unit: 'ms, 95 % of frames', target: 17 },
  'page-frames-pictures': { unit: 'ms, 95 % of frames', target: 17 },
  'page-longest-task': { unit: 'CPU ms, 4 times slower', target: 50 },
  'page-story-task': { unit: 'CPU ms, 4 times slower', target: 50 },
  'page-overload-task': { unit: 'CPU ms', target: 50 },
  'embeds-20': { unit: 'MB', target: 150 },
  'page-cpu-rest': { unit: '% of a core', target: 1 },
  'page-cpu-requests': { unit: '% more than without', target: 10 },
  'page-cpu-requests-all': { unit: '% more than without', target: 10 },
  'page-cpu-paused': { unit: '% of a core', target: 1 },
  'page-cpu-1x': { unit: '% of a core', target: 15 },
};
const MEASURE = '--measure';

const [first, ...rest] = process.argv.slice(2);
if (first === MEASURE) {
  const { measure } = FIGURES[rest[0] ?? ''] as Measurement;
  process.stdout.write(JSON.stringify(await measure()));
} else if (first?.startsWith('--')) {
  const comparison = spawnSync(process.execPath, [resolve('scripts/bench/against.mjs'), first, ...rest], {
    stdio: 'inherit',
  });
  process.exitCode = comparison.status ?? 1;
} else {
  const known = [...Object.keys(FIGURES), ...Object.keys(SIZES), ...Object.keys(PAGE)];
  const wanted =
    first === undefined
      ? known.filter((name) => process.env.AGAINST || !PAGE[name]?.unit.endsWith('AGAINST'))
      : [first, ...rest];
  const unknown = wanted.filter((name) => !known.includes(name));
  if (unknown.length > 0) {
    console.error(`No such figure: ${unknown.join(', ')}. There are ${known.join(', ')}.`);
    process.exit(2);
  }
  if (wanted.some((name) => FIGURES[name] === undefined)) buildPages();
  for (const name of wanted) {
    const figure = FIGURES[name] ?? PAGE[name];
    const holds = figure === undefined ? reportSize(name) : reportMeasured(name, figure);
    if (!holds) process.exitCode = 1;
  }
}

// --- one line per figure ----------------------------------------------------------------------------------------------

function reportMeasured(name: string, { unit, target, moreIsBetter }: Omit<Measurement, 'measure'>): boolean {
  const measured = measureApart(name);
  if (measured === undefined) return false;
  const line = (label: string, value: number | OwnUnit): boolean => {
    if (typeof value !== 'number')
      return report({ name: label, value: rounded(value.value), unit: value.unit, target: null, holds: true });
    const holds = target === undefined || (moreIsBetter ? value >= target : value <= target);
    return report({ name: label, value: rounded(value), unit, target: target ?? null, holds });
  };
  if (typeof measured === 'number') return line(name, measured);
  return Object.entries(measured)
    .map(([part, value]) => line(`${name}/${part}`, value))
    .every(Boolean);
}

/** Runs this very program in a fresh process for one figure; for one of the page, the program that opens it. */
function measureApart(name: string): Measured | undefined {
  const inPage = PAGE[name] !== undefined;
  const program = inPage
    ? [resolve('scripts/bench/page.mjs')]
    : ['--expose-gc', fileURLToPath(import.meta.url), MEASURE];
  const { status, stdout } = spawnSync(process.execPath, [...program, name], {
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  if (status === 0) return JSON.parse(stdout) as Measured;
  console.error(`${name} could not be measured.`);
  return undefined;
}

function reportSize(name: string): boolean {
  measuredSizes ??= sizes();
  const { bytes, budget } = measuredSizes.find((size) => size.name === SIZES[name]) as Size;
  return report({ name, value: bytes, unit: 'bytes, gzip', target: budget, holds: bytes <= budget });
}

function report(line: { name: string; value: number; unit: string; target: number | null; holds: boolean }): boolean {
  console.log(JSON.stringify(line));
  return line.holds;
}

function rounded(value: number): number {
  return value >= 100 ? Math.round(value) : Number(value.toPrecision(3));
}

interface Size {
  readonly name: string;
  readonly bytes: number;
  readonly budget: number;
}

function sizes(): readonly Size[] {
  const { stdout } = spawnSync(process.execPath, [resolve('scripts/test/sizes.mjs'), '--json'], { encoding: 'utf8' });
  return JSON.parse(stdout) as Size[];
}

/** What is measured of the pages is what the sources say now, not what somebody built before. */
function buildPages(): void {
  const { status } = spawnSync(process.execPath, [resolve('scripts/build/main.mjs')], {
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  if (status !== 0) process.exit(1);
}

// --- measurements -----------------------------------------------------------------------------------------------------

function createDefault(): number {
  const stop = cpuSeconds();
  createCluster();
  return stop() * 1000;
}

/** From `apply` of a Deployment and its Service until all pods are Ready and listed in EndpointSlices. */
function startPods(replicas: number, workers: number): { seconds: number; cluster: Cluster } {
  const cluster = createCluster({ seed: 1, workers });
  const stop = cpuSeconds();
  deployAndWait(cluster, replicas);
  return { seconds: stop(), cluster };
}

function drafts(options: ClusterOptions, replicas: number): Record<string, number> {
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

function idle(workers: number, virtualMs: number, more: ClusterOptions = {}): number {
  const cluster = createCluster({ seed: 1, workers, ...more });
  const stop = cpuSeconds();
  cluster.advance(virtualMs);
  return virtualMs / 1000 / stop();
}

/** How long a group of three has no leader after the leader crashed, over many seeds. */
function elections(): number[] {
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
function commits(members: number): number[] {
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

function idleEtcd(members: number, virtualMs: number): number {
  const group = new EtcdGroup({ size: members });
  group.elect();
  const stop = cpuSeconds();
  group.advance(virtualMs);
  return virtualMs / 1000 / stop();
}

function percentile(values: readonly number[], p: number): number {
  const sorted = [...values].sort((a, b) => a - b);
  return sorted[Math.min(sorted.length - 1, Math.floor((sorted.length * p) / 100))] as number;
}

function scheduling(nodes: number): number {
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

function seeks(): number[] {
  return seekTimes(busyHour(cpuNow), cpuNow, 150);
}

/** What the kept moments of an hour take, beside the cluster itself and what it remembers of its messages. */
function historyHour(): { heap: number; counted: number } {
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
function simHours(): number {
  const stop = cpuSeconds();
  let virtualMs = 0;
  for (let seed = 1; seed <= 25; seed++) virtualMs += runPlan(planOf(seed, 'ha', 5)).virtualMs;
  return virtualMs / 1000 / stop();
}

/** A chain of at least 100 causes, from a container that crashes again and again back to its apply. */
function why(): number {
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
function effects(): number {
  const { cluster } = startPods(1_000, 10);
  const act = (cluster as SimulatedCluster).kernel.log.acts[0]?.id ?? 0;
  const stop = cpuSeconds();
  cluster.effects(act);
  return stop() * 1000;
}

function snapshot(cluster: Cluster): { bytes: number; ms: number } {
  const stop = cpuSeconds();
  const text = JSON.stringify(cluster.snapshot());
  return { ms: stop() * 1000, bytes: Buffer.byteLength(text) };
}

function manifests(replicas: number): object[] {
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
function commands(): number[] {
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

function cpuSeconds(): () => number {
  const from = process.cpuUsage();
  return () => {
    const { user, system } = process.cpuUsage(from);
    return (user + system) / 1e6;
  };
}
