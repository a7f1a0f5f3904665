import type { Pod } from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';

/** What a task asks the reader to add to the cluster, as its solution adds it. */
export interface Target {
  readonly objects: readonly KubernetesObject[];
  readonly workloads: readonly WantedPods[];
}

export interface WantedPods {
  /** The key of their workload. */
  readonly owner: string;
  /** All of them, on the nodes that they get in the solution. */
  readonly pods: readonly Pod[];
  /** The task asks for these nodes. Otherwise a pod on any node will do. */
  readonly needsNodes: boolean;
}
