/**
 * When a container will be done with a request. It waits for a worker, and then needs CPU time, which the container's
 * share of the node and its quota hand out in the order of arrival. All of that is worked out when the request arrives.
 */
import type { SlowedBy } from '../../../../model/views/users.ts';
import { nearestTick } from '../../../kernel/time.ts';
import { EMPTY_QUEUE, joined, lengthOf, seatAt } from '../../../os/work/queue.ts';
import { imageFor } from '../images.ts';
import type { Container, ContainerdState } from '../state.ts';
import { recordWork } from '../use-record.ts';
import { heldCount, withHeld } from './held.ts';
import { askedMillis, coresFor, LATELY_MS, leftForRequests, reshare } from './shares.ts';
import { type Backlog, type Counters, NOTHING, type NodeWork, ONE_CORE, PERIOD_MS, plus, workOf } from './state.ts';

/** Unless its image says otherwise, a container keeps so many requests waiting, and none for longer than this. */
const MOST_WAITING = 1024;
export const LONGEST_WAIT_MS = 60_000;
const REQUEST_KIB = 32;
/** Queues that take less memory than this are not counted. */
const LEAST_BYTES = 1_048_576;
/** The kernel's smallest quota is 1 ms in each period. */
const LEAST_QUOTA = 1 / PERIOD_MS;
/** Where an answer's cost is only the model's guess, this much of its time does not show. */
const UNNOTICED_MS = 10;
/** What every answer takes anyway. */
export const ANSWER_MS = 0.75;
/** Sums of fractions may miss the end of a period by so little. */
const ROUNDING = 1e-6;

export interface Job {
  readonly cpuMs: number;
  /** A description states that cost. */
  readonly isStated?: boolean;
  /** How long it keeps its worker without computing. */
  readonly heldMs?: number;
}

export const PROBE: Job = { cpuMs: 1 };

export interface Taken {
  readonly waitMs: number;
  readonly slowedBy?: SlowedBy | undefined;
}

const seatsOf = (row: Container): number => imageFor(row.config).concurrency ?? Infinity;

/** In cores. */
function quotaOf(row: Container): number {
  const limit = row.config.linux.cpuLimitMillis;
  return limit === 0 ? Infinity : Math.max(LEAST_QUOTA, leftForRequests(limit, row) / ONE_CORE);
}

const FRESH: Backlog = {
  at: 0,
  queue: EMPTY_QUEUE,
  sharedUntil: 0,
  quotaUntil: 0,
  endsAt: 0,
  throttledAt: -PERIOD_MS,
  slowedBy: undefined,
  cores: 0,
  coresAt: -PERIOD_MS,
  pace: 0,
  askedMillis: 0,
  done: NOTHING,
  owed: NOTHING,
};

/** The part of what was owed that has been used by now. */
const progressOf = ({ at, endsAt }: Backlog, now: number): number => (now >= endsAt ? 1 : (now - at) / (endsAt - at));

export const countersOf = (backlog: Backlog, now: number): Counters =>
  plus(backlog.done, backlog.owed, progressOf(backlog, now));

/** The container's backlog with the CPU that it can have now. If that has changed, what waits for it takes another time. */
export function backlogOf(state: ContainerdState, row: Container, now: number): Backlog {
  const before = state.recentLoad?.backlogs.get(row.id) ?? FRESH;
  if (now - before.coresAt < PERIOD_MS) return before;
  const cores = coresFor(state, row, now);
  const quota = quotaOf(row);
  const pace = Math.min(cores, quota, seatsOf(row));
  const lacksCpu = before.endsAt > now && (before.slowedBy === 'cpu-limit' || before.slowedBy === 'node-cpu');
  if (!lacksCpu || pace === before.pace) return { ...before, cores, coresAt: now, pace };
  const stretched = (at: number): number => (at > now ? now + ((at - now) * before.pace) / pace : at);
  const endsAt = stretched(before.endsAt);
  return {
    ...before,
    at: now,
    cores,
    coresAt: now,
    pace,
    endsAt,
    queue: before.queue.map(stretched),
    sharedUntil: pace === cores ? endsAt : Math.min(endsAt, before.sharedUntil),
    quotaUntil: pace === quota ? endsAt : Math.min(endsAt, before.quotaUntil),
    throttledAt: Math.min(endsAt, before.throttledAt),
    askedMillis: askedMillis(before, now),
    done: countersOf(before, now),
    owed: plus(NOTHING, before.owed, 1 - progressOf(before, now)),
  };
}

