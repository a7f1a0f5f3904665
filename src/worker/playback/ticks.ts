import type { Clock } from './real-time.ts';

/** Real time of one tick that counts at most: a machine that was asleep does not catch up. */
const MAX_TICK_MS = 100;
/** Processor time of one tick, so that inputs are heard even while the engine is busy. */
const BUDGET_MS = 24;
/** How often the budget is looked at. */
const CHECK_EVERY = 64;

/** Says true when a tick has had its processor time. */
export type Stop = () => boolean;

/** What is done in ticks. */
interface Work {
  /** Real time until the next tick; undefined while there is nothing to do. */
  restMs(): number | undefined;
  /** `realMs`: the real time that the tick stands for. */
  tick(realMs: number): void;
}

/** Calls work again and again for as long as there is any, and gives each call a budget of processor time. */
export class Ticks {
  private readonly clock: Clock;
  private readonly work: Work;
  private plannedAt: number | undefined;

  constructor(clock: Clock, work: Work) {
    this.clock = clock;
    this.work = work;
  }

  /** Plans the next tick, unless it is planned already or there is nothing to do. */
  plan(): void {
    const restMs = this.plannedAt === undefined ? this.work.restMs() : undefined;
    if (restMs === undefined) return;
    const plannedAt = this.clock.now();
    this.plannedAt = plannedAt;
    this.clock.after(restMs, () => {
      this.plannedAt = undefined;
      if (this.work.restMs() !== undefined) this.work.tick(Math.min(this.clock.now() - plannedAt, MAX_TICK_MS));
    });
  }

  /** `wantedMs` may ask for more than the usual time, up to twice as much. */
  budget(wantedMs = 0): Stop {
    const deadline = this.clock.now() + Math.min(Math.max(wantedMs, BUDGET_MS), 2 * BUDGET_MS);
    let count = 0;
    return () => ++count % CHECK_EVERY === 0 && this.clock.now() > deadline;
  }
}
