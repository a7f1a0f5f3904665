import type { Speaker } from './facts.ts';

/** A committed write: who asked for it, and what is different now. */
export interface WriteFacts {
  'object-created': { who: Speaker; kind: string; name: string };
  'object-changed': { who: Speaker; kind: string; name: string };
  /** Marked for deletion: finalizers hold it. */
  'object-ending': { who: Speaker; kind: string; name: string };
  'object-removed': { who: Speaker; kind: string; name: string };

  'pod-created': { who: Speaker; pod: string; isPlaced: boolean };
  /** A pod that a kubelet runs from a file. */
  'static-pod-shown': { who: Speaker; pod: string };
  'pod-placed': { pod: string; node: string };
  'pod-unplaceable': { pod: string; message: string };
  'pod-address': { who: Speaker; pod: string; address: string };
  'pod-phase': { who: Speaker; pod: string; phase: string };
  'pod-ready': { who: Speaker; pod: string };
  'pod-unready': { who: Speaker; pod: string; why: UnreadyPod };
  'pod-ending': { who: Speaker; pod: string; node: string; graceSeconds: number };
  /** The same because its node does not answer. */
  'pod-given-up': { who: Speaker; pod: string; node: string };
  'pod-gone': { who: Speaker; pod: string };

  /** `wait` in the kubelet's words: `back-off 10s`. */
  'container-backs-off': { container: string; pod: string; wait?: string };
  'container-restarted': { container: string; pod: string; restarts: number; exitCode?: number; reason?: string };
  'container-misconfigured': { container: string; pod: string; message: string };
  'image-name-invalid': { container: string; pod: string; image: string };
  'image-unpullable': { container: string; pod: string; image: string };
  'image-pull-backs-off': { container: string; pod: string; image: string };

  'node-registered': { who: Speaker };
  'node-ready': { who: Speaker; node: string };
  'node-unready': { who: Speaker; node: string; message: string };
  'node-silent': { who: Speaker; node: string };
  'node-tainted': { who: Speaker; node: string; taint: string; evicts: boolean };
  'node-untainted': { who: Speaker; node: string; taint: string };
  'node-cordoned': { who: Speaker; node: string };
  'node-uncordoned': { who: Speaker; node: string };

  'deployment-created': { who: Speaker; deployment: string; pods: number };
  'deployment-scaled': { who: Speaker; deployment: string; pods: number; before: number };
  'deployment-image': { who: Speaker; deployment: string; images: string; before: string };
  'deployment-changed': { who: Speaker; deployment: string };
  /** `isDone`: all that is wanted is there, and nothing of an older version. */
  'deployment-counted': { who: Speaker; deployment: string; available: number; wanted: number; isDone: boolean };
  'replicaset-created': { who: Speaker; replicaSet: string; pods: number };
  'replicaset-scaled': { who: Speaker; replicaSet: string; pods: number; before: number };
  'daemonset-created': { who: Speaker; daemonSet: string };

  'service-created': { who: Speaker; service: string; address?: string };
  'endpoints-written': { who: Speaker; service: string; ready: number; before?: number };
  'namespace-ending': { namespace: string };
  /** Who stands for election by a Lease; `from` has let it run out. */
  'lease-taken': { who: Speaker; host: string; lease: string; from?: string };
  'lease-returned': { who: Speaker; lease: string };
}

/** Why a pod is not ready: its node, or one of its containers. */
export type UnreadyPod =
  | { readonly because: 'node-silent' }
  | { readonly because: 'ended'; readonly container: string; readonly exitCode: number }
  | { readonly because: 'not-running' | 'probe'; readonly container: string }
  /** As the kubelet says it, if it does. */
  | { readonly because: 'condition'; readonly message?: string };

/** What a message means, for those that are worth a caption. */
export interface NewsFacts {
  /** What a request of a person goes through; told in short from the second time on. */
  'request-checked': { isKnown: boolean };
  'object-looked-for': { kind: string; name: string };
  'object-missing': { kind: string; name: string };
  'write-refused': { who: Speaker };
  'node-known': { who: Speaker };

  'pod-queued': { pod: string };
  'pod-taken': { who: Speaker; pod: string };
  'deployment-seen': { deployment: string };
  'sandbox-wanted': { who: Speaker; pod: string };
  'image-pulled': { who: Speaker; image: string };
  'container-wanted': { who: Speaker; container: string; image: string };
  'container-stopped': { who: Speaker; seconds: number };
  'process-ended': { who: Speaker; exitCode: number; why?: 'lease-lost' | 'no-member' };
  'rules-written': { node: string; rules: WrittenRules };

  'peer-unreachable': { who: Speaker; whom: Speaker };
  'peer-lost': { who: Speaker; whom: Speaker };
  'client-turned-away': { whom: Speaker };
}

/** What new rules of a node mean for who connects to a virtual address. */
export type WrittenRules =
  | { readonly of: 'many' }
  | { readonly of: 'removed'; readonly service: string }
  /** `pods`: how many of them may answer. */
  | { readonly of: 'service'; readonly service: string; readonly address: string | undefined; readonly pods: number };

/** What members of etcd say to each other and to clients. */
export interface EtcdFacts {
  'watches-ended': { who: Speaker };
  'votes-sounded': { who: Speaker; term: number };
  /** `isTold`: a leader has handed over to it. */
  'election-begun': { who: Speaker; term: number; isTold: boolean };
  'vote-given': { who: Speaker; whom: Speaker; term: number };
  'vote-refused': { who: Speaker; whom: Speaker; term: number };
  'leader-elected': { who: Speaker; term: number };
  'leader-deposed': { who: Speaker; term: number };
  'leadership-handed-over': { who: Speaker; whom: Speaker };
  'snapshot-sent': { who: Speaker; whom: Speaker };

  'member-wanted': { host: string; member: string; change: MemberChange };
  'member-changed': { member: string; change: MemberChange };
  'member-change-refused': { error: string };
}

export type MemberChange = 'add' | 'add-learner' | 'promote' | 'remove';
