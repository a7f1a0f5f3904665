import type { Kernel } from '../kernel/kernel.ts';
import type { Moment } from '../kernel/moment.ts';
import { type Address, ComponentError, type Message } from '../kernel/types.ts';
import type { EventLoop } from './event-loop.ts';

/** So many messages after a moment another one is kept; it must stay a small part of the work ... */
const KEPT_EVERY = 3_000;
/** ... also in a large cluster, of which keeping a moment takes long. */
const BYTES_PER_MESSAGE = 100;

/** A component has failed and is started again: that was no fault of the user, nor one of Kubernetes. */
export interface Crash {
  readonly at: number;
  readonly address: Address;
  /** What went wrong, for whoever mends the model. */
  readonly error: string;
}

/** What can go back to where it was. */
interface Rewindable {
  readonly kernel: Kernel;
  readonly loop: EventLoop;
  moment(): Moment;
  /** Nobody is told of what happens again. */
  replay(from: Moment, again: () => void): void;
}

/**
 * Lets a cluster go on when a component fails. Steps change states in place, so a failed one leaves them half done: the
 * cluster goes back to the last moment that was kept, comes the same way again, and there the component crashes instead
 * of taking the message.
 */
export class CrashRecovery {
  private readonly cluster: Rewindable;
  private readonly tell: (crash: Crash) => void;
  private kept: { readonly moment: Moment; readonly delivered: number } | undefined;
  /** Who has sent a message since, or done anything else, has acted from outside. */
  private nextMessageId = -1;

  constructor(cluster: Rewindable, tell: (crash: Crash) => void) {
    this.cluster = cluster;
    this.tell = tell;
  }

  /** Whoever takes a moment for another reason hands it over. */
  keep(moment: Moment): void {
    const { kernel } = this.cluster;
    this.kept = { moment, delivered: kernel.delivered };
    this.nextMessageId = kernel.nextMessageId;
  }

  /** As the course does, which it takes over. */
  advanceTo(target: number, stop?: (message: Message) => boolean): boolean {
    const { kernel, loop } = this.cluster;
    if (kernel.nextMessageId !== this.nextMessageId) this.kept = undefined;
    for (;;) {
      const { moment, delivered } = this.kept ?? this.begin();
      const last = delivered + Math.max(KEPT_EVERY, moment.bytes / BYTES_PER_MESSAGE);
      let isStopped = false;
      const stops = (message: Message): boolean => {
        isStopped = stop?.(message) === true;
        return isStopped || kernel.delivered >= last;
      };
      let isThere = false;
      try {
        isThere = loop.advanceTo(target, stops);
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

  private begin(): NonNullable<typeof this.kept> {
    this.keep(this.cluster.moment());
    return this.kept as NonNullable<typeof this.kept>;
  }

  private outlive({ at: message, message: error }: ComponentError, from: Moment): void {
    const { kernel, loop } = this.cluster;
    const { id, dueAt, to } = message;
    this.cluster.replay(from, () => {
      kernel.fatal = id;
      loop.advanceTo(dueAt, (again) => again.id === id);
    });
    this.tell({ at: dueAt, address: to, error });
  }
}
