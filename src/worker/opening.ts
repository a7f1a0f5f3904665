import { type Crash, requireSchemas, type SimulatedCluster } from '../engine/cluster.ts';
import { stopIfPartMissed } from '../engine/kernel/parts.ts';
import type { FromWorker } from '../model/channel/messages.ts';
import type { Expected, Speed, Start } from '../model/protocol/playback.ts';
import type { Run, RunRecord } from '../model/runs/run.ts';
import { isSameStart } from '../model/runs/run-start.ts';
import { isLarge, speedFor, tooManyWorkers } from '../model/runs/sizes.ts';
import { type Earlier, History } from '../runs/history/history.ts';
import { addBranches } from '../runs/saving/branches.ts';
import { Loading } from '../runs/saving/loading.ts';
import { resume } from '../runs/saving/resume-point.ts';
import { type Recorder, recordOf } from './frames/recorder.ts';
import { type ClusterOrder, Making } from './making.ts';
import { type LongTasks, PROGRESS_MS } from './playback/long-tasks.ts';
import type { Clock } from './playback/real-time.ts';
import type { Stop } from './playback/ticks.ts';
import { importRun } from './recorded/runs.ts';
import { continuedRun, type NewRun, playedRun } from './small-runs.ts';

/** What opening a run needs of the host. */
interface Opener {
  readonly clock: Clock;
  readonly longTasks: LongTasks;
  /** Whether a component that fails is started again. */
  readonly outlives: boolean;
  post(message: FromWorker): void;
  speed(): Speed;
  /** Shows the run in the place of the one before. */
  begin(history: History, start: Start, record?: RunRecord): void;
}

/** Makes a new cluster or loads a saved run. Until that has succeeded, the run that was shown before stays. */
export class Opening {
  private readonly host: Opener;
  /** Crashes that the page knows of: in a replay they happen again. */
  private readonly knownCrashes = new Set<string>();
  /** The saved run that was asked for, and its replay once its cluster is made. */
  private run: Run | undefined;
  private loading: { readonly replay: Loading; readonly record: Recorder } | undefined;
  private expected: (ClusterOrder & NewRun) | undefined;
  private reportedAt = Number.NEGATIVE_INFINITY;

  constructor(host: Opener) {
    this.host = host;
  }

  get isLoading(): boolean {
    return this.loading !== undefined;
  }

  /** Throws for options that make no sense. */
  create(order: ClusterOrder & Start): void {
    this.cancelLoading();
    this.make(order, ({ history, record }) => this.host.begin(history, order, record));
  }

  /** Makes the cluster that the page will probably ask for first. */
  expect({ options, hasShop }: Expected): void {
    if (options === undefined || isLarge(options)) return;
    // A missing part stops the work at hand, so this one is asked for before any is done.
    requireSchemas(options.version);
    const start = { options, hasShop };
    const recorded = importRun(start);
    const run = recorded ? continuedRun(start, recorded, this.historyOf) : playedRun(start, this.historyOf);
    this.expected = { ...start, ...run };
  }

  load(run: Run, resumePoint?: string): void {
    const replayIn = ({ history, record }: NewRun): void => {
      this.loading = { replay: new Loading(run, history), record: recordOf(history.cluster, record) };
    };
    try {
      const resumed = resumePoint === undefined ? undefined : resume(run, resumePoint);
      if (resumed === undefined) this.make({ options: run.options, choices: run.choices }, replayIn);
      else {
        const { cluster, earlier, record } = resumed;
        this.host.longTasks.end(() => replayIn({ history: this.historyOf(cluster, earlier), record }));
      }
      this.run = run;
    } catch (error) {
      stopIfPartMissed();
      this.endLoading(run, { error: `the cluster of this run cannot be made: ${sentenceOf(error)}` });
    }
  }

  /** Some of the way through the run that is being loaded. */
  loadOn(stop: Stop): void {
    const { loading, host } = this;
    if (loading === undefined) return;
    const { replay, record } = loading;
    const { run, history } = replay;
    try {
      const done = replay.goOn(stop);
      if (done !== undefined) {
        this.reportProgress(done);
        return;
      }
    } catch (error) {
      stopIfPartMissed();
      this.endLoading(run, { error: sentenceOf(error) });
      return;
    }
    this.loading = undefined;
    const report = replay.report();
    history.tree.rename(history.branch, run.name);
    addBranches(history, run);
    const show = (): void => {
      host.begin(history, { playing: false, speed: speedFor(run.options, host.speed()) }, record.take());
      this.endLoading(run, report);
    };
    if (run.shown === undefined) show();
    else host.longTasks.seek(history, run.shown, undefined, show);
  }

  private reportProgress(done: number): void {
    const now = this.host.clock.now();
    if (now - this.reportedAt < PROGRESS_MS) return;
    this.reportedAt = now;
    this.host.post({ type: 'loading', done });
  }

  /** Whoever waits for the run is told that it will not come. */
  cancelLoading(): void {
    if (this.run !== undefined) this.endLoading(this.run, { isCancelled: true });
  }

  readonly historyOf = (cluster: SimulatedCluster, earlier?: Earlier): History => {
    const { clock, outlives } = this.host;
    this.knownCrashes.clear();
    return new History(cluster, () => clock.now(), outlives ? (crash) => this.crashed(crash) : undefined, earlier);
  };

  /** A small cluster is made at once, and a large one between ticks. */
  private make(order: ClusterOrder, done: (made: NewRun) => void): void {
    const { options, choices, pods } = order;
    const { expected, host } = this;
    this.loading = undefined;
    this.expected = undefined;
    const refusal = tooManyWorkers(options);
    if (refusal !== undefined) throw new RangeError(refusal);
    if (isLarge(options) || pods) {
      host.longTasks.start(new Making(order, this.historyOf, (history) => done({ history })));
    } else {
      const isExpected = expected !== undefined && choices === undefined && isSameStart(expected, order);
      host.longTasks.end(() => done(isExpected ? expected : playedRun(order, this.historyOf)));
    }
  }

  private endLoading({ name }: Run, outcome: Omit<Extract<FromWorker, { type: 'loaded' }>, 'type' | 'name'>): void {
    this.run = undefined;
    this.loading = undefined;
    this.host.post({ type: 'loaded', name, ...outcome });
  }

  private crashed({ address, at, error }: Crash): void {
    const key = `${address} ${at}`;
    if (this.knownCrashes.has(key)) return;
    this.knownCrashes.add(key);
    this.host.post({ type: 'crashed', fact: { say: 'model-failed', who: address }, error });
  }
}

export const sentenceOf = (error: unknown): string =>
  error instanceof Error ? `${error.name}: ${error.message}` : String(error);
