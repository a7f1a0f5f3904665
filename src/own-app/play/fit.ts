/** Whether an app fits on its nodes, and which size of node would do. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Node, Pod } from '../../model/api/generated/types.ts';
import { cpuMillis, type Requests } from '../../model/api/quantity.ts';
import { selects } from '../../model/api/selectors.ts';
import { type Fit, SMALL_NODES } from '../../model/drill/survey.ts';
import {
  amountOf,
  asSize,
  GIB,
  largestOf,
  minus,
  roomOn,
  sizeFor,
  suggestedSize,
  sumOf,
  surelyFit,
} from '../../model/machines/node-sizes.ts';
import { podTemplateOf } from '../../model/objects/references.ts';
import { requestsOf } from '../../model/pods/resource-requests.ts';
import { heapsIn } from './heaps.ts';
import { autoscalerOf } from './intent.ts';
import { MOST_REPLICAS, operatedRequestsIn } from './operated.ts';
import { isReady, objectAt, podsByWorkload, replicasOf } from './workloads.ts';

const shareOfSmallNode = (pod: Requests): number =>
  Math.max(pod.cpuMillis / 1000 / SMALL_NODES.cpus, pod.memoryBytes / GIB / SMALL_NODES.gibs);

function cannotFit(pods: readonly Requests[], nodes: number, room: Requests): boolean {
  const isShortOf = (of: keyof Requests): boolean =>
    sumOf(pods)[of] > nodes * room[of] ||
    pods.filter((pod) => pod[of] > room[of] / 2).length > nodes ||
    pods.some((pod) => pod[of] > room[of]);
  return isShortOf('cpuMillis') || isShortOf('memoryBytes');
}

function fitOnSmallNodes(pods: readonly Requests[], room: Requests, leastNodes = 1): Fit['onSmallNodes'] {
  const { nodes } = SMALL_NODES;
  if (leastNodes > nodes || cannotFit(pods, nodes, room)) return 'no';
  if (leastNodes < nodes && surelyFit(pods, nodes - 1, room)) return 'spare';
  return surelyFit(pods, nodes, room) ? 'yes' : 'maybe';
}

/** A hostPort or a required anti-affinity keeps its replicas on different nodes. */
const needsOwnNode = ({ metadata, spec }: Pod): boolean =>
  spec.containers.some(({ ports }) => ports?.some(({ hostPort }) => hostPort)) ||
  (spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? []).some(({ labelSelector }) =>
    selects(labelSelector, metadata.labels),
  );

function lackOf({ spec }: Pod): Fit['lacking'][string] {
  const [first, second] = (['cpu', 'memory'] as const).filter(
    (of) => !spec.containers.some(({ resources }) => resources?.requests?.[of]),
  );
  return second ? 'both' : (first ?? 'part');
}

