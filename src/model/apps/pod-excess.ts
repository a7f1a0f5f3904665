import type { Deployment, Node } from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';
import { keyIn } from '../objects/keys.ts';
import type { ObjectStore } from '../objects/object-store.ts';

export interface PodExcess {
  readonly pods: number;
  readonly room: number;
  /** The key of the workload with the most replicas. */
  readonly name: string;
}

/** Undefined unless the workloads ask for more pods than the nodes can hold. */
export function podExcessOf(store: ObjectStore, workloads: readonly KubernetesObject[]): PodExcess | undefined {
  const nodes = store.list('Node') as readonly Node[];
  const room = nodes.reduce((sum, { status }) => sum + Number(status?.allocatable?.pods ?? 0), 0);
  const replicasOf = (workload: KubernetesObject): number => Number((workload as Deployment).spec?.replicas) || 0;
  const [largest] = workloads.toSorted((a, b) => replicasOf(b) - replicasOf(a));
  const pods = workloads.reduce((sum, one) => sum + replicasOf(one), 0);
  return largest && pods > room ? { pods, room, name: keyIn(largest) } : undefined;
}
