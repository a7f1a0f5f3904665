/** The shape of the apps in a cluster: which workload calls what, how that is known, and where users come in. */

import type { Service } from './api/generated/types.ts';
import { controllerOf, type KubernetesObject } from './api/object.ts';
import { declaredRoleOf, guessedRoleOf, HIGHEST_WEB_PORT, type Role, roleOf } from './app-roles.ts';
import { isAssumed } from './assumed.ts';
import { callId, type InferredCall, inferCalls } from './calls.ts';
import { doubtsOf } from './doubts.ts';
import { type Guess, guessesIn, type Known } from './guessed-calls.ts';
import { hostPortsOf } from './host-ports.ts';
import { entriesIn, isTurnedOff } from './idle-addresses.ts';
import { isSystemKey, keyIn, splitKey } from './keys.ts';
import { WORKLOAD_KINDS } from './kinds.ts';
import type { ObjectStore } from './object-store.ts';
import { type OutsideHost, outsideHostsOf } from './outside-calls.ts';
import { podTemplateOf } from './references.ts';
import { remembered } from './remembered.ts';
import { routesIn, rulesOf } from './route-rules.ts';
import { workloadsMeantBy } from './selected-workloads.ts';
import { bySections } from './shared-files.ts';
import { usersPortOf } from './users-port.ts';
import { aggregatedServicesIn, webhookServicesIn } from './webhooks.ts';

export interface AppMap extends Known {
  /** Calls that only a NetworkPolicy or the names suggest, such as from `carts` to `carts-db`. Requests do not follow them. */
  readonly guesses: readonly Guess[];
  readonly outside: readonly OutsideCall[];
  /** The likeliest first. */
  readonly entrances: readonly Entrance[];
  /** The keys of the Services that collect telemetry from several workloads. */
  readonly hubs: readonly string[];
}

export type AppCall = Known['calls'][number];
/** `from` is the key of a workload. */
export type OutsideCall = OutsideHost & { readonly from: string };

export interface Entrance {
  /** The route or the Service at which users arrive. */
  readonly key: string;
  /** The Service that gets their requests. */
  readonly service: string;
  readonly port?: number;
  readonly host?: string;
  readonly path?: string;
  /** A Service that is not published was `chosen` by the reader, is `declared` by the repository, or is a `guess` from the calls. */
  readonly how: 'route' | 'LoadBalancer' | 'NodePort' | 'chosen' | 'declared' | 'guess';
}

/** On a Service, `true` or `false` says whether users enter there. */
export const ENTRANCE = 'kube-orrery/entrance';
/** What an import has found, such as `8080=README.md`. */
export const FOUND_ENTRANCE = 'kube-orrery/found-entrance';

export const isPublished = ({ how }: Pick<Entrance, 'how'>): boolean => !/chosen|declared|guess/.test(how);

/** Among so many workloads, a reader expects calls, and is told if none was found. */
export const LEAST_CALLING = 3;

/** In the cluster's own namespaces, what people have applied carries kubectl's annotation. */
export const isPeoples = (object: KubernetesObject): boolean =>
  !isSystemKey(keyIn(object)) ||
  object.metadata.annotations?.['kubectl.kubernetes.io/last-applied-configuration'] !== undefined;

export function appMapOf(store: ObjectStore, workloads: readonly KubernetesObject[] = workloadsIn(store)): AppMap {
  const known = knownOf(store, workloads);
  const { behind, calls } = known;
  const outside = workloads.flatMap((one) => outsideHostsOf(store, one).map((call) => ({ ...call, from: keyIn(one) })));
  const isTelemetry = (service: Service): boolean => {
    const servers = behind.get(keyIn(service)) ?? [];
    return (servers.some(declaredRoleOf) ? servers : [service, ...servers]).some((one) => roleOf(one) === 'telemetry');
  };
  const hubs = servicesIn(store)
    .filter((one) => isTelemetry(one) && calls.filter(({ service }) => service === keyIn(one)).length > 1)
    .map(keyIn);
  return { ...known, guesses: guessesIn(store, known), outside, entrances: entrancesIn(store, known), hubs };
}

/** Views ask several times a second. */
const addressesOf = remembered((store, workload) => inferCalls(store, workload));

export const callsOf = remembered((store, workload) =>
  addressesOf(store, workload)
    .filter((call) => !isTurnedOff(store, workload, call))
    .map((call) => withPortOfRecord(store, workload, call)),
);

