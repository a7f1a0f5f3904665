import type { ForecastWork, SimulatedCluster } from '../engine/cluster.ts';
import type { ForecastOrder, ForecastReport } from '../model/protocol/blame.ts';
import type { Clock } from './playback/real-time.ts';
import { sliceOf } from './slice.ts';

interface Job {
  readonly round: number;
  readonly work?: ForecastWork;
  readonly pausedAt?: number;
  /** What the page was told last, as JSON. */
  readonly told?: string;
}

/** Works out the blame and the prognoses of a cluster's findings in slices, and tells the page whenever it knows more. */
export class Forecaster {
  private readonly clock: Clock;
  private readonly post: (report: ForecastReport) => void;
  private job: Job | undefined;
  private newestRound = 0;

  constructor(clock: Clock, post: (report: ForecastReport) => void) {
    this.clock = clock;
    this.post = post;
  }

  /** The round that is being worked on. */
  get round(): number | undefined {
    return this.job?.round;
  }

  /** An order that has waited for a script may have been overtaken by a newer one. */
  receive({ round, isWanted }: ForecastOrder): void {
    if (round < this.newestRound) return;
    this.newestRound = round;
    this.job = isWanted ? { round } : undefined;
  }

  /** Works for a moment. A round begins with the cluster as it is at its first slice. */
  work(cluster: SimulatedCluster): void {
    const { clock, job } = this;
    if (job === undefined) return;
    // If a copy misses a part of the engine, the order is received again when that has arrived.
    this.job = undefined;
    const { round, work = cluster.forecast(), pausedAt = Number.POSITIVE_INFINITY } = job;
    const step = sliceOf(work, clock, clock.now() - pausedAt);
    const report = { ...step.value, round, isDone: step.done === true };
    const told = JSON.stringify(report);
    if (!step.done) this.job = { round, work, pausedAt: clock.now(), told };
    if (told !== job.told) this.post(report);
  }
}
