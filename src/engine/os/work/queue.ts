/** A server with so many seats, and a line in front of it that is served in the order of arrival. */

/**
 * When each request that is being served or is waiting will be done, earliest first. A request's times are worked out
 * when it arrives, so a queue needs no timers. It is never changed in place.
 */
export type Queue = readonly number[];

export const EMPTY_QUEUE: Queue = [];

export interface QueueLimits {
  /** How many requests are served at once. */
  readonly seats: number;
  /** How many more may wait. */
  readonly mostWaiting: number;
  /** A request that would wait longer for its seat is turned away. */
  readonly longestWaitMs?: number;
}

export interface Admitted {
  readonly queue: Queue;
  /** Until it gets a seat. */
  readonly waitMs: number;
  readonly doneAt: number;
}

/** How many of the requests are done by then. */
function doneBy(queue: Queue, at: number): number {
  let low = 0;
  let high = queue.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((queue[middle] as number) <= at) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** The requests that are being served or are waiting. */
export const lengthOf = (queue: Queue, now: number): number => queue.length - doneBy(queue, now);

/** When a request that arrives now gets a seat. */
export const seatAt = (queue: Queue, seats: number, now: number): number =>
  queue.length < seats ? now : Math.max(now, queue[queue.length - seats] as number);

export const isFull = (
  queue: Queue,
  { seats, mostWaiting, longestWaitMs = Infinity }: QueueLimits,
  now: number,
): boolean => lengthOf(queue, now) >= seats + mostWaiting || seatAt(queue, seats, now) - now > longestWaitMs;

/** The queue with one more request, and without those that are done. */
export function joined(queue: Queue, doneAt: number, now: number): Queue {
  const next = queue.slice(doneBy(queue, now));
  next.splice(doneBy(next, doneAt), 0, doneAt);
  return next;
}

/** Lets in a request that will hold its seat for so long. Undefined if it is turned away. */
export function admit(queue: Queue, limits: QueueLimits, serviceMs: number, now: number): Admitted | undefined {
  if (isFull(queue, limits, now)) return undefined;
  const start = seatAt(queue, limits.seats, now);
  return { queue: joined(queue, start + serviceMs, now), waitMs: start - now, doneAt: start + serviceMs };
}