const periodAt = (at: number): number => Math.floor(at / PERIOD_MS + ROUNDING);
/** The period in which something ends. */
const periodUntil = (at: number): number => Math.ceil(at / PERIOD_MS - ROUNDING) - 1;

interface Plan {
  readonly startsAt: number;
  readonly endsAt: number;
  readonly sharedUntil: number;
  readonly quotaUntil: number;
  readonly throttledAt: number;
  readonly slowedBy: SlowedBy | undefined;
  readonly used: Counters;
}

function plan(backlog: Backlog, row: Container, { cpuMs }: Job, now: number): Plan {
  const seats = seatsOf(row);
  const quota = quotaOf(row);
  const startsAt = seatAt(backlog.queue, seats, now);
  const sharedUntil = Math.max(backlog.sharedUntil, startsAt) + cpuMs / backlog.cores;
  // Each request runs on one core, so it cannot begin before one of those ahead of it has ended.
  const coreAt =
    seats === Infinity && quota >= backlog.cores ? seatAt(backlog.queue, Math.ceil(backlog.cores), now) : 0;
  const onCore = Math.max(sharedUntil, coreAt + cpuMs);
  // Nothing holds it up while there is a whole core for each request that is at work.
  const atWork = Math.min(seats, lengthOf(backlog.queue, now) + 1);
  const unthrottled = Math.max(startsAt + cpuMs, atWork > backlog.cores ? onCore : 0);
  let endsAt = unthrottled;
  let quotaUntil = 0;
  let throttledAt = backlog.throttledAt;
  let used = { ...NOTHING, cpuMs };
  if (quota < Infinity) {
    const first = periodAt(startsAt);
    const leftMs = (first + 1) * PERIOD_MS - startsAt;
    // Late in a period, one thread has no time to use all of the quota.
    const lostMs = quota < 1 && cpuMs > leftMs ? Math.max(0, PERIOD_MS - leftMs / quota) : 0;
    const from = Math.max(backlog.quotaUntil, first * PERIOD_MS + lostMs);
    quotaUntil = from + cpuMs / quota;
    const last = periodUntil(quotaUntil);
    const lastMs = (quotaUntil - last * PERIOD_MS) * quota;
    const threads = Math.max(1, Math.min(backlog.cores, seats));
    if (last > first && atWork > quota)
      endsAt = Math.max(endsAt, last * PERIOD_MS + Math.max(Math.min(cpuMs, lastMs), lastMs / threads));
    const isThrottled = endsAt > unthrottled;
    if (isThrottled) throttledAt = endsAt;
    const firstExhausted = Math.max(first + (lostMs > 0 && from > backlog.quotaUntil ? 1 : 0), periodUntil(from));
    used = {
      cpuMs,
      periods: Math.max(0, periodUntil(endsAt) - Math.max(periodUntil(backlog.endsAt), first - 1)),
      throttledPeriods: isThrottled ? Math.max(0, last - firstExhausted) : 0,
      throttledMs: isThrottled ? Math.max(0, endsAt - Math.max(unthrottled, backlog.endsAt + cpuMs / threads)) : 0,
    };
  }
  let slowedBy: SlowedBy | undefined;
  if (endsAt === onCore && endsAt > startsAt + cpuMs) slowedBy = 'node-cpu';
  else if (endsAt > now + cpuMs) slowedBy = throttledAt > startsAt - PERIOD_MS ? 'cpu-limit' : 'workers';
  return { startsAt, endsAt, sharedUntil, quotaUntil, throttledAt, slowedBy, used };
}

