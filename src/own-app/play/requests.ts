/** Where the users of a drill send requests, and which calls those need. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import { gatewayServedBy } from '../../model/api/gateway.ts';
import type { Service } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { type AppCall, type AppMap, ENTRANCE } from '../../model/apps/app-map.ts';
import { declaredRoleOf, roleOf } from '../../model/apps/app-roles.ts';
import { blockTo } from '../../model/apps/blocked-calls.ts';
import {
  ADDED_CALLS,
  callId,
  callsByHost,
  FOUND_ADDRESS,
  HIDDEN_CALLS,
  hostIn,
  type InferredCall,
  listedIn,
  serviceNamed,
} from '../../model/apps/calls.ts';
import { doubtAbout, doubtsOf } from '../../model/apps/doubts.ts';
import { ringsIn } from '../../model/apps/gossip-rings.ts';
import { hostPortsOf } from '../../model/apps/host-ports.ts';
import { possibleCallsOf } from '../../model/apps/possible-calls.ts';
import { strayPortFor } from '../../model/apps/stray-ports.ts';
import { databaseIn } from '../../model/apps/workload-data.ts';
import { type DrillSettings, USUAL_RATE } from '../../model/drill/protocol.ts';
import type { DrillCall, DrillEntrance, Survey } from '../../model/drill/survey.ts';
import { isProxy } from '../../model/network/routes.ts';
import { isAssumed } from '../../model/objects/assumed.ts';
import { keyIn, keyOf } from '../../model/objects/keys.ts';
import { webhooksIn } from './blind-spots.ts';
import type { Traffic } from './traffic.ts';
import { objectAt, workloadsOfService } from './workloads.ts';

/** Each request makes all calls, so an app with more than so many gets fewer requests. Its drill would take too long otherwise. */
const MANY_CALLS = 16;

const rateFor = (calls: number): number => USUAL_RATE / (calls > 2 * MANY_CALLS ? 4 : calls > MANY_CALLS ? 2 : 1);

export function trafficOf(cluster: SimulatedCluster, map: AppMap, settings: DrillSettings): Traffic {
  const { doubtful, likely } = doubtsOf(map);
  const calls = map.calls.map((call): DrillCall => {
    const id = callId(call.from, call.service);
    const isDoubtful = doubtful.has(id) || likely.has(id);
    return {
      from: call.from,
      to: call.service,
      source: call.source.text,
      ...(isDoubtful && { isDoubtful, doubt: doubtAbout(call) }),
      ...(call.port === undefined && { lacksPort: true }),
      strayPort: strayPortFor(cluster, objectAt(cluster, call.from) as KubernetesObject, call, map.behind),
      off: whyOff(cluster, map, call, settings.calls?.[id]),
    };
  });
  // Users start in the order in which their Services were written, so that names do not change the timing.
  const revisionOf = ({ service }: DrillEntrance): number =>
    Number(objectAt(cluster, service)?.metadata.resourceVersion);
  return {
    perSecond: settings.perSecond ?? rateFor(calls.filter(({ off }) => off === undefined).length),
    entrances: entrancesOf(map, settings.entrances).sort((a, b) => revisionOf(a) - revisionOf(b)),
    calls,
  };
}

/** Every Service with a workload. Unless the reader has chosen others, each that is a way in gets requests. */
function entrancesOf({ entrances, behind }: AppMap, chosen: readonly string[] | undefined): DrillEntrance[] {
  const services = new Set([...entrances.map(({ service }) => service), ...behind.keys()]);
  return [...services].flatMap((service): DrillEntrance | [] => {
    const workloads = behind.get(service) ?? [];
    if (workloads.length === 0) return [];
    const way = entrances.find((one) => one.service === service);
    const isOnNode = way?.how === 'declared' && workloads.some(hostPortsOf);
    const isForUsers = way !== undefined && (way.how === 'chosen' || !workloads.every(isDeclaredAside));
    return {
      service,
      port: way?.port,
      how: way?.how ?? 'chosen',
      isOnNode: isOnNode || undefined,
      isUsed: chosen?.includes(service) ?? isForUsers,
    };
  });
}

