import type { Endpoint } from '../../../model/views/packet.ts';
import type { RequestEnd, Tally } from '../../../model/views/users.ts';
import { countTime } from './latency.ts';
import { isRetried } from './retries.ts';
import { type Count, newCount, type Request, type Second, type Users } from './state.ts';

/** How many seconds keep counts of their own. */
const SECONDS_KEPT = 60;
const SECOND_MS = 1_000;
/** An outage is over after both so long and so many answers without a failure. */
const RECOVERY = { ms: 10_000, answers: 20 };

/** Counts a request that is sent now. */
export function countSent(users: Users, now: number): void {
  users.total.sent++;
  secondAt(users, now).all.sent++;
}

export function countRetry(users: Users, now: number): void {
  const second = secondAt(users, now);
  users.retries = (users.retries ?? 0) + 1;
  second.retries = (second.retries ?? 0) + 1;
}

function secondAt(users: Users, now: number): Second {
  const at = Math.floor(now / SECOND_MS) * SECOND_MS;
  let second = users.seconds.at(-1);
  if (second?.at !== at) {
    second = { at, all: newCount(), tookMs: 0, byEndpoint: {} };
    users.seconds.push(second);
    while ((users.seconds[0] as Second).at <= at - SECONDS_KEPT * SECOND_MS) users.seconds.shift();
  }
  return second;
}

/** Counts what became of a request; with -1 it is taken back. An error page counts as a failure. */
export function countEnd(users: Users, request: Request, end: RequestEnd, by: 1 | -1 = 1): void {
  const what = end === 'answered' && isErrorPage(request) ? 'failed' : end;
  countEndpoint(users, request, what, by);
  if (isRetried(request, end)) return;
  const second = secondOf(users, askedAt(request));
  users.total[what] += by;
  if (second) second.all[what] += by;
}

/** Counts a request that is over for good, if it has not served its user. */
export function countUnserved(users: Users, request: Request): void {
  if (isServed(request)) return;
  users.forDisplay ??= { points: [], formerIds: [] };
  const counts = users.forDisplay;
  counts.unserved = (counts.unserved ?? 0) + 1;
  counts.outage = { failed: failedInOutage(users) + 1, lastAt: latestSecondOf(users), answered: users.total.answered };
  if (!isErrorPage(request)) return;
  counts.errorPages = (counts.errorPages ?? 0) + 1;
  const second = secondOf(users, askedAt(request));
  if (second) second.forDisplay = (second.forDisplay ?? 0) + 1;
}

/** How many requests the present outage has cost, or 0 if there is none. */
export function failedInOutage(users: Users): number {
  const outage = users.forDisplay?.outage;
  if (outage === undefined) return 0;
  const isOver =
    latestSecondOf(users) - outage.lastAt >= RECOVERY.ms && users.total.answered - outage.answered >= RECOVERY.answers;
  return isOver ? 0 : outage.failed;
}

const latestSecondOf = ({ seconds }: Users): number => seconds.at(-1)?.at ?? 0;

export const isErrorPage = ({ end, status }: Request): boolean => end === 'answered' && (status ?? 0) >= 400;

export const isServed = (request: Request): boolean => request.end === 'answered' && !isErrorPage(request);

/** Counts how long an answer took that has come now. */
export function countWait(users: Users, request: Request, now: number): void {
  const ms = now - askedAt(request);
  countTime(users.took, ms);
  const second = secondOf(users, askedAt(request));
  if (second) second.tookMs += ms;
}

/** Counts for the endpoint alone: that it was to answer, or what became of that. */
export function countEndpoint(users: Users, request: Request, what: keyof Count, by: 1 | -1 = 1): void {
  const { endpoint } = request;
  if (endpoint === null) return;
  countOf(users, endpoint)[what] += by;
  const second = secondOf(users, request.sentAt);
  if (second === undefined) return;
  second.byEndpoint[endpoint.address] ??= newCount();
  (second.byEndpoint[endpoint.address] as Count)[what] += by;
}

export const askedAt = ({ attempt, sentAt }: Request): number => attempt?.firstAt ?? sentAt;

const secondOf = ({ seconds }: Users, time: number): Second | undefined => seconds.findLast(({ at }) => at <= time);

function countOf({ endpoints }: Users, endpoint: Endpoint): Count {
  const known = endpoints[endpoint.address];
  // Another pod may have got the address since.
  if (known !== undefined && (endpoint.pod === '' || known.endpoint.pod === endpoint.pod)) return known.count;
  const count = newCount();
  endpoints[endpoint.address] = { endpoint, count };
  return count;
}

/** Several tallies as one. */
export function sumOf(counts: readonly (Tally | undefined)[]): Tally {
  const sum: Count & Partial<Record<keyof Tally, number>> = newCount();
  for (const count of counts)
    for (const name in count) {
      const what = name as keyof Tally;
      sum[what] = (sum[what] ?? 0) + (count[what] ?? 0);
    }
  return sum;
}
