import type { KubernetesObject } from '../../../model/api/object.ts';
import type { BeatFact } from '../../../words/beat-facts.ts';
import type { Address, Message } from '../../kernel/types.ts';

/** What a story is made of: committed writes, calls on nodes, and what went wrong. */
export type What =
  /** A person's own write has been kept. */
  | 'desired-state-stored'
  // Pods.
  | 'pod-made'
  | 'pod-placed'
  | 'pod-waits'
  | 'pod-runs'
  | 'pod-ready'
  | 'pod-unready'
  | 'pod-done'
  | 'pod-ending'
  | 'pod-gone'
  // Their containers.
  | 'image-asked'
  | 'image-fails'
  | 'address-given'
  | 'container-started'
  | 'container-restarted'
  | 'container-ended'
  | 'probe-fails'
  | 'container-waits'
  // What makes pods.
  | 'set-made'
  | 'set-scaled'
  | 'copies-counted'
  | 'rollout-stuck'
  // Services.
  | 'endpoints-listed'
  | 'rules-written'
  // Nodes.
  | 'node-joined'
  | 'node-silent'
  | 'node-ready'
  | 'node-unready'
  | 'node-tainted'
  // Any other object.
  | 'object-made'
  | 'object-changed'
  | 'object-ending'
  | 'object-gone'
  /** An Event was recorded for the first time; the detail is its reason. */
  | 'event'
  // The control plane itself.
  | 'leader-chosen'
  | 'etcd-led'
  | 'process-ended'
  | 'process-started'
  | 'cut-off'
  | 'refused'
  /** A PodDisruptionBudget does not allow it; the detail names the budget. */
  | 'eviction-refused'
  /** The cloud is asked for something, answers, or finds a node's health changed. */
  | 'cloud'
  /** Something that has its own fact, such as a phase of kubeadm. */
  | 'machine-news'
  // From outside.
  | 'fault'
  | 'healed'
  | 'planned'
  /** Users begin to ask, or stop. */
  | 'users'
  /** Their requests fare otherwise than before; no message brings that. */
  | 'requests';

/** One thing that happened, as precisely as a sentence may need it. */
export interface Happening {
  readonly what: What;
  /** Virtual time at which it was so. */
  readonly at: number;
  /** What brought it; its causes are what led to it. */
  readonly message: Message;
  /** Who did it. */
  readonly by: Address;
  /** Which controller, if it was one: `deployment-controller`. */
  readonly actor?: string;
  /** `Kind/namespace/name` of what it happened to. */
  readonly key?: string;
  /** That object after it, and before it. */
  readonly object?: KubernetesObject;
  readonly before?: KubernetesObject;
  /** The machine on which it happened. */
  readonly host?: string;
  /** A name or a reason, as Kubernetes wrote it. */
  readonly detail?: string;
  /** How many ready endpoints a Service has after it, and had before, where that was known. */
  readonly ready?: number;
  readonly wasReady?: number;
  /** How many other nodes share the rules that were written. */
  readonly sharers?: number;
  /** What is to be said of requests, or of a machine's news. */
  readonly fact?: BeatFact;
}