const isDeclaredAside = (workload: KubernetesObject): boolean => /tool|worker/.test(declaredRoleOf(workload) ?? '');
const isTelemetry = (workload: KubernetesObject): boolean => roleOf(workload) === 'telemetry';
const isClosed = (service: Service | undefined): boolean => service?.metadata.annotations?.[ENTRANCE] === 'false';

/** `isOn` is what the reader has said about this call. */
function whyOff(
  cluster: SimulatedCluster,
  { behind }: AppMap,
  call: AppCall,
  isOn: boolean | undefined,
): DrillCall['off'] {
  if (!call.exists) return 'missing';
  if (isOn !== undefined) return isOn ? undefined : 'reader';
  const caller = objectAt(cluster, call.from) as KubernetesObject;
  const callees = behind.get(call.service) ?? [];
  if (callees.length > 0 && callees.every(isDeclaredAside)) return 'side';
  if (call.source.in === 'annotation') return undefined;
  if (callees.length > 0 && callees.every(isTelemetry) && !isTelemetry(caller)) return 'telemetry';
  if (call.source.isAtStart) return 'start';
  return namesSeveralMembers(cluster, call.from, call.service) ? 'members' : undefined;
}

/** A client that is given `db-0.db` and `db-1.db` turns to another member when one fails, which requests here cannot do. */
function namesSeveralMembers(cluster: SimulatedCluster, from: string, to: string): boolean {
  const calls = callsByHost(cluster, objectAt(cluster, from) as KubernetesObject).filter(
    ({ service }) => service === to,
  );
  return new Set(calls.flatMap(({ host }) => /^[^.]+-\d+\./.exec(host)?.[0] ?? [])).size > 1;
}

/** The Services that a workload's settings name, although no call to them is known and the reader has ruled none out. */
export function possibleCallsIn(
  cluster: SimulatedCluster,
  map: AppMap,
  traffic: Traffic,
  settings: DrillSettings,
): DrillCall[] {
  const { calls } = traffic;
  const rings = ringsIn(cluster, map);
  return map.workloads.flatMap((workload) => {
    const from = keyIn(workload);
    const settled = new Set([
      ...rings,
      ...calls.flatMap((one) => (one.from === from && one.off !== 'start' ? one.to : [])),
    ]);
    return possibleCallsOf(cluster, workload).flatMap((call): DrillCall | [] => {
      const { service: to, source } = call;
      if (settled.has(to) || (call.exists && !map.behind.has(to)) || map.behind.get(to)?.includes(workload)) return [];
      if (isIdleWord(cluster, map, traffic, workload, call)) return [];
      settled.add(to);
      const isOn = settings.calls?.[callId(from, to)];
      const off = whyOff(cluster, map, { ...call, from }, isOn);
      const isOpen = isOn === undefined && (off === undefined || off === 'missing' || off === 'start');
      return isOpen ? { from, to, source: source.text, off: 'reader' } : [];
    });
  });
}

/**
 * A word without a port or a scheme raises no question if a well-known database is given it too, as it is given the
 * name of a user. Nor does it if the requests that reach the workload need that Service anyway.
 */
function isIdleWord(
  cluster: SimulatedCluster,
  map: AppMap,
  traffic: Traffic,
  workload: KubernetesObject,
  { host, port, scheme, service, source }: InferredCall,
): boolean {
  const called = objectAt<Service>(cluster, service);
  if (called === undefined || port !== undefined || scheme !== undefined || source.isAtStart) return false;
  const callees = map.behind.get(service) ?? [];
  const databases = map.workloads.flatMap((one) => (one === workload ? [] : (databaseIn(one) ?? [])));
  const isLogin = databases.some(({ env = [] }) => env.some(({ value }) => value === host));
  if (isLogin && !callees.some(databaseIn)) return true;
  const isNeeded = traffic.entrances
    .filter(({ isUsed }) => isUsed)
    .map((entrance) => reachedBy(cluster, { ...traffic, entrances: [entrance] }))
    .every((reached) => !reached.has(keyIn(workload)) || callees.every((one) => reached.has(keyIn(one))));
  return isNeeded && blockTo(cluster, workload, called) === undefined;
}