const AT_ONCE: Taken = { waitMs: 0 };

function takenBy({ endsAt, slowedBy }: Plan, { isStated }: Job, now: number): Taken {
  const waitMs = nearestTick(endsAt - now - (isStated ? ANSWER_MS : UNNOTICED_MS));
  return waitMs > 0 ? { waitMs, slowedBy } : AT_ONCE;
}

/** How long a job would take that leaves nothing behind for others to wait for, such as a probe. */
export const waitFor = (state: ContainerdState, row: Container, job: Job, now: number): Taken =>
  state.recentLoad ? takenBy(plan(backlogOf(state, row, now), row, job, now), job, now) : AT_ONCE;

/** Why the container has no room for another request, if it has none. */
export function turnedAwayBy(state: ContainerdState, row: Container, now: number): SlowedBy | undefined {
  if ((state.recentLoad?.backlogs.get(row.id)?.queue.at(-1) ?? now) <= now) return undefined;
  const { queue, endsAt, cores, slowedBy = 'workers' } = backlogOf(state, row, now);
  const { queueLimit, concurrency = Math.ceil(cores) } = imageFor(row.config);
  const isFull = lengthOf(queue, now) >= concurrency + (queueLimit ?? MOST_WAITING);
  return isFull || (queueLimit === undefined && endsAt - now > LONGEST_WAIT_MS) ? slowedBy : undefined;
}

/** The memory that the container's unfinished requests take. */
export function queuedBytes(row: Container, { queue, held = [] }: Backlog, now: number): number {
  const bytes =
    (lengthOf(queue, now) + heldCount(held, now)) * (imageFor(row.config).requestMemoryKiB ?? REQUEST_KIB) * 1024;
  return bytes < LEAST_BYTES ? 0 : bytes;
}

/** The container takes a request, and will do its work whether or not anybody still waits for the answer. */
export function takeWork(state: ContainerdState, row: Container, job: Job, now: number): Taken {
  const work = workOf(state);
  if (now - work.sharedAt >= PERIOD_MS) reshare(state, now);
  const before = backlogOf(state, row, now);
  const planned = plan(before, row, job, now);
  const heldMs = seatsOf(row) === Infinity ? 0 : (job.heldMs ?? 0);
  const progress = progressOf(before, now);
  // What ends within a period counts at once.
  const isSoon = planned.endsAt - now <= PERIOD_MS;
  const done = plus(before.done, before.owed, progress);
  const backlog: Backlog = {
    at: now,
    queue: joined(before.queue, planned.endsAt + heldMs, now),
    held: before.held,
    sharedUntil: planned.sharedUntil,
    quotaUntil: planned.quotaUntil,
    endsAt: Math.max(before.endsAt, planned.endsAt),
    throttledAt: planned.throttledAt,
    slowedBy: planned.slowedBy,
    cores: before.cores,
    coresAt: before.coresAt,
    pace: before.pace,
    askedMillis: askedMillis(before, now) + (job.cpuMs * ONE_CORE) / LATELY_MS,
    done: isSoon ? plus(done, planned.used) : done,
    owed: plus(isSoon ? NOTHING : planned.used, before.owed, 1 - progress),
  };
  keep(work, row, backlog, now);
  recordWork(state, row, job.cpuMs, now);
  return takenBy(planned, job, now);
}

/** The container keeps a request open until then. With -1, such a request has ended early. */
export function hold(state: ContainerdState, row: Container, until: number, now: number, by: 1 | -1 = 1): void {
  if (seatsOf(row) < Infinity) return;
  const work = workOf(state);
  const before = work.backlogs.get(row.id) ?? FRESH;
  keep(work, row, { ...before, held: withHeld(before.held ?? [], until, by, now) }, now);
}

function keep(work: NodeWork, row: Container, backlog: Backlog, now: number): void {
  work.backlogs.set(row.id, backlog);
  if (work.watch === 'off' && queuedBytes(row, backlog, now) > 0) work.watch = 'wanted';
}
