/** The apps that a drill refuses at once, because it would wait for minutes for pods that can never run. */

import type { Deployment, Node } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { workloadsIn } from '../../model/apps/app-map.ts';
import { keyIn } from '../../model/keys.ts';
import type { ObjectStore } from '../../model/object-store.ts';
import { TEXT } from './words.ts';

export class DrillRefusal extends Error {}

export function refuseTooManyPods(store: ObjectStore): void {
  const nodes = store.list('Node') as readonly Node[];
  const room = nodes.reduce((sum, { status }) => sum + Number(status?.allocatable?.pods ?? 0), 0);
  const replicasOf = (workload: KubernetesObject): number => (workload as Deployment).spec.replicas ?? 0;
  const workloads = workloadsIn(store).sort((a, b) => replicasOf(b) - replicasOf(a));
  const pods = workloads.reduce((sum, one) => sum + replicasOf(one), 0);
  if (workloads[0] && pods > room) throw new DrillRefusal(TEXT.tooManyPods({ pods, room, name: keyIn(workloads[0]) }));
}
