import type { KubernetesObject } from '../../../model/api/object.ts';
import type { BeatFact } from '../../../words/beat-facts.ts';
import type { Fact } from '../../../words/facts.ts';
import type { Address, Message } from '../../kernel/types.ts';
import type { Milestone } from './milestones.ts';

/** Finds a message of the kept past by its id. */
export interface Past {
  message(id: number): Message | undefined;
}

/** One thing that a delivered message has brought about. Captions and stories are both made of these. */
export interface Observation {
  /** What it is to a story; absent when stories leave it out. */
  readonly what?: What;
  /** Of a write: what it is to the object. For a person's write, `what` says only that it was stored. */
  readonly change?: What;
  /** Its caption; absent when it is not worth one. */
  readonly caption?: Fact;
  /** Who did it. */
  readonly by: Address;
  /** Which controller, if it was one: `deployment-controller`. */
  readonly actor?: string;
  /** `Kind/namespace/name` of what it happened to. */
  readonly key?: string;
  /** The component and the objects that the caption is shown with, where those are not `by` and `key`. */
  readonly shown?: { readonly component: string; readonly objects: readonly string[] };
  /** That object after it, and before it. */
  readonly object?: KubernetesObject;
  readonly before?: KubernetesObject;
  readonly milestone?: Milestone;
  readonly presence?: Presence;
  readonly lead?: Lead;
  /** The machine on which it happened. */
  readonly host?: string;
  /** A name or a reason, as Kubernetes wrote it. */
  readonly detail?: string;
  /** How many ready endpoints a Service has after it, and had before, where that was known. */
  readonly ready?: number;
  readonly wasReady?: number;
  /** What a step says of requests, or of a machine's news. */
  readonly fact?: BeatFact;
}

/** A node was Ready and no longer is, is Ready again, or is Ready for the first time since it has registered. */
export type Presence = 'lost' | 'back' | 'first';

/** A component has won its election on that machine. `from` is the machine that still held the Lease. */
export interface Lead {
  readonly host: string;
  readonly from?: string;
}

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
  | 'volume-written'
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
  /** It has been adopted, or has lost its controller. */
  | 'owner-changed'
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
  /** Some of their requests have ended. */
  | 'traffic'
  /** Their requests fare otherwise than before; no message brings that. */
  | 'requests';
