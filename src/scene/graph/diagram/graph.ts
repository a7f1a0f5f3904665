/** The parts of the apps in a cluster and the arrows between them. It depends on the objects' specs, never on what runs. */

import { gatewayServedBy } from '../../../model/api/gateway.ts';
import type { Deployment } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { apiServerCallsTo } from '../../../model/apps/api-clients.ts';
import { appMapOf, isPeoples, workloadsIn } from '../../../model/apps/app-map.ts';
import { ADD_ON } from '../../../model/apps/app-roles.ts';
import { callId, listedIn } from '../../../model/apps/calls.ts';
import { doubtsOf } from '../../../model/apps/doubts.ts';
import { unsetServersOf } from '../../../model/apps/missing-servers.ts';
import { isOperated } from '../../../model/apps/operated.ts';
import { hasArrows, keepsData } from '../../../model/apps/outside-calls.ts';
import { pastJobsIn } from '../../../model/apps/past-jobs.ts';
import { podCallsOf } from '../../../model/apps/pod-calls.ts';
import { setupJobsOf, startOrderOf } from '../../../model/apps/side-calls.ts';
import type { ClusterState } from '../../../model/cluster-state.ts';
import { releaseOf } from '../../../model/helm-release.ts';
import { isSystemKey, keyIn, keyOf, splitKey } from '../../../model/keys.ts';
import { LEFT_OUT } from '../../../model/left-out.ts';
import { storeOf } from '../../../model/object-store.ts';
import { isCustomRoute } from '../../../model/route-rules.ts';
import { customResourcesIn, EXTRA, isMonitoring } from '../../kit/custom-resources.ts';
import { calledByServer } from '../../kit/operated.ts';
import { connected } from '../layers/connected.ts';
import { GraphBuilder } from './builder.ts';
import { addEntrances } from './entrances.ts';
import { merged, withFewerArrows } from './fewer-arrows.ts';
import { addKubernetesApi } from './kubernetes-api.ts';
import { mermaidOf } from './mermaid.ts';
import type { Graph, Part, Row } from './parts.ts';
import { withShardsAsOne } from './shards.ts';
import { isSetting, withoutCommonImage, withoutRepeats } from './shared.ts';
import { addSharedAddresses, ringNotes } from './shared-addresses.ts';
import { WORDS } from './text.ts';
import { titleOf } from './title.ts';
import { fewOf, workloadPart } from './workloads.ts';

const MOST_LISTED = 5;

const isAddOn = (one: KubernetesObject): boolean =>
  isSystemKey(keyIn(one)) || ADD_ON.test(one.metadata.namespace ?? '') || gatewayServedBy(one) !== undefined;

/** Dapr's Components are settings of the sidecars, whose calls are drawn. */
const isExtra = (one: KubernetesObject): boolean =>
  EXTRA.test(one.kind) || isMonitoring(one) || one.apiVersion.startsWith('dapr.io/');

export function graphOf(state: ClusterState, hasSettings = true): Graph {
  const store = storeOf(state);
  const all = workloadsIn(store).filter(({ metadata }) => !metadata.annotations?.['helm.sh/hook']?.includes('test'));
  const map = appMapOf(store, all.every(isAddOn) ? all : all.filter((one) => !isAddOn(one)));
  const customs = customResourcesIn(state).filter((one) => isPeoples(one) && !isCustomRoute(one));
  const graph = new GraphBuilder(store, map, customs);
  const past = pastJobsIn(store);
  for (const job of past) graph.add(workloadPart(store, job, [], map));
  const notes = addCalls(graph);
  for (const { from, service } of map.guesses) graph.join(graph.part(from), graph.behind(service), 'guess');
  const partOf = (one: KubernetesObject): Part => graph.part(keyIn(one));
  for (const one of map.workloads) graph.join(partOf(one), podCallsOf(one, map.workloads).map(partOf), 'call');
  for (const call of map.outside) {
    const { from, host, port, source } = call;
    // The name of a variable says too little for a card of its own, unless it leads to data.
    const isNamed = !source.secret || keepsData(call);
    if (isNamed && hasArrows(call, map.outside.filter((one) => one.host === host).length, map.calls.length))
      graph.join(graph.part(from), [graph.outside(host, port, source.secret, keepsData(call))], 'call');
    else graph.part(from).rows.push({ sign: 'outside', name: host, isObject: true });
  }
  for (const server of customs.filter(isOperated))
    graph.join(
      graph.operated(server),
      calledByServer(server).flatMap((key) => graph.behind(key)),
      'call',
    );
  addUnsetServers(graph);
  addKubernetesApi(graph);
  addEntrances(graph);
  addCallsOfApiServer(graph);
  if (!hasSettings)
    for (const { rows } of graph.parts.values()) rows.splice(0, rows.length, ...rows.filter((row) => !isSetting(row)));
  const left = customs.filter((one) => !graph.parts.has(keyIn(one)));
  const extras = new Set(left.flatMap((one) => (isExtra(one) && all.length > 0 ? one.kind : [])));
  if (extras.size > 0) notes.push(WORDS.also([...extras].join(', ')));
  const off = map.workloads.filter((one) => isTurnedOff(one, customs)).map(partOf);
  const whole = {
    parts: [...graph.parts.values(), ...customParts(left.filter(({ kind }) => !extras.has(kind)))],
    arrows: [...graph.arrows.values()].filter(({ from }) => !off.includes(from)),
  };
  const uncalled = uncalledIn(whole);
  const islands = connected(
    whole.parts,
    whole.arrows.map(({ from, to }) => [from, to] as const),
  ).filter((set) => set.some(({ type, role = 'front' }) => type === 'workload' && role === 'front'));
  const isInferred = map.calls.some(({ source }) => source.in !== 'annotation');
  if (isInferred || uncalled.length > 0 || islands.length > 1) notes.push(WORDS.incomplete);
  const gaps = [...new Set(all.flatMap((one) => listedIn(one, LEFT_OUT)))];
  if (gaps.length > 0)
    notes.push(WORDS.notImported(gaps.slice(0, MOST_LISTED).join(', '), Math.max(0, gaps.length - MOST_LISTED)));
  const plain = withoutRepeats(withoutCommonImage(withShardsAsOne(merged(whole))));
  return {
    ...plain,
    ...withFewerArrows(plain),
    title: titleOf([...map.workloads, ...past]),

    notes: [...(plain.notes ?? []), ...notes],
    uncalled,
    mermaid: mermaidOf({ ...whole, notes }),
    followsPolicies: map.guesses.length > 0,
  };
}

