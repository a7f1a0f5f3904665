import { LARGE } from '../../model/sizes.ts';
import type { Conditions } from './disturbances.ts';
import { defineTable, type Table } from './table.ts';
import type { Deferred, Deferring } from './types.ts';

const PAUSE_MS = 10_000;
/** For so long after somebody has read pods, kubelets report every state. */
const READ_MS = 600_000;
/** How long a write is kept if nobody asks for it: as long as an Event lives. */
export const KEPT_MS = 3_600_000;
const SWEEP_EVERY_MS = 300_000;

const newWrites = defineTable<readonly Deferred[]>('kernel/backlog');

export interface BacklogDump {
  readonly inARow: number;
  readonly lastAt: number;
  readonly sweptAt: number;
  readonly readUntil: number | null;
  readonly isWatched: boolean;
  readonly writes: Table<readonly Deferred[]>;
}

/**
 * Holds the writes of a busy cluster that nobody waits for, by subject, until somebody asks for them. Like the store
 * that they are meant for, it outlives the processes that made them (docs/decisions/0007).
 */
export class Backlog implements Deferring {
  isWatched = false;
  private inARow = 0;
  private lastAt = 0;
  private sweptAt = 0;
  private readUntil: number | null = null;
  private readonly writes = newWrites();
  private readonly kernel: Conditions;

  constructor(kernel: Conditions, dump?: BacklogDump) {
    Object.assign(this, dump);
    this.kernel = kernel;
  }

  dump(): BacklogDump {
    const { inARow, lastAt, sweptAt, readUntil, isWatched, writes } = this;
    return { inARow, lastAt, sweptAt, readUntil, isWatched, writes };
  }

  get isBusy(): boolean {
    const { now, disturbances } = this.kernel;
    const isUndisturbed = !this.isWatched && !disturbances?.active.size;
    return isUndisturbed && this.inARow > LARGE.eventsInARow && now - this.lastAt < PAUSE_MS;
  }

  get holdsStatuses(): boolean {
    return this.isBusy && (this.readUntil === null || this.kernel.now > this.readUntil);
  }

  defer(subject: string, by: string, cause: number, value: object): boolean {
    const { now } = this.kernel;
    this.inARow = now - this.lastAt < PAUSE_MS ? this.inARow + 1 : 1;
    this.lastAt = now;
    if (!this.isBusy) return false;
    if (now - this.sweptAt >= SWEEP_EVERY_MS) this.sweep();
    this.writes.set(subject, (this.writes.get(subject) ?? []).concat([{ at: now, by, cause, value }]));
    return true;
  }

  subjects(): string[] {
    return [...this.writes.keys()];
  }

  of(subject: string): Deferred[] {
    return this.writes.get(subject)?.filter(({ at, isWritten }) => !isWritten && this.kernel.now - at < KEPT_MS) ?? [];
  }

  /** Also those that have been written. */
  allOf(subject: string): readonly Deferred[] {
    return this.writes.get(subject) ?? [];
  }

  markWritten(subject: string): void {
    this.writes.set(
      subject,
      this.allOf(subject).map((one) => ({ ...one, isWritten: true })),
    );
  }

  remove(subject: string): void {
    this.writes.delete(subject);
  }

  read(): void {
    this.readUntil = this.kernel.now + READ_MS;
  }

  watch(): void {
    this.isWatched = true;
  }

  private sweep(): void {
    this.sweptAt = this.kernel.now;
    for (const [subject, writes] of this.writes.entries())
      if (this.sweptAt - (writes.at(-1) as Deferred).at >= KEPT_MS) this.writes.delete(subject);
  }
}
