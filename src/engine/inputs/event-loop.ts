import type { Kernel } from '../kernel/kernel.ts';
import { nearestTick } from '../kernel/time.ts';
import type { Message } from '../kernel/types.ts';
import type { ClusterReader } from '../observe/cluster-reader.ts';
import type { RequestRunner } from '../traffic/users/request-runner.ts';
import type { FaultScheduler, ScheduledEvent } from './faults/fault-scheduler.ts';

/** Up to so many stored objects `until` asks its question after every message; above, when an object has changed ... */
const SMALL_CLUSTER_KEYS = 2_000;
/** ... or so much virtual time has passed. */
const ASK_AGAIN_MS = 100;

const USERS = 'users@outside';
const REQUESTS = { type: 'requests' } as const;

/** A place in a run: at that time, after so many messages. */
export interface Position {
  readonly at: number;
  readonly after: number;
}

/**
 * A cluster's way through virtual time: messages, and what no message brings once all is delivered that was due by its
 * time: deeds, and the requests of users.
 */
export class EventLoop {
  private readonly kernel: Kernel;
  private readonly faultScheduler: FaultScheduler;
  private readonly reader: ClusterReader;
  /** Undefined as long as there are no users. */
  requestRunner: RequestRunner | undefined;

  constructor(kernel: Kernel, faultScheduler: FaultScheduler, reader: ClusterReader) {
    this.kernel = kernel;
    this.faultScheduler = faultScheduler;
    this.reader = reader;
  }

  private next(): ScheduledEvent | undefined {
    const event = this.faultScheduler.next();
    const askedAt = this.requestRunner?.nextAt;
    if (askedAt === undefined || (event !== undefined && event.at <= askedAt)) return event;
    return { at: askedAt, run: this.ask };
  }

  /** Requests are no messages, but whoever wants to stop is asked after them too. */
  private readonly ask = (): Message => {
    const { now } = this.kernel;
    this.requestRunner?.run();
    return { id: 0, from: USERS, to: USERS, sentAt: now, dueAt: now, cause: 0, periodic: true, body: REQUESTS };
  };

  /** Moves on to the target, or less far when `stop` says so after a message or a deed; true when it got there. */
  advanceTo(asked: number, stop?: (message: Message) => boolean): boolean {
    const { kernel } = this;
    const target = nearestTick(asked);
    let isStopped = false;
    // After the request of a script something is due that was not before.
    const pauses = (message: Message): boolean => {
      isStopped = stop?.(message) === true;
      return isStopped || message.body.type === 'connect';
    };
    for (;;) {
      const event = this.next();
      const until = event === undefined || event.at > target ? target : event.at;
      let goesOn = kernel.advanceTo(until, pauses);
      if (!goesOn && !isStopped) continue;
      if (goesOn) {
        if (event === undefined || event.at > target) return true;
        const done = event.run();
        goesOn = done === undefined || stop?.(done) !== true;
      }
      if (!goesOn) {
        this.runEvents(kernel.now);
        return false;
      }
    }
  }

  /** The last message before that time has been delivered: what is left is what no message brings. */
  arrive(asked: number): void {
    const at = nearestTick(asked);
    this.runEvents(at);
    this.kernel.passTo(at);
  }

  /** Deeds follow the last message that is due by their time, wherever the advance stopped. */
  private runEvents(until: number): void {
    const { kernel } = this;
    for (;;) {
      const event = this.next();
      if (event === undefined || event.at > until) return;
      if ((kernel.agenda.next()?.dueAt ?? Number.POSITIVE_INFINITY) <= event.at) return;
      kernel.passTo(event.at);
      event.run();
    }
  }

  /** Delivers exactly one message, after what comes before it; none after the end. */
  deliverNext(end = Number.POSITIVE_INFINITY): Message | undefined {
    const { kernel } = this;
    for (;;) {
      // A deed may take back what was next.
      const due = kernel.agenda.next()?.dueAt;
      const event = this.next();
      if (event === undefined || event.at > end || (due !== undefined && event.at >= due))
        return (due ?? end) > end ? undefined : kernel.deliverNext();
      kernel.advanceTo(event.at);
      event.run();
      if (due === undefined) return undefined;
    }
  }

  /** Delivers messages until the answer is yes, for at most so long; false if it never was, and all the time has passed. */
  until(isThere: () => boolean, maxMs: number): boolean {
    const { kernel, reader } = this;
    const end = nearestTick(kernel.now + maxMs);
    let done = isThere();
    let asked = { at: kernel.now, revision: reader.store()?.revision };
    while (!done) {
      const due = kernel.agenda.next()?.dueAt;
      const eventAt = this.next()?.at;
      if ((due === undefined || due > end) && (eventAt === undefined || eventAt > end)) break;
      this.deliverNext(end);
      const store = reader.store();
      // In a large cluster the question costs more than the message: there it is asked when an object has changed.
      const isSmall = (store?.keys.size ?? 0) < SMALL_CLUSTER_KEYS;
      if (!isSmall && asked.revision === store?.revision && kernel.now - asked.at < ASK_AGAIN_MS) continue;
      asked = { at: kernel.now, revision: store?.revision };
      done = isThere();
    }
    if (!done) kernel.advanceTo(end);
    return done;
  }

  /** Delivers messages until there is something to take; undefined if nothing came within so long. */
  waitFor<T>(take: () => T | undefined, maxMs: number): T | undefined {
    const end = nearestTick(this.kernel.now + maxMs);
    let result = take();
    while (result === undefined && (this.kernel.agenda.next()?.dueAt ?? end) < end) {
      this.deliverNext(end);
      result = take();
    }
    return result;
  }
}

declare module '../kernel/types.ts' {
  interface Bodies {
    /** Stands for a step of the users' requests, which are not messages themselves. */
    requests: BaseBody & typeof REQUESTS;
  }
}
