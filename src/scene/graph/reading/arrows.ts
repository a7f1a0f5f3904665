/** Finds all calls and ways in that the objects' specs state. */

import type { KubernetesObject } from '../../../model/api/object.ts';
import { apiServerCallsTo } from '../../../model/apps/api-clients.ts';
import { callId } from '../../../model/apps/calls.ts';
import { doubtsOf } from '../../../model/apps/doubts.ts';
import { unsetServersOf } from '../../../model/apps/missing-servers.ts';
import { isOperated } from '../../../model/apps/operated.ts';
import { hasArrows, keepsData, mayBeLink } from '../../../model/apps/outside-calls.ts';
import { podCallsOf } from '../../../model/apps/pod-calls.ts';
import { setupJobsOf, startOrderOf } from '../../../model/apps/side-calls.ts';
import { keyIn, splitKey } from '../../../model/objects/keys.ts';
import { listed } from '../../../words/lists.ts';
import { calledByServer } from '../../kit/operated.ts';
import { WORDS } from '../text.ts';
import type { GraphBuilder } from './builder.ts';
import { addEntrances } from './entrances.ts';
import { addKubernetesApi } from './kubernetes-api.ts';
import type { Graph, MayMerge, Part } from './parts.ts';
import { addSharedAddresses, ringNotes } from './shared-addresses.ts';

/** Returns the sentences that say which calls are not drawn. */
export function addArrows(graph: GraphBuilder, mayMerge: MayMerge = () => true): string[] {
  const { map, customs } = graph;
  const notes = addCalls(graph);
  for (const { from, service } of map.guesses) graph.call(graph.part(from), service, 'guess');
  const partOf = (one: KubernetesObject): Part => graph.part(keyIn(one));
  for (const one of map.workloads) graph.join(partOf(one), podCallsOf(one, map.workloads).map(partOf), 'call');
  for (const call of map.outside) {
    const { from, host, port, source } = call;
    // The name of a variable says too little for a card of its own, unless it leads to data.
    const isNamed = !source.secret || keepsData(call);
    const type = mayBeLink(call) ? 'guess' : 'call';
    if (isNamed && hasArrows(call, map.outside.filter((one) => one.host === host).length, map.calls.length))
      graph.join(graph.part(from), [graph.outside(host, port, source.secret, keepsData(call))], type, { source });
    else graph.part(from).rows.push({ sign: 'outside', name: host, isObject: true });
  }
  for (const server of customs.filter(isOperated)) {
    const part = graph.operated(server);
    for (const service of calledByServer(server)) graph.call(part, service, 'call');
  }
  addUnsetServers(graph);
  addKubernetesApi(graph);
  addEntrances(graph, mayMerge);
  addCallsOfApiServer(graph);
  return notes;
}

function addCalls(graph: GraphBuilder): string[] {
  const { calls, workloads } = graph.map;
  const { doubtful, likely, lists } = doubtsOf(graph.map);
  const waits = startOrderOf(graph.map);
  for (const from of workloads.map(keyIn)) {
    const awaited = calls.filter((one) => one.from === from && waits.has(callId(from, one.service)));
    const names = listed(awaited.map(({ service }) => splitKey(service).name));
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
      graph.call(graph.part(from), service, isDoubtful || isListed ? 'guess' : 'call');
  }
  return [...lists.map((name) => WORDS.listed(name)), ...ringNotes(graph)];
}

function addCallsOfApiServer(graph: GraphBuilder): void {
  for (const { service, purpose: id } of apiServerCallsTo(graph.store, graph.map)) {
    const server = graph.add({ id, type: 'entrance', name: WORDS[id], kind: WORDS.api.from, rows: [] });
    graph.call(server, service, 'entrance');
  }
}

function addUnsetServers(graph: GraphBuilder): void {
  for (const workload of graph.map.workloads)
    for (const { name, source } of unsetServersOf(graph.store, workload)) {
      const server = graph.add({ id: `unset/${name}`, type: 'absent', name, kind: WORDS.unset, rows: [] });
      graph.join(graph.part(keyIn(workload)), [server], 'call', { source });
    }
}

/** Addresses that are in an app's code cannot be found. A workload with a Service that nothing leads to is a sign of that. */
export function uncalledIn({ parts, arrows }: Graph): string[] {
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
