/** What `npm run bench` can measure, with units and targets. */
import { createCluster } from '../../src/engine/index.ts';
import { helmCommand, helmFiftyTemplates } from '../../src/engine/testing/helm-bench.ts';
import { endpointChange, firstSync, packetRate, requestRate } from '../../src/engine/testing/network-bench.ts';
import { reconcileTen, settleParents } from '../../src/engine/testing/operator-bench.ts';
import { applyDocuments, jobPods } from '../../src/engine/testing/workload-bench.ts';
import {
  commands,
  commits,
  cpuSeconds,
  createDefault,
  drafts,
  effects,
  elections,
  HOUR_MS,
  historyHour,
  idle,
  idleEtcd,
  manifests,
  percentile,
  scheduling,
  seeks,
  simHours,
  snapshot,
  startPods,
  why,
} from './engine.ts';

export interface Measurement {
  readonly unit: string;
  /** What is aimed at; absent where as good as possible is the aim. */
  readonly target?: number;
  /** Whether more is better than the target; less is without it. */
  readonly moreIsBetter?: boolean;
  readonly measure: () => Measured | Promise<Measured>;
}

/** One value, or several by name: each gets a line of its own. */
export type Measured = number | Readonly<Record<string, number | OwnUnit>>;
/** A part of a figure that is measured along with it, and has no target. */
export type OwnUnit = { readonly value: number; readonly unit: string };

export const FIGURES: Readonly<Record<string, Measurement>> = {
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
  'long-run': { unit: 'MB', target: 200, measure: async () => (await import('./long-run.ts')).longRun() },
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
  ...Object.fromEntries(
    (['http', 'express'] as const).map((framework): [string, Measurement] => [
      `own-pods-${framework}`,
      {
        unit: 'times the CPU time of described pods',
        target: 1.5,
        measure: async () => (await import('./own-pods.ts')).costOfOwnPods(framework),
      },
    ]),
  ),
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
export const SIZES: Readonly<Record<string, string>> = {
  'size-index-page': 'first visit',
  'size-embed-page': 'embed before Play',
};
/** Figures of the built page in a real Chromium, by scripts/bench/page.mjs. */
export const PAGE: Readonly<Record<string, Omit<Measurement, 'measure'>>> = {
  'page-first-act': { unit: 'ms on a slow line', target: 2700 },
  'page-start': { unit: 'times as long as the build in AGAINST' },
  'page-cpu-traffic': { unit: 'times as much as the build in AGAINST' },
  'page-lesson': { unit: 'ms', target: 1000 },
  'page-open-run': { unit: 'times as long as an empty run', target: 1.7 },
  'page-lab-next': { unit: 'times as long as an empty lab', target: 1.5 },
  'page-reopen': { unit: 'ms', target: 3000 },
  'page-click': { unit: 'ms', target: 100 },
  'page-click-story': { unit: 'ms', target: 500 },
  'page-own-change': { unit: 'ms', target: 5000 },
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