export function fitOf(cluster: SimulatedCluster, workloads: readonly string[], nodes: readonly Node[]): Fit {
  const groups = podsByWorkload(cluster);
  const names = new Set<string | undefined>(nodes.map(({ metadata }) => metadata.name));
  // A pod also has the requests that follow from its limits or from a LimitRange.
  const sampleOf = (key: string): Pod =>
    groups.get(key)?.find(isReady) ?? groups.get(key)?.[0] ?? (podTemplateOf(objectAt(cluster, key) as Pod) as Pod);
  const isDaemon = (key: string): boolean => key.startsWith('DaemonSet/');
  // A StatefulSet creates no more pods while its first one waits, so the replicas count, and not the pods that exist.
  const wantedBy = (key: string): Requests[] =>
    Array(
      isDaemon(key) ? Math.min(nodes.length, replicasOf(objectAt(cluster, key))) : replicasOf(objectAt(cluster, key)),
    ).fill(requestsOf(sampleOf(key)));
  const others = [...groups]
    .flatMap(([key, pods]) => (workloads.includes(key) ? [] : pods.map((pod) => ({ key, pod }))))
    .filter(({ pod }) => names.has(pod.spec.nodeName));
  const taken = sumOf(others.map(({ pod }) => requestsOf(pod)));
  const size = sumOf(nodes.map(({ status }) => amountOf(status?.allocatable)));
  const [smallest] = nodes.toSorted((a, b) => cpuMillis(a.status?.capacity?.cpu) - cpuMillis(b.status?.capacity?.cpu));
  const capacity = amountOf(smallest?.status?.capacity);
  const allocatable = amountOf(smallest?.status?.allocatable);
  const daemons = new Set([...workloads, ...others.map(({ key }) => key)].filter(isDaemon));
  const onEach = sumOf([...daemons].map((key) => requestsOf(sampleOf(key))));
  const operated = operatedRequestsIn(cluster);
  const movable = [
    ...operated,
    ...workloads.flatMap((key) => (isDaemon(key) ? [] : wantedBy(key))),
    ...others.flatMap(({ key, pod }) => (isDaemon(key) ? [] : requestsOf(pod))),
  ];
  const load = { pods: movable, onEach: sumOf([onEach, minus(capacity, allocatable)]) };
  const room = roomOn(SMALL_NODES, load);
  const mostRoom = minus(largestOf(nodes.map(({ status }) => amountOf(status?.allocatable))), onEach);
  const heaps = heapsIn(cluster, new Map(workloads.map((key) => [key, sampleOf(key)])));
  const withHeaps = workloads.flatMap((key) => {
    const memoryBytes = heaps.find(({ workload }) => workload === key)?.extraBytes ?? 0;
    return isDaemon(key) ? [] : wantedBy(key).map((pod) => sumOf([pod, { cpuMillis: 0, memoryBytes }]));
  });
  const withoutRequests = workloads.filter((key) =>
    sampleOf(key).spec.containers.some(({ resources }) => !resources?.requests?.cpu || !resources.requests.memory),
  );
  const maximumOf = (key: string): number =>
    Math.min(autoscalerOf(cluster, objectAt(cluster, key) as Pod)?.spec.maxReplicas ?? 0, MOST_REPLICAS);
  const added = workloads.flatMap((key) =>
    Array.from({ length: maximumOf(key) - wantedBy(key).length }, () => requestsOf(sampleOf(key))),
  );
  const apart = workloads.filter((key) => !isDaemon(key) && needsOwnNode(sampleOf(key)));
  const leastNodes = Math.max(1, ...apart.map((key) => wantedBy(key).length));
  const atMaximum = {
    requested: sumOf([...workloads.flatMap(wantedBy), ...added]),
    fits:
      apart.every((key) => maximumOf(key) <= nodes.length) &&
      surelyFit([...movable, ...added], nodes.length, minus(allocatable, onEach)),
  };
  return {
    nodes: nodes.length,
    atMaximum: added.length > 0 ? atMaximum : undefined,
    requested: sumOf(workloads.flatMap(wantedBy)),
    available: minus(size, taken),
    memoryLimit: sumOf(
      workloads.flatMap((key) =>
        wantedBy(key).flatMap(() => sampleOf(key).spec.containers.map(({ resources }) => amountOf(resources?.limits))),
      ),
    ).memoryBytes,
    operated: sumOf(operated),
    withoutRequests,
    lacking: Object.fromEntries(withoutRequests.map((key) => [key, lackOf(sampleOf(key))])),
    perPod: Object.fromEntries(workloads.map((key) => [key, requestsOf(sampleOf(key))])),
    needsEveryNode: nodes.length > 1 && (leastNodes >= nodes.length || cannotFit(movable, nodes.length - 1, mostRoom)),
    largest: workloads
      .map((workload) => ({ workload, ...requestsOf(sampleOf(workload)) }))
      .sort(
        (a, b) =>
          shareOfSmallNode(b) - shareOfSmallNode(a) || b.memoryBytes - a.memoryBytes || b.cpuMillis - a.cpuMillis,
      )
      .find((pod) => shareOfSmallNode(pod) > 0),
    nodeSize: smallest && asSize(capacity),
    enough: sizeFor(load, nodes.length),
    enoughWithoutOne: sizeFor(load, nodes.length - 1),
    suggested: suggestedSize(load, nodes.length, capacity),
    small: { room, left: minus(sumOf(Array(SMALL_NODES.nodes).fill(room)), sumOf(movable)) },
    heaps,
    areHeapsTooLarge: heaps.length > 0 && fitOnSmallNodes([...withHeaps, ...operated], room) === 'no',
    onSmallNodes: fitOnSmallNodes(movable, room, leastNodes),
  };
}
