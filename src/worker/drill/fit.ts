/** Whether an app fits on its nodes, and which size of node would do. */
import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Node, Pod } from '../../model/api/generated/types.ts';
import { bytes, cpuMillis } from '../../model/api/quantity.ts';
import { type Fit, type NodeSize, SMALL_NODES } from '../../model/drill.ts';
import { podTemplateOf } from '../../model/references.ts';
import { type Requests, requestsOf } from '../../model/resource-requests.ts';
import { operatedRequestsIn } from './operated.ts';
import { isReady, objectAt, podsByWorkload, replicasOf } from './workloads.ts';

const GIB = 2 ** 30;

/** What clouds offer: 2, 4 or 8 GiB for each CPU. The cheapest first, where a CPU costs as much as 8 GiB. */
const SIZES: readonly NodeSize[] = [2, 4, 8, 16, 32, 48, 64, 96, 128, 192]
  .flatMap((cpus) => [2, 4, 8].map((each) => ({ cpus, gibs: cpus * each })))
  .sort((a, b) => 8 * (a.cpus - b.cpus) + a.gibs - b.gibs);

const sumOf = (all: readonly Requests[]): Requests => ({
  cpuMillis: all.reduce((sum, one) => sum + one.cpuMillis, 0),
  memoryBytes: all.reduce((sum, one) => sum + one.memoryBytes, 0),
});

const amountOf = (resources: Readonly<Record<string, string>> | undefined): Requests => ({
  cpuMillis: cpuMillis(resources?.cpu),
  memoryBytes: bytes(resources?.memory),
});

/**
 * The scheduler does not pack pods tightly, so their sum is not enough. A pod is refused only if every node has less
 * left than it requests, and this asks whether the other pods could fill that many nodes so far.
 */
function surelyFit(pods: readonly Requests[], nodes: number, room: Requests): boolean {
  const total = sumOf(pods);
  const fullFor = (pod: Requests, of: keyof Requests): number =>
    pod[of] > room[of] ? nodes : pod[of] && Math.floor((total[of] - pod[of]) / (room[of] - pod[of] + 1));
  return pods.every((pod) => fullFor(pod, 'cpuMillis') + fullFor(pod, 'memoryBytes') < nodes);
}

const shareOfSmallNode = (pod: Requests): number =>
  Math.max(pod.cpuMillis / 1000 / SMALL_NODES.cpus, pod.memoryBytes / GIB / SMALL_NODES.gibs);

function fitOnSmallNodes(pods: readonly Requests[], room: Requests): Fit['onSmallNodes'] {
  const { nodes } = SMALL_NODES;
  const isShortOf = (of: keyof Requests): boolean =>
    sumOf(pods)[of] > nodes * room[of] ||
    pods.filter((pod) => pod[of] > room[of] / 2).length > nodes ||
    pods.some((pod) => pod[of] > room[of]);
  if (isShortOf('cpuMillis') || isShortOf('memoryBytes')) return 'no';
  if (surelyFit(pods, nodes - 1, room)) return 'spare';
  return surelyFit(pods, nodes, room) ? 'yes' : 'maybe';
}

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
  const [capacity, allocatable] = [amountOf(smallest?.status?.capacity), amountOf(smallest?.status?.allocatable)];
  const daemons = new Set([...workloads, ...others.map(({ key }) => key)].filter(isDaemon));
  const onEach = sumOf([...daemons].map((key) => requestsOf(sampleOf(key))));
  const operated = operatedRequestsIn(cluster);
  const movable = [
    ...operated,
    ...workloads.flatMap((key) => (isDaemon(key) ? [] : wantedBy(key))),
    ...others.flatMap(({ key, pod }) => (isDaemon(key) ? [] : requestsOf(pod))),
  ];
  const roomOn = ({ cpus, gibs }: NodeSize): Requests => ({
    cpuMillis: cpus * 1000 - (capacity.cpuMillis - allocatable.cpuMillis) - onEach.cpuMillis,
    memoryBytes: gibs * GIB - (capacity.memoryBytes - allocatable.memoryBytes) - onEach.memoryBytes,
  });
  const enoughFor = (count: number): NodeSize | undefined =>
    count > 0 ? SIZES.find((one) => surelyFit(movable, count, roomOn(one))) : undefined;
  const withoutRequests = workloads.filter((key) =>
    sampleOf(key).spec.containers.some(({ resources }) => !resources?.requests?.cpu || !resources.requests.memory),
  );
  return {
    nodes: nodes.length,
    requested: sumOf(workloads.flatMap(wantedBy)),
    available: { cpuMillis: size.cpuMillis - taken.cpuMillis, memoryBytes: size.memoryBytes - taken.memoryBytes },
    memoryLimit: sumOf(
      workloads.flatMap((key) =>
        wantedBy(key).flatMap(() => sampleOf(key).spec.containers.map(({ resources }) => amountOf(resources?.limits))),
      ),
    ).memoryBytes,
    operated: sumOf(operated),
    withoutRequests,
    lacking: Object.fromEntries(withoutRequests.map((key) => [key, lackOf(sampleOf(key))])),
    largest: workloads
      .map((workload) => ({ workload, ...requestsOf(sampleOf(workload)) }))
      .sort((a, b) => shareOfSmallNode(b) - shareOfSmallNode(a))
      .find((pod) => shareOfSmallNode(pod) > 0),
    nodeSize: smallest && { cpus: capacity.cpuMillis / 1000, gibs: +(capacity.memoryBytes / GIB).toFixed(1) },
    enough: enoughFor(nodes.length),
    enoughWithoutOne: enoughFor(nodes.length - 1),
    onSmallNodes: fitOnSmallNodes(movable, roomOn(SMALL_NODES)),
  };
}
