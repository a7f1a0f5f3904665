/** Prepares a cluster for a drill, and finds out how its app fares before any failure. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import { annotating } from '../../model/annotating.ts';
import type { Node, Pod, Service } from '../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../model/api/object.ts';
import { apiClientsAmong } from '../../model/api-clients.ts';
import { appMapOf, ENTRANCE, isPublished } from '../../model/app-map.ts';
import { declaredRoleOf, ROLE, roleOf, unknownRoleOf } from '../../model/app-roles.ts';
import { isAssumed } from '../../model/assumed.ts';
import { ADDED_CALLS, callId, callsByHost, listedIn } from '../../model/calls.ts';
import { chartValuesOf } from '../../model/chart-values.ts';
import { doubtsOf } from '../../model/doubts.ts';
import { type DrillSettings, USUAL_RATE } from '../../model/drill.ts';
import { actOf } from '../../model/drill-changes.ts';
import type { DrillCall, DrillEntrance, DrillFailure, Overloaded, Standing, Survey } from '../../model/drill-survey.ts';
import { causeOfFailure } from '../../model/failure-cause.ts';
import { hostPortsOf } from '../../model/host-ports.ts';
import { keyIn, splitKey } from '../../model/keys.ts';
import { workloadsBehind } from '../../model/service-workloads.ts';
import { startOrderOf } from '../../model/side-calls.ts';
import { databaseIn } from '../../model/workload-data.ts';
import { absentServersIn, sharesVolume, unprobedAmong, webhooksIn } from './blind-spots.ts';
import { chartLimitsIn } from './chart-limits.ts';
import { type Actor, Copy, settle } from './copy.ts';
import { hasOtherClasses, storageIn } from './data.ts';
import { zoneOf } from './failures.ts';
import { fitOf } from './fit.ts';
import { assumeStart, unknownImages } from './images.ts';
import { electsLeader, isAutoscaled, mustRunOnce, rolloutHoldOf, singletonSignsOf } from './intent.ts';
import { operatedIn } from './operated.ts';
import { strainedAmong } from './overload.ts';
import { quorumOf } from './quorum.ts';
import { isZooKeeper, looksLikeCache, looksLikeSideTool, looksLikeWorker, natureOf } from './roles.ts';
import { type Evidence, evidenceIn, isLikeRedis } from './servers.ts';
import { sharedVolumesIn } from './shared-volumes.ts';
import { CLUSTER_DNS, newestBreaks, startUsers, type Traffic } from './traffic.ts';
import { appOf, objectAt, podsByWorkload, probeDelayOf, replicasOf, unreadyAmong, workloadsOf } from './workloads.ts';

/** Each entrance takes a share of the requests, and too small a share would miss short outages. */
const MOST_ENTRANCES = 4;
/** Longer than users wait for an answer. */
const CHECK_SECONDS = 7;
/** Where requests pile up, it takes longer until they time out or probes have failed often enough. */
const STRAINED_CHECK_SECONDS = 90;