/** An SRV record such as `_grpc._tcp.store` names its port. */
function withPortOfRecord(store: ObjectStore, workload: KubernetesObject, call: InferredCall): InferredCall {
  const { namespace, name } = splitKey(call.service);
  const { ports = [] } = (store.get('Service', namespace, name) as Service | undefined)?.spec ?? {};
  const named = ports.find((one) =>
    entriesIn(store, workload).some(({ value }) => value.includes(`_${one.name}._tcp.${call.host}`)),
  );
  return named ? { ...call, port: named.port } : call;
}

export function knownOf(store: ObjectStore, workloads: readonly KubernetesObject[]): Known {
  const calls = workloads.flatMap((one) => callsOf(store, one).map((call) => ({ ...call, from: keyIn(one) })));
  const behind = workloadsBySelector(servicesIn(store), workloads);
  return { workloads, behind, calls: bySections(store, { workloads, behind, calls }) };
}

/** The `callId`s of the addresses that are no calls: of a feature that is off, of another role, or of a gossip ring. */
export function idleCallsOf(store: ObjectStore, { workloads, calls }: Known): ReadonlySet<string> {
  const idle = new Set(
    workloads.flatMap((one) => addressesOf(store, one).map(({ service }) => callId(keyIn(one), service))),
  );
  for (const { from, service } of calls) idle.delete(callId(from, service));
  return idle;
}

/** `UsersSpec.callSwitches` that keep requests from following these calls. */
export const switchedOff = (ids: Iterable<string>): Record<string, false> =>
  Object.fromEntries([...ids].map((id) => [id, false]));

const servicesIn = (store: ObjectStore): Service[] => (store.list('Service') as readonly Service[]).filter(isPeoples);

export const workloadsIn = (store: ObjectStore): KubernetesObject[] =>
  [...WORKLOAD_KINDS, 'Pod']
    .flatMap((kind) => store.list(kind))
    .filter((one) => !WORKLOAD_KINDS.includes(controllerOf(one)?.kind ?? '') && isPeoples(one));

/** An index of the labels keeps hundreds of workloads cheap. */
function workloadsBySelector(services: readonly Service[], workloads: readonly KubernetesObject[]): AppMap['behind'] {
  const byLabel = new Map<string, KubernetesObject[]>();
  for (const one of workloads)
    for (const label of Object.entries(podTemplateOf(one)?.metadata?.labels ?? {})) {
      const id = [one.metadata.namespace, label].join();
      if (byLabel.get(id)?.push(one) === undefined) byLabel.set(id, [one]);
    }
  return new Map(
    services.map((service) => {
      const likely = byLabel.get([service.metadata.namespace, Object.entries(service.spec.selector ?? {})[0]].join());
      const found = workloadsMeantBy(service, likely ?? []);
      return [keyIn(service), found.length > 0 ? found : workloadsMeantBy(service, workloads)];
    }),
  );
}

/** Dashboards, mail catchers and databases count only where the app has no other entrance, however they are published. */
export function entrancesIn(store: ObjectStore, known: Known = knownOf(store, workloadsIn(store))): Entrance[] {
  const services = servicesIn(store);
  const choices = new Map(services.map((one) => [keyIn(one), one.metadata.annotations?.[ENTRANCE]]));
  const isSaid = (key: string, answer: 'true' | 'false'): boolean => choices.get(key) === answer;
  const routed = routesIn(store).flatMap((route) =>
    rulesOf(route).map(({ port, ...rule }): Entrance => {
      const { ports } = services.find((one) => keyIn(one) === rule.service)?.spec ?? {};
      const number = typeof port === 'string' ? ports?.find(({ name }) => name === port)?.port : port;
      return { key: keyIn(route), ...rule, port: number, how: 'route' };
    }),
  );
  const ofApiServer = [...webhookServicesIn(store), ...aggregatedServicesIn(store)];
  const serving = services.flatMap((service) => {
    const [key, { type, ports }] = [keyIn(service), service.spec];
    const found = service.metadata.annotations?.[FOUND_ENTRANCE];
    const said = isSaid(key, 'true') ? 'chosen' : found === undefined ? undefined : 'declared';
    const port = Number.parseInt(found ?? '', 10) || (usersPortOf(service) ?? (said && ports?.[0]?.port));
    const [workload] = known.behind.get(key) ?? [];
    if (port === undefined || workload === undefined || isSystemKey(key) || ofApiServer.includes(key)) return [];
    // Users of a proxy come in by its routes.
    if ((routed.length > 0 || isAssumed(service)) && /ingress|gateway-system|nginx-gateway/.test(key)) return [];
    const how = type === 'LoadBalancer' || type === 'NodePort' ? type : (said ?? 'guess');
    // People reach a controller through the Kubernetes API.
    if (how === 'guess' && /(controller(-manager)?|operator|watcher|autoscaler|injector)$/.test(workload.metadata.name))
      return [];
    if (how === said && routed.some((one) => one.service === key)) return [];
    return { key, service: key, port, how } as const;
  });
  const scoreOf = scorerOf(known);
  const scores = new Map([...routed, ...serving].map((one) => [one, scoreOf(one)]));
  const scored = (one: Entrance): number => (scores.get(one) ?? 0) + (isSaid(one.service, 'true') ? CHOSEN : 0);
  const all = [...scores.keys()].sort((one, other) => scored(other) - scored(one));
  const ways = all
    .filter((one, i) => one.how !== 'guess' || (i === 0 && scored(one) > ASIDE / 2))
    .filter(({ service }) => !isSaid(service, 'false'));
  const roles = ways.map(({ service }) => known.behind.get(service)?.map(roleForUsers)[0]);
  // Behind a front end, the NodePort of an API is there for its developers. So are load balancers for everything.
  const forDevelopers =
    ways.filter(({ how }) => how === 'LoadBalancer').length > MOST_BALANCERS ? /NodePort|LoadBalancer/ : /NodePort/;
  const isForUsers = ({ how, service }: Entrance, i: number): boolean =>
    isSaid(service, 'true') ||
    roles[i] === 'front' ||
    (roles[i] === undefined && (!forDevelopers.test(how) || roles[0] !== 'front'));
  return ways.some(isForUsers) ? ways.filter(isForUsers) : ways;
}

