import type { Deployment, Node } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import type { PodExcess } from '../../model/import/protocol.ts';
import { keyIn } from '../../model/objects/keys.ts';
import type { ObjectStore } from '../../model/objects/object-store.ts';

/** Undefined unless the workloads ask for more pods than the nodes can hold. */
export function podExcessOf(store: ObjectStore, workloads: readonly KubernetesObject[]): PodExcess | undefined {
  const nodes = store.list('Node') as readonly Node[];
  const room = nodes.reduce((sum, { status }) => sum + Number(status?.allocatable?.pods ?? 0), 0);
  const replicasOf = (workload: KubernetesObject): number => Number((workload as Deployment).spec?.replicas) || 0;
  const [largest] = workloads.toSorted((a, b) => replicasOf(b) - replicasOf(a));
  const pods = workloads.reduce((sum, one) => sum + replicasOf(one), 0);
  return largest && pods > room ? { pods, room, name: keyIn(largest) } : undefined;
}
