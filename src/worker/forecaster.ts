import type { ForecastWork, SimulatedCluster } from '../engine/cluster.ts';
import type { QueryAnswers } from '../model/channel/query.ts';
import type { Clock } from './playback/real-time.ts';
import { sliceOf } from './slice.ts';

/** Works out the blame and the prognoses of a cluster's findings in slices, between which the worker goes on with its frames. */
export class Forecaster {
  private readonly clock: Clock;
  private job: { readonly round: number; readonly work: ForecastWork; readonly pausedAt: number } | undefined;

  constructor(clock: Clock) {
    this.clock = clock;
  }

  /** A new round begins with the cluster as it is now. */
  work(cluster: SimulatedCluster, round: number): QueryAnswers['prognoses'] {
    const { clock } = this;
    const { work, pausedAt } = this.job?.round === round ? this.job : { work: cluster.forecast(), pausedAt: Infinity };
    // If a copy misses a part of the engine, the round begins again when that has arrived.
    this.job = undefined;
    const step = sliceOf(work, clock, clock.now() - pausedAt);
    if (!step.done) this.job = { round, work, pausedAt: clock.now() };
    return { ...step.value, isDone: step.done === true };
  }
}
