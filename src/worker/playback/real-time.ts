/** The only place where real time enters. */
export interface Clock {
  /** Real milliseconds. */
  now(): number;
  /** Calls back after about that many real milliseconds, once. */
  after(ms: number, callback: () => void): void;
}

/** Real time of one beat that counts at most: a machine that was asleep does not catch up. */
const MOST_MS = 2_000;

/** Does some work again and again; the work gets the real time that has passed, and says how long it may rest. */
export class Ticker {
  private readonly clock: Clock;
  private readonly work: (realMs: number) => number | undefined;
  private lastAt: number | undefined;
  private dueAt = Number.POSITIVE_INFINITY;

  /** Work that gives no time rests until it is woken. */
  constructor(clock: Clock, work: (realMs: number) => number | undefined) {
    this.clock = clock;
    this.work = work;
  }

  /** The next beat comes within so long. */
  wake(ms: number): void {
    const dueAt = this.clock.now() + ms;
    this.lastAt ??= this.clock.now();
    if (dueAt >= this.dueAt) return;
    this.dueAt = dueAt;
    this.clock.after(ms, () => {
      if (this.dueAt === dueAt) this.beat();
    });
  }

  /** Beats now, if the last beat is longer ago than that. */
  catchUp(ms: number): void {
    if (this.lastAt !== undefined && this.clock.now() - this.lastAt > ms) this.beat();
  }

  private beat(): void {
    const now = this.clock.now();
    const realMs = Math.min(now - (this.lastAt ?? now), MOST_MS);
    this.lastAt = now;
    this.dueAt = Number.POSITIVE_INFINITY;
    const restMs = this.work(realMs);
    if (restMs === undefined) this.lastAt = undefined;
    else this.wake(restMs);
  }
}
