/**
 * The calls that a pod makes while it answers users, when `UsersSpec.followsCalls` is on. They are made all at once, and
 * each goes through DNS, rules and policies like any other request.
 */

import { callId } from '../../../model/apps/calls.ts';
import { onceForEach, onceForText } from '../../../model/once-for-each.ts';
import { type CallTally, callsForAll, type Failure, type OptionalCall } from '../../../model/views/users.ts';
import type { Site } from '../../packets/site.ts';
import { NOWHERE, type Target } from '../../packets/target.ts';
import { type Plan, planOf, targetOfCall } from './call-plans.ts';
import { noteCall } from './past-calls.ts';
import { changed, newRequest } from './request.ts';
import type { AppCall, Request, Users, UsersState } from './state.ts';

/** After this many calls for one request, no call is repeated. Otherwise a dense app would make exponentially many. */
const MOST_REPEATED = 64;
/** A pod gives up a call this long before its own caller does, so that it can still answer with an error. */
const MARGIN_MS = 50;
/** A command may wait for minutes, but a pod does not wait longer for a call on its behalf. */
const FOR_COMMAND_MS = 5_000;
/** How many of a call's latest results say whether it fails. */
const RECENT = 10;

export interface StartedCall {
  readonly request: Request;
  /** Why it cannot be sent. */
  readonly failure?: Failure;
}

/** The calls for a request that a pod has just received. If there are any, the request waits among those under way. */
export function startCalls(usersState: UsersState, site: Site, served: Request): StartedCall[] {
  const users = usersWithCalls(usersState, served);
  if (users === undefined || served.calls !== undefined || !served.endpoint?.pod) return [];
  const plan = planOf(site, usersState, users, served.endpoint.pod);
  if (plan === undefined) return [];
  const { from } = plan;
  noteOptional(users, plan, site.kernel.now);
  const { root = served.id, callers = [] } = (served.outer ?? served).call ?? {};
  // A circle of calls ends at the workload that is already waiting for it.
  if (callers.includes(from)) return [];
  const { underWay } = usersState;
  const first = underWay.get(String(root));
  const made = first?.madeCalls ?? [];
  const wanted = made.length < MOST_REPEATED ? plan.calls : plan.calls.filter(({ id }) => !made.includes(id));
  if (wanted.length === 0) return [];
  const { now } = site.kernel;
  const left = users.id === served.users ? served.until - now : Math.min(served.until - now, FOR_COMMAND_MS);
  const patienceMs = left - Math.min(MARGIN_MS, left / 5);
  const chain = [...callers, from];
  const started = wanted.map((planned): StartedCall => {
    const { to, service, address } = planned;
    if (service !== undefined) noteCall(usersState, { from, to, address });
    if (service !== undefined && users.calledServices?.[to] !== service)
      users.calledServices = { ...users.calledServices, [to]: service };
    const target = targetOfCall(planned, site);
    const isUnsent = 'because' in target;
    const request = Object.assign(newRequest(usersState, undefined, isUnsent ? NOWHERE : target, now, patienceMs), {
      users: users.id,
      lookUp: isUnsent ? undefined : keptName(users, target, now),
      call: { from, to, caller: served.id, root, callers: chain, ...(address && { address }) },
    });
    return { request, failure: isUnsent ? target : undefined };
  });
  const madeCalls = [...made, ...wanted.map(({ id }) => id)];
  if (first !== undefined) underWay.set(String(root), changed(first, { madeCalls }));
  const waiting = changed(served, { calls: [], openCalls: started.length });
  underWay.set(String(served.id), first === undefined ? changed(waiting, { madeCalls }) : waiting);
  return started;
}

/** The users by whose assumptions a pod makes calls for this request. */
export function usersWithCalls({ users }: UsersState, served: Request): Users | undefined {
  const own = users.find(({ id }) => id === served.users);
  if (own?.spec.followsCalls) return own;
  const { script, target } = served.outer ?? served;
  const isOfCommand = (script?.terminal !== undefined || own?.script !== undefined) && !target.isLoopback;
  if (!isOfCommand || script?.sent?.benchmark) return undefined;
  return users.find(({ isAsking, spec }) => isAsking && callsForAll(spec));
}