const servicesListedIn = (cluster: SimulatedCluster, { workloads }: AppMap, annotation: string): string[] =>
  workloads.flatMap((caller) =>
    listedIn(caller, annotation).flatMap((address) => {
      const named = serviceNamed(cluster, hostIn(address), caller.metadata.namespace ?? 'default');
      return named ? keyOf('Service', ...named) : [];
    }),
  );

/** A Service is left out if every request needs it anyway, or if the reader has added or hidden a call to it. */
export function addressesInCode(cluster: SimulatedCluster, map: AppMap, traffic: Traffic): Survey['addressesInCode'] {
  const answered = [ADDED_CALLS, HIDDEN_CALLS].flatMap((annotation) => servicesListedIn(cluster, map, annotation));
  const used = traffic.entrances.filter(({ isUsed }) => isUsed);
  const isSettled = (callee: KubernetesObject): boolean =>
    isDeclaredAside(callee) ||
    isTelemetry(callee) ||
    used.every((entrance) => reachedBy(cluster, { ...traffic, entrances: [entrance] }).has(keyIn(callee)));
  return [...map.behind].flatMap(([to, callees]) => {
    const source = objectAt(cluster, to)?.metadata.annotations?.[FOUND_ADDRESS];
    return source === undefined || answered.includes(to) || callees.every(isSettled) ? [] : { to, source };
  });
}

/** The workloads that the users' requests need. */
export function reachedBy(cluster: SimulatedCluster, { entrances, calls }: Traffic): ReadonlySet<string> {
  const entered = entrances.flatMap(({ service, isUsed }) => (isUsed ? workloadsOfService(cluster, service) : []));
  return reachedFrom(
    cluster,
    entered,
    calls.filter(({ off }) => off === undefined),
  );
}

function reachedFrom(cluster: SimulatedCluster, first: readonly string[], calls: readonly DrillCall[]): Set<string> {
  const reached = new Set(first);
  // A set may grow while it is walked.
  for (const workload of reached)
    for (const { from, to } of calls)
      if (from === workload) for (const next of workloadsOfService(cluster, to)) reached.add(next);
  return reached;
}

/** The workloads with a Service or a port on their node, of which neither the manifests nor the reader say who uses it. */
export function uncalledIn(cluster: SimulatedCluster, map: AppMap, { entrances, calls }: Traffic): string[] {
  const services = [...map.behind.keys()];
  const behind = (keys: readonly string[]): KubernetesObject[] => keys.flatMap((key) => map.behind.get(key) ?? []);
  const served = behind(services.filter((key) => objectAt<Service>(cluster, key)?.spec.ports?.length));
  const hidden = servicesListedIn(cluster, map, HIDDEN_CALLS);
  const explained = [
    ...behind(entrances.flatMap(({ service, how, isUsed }) => (isUsed || how !== 'chosen' ? service : []))),
    ...behind(services.filter((key) => isClosed(objectAt(cluster, key)))),
    ...behind([...hidden, ...webhooksIn(cluster).map(({ service }) => service)]),
    ...map.workloads.filter((one) => isDeclaredAside(one) || isTelemetry(one)),
  ];
  const known = reachedFrom(
    cluster,
    explained.map(keyIn),
    calls.filter(({ off }) => off !== 'start'),
  );
  const onNodes = map.workloads.filter((one) => hostPortsOf(one)?.length);
  return [...new Set([...served, ...onNodes])].map(keyIn).filter((key) => !known.has(key));
}

/** The Services that are published, but to which no request can be sent. */
export function unservedIn(cluster: SimulatedCluster, { entrances, behind }: AppMap): string[] {
  const routed = entrances.flatMap(({ service }) => (behind.get(service)?.length ? [] : service));
  const direct = [...behind.keys()].filter((key) => {
    const service = objectAt(cluster, key) as Service;
    const isOwn =
      !isAssumed(service) && !isClosed(service) && !behind.get(key)?.some(isProxy) && !gatewayServedBy(service);
    return (
      isOwn && /NodePort|LoadBalancer/.test(service.spec.type ?? '') && !entrances.some((one) => one.service === key)
    );
  });
  return [...new Set([...routed, ...direct])];
}
