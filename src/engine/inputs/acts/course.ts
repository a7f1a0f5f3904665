import type { Kernel } from '../../kernel/kernel.ts';
import { nearestTick } from '../../kernel/time.ts';
import type { Message } from '../../kernel/types.ts';
import type { Reading } from '../../observe/reading.ts';
import type { Asking } from '../../traffic/users/asking.ts';
import type { Deed, Deeds } from './deeds.ts';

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
export class Course {
  private readonly kernel: Kernel;
  private readonly deeds: Deeds;
  private readonly reading: Reading;
  /** Undefined as long as there are no users. */
  asking: Asking | undefined;

  constructor(kernel: Kernel, deeds: Deeds, reading: Reading) {
    this.kernel = kernel;
    this.deeds = deeds;
    this.reading = reading;
  }

  private next(): Deed | undefined {
    const deed = this.deeds.next();
    const askedAt = this.asking?.nextAt;
    if (askedAt === undefined || (deed !== undefined && deed.at <= askedAt)) return deed;
    return { at: askedAt, run: this.ask };
  }

  /** Requests are no messages, but whoever wants to stop is asked after them too. */
  private readonly ask = (): Message => {
    const { now } = this.kernel;
    this.asking?.run();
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
      const deed = this.next();
      const until = deed === undefined || deed.at > target ? target : deed.at;
      let goesOn = kernel.advanceTo(until, pauses);
      if (!goesOn && !isStopped) continue;
      if (goesOn) {
        if (deed === undefined || deed.at > target) return true;
        const done = deed.run();
        goesOn = done === undefined || stop?.(done) !== true;
      }
      if (!goesOn) {
        this.runDeeds(kernel.now);
        return false;
      }
    }
  }

  /** The last message before that time has been delivered: what is left is what no message brings. */
  arrive(asked: number): void {
    const at = nearestTick(asked);
    this.runDeeds(at);
    this.kernel.passTo(at);
  }

  /** Deeds follow the last message that is due by their time, wherever the advance stopped. */
  private runDeeds(until: number): void {
    const { kernel } = this;
    for (;;) {
      const deed = this.next();
      if (deed === undefined || deed.at > until) return;
      if ((kernel.agenda.next()?.dueAt ?? Number.POSITIVE_INFINITY) <= deed.at) return;
      kernel.passTo(deed.at);
      deed.run();
    }
  }

  /** Delivers exactly one message, after what comes before it; none after the end. */
  deliverNext(end = Number.POSITIVE_INFINITY): Message | undefined {
    const { kernel } = this;
    for (;;) {
      // A deed may take back what was next.
      const due = kernel.agenda.next()?.dueAt;
      const deed = this.next();
      if (deed === undefined || deed.at > end || (due !== undefined && deed.at >= due))
        return (due ?? end) > end ? undefined : kernel.deliverNext();
      kernel.advanceTo(deed.at);
      deed.run();
      if (due === undefined) return undefined;
    }
  }

  /** Delivers messages until the answer is yes, for at most so long; false if it never was, and all the time has passed. */
  until(isThere: () => boolean, maxMs: number): boolean {
    const { kernel, reading } = this;
    const end = nearestTick(kernel.now + maxMs);
    let done = isThere();
    let asked = { at: kernel.now, revision: reading.store()?.revision };
    while (!done) {
      const due = kernel.agenda.next()?.dueAt;
      const deedAt = this.next()?.at;
      if ((due === undefined || due > end) && (deedAt === undefined || deedAt > end)) break;
      this.deliverNext(end);
      const store = reading.store();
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

declare module '../../kernel/types.ts' {
  interface Bodies {
    /** Stands for a step of the users' requests, which are not messages themselves. */
    requests: BaseBody & typeof REQUESTS;
  }
}