function noteOptional(users: Users, { from, calls, optional }: Plan, now: number): void {
  if (optional.length === 0 && users.optionalCalls === undefined) return;
  users.optionalCalls ??= {};
  for (const { id } of calls) delete users.optionalCalls[id];
  for (const to of optional) users.optionalCalls[idOfCall(from)(to)] = { from, to, lastAt: now };
}

const nameKeyOf = onceForEach(({ source, host }: Target): string => `${source} ${host}`);

function keptName({ knownToPods }: Users, target: Target, now: number): Request['lookUp'] {
  const known = knownToPods?.[nameKeyOf(target)];
  return known && known.until > now ? known.lookUp : undefined;
}

function keepName(users: Users, { lookUp, target, sentAt }: Request, { to }: AppCall): void {
  if (!users.spec.callsKeepNames || !lookUp?.queries) return;
  if (lookUp.records[0] !== users.calledServices?.[to]?.spec.clusterIP) return;
  users.knownToPods ??= {};
  const until = sentAt + lookUp.ttl * 1000;
  users.knownToPods[nameKeyOf(target)] = { lookUp: { ...lookUp, queries: 0 }, until };
}

/** Counts a call that is over. Returns the request that it was made for, once that waits for no other. */
export function endCall(usersState: UsersState, ended: Request, call: AppCall): Request | undefined {
  const users = usersState.users.find(({ id }) => id === ended.users);
  if (users !== undefined) {
    countCall(users, ended, call);
    keepName(users, ended, call);
  }
  const key = String(call.caller);
  const waiting = usersState.underWay.get(key) as Request;
  const { calls = [], openCalls = 1 } = waiting;
  const caller = changed(waiting, { calls: [...calls, ended], openCalls: openCalls - 1 });
  if (openCalls > 1) {
    usersState.underWay.set(key, caller);
    return undefined;
  }
  usersState.underWay.delete(key);
  return caller;
}

/** The first of a request's calls that failed. */
export const failedCallOf = ({ calls }: Request): Request | undefined => calls?.find(({ end }) => end !== 'answered');

function countCall(users: Users, { end, endsAt, failure, inner }: Request, { from, to }: AppCall): void {
  const id = idOfCall(from)(to);
  const { made = 0, failed = 0, recent = [], failure: before } = users.calls?.[id] ?? {};
  const isFailed = end !== 'answered';
  const latest = isFailed ? (inner?.failure ?? failure) : before;
  users.calls ??= {};
  const results = recent.slice(1 - RECENT);
  results.push(isFailed);
  const tally = { from, to, made: made + 1, failed: failed + Number(isFailed), lastAt: endsAt ?? 0, recent: results };
  users.calls[id] = latest ? Object.assign(tally, { failure: latest }) : tally;
}

const idOfCall = onceForText((from) => onceForText((to) => callId(from, to)));

/** Results older than this, and than a few of the users' intervals, no longer say how a call fares. */
const STALE_MS = 10_000;

const staleAfter = ({ spec }: Users): number => Math.max(STALE_MS, (RECENT * 1_000) / (spec.perSecond ?? 1));

export function talliesOfCalls(of: Users, { underWay }: UsersState, now: number): CallTally[] {
  const { id, calls = {} } = of;
  const lost = [...underWay.values()].filter(({ users, isLost }) => users === id && isLost);
  const since = now - staleAfter(of);
  return Object.values(calls).map(({ recent, lastAt, failure, ...tally }) => {
    const results = lastAt > since ? recent : [];
    const lately = { made: results.length, failed: results.filter(Boolean).length };
    const lostBy = lost.findLast(({ call }) => call?.from === tally.from && call.to === tally.to)?.failure;
    return { ...tally, lately, ...(lately.failed > 0 && failure && { failure }), ...(lostBy && { lostBy }) };
  });
}

/** The calls that the pods have lately left out, because they are assumed to be optional. */
export const optionalCallsOf = (users: Users, now: number): OptionalCall[] =>
  Object.values(users.optionalCalls ?? {}).flatMap(({ from, to, lastAt }) =>
    lastAt > now - staleAfter(users) ? { from, to } : [],
  );