/** A chart may install an optional part with no replicas. It calls nothing, unless KEDA starts it. */
const isTurnedOff = (one: KubernetesObject, customs: readonly KubernetesObject[]): boolean =>
  (one as Deployment).spec?.replicas === 0 &&
  releaseOf(one.metadata) !== undefined &&
  !customs.some(({ kind }) => kind === 'ScaledObject');

/** Returns the sentences that say which calls are not drawn. */
function addCalls(graph: GraphBuilder): string[] {
  const { calls, workloads } = graph.map;
  const { doubtful, likely, lists } = doubtsOf(graph.map);
  const waits = startOrderOf(graph.map);
  for (const from of workloads.map(keyIn)) {
    const awaited = calls.filter((one) => one.from === from && waits.has(callId(from, one.service)));
    const names = awaited.map(({ service }) => splitKey(service).name).join(', ');
    if (names) graph.part(from).rows.push({ sign: 'text', name: WORDS.startsAfter(names) });
  }
  const jobs = setupJobsOf(graph.map);
  for (const job of jobs) {
    const names = calls.flatMap(({ from, service }) =>
      from === job && !waits.has(callId(from, service)) && !doubtful.has(callId(from, service))
        ? (graph.map.behind.get(service)?.[0]?.metadata.name ?? graph.service(service)?.metadata.name ?? [])
        : [],
    );
    if (names.length > 0)
      graph.part(job).rows.push({ sign: 'calls', name: [...new Set(names)].join(', '), isList: true });
  }

  const drawn = calls.filter((one) => !waits.has(callId(one.from, one.service)) && !jobs.has(one.from));
  const unsure = drawn.filter(({ from, service }) => doubtful.has(callId(from, service)));
  const ofGroups = addSharedAddresses(graph, unsure, lists);
  for (const { from, service } of drawn.filter((one) => !ofGroups.includes(one))) {
    const isDoubtful = doubtful.has(callId(from, service));
    const isListed = likely.has(callId(from, service));
    if (!isDoubtful || lists.length === 0)
      graph.join(graph.part(from), graph.behind(service), isDoubtful || isListed ? 'guess' : 'call');
  }
  return [...lists.map((name) => WORDS.listed(name)), ...ringNotes(graph)];
}

function addCallsOfApiServer(graph: GraphBuilder): void {
  for (const { service, purpose: id, isLikely } of apiServerCallsTo(graph.store, graph.map)) {
    const server = graph.add({ id, type: 'entrance', name: WORDS[id], kind: WORDS.api.from, rows: [] });
    graph.join(server, graph.behind(service), 'entrance', isLikely ? { doubt: WORDS.way.registered } : {});
  }
}

/** Addresses that are in an app's code cannot be found. A workload with a Service that nothing leads to is a sign of that. */
function uncalledIn({ parts, arrows }: Graph): string[] {
  const isServer = ({ ports, rows }: Part): boolean =>
    ports !== undefined || rows.some(({ sign }) => sign === 'service');
  // A controller's Service is there for its metrics.
  const isReached = (part: Part): boolean =>
    arrows.some(({ from, to }) => to === part || (from === part && to.type === 'api'));
  return parts
    .filter(
      (part) => parts.length > 1 && isServer(part) && !isReached(part) && !part.isScraped && part.role !== 'telemetry',
    )
    .map(({ name }) => name);
}

function addUnsetServers(graph: GraphBuilder): void {
  for (const workload of graph.map.workloads)
    for (const { name } of unsetServersOf(graph.store, workload)) {
      const server = graph.add({ id: `unset/${name}`, type: 'absent', name, kind: WORDS.unset, rows: [] });
      graph.join(graph.part(keyIn(workload)), [server], 'call');
    }
}

/** One part for each kind in a namespace. */
function customParts(customs: readonly KubernetesObject[]): Part[] {
  const groups = new Map<string, KubernetesObject[]>();
  for (const one of customs) {
    const id = keyOf(one.kind, one.metadata.namespace, '');
    groups.set(id, [...(groups.get(id) ?? []), one]);
  }
  return [...groups].map(([id, all]) => {
    const { kind: name, namespace } = splitKey(id);
    const kind = WORDS.custom;
    const rows = all.map(({ metadata }): Row => ({ sign: 'text', name: metadata.name }));
    return { id, type: 'custom', name, kind, namespace: namespace || undefined, rows: fewOf(rows, MOST_LISTED) };
  });
}