export function surveyOf(actor: Actor, settings: DrillSettings): Survey {
  if (actor.cluster.isAsked) actor.act({ act: 'stopAsking' });
  for (const change of settings.changes ?? []) actor.act(actOf(change));
  for (const [key, role] of Object.entries(settings.roles ?? {})) actor.act(annotating(key, { [ROLE]: role }));
  addCalls(actor, settings.addedCalls ?? []);
  settle(actor, () => workloadsOf(actor.cluster));
  const workloads = workloadsOf(actor.cluster);
  spreadDns(actor, workloads);
  const { images, startMs } = unknownImages(actor.cluster, workloads);
  if (settings.startMs !== undefined) assumeStart(actor, workloads, settings.startMs);
  const { cluster } = actor;
  const wanted = trafficOf(cluster, settings);
  const { failing, ...traffic } = withoutFailing(cluster, workloads, wanted);
  const reached = reachedBy(cluster, traffic);
  const isUsed = ({ isUsed }: DrillEntrance): boolean => isUsed;
  const unready = unreadyAmong(cluster, workloads);
  const evidence = evidenceIn(cluster, appOf(cluster));
  const standings = standingsOf(cluster, evidence, wanted);
  const obstacle = ((): Survey['obstacle'] => {
    if (workloads.length === 0) return 'no-workloads';
    if (settings.entrances?.length && !wanted.entrances.some(isUsed)) return 'unknown-entrance';
    return unready.filter(({ ready }) => ready === 0).length === workloads.length ? 'failing' : undefined;
  })();
  const nodes = nodesFor(cluster, workloads);
  const zones = [...new Set(nodes.flatMap((node) => zoneOf(cluster, node) ?? []))].sort();
  const controlled = workloads.filter((key) => /^(Deployment|StatefulSet|DaemonSet)\//.test(key));
  const rolled = controlled.filter(
    (key) => !standings[key]?.rolloutHold && !unready.some(({ workload }) => workload === key),
  );
  const served = new Set(
    traffic.entrances.flatMap(({ service }) =>
      objectAt<Service>(cluster, service)?.spec.ports?.length ? workloadsOfService(cluster, service) : [],
    ),
  );
  const called = new Set(traffic.calls.flatMap(({ to }) => workloadsOfService(cluster, to)));
  const isOfApp = (key: string): boolean => !standings[key]?.isSideTool && !standings[key]?.isWorker;
  const failures: DrillFailure[] = [
    ...nodes.map(({ metadata }) => ({ kind: 'node', target: metadata.name }) as const),
    ...nodes.map(({ metadata }) => ({ kind: 'drain', target: metadata.name }) as const),
    ...rolled.map((target) => ({ kind: 'rollout', target }) as const),
    ...(zones.length > 1 ? zones : []).map((target) => ({ kind: 'zone', target }) as const),
    { kind: 'api-server', target: '' },
  ];
  return {
    ...{ workloads, images, startMs: settings.startMs ?? startMs, failing, obstacle },
    ...traffic,
    ...{ unready, standings },
    uncalled: workloads.filter((key) => served.has(key) && !reached.has(key) && !called.has(key) && isOfApp(key)),
    absent: absentServersIn(cluster),
    fit: fitOf(cluster, workloads, nodes),
    unreached: workloads.filter((key) => !reached.has(key)),
    activeFaults: cluster.faults.length,
    notRolledOut: controlled.filter((key) => !rolled.includes(key)),
    unprobed: unprobedAmong(cluster, workloads).filter((key) => !standings[key]?.isStandIn),
    sharingVolumes: workloads.filter((key) => sharesVolume(cluster, key)),
    storage: storageIn(cluster, evidence),
    shared: sharedVolumesIn(cluster, workloads),
    hasOtherClasses: hasOtherClasses(cluster),
    operated: operatedIn(cluster),
    controllers: apiClientsAmong(cluster, appOf(cluster)).map(({ workload }) => keyIn(workload)),
    zones: zones.length,
    failures: obstacle ? [] : failures,
  };
}

/** The DNS pods of a new cluster all start on the first node that is ready, which is no fault of the app. */
function spreadDns(actor: Actor, workloads: readonly string[]): void {
  const servers = workloadsOfService(actor.cluster, CLUSTER_DNS);
  const [first, ...others] = servers.flatMap((key) => podsByWorkload(actor.cluster).get(key) ?? []);
  const nodes = nodesFor(actor.cluster, workloads).map(({ metadata }) => metadata.name);
  const node = first?.spec.nodeName ?? '';
  const areTogether = others.length > 0 && others.every(({ spec }) => spec.nodeName === node);
  if (first === undefined || !areTogether || nodes.length < 2 || !nodes.includes(node)) return;
  actor.act({ act: 'delete', ref: splitKey(keyIn(first)) });
  settle(actor, () => servers);
}

function addCalls(actor: Actor, calls: NonNullable<DrillSettings['addedCalls']>): void {
  for (const from of new Set(calls.map((call) => call.from))) {
    const workload = objectAt(actor.cluster, from);
    const hosts = calls
      .flatMap((call) => (call.from === from ? splitKey(call.to) : []))
      .map(({ name, namespace }) => `${name}.${namespace}`);
    const value = [...(workload ? listedIn(workload, ADDED_CALLS) : []), ...hosts].join();
    actor.act(annotating(from, { [ADDED_CALLS]: value }));
  }
}

/** The workers, and any node of the control plane that the app runs on. */
export function nodesFor(cluster: SimulatedCluster, workloads: readonly string[]): Node[] {
  const groups = podsByWorkload(cluster);
  const pods = workloads.flatMap((key) => (key.startsWith('DaemonSet/') ? [] : (groups.get(key) ?? [])));
  const used = new Set(pods.map(({ spec }) => spec.nodeName));
  return (cluster.list('Node') as Node[]).filter(
    ({ metadata: { name, labels } }) =>
      cluster.kernel.machines.get(name)?.powered &&
      (used.has(name) || labels?.['node-role.kubernetes.io/control-plane'] === undefined),
  );
}

/** Each request makes all calls, so an app with more than so many gets fewer requests. Its drill would take too long otherwise. */
const MANY_CALLS = 16;

const rateFor = (calls: number): number => USUAL_RATE / (calls > 2 * MANY_CALLS ? 4 : calls > MANY_CALLS ? 2 : 1);

/** A client that is given `db-0.db` and `db-1.db` turns to another member when one fails, which requests here cannot do. */
function namesSeveralMembers(cluster: SimulatedCluster, from: string, to: string): boolean {
  const calls = callsByHost(cluster, objectAt(cluster, from) as KubernetesObject).filter(
    ({ service }) => service === to,
  );
  return new Set(calls.flatMap(({ host }) => /^[^.]+-\d+\./.exec(host)?.[0] ?? [])).size > 1;
}

function trafficOf(cluster: SimulatedCluster, settings: DrillSettings): Traffic {
  const map = appMapOf(cluster, appOf(cluster));
  const { entrances: found, calls, hubs, behind: services } = map;
  const waits = startOrderOf(map);
  const behind = (service: string): string => workloadsOfService(cluster, service).join();
  const own = found.filter(({ service }) => services.get(service)?.length);
  const distinct = own.filter(
    ({ service }, index) => own.findIndex((other) => behind(other.service) === behind(service)) === index,
  );
  // A route to a worker says more than its name. So does the main route to a dashboard that is no known tool.
  const isRouted = (service: string): boolean =>
    !services.get(service)?.some(declaredRoleOf) &&
    distinct.some(
      (way, i) =>
        way.service === service &&
        /route|declared/.test(way.how) &&
        services.get(service)?.every((one) => looksLikeWorker(one) || (i === 0 && roleOf(one) === undefined)),
    );
  const isSide = (service: string): boolean =>
    !isRouted(service) &&
    services.get(service)?.every(
      (one) =>
        looksLikeSideTool(
          one,
          calls.some((call) => call.service === service),
        ) || looksLikeWorker(one),
    ) === true;
  const ofApp = distinct.filter(
    ({ service }) => !isSide(service) && !services.get(service)?.some((one) => databaseIn(one)),
  );
  // Beside a route or a load balancer, a NodePort is usually there for developers.
  const published = ofApp.filter(({ how }) => how === 'route' || how === 'LoadBalancer');
  const usual = ([published, ofApp].find(({ length }) => length > 0) ?? distinct).filter(
    ({ how }, index) => index < MOST_ENTRANCES && (how !== 'guess' || index === 0),
  );
  const { doubtful } = doubtsOf(map);
  const confirmed = distinct.filter(
    ({ service }) => objectAt(cluster, service)?.metadata.annotations?.[ENTRANCE] === 'true',
  );
  const chosen = settings.entrances ?? [...confirmed, ...usual].map(({ service }) => service);
  const others = [...services.keys()].filter(
    (key) => behind(key) !== '' && !distinct.some(({ service }) => service === key),
  );
  return {
    perSecond:
      settings.perSecond ?? rateFor(calls.filter(({ exists, service }) => exists && !hubs.includes(service)).length),
    entrances: [
      ...distinct.map(({ service, port, how }): DrillEntrance => {
        const isOnNode = !isPublished({ how }) && services.get(service)?.some(hostPortsOf);
        return { service, port, how, ...(isOnNode && { isOnNode }), isUsed: chosen.includes(service) };
      }),
      ...others.map((service) => ({ service, how: 'chosen', isUsed: chosen.includes(service) }) as const),
    ],
    calls: calls.map(({ from, service: to, exists, source }): DrillCall => {
      const isOn = settings.calls?.[callId(from, to)];
      const isAside = services.get(to)?.length && isSide(to) && !chosen.some(isSide);
      const reasons = {
        telemetry: hubs.includes(to),
        side: isAside,
        coordination: services.get(to)?.some(isZooKeeper),
        queue: services.get(to)?.some((one) => roleOf(one) === 'queue'),
        start: waits.has(callId(from, to)),
        members: namesSeveralMembers(cluster, from, to),
      };
      const usually = (Object.keys(reasons) as (keyof typeof reasons)[]).find((why) => reasons[why] && !isOn);
      return {
        from,
        to,
        source: source.text,
        ...(doubtful.has(callId(from, to)) && { isDoubtful: true }),
        off: exists ? (usually ?? (isOn === false ? 'reader' : undefined)) : 'missing',
      };
    }),
  };
}

function standingsOf(
  cluster: SimulatedCluster,
  evidence: ReadonlyMap<string, Evidence>,
  traffic: Traffic,
): Survey['standings'] {
  const workloads = [...evidence.keys()];
  const entered = traffic.entrances.flatMap(({ service, isUsed }) =>
    isUsed ? workloadsOfService(cluster, service) : [],
  );
  const links = traffic.calls.flatMap((call) => workloadsOfService(cluster, call.to).map((to) => ({ ...call, to })));
  const reached = reachedBy(cluster, traffic);
  const isSide = (key: string): boolean =>
    !reached.has(key) &&
    !evidence.get(key)?.database &&
    looksLikeSideTool(
      objectAt(cluster, key) as Pod,
      links.some(({ to }) => to === key),
    );
  // An app that has nothing but tools consists of them.
  const hasMore = !workloads.every(isSide);
  const routed = traffic.entrances.flatMap(({ service, how }) =>
    how === 'route' ? workloadsOfService(cluster, service) : [],
  );
  const hooks = webhooksIn(cluster);
  const serves = (service: string, key: string): boolean => workloadsOfService(cluster, service).includes(key);
  const hookedBy = (key: string, isStrict: boolean): string[] => [
    ...new Set(hooks.flatMap((one) => (one.isStrict === isStrict && serves(one.service, key) ? one.resources : []))),
  ];
  const sticky = (cluster.list('Service') as Service[]).filter(({ spec }) => spec.sessionAffinity === 'ClientIP');
  const limits = chartLimitsIn(cluster);
  const natureAt = (key: string, workload: KubernetesObject, shown: Evidence): Standing['nature'] =>
    natureOf(workload, entered.includes(key) || links.some(({ from, to }) => to === key && from !== key), shown);
  const standingOf = (key: string, workload: KubernetesObject, shown: Evidence): Standing => ({
    declaredRole: declaredRoleOf(workload),
    unknownRole: unknownRoleOf(workload),
    isEntrance: entered.includes(key),
    isDatabase: shown.database !== undefined,
    dataSigns: shown.signs,
    isOpaque: shown.isOpaque,
    isInMemory: declaredRoleOf(workload) !== 'stateful' && isLikeRedis(shown),
    isCache: !entered.includes(key) && looksLikeCache(workload),
    isSideTool: declaredRoleOf(workload) === 'tool' || (hasMore && isSide(key)),
    isWorker:
      declaredRoleOf(workload) === 'worker' ||
      (!reached.has(key) && !routed.includes(key) && looksLikeWorker(workload)),
    callers: [
      ...new Set(links.flatMap(({ from, to, isDoubtful }) => (to === key && from !== key && !isDoubtful ? from : []))),
    ],
    replicas: replicasOf(workload),
    singletonSigns: singletonSignsOf(cluster, workload),
    nature: natureAt(key, workload, shown),
    mustRunOnce: mustRunOnce(cluster, workload, natureAt(key, workload, shown) === 'singleton'),
    probeDelay: probeDelayOf(workload),
    isStandIn: isAssumed(workload),
    admits: hookedBy(key, true),
    bypassed: hookedBy(key, false),
    chartLimit:
      declaredRoleOf(workload) === 'stateless' || isAutoscaled(cluster, workload) ? undefined : limits.get(key),
    chartValues: chartValuesOf(workload),
    quorum: quorumOf(cluster, workload),
    isAutoscaled: isAutoscaled(cluster, workload),
    electsLeader: electsLeader(cluster, workload),
    isSticky: sticky.some((service) => serves(keyIn(service), key)),
    rolloutHold: rolloutHoldOf(workload),
  });
  return Object.fromEntries(
    [...evidence].map(([key, shown]) => [key, standingOf(key, objectAt(cluster, key) as Pod, shown)]),
  );
}

/** Sends requests in a copy, and leaves out each call and entrance that fails, until none does. */
function withoutFailing(
  cluster: SimulatedCluster,
  workloads: readonly string[],
  wanted: Traffic,
): Traffic & Pick<Survey, 'failing' | 'denied' | 'overloaded'> {
  let traffic = wanted;
  const failing: string[] = [];
  const denied: string[] = [];
  const overloaded = new Map<string, Overloaded>();
  for (;;) {
    const copy = new Copy(cluster);
    const users = startUsers(copy, { ...traffic, denied });
    const broken = new Map<string, string | undefined>();
    const strained = new Map<string, Overloaded>();
    const length = (): number => (strained.size > 0 ? STRAINED_CHECK_SECONDS : CHECK_SECONDS);
    for (let second = 0; second < length() && broken.size === 0; second++) {
      copy.advance(1000);
      for (const one of strainedAmong(copy.cluster, workloads)) strained.set(one.workload, one);
      for (const { from = '', service, request } of newestBreaks(copy.cluster, users)) {
        broken.set(callId(from, service), causeOfFailure(request.failure));
        for (const one of workloadsOfService(cluster, service).flatMap((key) => strained.get(key) ?? []))
          overloaded.set(one.workload, one);
      }
    }
    if (broken.size === 0) return { ...traffic, failing, denied, overloaded: [...overloaded.values()] };
    const isBroken = ({ from, to, off }: DrillCall): boolean => off === undefined && broken.has(callId(from, to));
    if (traffic.calls.some(isBroken)) {
      traffic = {
        ...traffic,
        calls: traffic.calls.map((call) =>
          isBroken(call) ? { ...call, off: 'failing', failure: broken.get(callId(call.from, call.to)) } : call,
        ),
      };
      continue;
    }
    const refused = newestBreaks(copy.cluster, users).flatMap(({ from, service, request }) =>
      from === undefined && causeOfFailure(request.failure) === 'policy' && !denied.includes(service) ? service : [],
    );
    denied.push(...refused);
    if (refused.length > 0) continue;
    const bad = [...users]
      .filter(([users]) => copy.cluster.follow({ users, isBad: true }))
      .map(([, service]) => service);
    failing.push(...bad);
    traffic = {
      ...traffic,
      entrances: traffic.entrances.map((one) => (bad.includes(one.service) ? { ...one, isUsed: false } : one)),
    };
  }
}

export function workloadsOfService(cluster: SimulatedCluster, key: string): string[] {
  const service = objectAt<Service>(cluster, key);
  return service === undefined
    ? []
    : workloadsBehind(cluster, service).flatMap((one) => (controllerOf(one)?.kind === 'Deployment' ? [] : keyIn(one)));
}

function reachedBy(cluster: SimulatedCluster, { entrances, calls }: Traffic): ReadonlySet<string> {
  const reached = new Set(
    entrances.flatMap(({ service, isUsed }) => (isUsed ? workloadsOfService(cluster, service) : [])),
  );
  // A set may grow while it is walked.
  for (const workload of reached)
    for (const { from, to, off } of calls)
      if (from === workload && off === undefined) for (const next of workloadsOfService(cluster, to)) reached.add(next);
  return reached;
}
