/**
 * The calls that a pod makes while it answers users, when `UsersSpec.followsCalls` is on. They are inferred from its
 * spec, made all at once, and each goes through DNS, rules and policies like any other request.
 */

import type { Service } from '../../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../../model/api/object.ts';
import { blockTo } from '../../../model/apps/blocked-calls.ts';
import { callId, type InferredCall, inferCalls, isCallMade, portOfCall } from '../../../model/apps/calls.ts';
import { keyOf, splitKey } from '../../../model/objects/keys.ts';
import { WORKLOAD_KINDS } from '../../../model/objects/kinds.ts';
import type { ObjectStore } from '../../../model/objects/object-store.ts';
import { remembered } from '../../../model/objects/remembered.ts';
import { onceForEach } from '../../../model/once-for-each.ts';
import type { CallTally, Failure, UsersSpec } from '../../../model/views/users.ts';
import type { Sandbox } from '../../components/runtime/state.ts';
import { networkOf } from '../../packets/machine-network.ts';
import type { Site } from '../../packets/site.ts';
import { NOWHERE, type Target, targetOf } from '../../packets/target.ts';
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
  const plan = planOf(site, users, served.endpoint.pod);
  if (plan === undefined) return [];
  const { from } = plan;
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
    const { to, service } = planned;
    if (service !== undefined && users.calledServices?.[to] !== service)
      users.calledServices = { ...users.calledServices, [to]: service };
    const target = targetOfCall(planned, site);
    const isUnsent = 'because' in target;
    const request = Object.assign(newRequest(usersState, undefined, isUnsent ? NOWHERE : target, now, patienceMs), {
      users: users.id,
      lookUp: isUnsent ? undefined : keptName(users, target, now),
      call: { from, to, caller: served.id, root, callers: chain },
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
  return users.find(({ isAsking, spec }) => isAsking && spec.followsCalls && spec.callsForAll);
}

/** The workload of a pod, and the calls that the pod makes for each request. */
interface Plan {
  readonly from: string;
  readonly calls: readonly PlannedCall[];
}

interface PlannedCall {
  readonly id: string;
  readonly to: string;
  readonly service: Service | undefined;
  readonly spec: UsersSpec;
  /** Its latest target, if that was a name, and the sandbox whose resolver is asked for it. */
  named?: { readonly target: Target; readonly sandbox: Sandbox | undefined } | undefined;
}

/** Within one plan, the target for a name changes only with the pod's sandbox, or when a machine gets that name. */
function targetOfCall(call: PlannedCall, site: Site): Target | Failure {
  const { kernel } = site;
  const sandboxOf = ({ from, source }: Target): Sandbox | undefined => networkOf(kernel, from).sandboxAt(source);
  const { named } = call;
  if (named && named.sandbox === sandboxOf(named.target) && !kernel.machines.has(named.target.host))
    return named.target;
  const target = targetOf(call.spec, site);
  call.named = 'question' in target ? { target, sandbox: sandboxOf(target) } : undefined;
  return target;
}

interface Plans {
  /** All that the plans follow from. */
  readonly basis: readonly unknown[];
  readonly byPod: Map<string, Plan | undefined>;
}

const plans = new WeakMap<Users, Plans>();

/** It is worked out again only after a write to the cluster. */
function planOf(site: Site, users: Users, podKey: string): Plan | undefined {
  const store = site.store();
  const basis = [store, store?.revision, users.spec, users.calledServices];
  let known = plans.get(users);
  if (!known?.basis.every((one, index) => one === basis[index])) {
    known = { basis, byPod: new Map() };
    plans.set(users, known);
  }
  if (!known.byPod.has(podKey)) known.byPod.set(podKey, newPlan(site, users, podKey));
  return known.byPod.get(podKey);
}

function newPlan(site: Site, users: Users, podKey: string): Plan | undefined {
  const pod = objectAt(site, podKey);
  if (pod === undefined) return undefined;
  const from = workloadOf(site, pod);
  const calls = callsOf(pod, from, site, users).flatMap((call) => {
    const { service: to, host } = call;
    const service = serviceAt(site, users, to);
    const port = isCallMade(users.spec, from, call)
      ? portOfCall(call, withOpenPortFirst(site, pod, call, service))
      : undefined;
    if (port === undefined) return [];
    return { id: callId(from, to), to, service, spec: { from: podKey, to: `http://${host}:${port}` } };
  });
  return { from, calls };
}

/** A call that names no port is taken to use one that the NetworkPolicies allow, as the checks of calls assume too. */
function withOpenPortFirst(
  site: Site,
  pod: KubernetesObject,
  call: InferredCall,
  service?: Service,
): Service | undefined {
  const { ports = [] } = service?.spec ?? {};
  if (service === undefined || call.port !== undefined || ports.length < 2) return service;
  const open = ports.filter(({ port }) => !blockTo(site, pod, service, port));
  return { ...service, spec: { ...service.spec, ports: [...open, ...ports] } };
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
  const id = callId(from, to);
  const { made = 0, failed = 0, recent = [], failure: before } = users.calls?.[id] ?? {};
  const isFailed = end !== 'answered';
  const latest = isFailed ? (inner?.failure ?? failure) : before;
  users.calls ??= {};
  users.calls[id] = {
    from,
    to,
    made: made + 1,
    failed: failed + Number(isFailed),
    lastAt: endsAt ?? 0,
    recent: [...recent.slice(1 - RECENT), isFailed],
    ...(latest && { failure: latest }),
  };
}

/** Results older than this, and than a few of the users' intervals, no longer say how a call fares. */
const STALE_MS = 10_000;

export function talliesOfCalls({ id, calls = {}, spec }: Users, { underWay }: UsersState, now: number): CallTally[] {
  const lost = [...underWay.values()].filter(({ users, isLost }) => users === id && isLost);
  const since = now - Math.max(STALE_MS, (RECENT * 1_000) / (spec.perSecond ?? 1));
  return Object.values(calls).map(({ recent, lastAt, failure, ...tally }) => {
    const results = lastAt > since ? recent : [];
    const lately = { made: results.length, failed: results.filter(Boolean).length };
    const lostBy = lost.findLast(({ call }) => call?.from === tally.from && call.to === tally.to)?.failure;
    return { ...tally, lately, ...(lately.failed > 0 && failure && { failure }), ...(lostBy && { lostBy }) };
  });
}

function objectAt(site: Site, key: string): KubernetesObject | undefined {
  const { kind, namespace, name } = splitKey(key);
  return site.get(kind, namespace, name);
}

/** A Service that was called before still counts after it is deleted: the app goes on calling it, and fails. */
const serviceAt = (site: Site, users: Users, key: string): Service | undefined =>
  (objectAt(site, key) as Service | undefined) ?? users.calledServices?.[key];

/** The key of the outermost workload that owns a pod. */
function workloadOf(site: Site, pod: KubernetesObject): string {
  const { namespace = '' } = pod.metadata;
  let object = pod;
  // Owner references may form a circle.
  for (let depth = 0; depth < WORKLOAD_KINDS.length; depth++) {
    const { kind = '', name = '' } = controllerOf(object) ?? {};
    const owner = WORKLOAD_KINDS.includes(kind) ? site.get(kind, namespace, name) : undefined;
    if (owner === undefined) break;
    object = owner;
  }
  return keyOf(object.kind, namespace, object.metadata.name);
}

const callsOfPod = remembered((store, pod, owner: string) => {
  const { kind, namespace, name } = splitKey(owner);
  return inferCalls(store, pod, store.get(kind, namespace, name));
});

function callsOf(pod: KubernetesObject, owner: string, site: Site, users: Users): readonly InferredCall[] {
  const get: ObjectStore['get'] = (kind, namespace, name) =>
    kind === 'Service' ? serviceAt(site, users, keyOf(kind, namespace, name)) : site.get(kind, namespace, name);
  return callsOfPod({ list: site.list, get }, pod, owner);
}
