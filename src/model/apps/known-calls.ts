import type { KubernetesObject } from '../api/object.ts';
import type { InferredCall } from './calls.ts';

/** What the manifests say for certain. */
export interface Known {
  /** Those that no other workload owns, and pods without one. */
  readonly workloads: readonly KubernetesObject[];
  /** By the key of a Service, the workloads whose pods it selects. */
  readonly behind: ReadonlyMap<string, readonly KubernetesObject[]>;
  readonly calls: readonly KnownCall[];
  /** The keys of the workloads that users call. */
  readonly entered: ReadonlySet<string>;
}

interface KnownCall extends InferredCall {
  /** The key of a workload. */
  readonly from: string;
}

export interface Guess {
  /** The keys of the workload and of the Service. */
  readonly from: string;
  readonly service: string;
  /** The name of the NetworkPolicy that allows it.  */
  readonly policy: string;
}

export type Found = Omit<Guess, 'from'> & { readonly caller: KubernetesObject };
