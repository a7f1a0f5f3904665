/** Whether an app's requests fit on the nodes, and which nodes would be large enough. */
import type { Pod } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { bytes, cpuMillis } from '../../model/api/quantity.ts';
import { fieldsAt, listAt, valueAt } from '../../model/dump/dumped.ts';
import type { Shortage } from '../../model/import.ts';
import { requestsOf } from '../../model/resource-requests.ts';
import { type App, podSpecOf, selectsPodsOf } from './needs.ts';

/** CPUs and GiB. */
type Size = readonly [cpu: number, memory: number];

const GIB = 2 ** 30;
const MOST_REPLICAS = 500;
const MOST_WORKERS = 12;
/** Nothing is offered beyond the largest machines that clouds rent out. */
const LARGEST: Size = [256, 4096];

const sumOf = (all: readonly Size[]): Size => all.reduce((a, b) => [a[0] + b[0], a[1] + b[1]], [0, 0]);
const minus = (a: Size, b: Size): Size => [a[0] - b[0], a[1] - b[1]];

function sizeOf(object: KubernetesObject): Size {
  try {
    const { cpuMillis, memoryBytes } = requestsOf({ spec: podSpecOf(object) } as unknown as Pod);
    return [cpuMillis / 1000, memoryBytes / GIB];
  } catch {
    // Its fields have the wrong types. The API server says which when it is applied.
    return [0, 0];
  }
}

const avoidsItself = (workload: KubernetesObject): boolean =>
  listAt(podSpecOf(workload), 'affinity', 'podAntiAffinity', 'requiredDuringSchedulingIgnoredDuringExecution').some(
    (term) => term.topologyKey === 'kubernetes.io/hostname' && selectsPodsOf(term.labelSelector, workload),
  );

/** The values of an assumed node label are shared out among the workers, so each pool gets only a part of them. */
const poolsAround = (workload: KubernetesObject, all: readonly KubernetesObject[]): number =>
  Math.max(
    1,
    ...Object.keys(fieldsAt(podSpecOf(workload), 'nodeSelector')).map(
      (key) => new Set(all.flatMap((one) => valueAt(podSpecOf(one), 'nodeSelector', key) ?? [])).size,
    ),
  );

/** Undefined if it fits. What the cluster has under the same name already is not counted twice. */
export function shortageOf({ objects, cluster }: App): Shortage | undefined {
  const workers = cluster.list('Node').filter((node) => listAt(node, 'spec', 'taints').length === 0);
  const added = objects.filter(
    ({ kind, metadata }) =>
      /^(Deployment|\w+Set|Pod|Job)$/.test(kind) && !cluster.get(kind, metadata.namespace ?? null, metadata.name),
  );
  const replicasOf = (one: KubernetesObject): number => {
    const isItsScaler = (other: KubernetesObject): boolean =>
      valueAt(other, 'spec', 'scaleTargetRef', 'name') === one.metadata.name;
    const least = Number(valueAt(objects.find(isItsScaler), 'spec', 'minReplicas') ?? 0);
    return Math.min(Math.max(Number(valueAt(one, 'spec', 'replicas') ?? 1), least), MOST_REPLICAS);
  };
  const onEach = sumOf(added.filter(({ kind }) => kind === 'DaemonSet').map(sizeOf));
  const pods = added
    .filter(({ kind }) => kind !== 'DaemonSet')
    .flatMap((one) => Array.from({ length: replicasOf(one) }, () => sizeOf(one)));
  const running = cluster
    .list('Pod')
    .filter((pod) => !/Succeeded|Failed/.test(String(valueAt(pod, 'status', 'phase'))));
  const nodes = workers.map((node) => {
    const { cpu, memory } = fieldsAt(node, 'status', 'allocatable');
    const size: Size = [cpuMillis(String(cpu)) / 1000, bytes(String(memory)) / GIB];
    const used = running.filter((pod) => valueAt(pod, 'spec', 'nodeName') === node.metadata.name);
    return { size, free: minus(size, sumOf(used.map(sizeOf))) };
  });
  const [first] = nodes;
  if (first === undefined) return undefined;
  /** Each pod goes to the emptiest node, much as the scheduler would put it. */
  const fitsIn = (free: readonly Size[], which: 0 | 1): boolean => {
    const rooms = free.map((one) => one[which] - onEach[which]);
    for (const pod of pods) {
      const most = Math.max(...rooms);
      rooms[rooms.indexOf(most)] = most - pod[which];
    }
    return rooms.every((room) => room > -1e-6);
  };
  const free = nodes.map((one) => one.free);
  const [apart] = added
    .filter((one) => /Deployment|StatefulSet/.test(one.kind) && avoidsItself(one))
    .map((one) => ({ name: one.metadata.name, workers: replicasOf(one) * poolsAround(one, added) }))
    .filter((one) => one.workers > nodes.length && one.workers <= MOST_WORKERS)
    .sort((a, b) => b.workers - a.workers);
  if (!apart && fitsIn(free, 0) && fitsIn(free, 1)) return undefined;
  // With room for the loss of one node, so that a drill shows more than a full cluster.
  const enough = (which: 0 | 1): number => {
    let size = 2 ** Math.ceil(Math.log2(Math.max(first.size[which], 1)));
    const all = Array.from({ length: apart?.workers ?? nodes.length }, (_, i) => nodes[i] ?? first);
    const others = all.slice(all.length > 1 ? 1 : 0);
    const freeAt = (one: (typeof nodes)[number]): Size => minus([size, size], minus(one.size, one.free));
    while (size < LARGEST[which] && !fitsIn(others.map(freeAt), which)) size *= 2;
    return size;
  };
  const rounded = ([cpu, memory]: Size): Shortage['free'] => ({
    cpu: Math.round(cpu * 10) / 10,
    memory: Math.round(memory * 10) / 10,
  });
  return {
    workers: nodes.length,
    requested: rounded(sumOf([...pods, ...nodes.map(() => onEach)])),
    free: rounded(sumOf(free)),
    enough: { cpu: enough(0), memory: enough(1) },
    ...(apart && { apart }),
  };
}
