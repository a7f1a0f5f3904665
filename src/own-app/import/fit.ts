/** Whether an app's requests fit on the nodes, and which nodes would be large enough. */
import type { Node, Pod } from '../../model/api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../../model/api/object.ts';
import type { Requests } from '../../model/api/quantity.ts';
import { fieldsAt, listAt, valueAt } from '../../model/api/unvalidated.ts';
import type { Shortage } from '../../model/import/protocol.ts';
import {
  amountOf,
  GIB,
  LARGEST_SIZE,
  largestOf,
  minus,
  suggestedSize,
  sumOf,
} from '../../model/machines/node-sizes.ts';
import { requestsOf } from '../../model/pods/resource-requests.ts';
import { type App, podSpecOf, selectsPodsOf } from './needs.ts';

const MOST_REPLICAS = 500;
const MOST_WORKERS = 12;

function sizeOf(object: KubernetesObject): Requests {
  try {
    return requestsOf({ spec: podSpecOf(object) } as unknown as Pod);
  } catch {
    // Its fields have the wrong types. The API server says which when it is applied.
    return sumOf([]);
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
  const podsOf = (kinds: RegExp): Requests[] =>
    added
      .filter(({ kind }) => kinds.test(kind))
      .flatMap((one) => Array.from({ length: replicasOf(one) }, () => sizeOf(one)));
  const pods = podsOf(/^(?!DaemonSet)/);
  const running = cluster
    .list('Pod')
    .filter((pod) => !/Succeeded|Failed/.test(String(valueAt(pod, 'status', 'phase'))));
  const nodes = workers.map((node) => {
    const { capacity, allocatable } = (node as Node).status ?? {};
    const used = running.filter((pod) => valueAt(pod, 'spec', 'nodeName') === node.metadata.name);
    return {
      capacity: amountOf(capacity),
      free: minus(amountOf(allocatable), sumOf(used.map(sizeOf))),
      movable: used.filter((pod) => controllerOf(pod)?.kind !== 'DaemonSet').map(sizeOf),
    };
  });
  const [first] = nodes;
  if (first === undefined) return undefined;
  /** Each pod goes to the emptiest node, much as the scheduler would put it. */
  const fitsIn = (free: readonly Requests[], which: keyof Requests): boolean => {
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
  if (!apart && fitsIn(free, 'cpuMillis') && fitsIn(free, 'memoryBytes')) return undefined;
  const load = {
    pods: [...podsOf(/^(?!DaemonSet|Job)/), ...nodes.flatMap(({ movable }) => movable)],
    onEach: sumOf([onEach, minus(first.capacity, sumOf([first.free, ...first.movable]))]),
  };
  // Jobs end, so they can use the room of the spare node.
  const least = largestOf([first.capacity, ...podsOf(/Job/).map((job) => sumOf([job, load.onEach]))]);
  const { cpus, gibs } = suggestedSize(load, apart?.workers ?? nodes.length, least) ?? LARGEST_SIZE;
  const rounded = ({ cpuMillis, memoryBytes }: Requests): Shortage['free'] => ({
    cpu: Math.round(cpuMillis / 100) / 10,
    memory: Math.round((10 * memoryBytes) / GIB) / 10,
  });
  return {
    workers: nodes.length,
    requested: rounded(sumOf([...pods, ...nodes.map(() => onEach)])),
    free: rounded(sumOf(free)),
    enough: { cpu: cpus, memory: gibs },
    ...(apart && { apart }),
  };
}
