import type { Kernel } from '../kernel/kernel.ts';
import type { Moment } from '../kernel/moment.ts';
import { part, partMissedIn, stopIfPartMissed } from '../kernel/parts.ts';
import { TICK_MS } from '../kernel/time.ts';
import { type Address, ComponentError, type Message } from '../kernel/types.ts';
import type { EventLoop } from './event-loop.ts';

/** A new moment is kept after this many messages, which keeps its cost a small part of the work. */
const KEPT_EVERY = 3_000;
/**
 * A large cluster's moments cost more, so the interval grows by one message for this many bytes of a moment.
 */
const BYTES_PER_MESSAGE = 100;

/** A component threw and was restarted. That is a bug in the model, not something the user or Kubernetes did. */
export interface Crash {
  readonly at: number;
  readonly address: Address;
  /** The error's message, for a bug report. */
  readonly error: string;
}

/** A cluster that can return to an earlier moment. */
interface Rewindable {
  readonly kernel: Kernel;
  readonly loop: EventLoop;
  moment(): Moment;
  /** Returns to the moment and calls `again`, without notifying observers. */
  replay(from: Moment, again: () => void): void;
}

/**
 * Keeps a cluster running when a component throws. A failed step may leave its state half changed, so the cluster
 * returns to the last kept moment, replays up to the same message, and crashes the process instead of delivering it.
 * When a step needs a part that is not loaded, the replay ends just before it, and the cluster can go on from there later.
 */
export class CrashRecovery {
  private readonly cluster: Rewindable;
  /** How many messages have been handled to their end. */
  private completed = 0;
  private readonly tell: (crash: Crash) => void;
  private kept: { readonly moment: Moment; readonly delivered: number } | undefined;
  /** If the kernel's next id differs from this, an act has happened since, and the kept moment cannot be replayed. */
  private nextMessageId = -1;
  /** What has come from outside since the kept moment, and is done again in a replay. */
  private repeats: { readonly at: number; readonly after: number; readonly input: () => unknown }[] = [];

  constructor(cluster: Rewindable, tell: (crash: Crash) => void) {
    this.cluster = cluster;
    this.tell = tell;
  }

  /** Reuses a moment that was taken for another purpose. */
  keep(moment: Moment): void {
    const { kernel } = this.cluster;
    this.kept = { moment, delivered: kernel.delivered };
    this.nextMessageId = kernel.nextMessageId;
    this.repeats = [];
  }

  /** The cluster was changed from outside in a way that a replay would not repeat. */
  forget(): void {
    this.kept = undefined;
  }

  /** Takes an input that can be repeated. The kept moment stays of use: a new one for each request costs too much. */
  take<T>(input: () => T): T {
    const { kernel } = this.cluster;
    if (kernel.nextMessageId !== this.nextMessageId || kernel.current !== 0) return input();
    this.repeats.push({ at: kernel.now, after: kernel.delivered, input });
    const result = input();
    this.nextMessageId = kernel.nextMessageId;
    return result;
  }

  /** Like `EventLoop.advanceTo`, but it recovers from a component's error. */
  advanceTo(target: number, stop?: (message: Message) => boolean): boolean {
    const { kernel, loop } = this.cluster;
    if (kernel.nextMessageId !== this.nextMessageId) this.kept = undefined;
    for (;;) {
      const { moment, delivered } = this.kept ?? this.begin();
      const last = delivered + Math.max(KEPT_EVERY, moment.bytes / BYTES_PER_MESSAGE);
      let isStopped = false;
      const stops = (message: Message): boolean => {
        this.completed = kernel.delivered;
        stopIfPartMissed();
        isStopped = stop?.(message) === true;
        return isStopped || kernel.delivered >= last;
      };
      let isThere = false;
      try {
        this.undoIfPartMissed(moment, () => {
          isThere = loop.advanceTo(target, stops);
        });
      } catch (error) {
        if (!(error instanceof ComponentError) || error.at.id === kernel.fatal) throw error;
        this.outlive(error, moment);
        this.kept = undefined;
        isStopped = stop?.(error.at) === true;
      }
      this.nextMessageId = kernel.nextMessageId;
      if (kernel.delivered >= last) this.kept = undefined;
      if (isThere || isStopped) return isThere;
    }
  }

  /** Like `EventLoop.arrive`. */
  arrive(at: number): void {
    const { kernel, loop } = this.cluster;
    if (kernel.nextMessageId !== this.nextMessageId) this.kept = undefined;
    this.undoIfPartMissed((this.kept ?? this.begin()).moment, () => loop.arrive(at));
    this.nextMessageId = kernel.nextMessageId;
  }

  /** Undoes the step that has missed a part, and then lets it stop the caller. */
  private undoIfPartMissed(from: Moment, advance: () => void): void {
    const { kernel, loop } = this.cluster;
    this.completed = kernel.delivered;
    const missed = partMissedIn(advance);
    if (missed === undefined) return;
    // Events come after the messages of their time, so only a message that has missed a part has them behind it.
    const at = kernel.delivered > this.completed ? kernel.now : kernel.now - TICK_MS;
    this.replay(from, () => {
      while (kernel.delivered < this.completed) loop.deliverNext();
      loop.arrive(at);
    });
    this.nextMessageId = kernel.nextMessageId;
    part(missed);
  }

  private begin(): NonNullable<typeof this.kept> {
    this.keep(this.cluster.moment());
    return this.kept as NonNullable<typeof this.kept>;
  }

  private outlive({ at: message, message: error }: ComponentError, from: Moment): void {
    const { kernel, loop } = this.cluster;
    const { id, dueAt, to } = message;
    this.replay(from, () => {
      kernel.fatal = id;
      loop.advanceTo(dueAt, (again) => again.id === id);
    });
    this.tell({ at: dueAt, address: to, error });
  }

  /** Returns to the moment, takes the inputs since then again, and goes on with `rest`. */
  private replay(from: Moment, rest: () => void): void {
    const { kernel, loop } = this.cluster;
    this.cluster.replay(from, () => {
      for (const { at, after, input } of this.repeats) {
        if (kernel.delivered < after) loop.advanceTo(at, () => kernel.delivered >= after);
        loop.arrive(at);
        input();
      }
      rest();
    });
  }
}