/** Users do not call a database, but they do call an app that has data of its own. */
function roleForUsers(workload: KubernetesObject): Role | undefined {
  const role = roleOf(workload);
  return role === 'store' && guessedRoleOf(workload) !== role ? undefined : role;
}

const MOST_BALANCERS = 3;
const [ASIDE, CHOSEN] = [-1000, 2000];
const BY_WAY = { route: 600, LoadBalancer: 400, NodePort: 200, declared: 200, chosen: 0, guess: 0 };

/** The size of an app is counted up to this many workloads. */
const MOST_REACHED = 30;

function scorerOf({ behind, calls, workloads }: Known): (entrance: Entrance) => number {
  const links = new Map(
    workloads.map((one) => [keyIn(one), { role: roleForUsers(one), callees: [] as string[], callers: [] as string[] }]),
  );
  const { doubtful, lists } = doubtsOf({ behind, calls, workloads });
  const servers = new Set([...behind.values()].flat().map(keyIn));
  const names = workloads.map(({ metadata }) => metadata.name);
  for (const { from, service } of calls.filter(
    (one) => lists.length === 0 || !doubtful.has(callId(one.from, one.service)),
  ))
    for (const to of behind.get(service)?.map(keyIn) ?? []) {
      links.get(from)?.callees.push(to);
      links.get(to)?.callers.push(from);
    }
  return ({ service, port, how, path = '/' }) => {
    const [key] = behind.get(service)?.map(keyIn) ?? [];
    if (key === undefined) return BY_WAY[how] + ASIDE / 2;
    const { role, callers = [] } = links.get(key) ?? {};
    if (role !== undefined && role !== 'front' && how !== 'declared') return BY_WAY[how] + ASIDE;
    const roles = callers.map((one) => links.get(one)?.role);
    // `shop` is the app itself, beside `shop-importer` and `shop-db`.
    const stem = `${splitKey(key).name}-`;
    const isMain = names.filter((name) => name.startsWith(stem)).length > names.length / 2;
    const isBehind = roles.some(
      (one, i) => one === 'front' || (one === undefined && !isMain && servers.has(callers[i] ?? '')),
    );
    const reached = new Set([key]);
    for (const from of reached)
      if (reached.size < MOST_REACHED) for (const to of links.get(from)?.callees ?? []) reached.add(to);
    return (
      BY_WAY[how] +
      Math.min(reached.size, MOST_REACHED) +
      (role === 'front' ? 20 : 0) +
      (isMain ? 10 : 0) +
      (behind.get(service)?.some((one) => one.kind !== 'DaemonSet' && hostPortsOf(one)) ? 60 : 0) +
      (port === 80 ? 1 : 0) -
      ((port ?? 0) > HIGHEST_WEB_PORT ? 20 : 0) +
      // A load generator shows where users are expected.
      (roles.includes('load') ? 40 : 0) -
      (isBehind ? 40 : 0) -
      (/admin[^/]*$|-(workers?|agent)$/.test(key) ? 60 : 0) -
      // The deeper a path is, the less of the app lies below it.
      10 * (path.match(/\/[^/]/g)?.length ?? 0)
    );
  };
}
