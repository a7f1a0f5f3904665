import { LARGE } from '../../model/runs/sizes.ts';
import { spendWork } from '../../model/work.ts';
import type { Store } from '../components/etcd/state.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { nearestTick } from '../kernel/time.ts';
import type { Message } from '../kernel/types.ts';
import type { FaultScheduler, ScheduledEvent } from './faults/fault-scheduler.ts';
import { isForBenchmark } from './users/request.ts';
import type { RequestRunner } from './users/request-runner.ts';

/** In a large cluster, `until` checks its condition when an object has changed, or when this much virtual time has passed. */
const ASK_AGAIN_MS = 100;

const USERS = 'users@outside';
const REQUESTS = { type: 'requests' } as const;

/** A position in a run: the time, and how many messages have been delivered. */
export interface Position {
  readonly at: number;
  readonly after: number;
}

/**
 * Moves a cluster through virtual time. Besides the kernel's messages it runs scheduled events: faults that start or
 * end, and the steps of users' requests. An event runs after all messages that are due by its time.
 */
export class EventLoop {
  private readonly kernel: Kernel;
  private readonly faultScheduler: FaultScheduler;
  private readonly store: () => Store | undefined;
  /** Undefined as long as there are no users. */
  requestRunner: RequestRunner | undefined;

  constructor(kernel: Kernel, faultScheduler: FaultScheduler, store: () => Store | undefined) {
    this.kernel = kernel;
    this.faultScheduler = faultScheduler;
    this.store = store;
  }

  private next(): ScheduledEvent | undefined {
    const event = this.faultScheduler.next();
    const askedAt = this.requestRunner?.nextAt;
    if (askedAt === undefined || (event !== undefined && event.at <= askedAt)) return event;
    return { at: askedAt, run: this.ask };
  }

  /** Requests are not messages, so `stop` is called with a placeholder after each of their steps. */
  private readonly ask = (): Message => {
    const { now } = this.kernel;
    spendWork('request');
    this.requestRunner?.run();
    return { id: 0, from: USERS, to: USERS, sentAt: now, dueAt: now, cause: 0, periodic: true, body: REQUESTS };
  };

  /** Advances to the target, or until `stop` returns true after a message or an event. Returns whether it got there. */
  advanceTo(asked: number, stop?: (message: Message) => boolean): boolean {
    const { kernel } = this;
    const target = nearestTick(asked);
    let isStopped = false;
    // A script's connection schedules a new event and a new cluster ends all, so the next event has to be looked up again.
    const pauses = (message: Message): boolean => {
      isStopped = stop?.(message) === true;
      const { type } = message.body;
      return (
        isStopped ||
        type === 'connect' ||
        type === 'lateAnswer' ||
        type === 'machineRequest' ||
        type === 'machineNews' ||
        isForBenchmark(message)
      );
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

  /** Completes an advance after its last message: runs the remaining events and sets the clock. */
  arrive(asked: number): void {
    const at = nearestTick(asked);
    this.runEvents(at);
    this.kernel.passTo(at);
  }

  /** Runs the events that are due by then and have no message before them. */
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

  /** Delivers the next message, after any events that come before it. Delivers nothing that is due after `end`. */
  deliverNext(end = Number.POSITIVE_INFINITY): Message | undefined {
    const { kernel } = this;
    for (;;) {
      // An event may cancel the message that was next.
      const due = kernel.agenda.next()?.dueAt;
      const event = this.next();
      if (event === undefined || event.at > end || (due !== undefined && event.at >= due))
        return (due ?? end) > end ? undefined : kernel.deliverNext();
      kernel.advanceTo(event.at);
      event.run();
      if (due === undefined) return undefined;
    }
  }

  /** Delivers messages until the condition holds. Returns false if it never did, and then all of `maxMs` has passed. */
  until(isThere: () => boolean, maxMs: number): boolean {
    const { kernel } = this;
    const end = nearestTick(kernel.now + maxMs);
    let done = isThere();
    let asked = { at: kernel.now, revision: this.store()?.revision };
    while (!done) {
      const due = kernel.agenda.next()?.dueAt;
      const eventAt = this.next()?.at;
      if ((due === undefined || due > end) && (eventAt === undefined || eventAt > end)) break;
      this.deliverNext(end);
      const store = this.store();
      // In a large cluster the question costs more than the message: there it is asked when an object has changed.
      const isSmall = (store?.keys.size ?? 0) <= LARGE.objects;
      if (!isSmall && asked.revision === store?.revision && kernel.now - asked.at < ASK_AGAIN_MS) continue;
      asked = { at: kernel.now, revision: store?.revision };
      done = isThere();
    }
    if (!done) kernel.advanceTo(end);
    return done;
  }

  /** Delivers messages until `take` returns a value; undefined if it did not within `maxMs`. */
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
