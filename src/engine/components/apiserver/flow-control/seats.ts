/**
 * API Priority and Fairness, simplified: each flow has one line, and a free seat goes to the flow that has the fewest.
 * Upstream spreads a flow over several queues by shuffle sharding. Source: apiserver/pkg/util/flowcontrol/fairqueuing
 */
import { type ApiRequest, type ApiResponse, OVERLOADED } from '../../../api/client/messages.ts';
import { tooManyRequests } from '../../../api/status.ts';
import { type Address, type Effect, send } from '../../../kernel/types.ts';
import type { Level } from './classify.ts';
import type { Classification, Flow, InLine, Rejections, Seated } from './state.ts';

const MAX_RETRY_AFTER = 32;

export const keyOf = (from: Address, requestId: number): string => `${from} ${requestId}`;

function use({ used }: Flow, { level, flow }: Classification, seats: number): void {
  for (const key of [level, flow]) {
    const sum = (used.get(key) ?? 0) + seats;
    if (sum > 0) used.set(key, sum);
    else used.delete(key);
  }
}

export function seat(flow: Flow, seated: Seated): void {
  const key = keyOf(seated.from, seated.request.requestId);
  unseat(flow, key);
  flow.seated.set(key, seated);
  use(flow, seated, seated.seats);
}

export function unseat(flow: Flow, key: string): Seated | undefined {
  const seated = flow.seated.delete(key);
  if (seated === undefined) return undefined;
  use(flow, seated, -seated.seats);
  flow.heldBytes -= seated.held?.bytes ?? 0;
  return seated;
}

/** A level in which nothing runs takes one request, however few seats it has. */
export function fits({ used }: Flow, { name, seats }: Level, place: Classification): boolean {
  const taken = used.get(name) ?? 0;
  return taken === 0 || taken + place.seats <= seats;
}

export const mayWait = ({ inLine }: Flow, level: Level, { flow }: Classification): boolean =>
  inLine.keysBy('flow', flow).size < level.perFlow && inLine.keysBy('level', level.name).size < level.mostWaiting;

/** The request that gets the level's next seats. */
export function nextInLine({ inLine, used }: Flow, level: string): InLine | undefined {
  let next: InLine | undefined;
  const rank = ({ flow }: InLine): number => used.get(flow) ?? 0;
  for (const name of inLine.indexValues('flow')) {
    const [key = ''] = name.startsWith(`${level}/`) ? inLine.keysBy('flow', name) : [];
    const first = inLine.get(key);
    if (first && (!next || (rank(first) - rank(next) || first.since - next.since || (name < next.flow ? -1 : 1)) < 0))
      next = first;
  }
  return next;
}

/** Answers 429. `adapts`: the wait that it asks for grows while requests keep being rejected. */
export function reject(
  flow: Flow,
  level: string,
  from: Address,
  request: ApiRequest,
  now: number,
  adapts: boolean,
): Effect {
  const rejections = { ...afterRejection(flow.rejections.get(level), now), lastAt: now, user: request.user };
  flow.rejections.set(level, rejections);
  flow.busyAt = now;
  const body: ApiResponse = {
    type: 'apiResponse',
    reply: true,
    requestId: request.requestId,
    status: 429,
    body: tooManyRequests(OVERLOADED, adapts ? rejections.retryAfter : 1),
    rejected: request,
  };
  return send(from, body);
}

/** Source: apiserver/pkg/util/flowcontrol/dropped_requests_tracker.go */
function afterRejection(before: Rejections | undefined, now: number): Omit<Rejections, 'lastAt' | 'user'> {
  if (before === undefined) return { retryAfter: 1, since: now, count: 1 };
  const { retryAfter, since, count } = before;
  const seconds = (now - since) / 1000;
  if (seconds < retryAfter) return { ...before, count: count + 1 };
  const next = count >= 3 * seconds ? retryAfter * 2 : count < seconds ? retryAfter - 1 : retryAfter;
  return { retryAfter: Math.max(1, Math.min(MAX_RETRY_AFTER, next)), since: now, count: 1 };
}
