import type { CloudBeatFacts } from './cloud-facts.ts';
import type { AppFacts, Fact, FaultValues, OneOf } from './facts.ts';
import type { MilestoneFacts } from './milestone-facts.ts';
import type { WorkloadBeatFacts } from './workload-facts.ts';

/** What a beat of a story may say. Names are those of the cluster; who acts is a process with its machine, `kubelet@kind-worker`. */
export interface BeatFacts
  extends WishFacts,
    MilestoneFacts,
    WorkloadBeatFacts,
    CloudBeatFacts,
    PodFacts,
    AppBeatFacts,
    RequestFacts,
    ClusterFacts {}

export type BeatFact = OneOf<BeatFacts>;

/** What a person asked for, and etcd now keeps. */
export interface WishFacts {
  'copies-wanted': { app: string; copies: number };
  'apps-wanted': { apps: number; copies: number };
  'pods-wanted': { pods: readonly string[]; isGated: boolean };
  'everywhere-wanted': { app: string };
  /** `isSet`: `app` is a ReplicaSet. */
  'copies-changed': { app: string; before: number; now: number; isSet?: true };
  'version-changed': { app: string; image: string; isRollback?: boolean };
  'services-wanted': { services: readonly string[]; ip?: string; ready: number };
  /** `isOrphaning`: they are deleted without their dependents. `isTemplate`: a workload's pod template is changed. */
  'objects-kept': {
    verb: 'create' | 'change' | 'delete';
    kinds: readonly string[];
    names: readonly string[];
    isOrphaning?: true;
    isTemplate?: true;
  };
  /** `labels` are `key=value`, or only keys if they are removed. */
  'labels-changed': { kind: string; names: readonly string[]; labels: readonly string[]; isRemoved: boolean };
  /** The same, by a real program outside the cluster. */
  'program-writes': WishFacts['objects-kept'] & { program: string };
  /**
   * `owner`: the kind of the app; `Pod` when nobody has made it, `Node` for the mirror of a static pod.
   * `isSystem`: all of them belong to the cluster itself. `isForced`: without a grace period.
   */
  'pods-deleted': {
    pods: number;
    app: string;
    apps: number;
    owner: string;
    isEviction: boolean;
    isSystem?: boolean;
    isForced?: true;
  };
  'node-closed': { node: string; pods: number };
  'node-opened': { node: string };
  'nothing-changed': Nothing;
}

/** `seconds`: the toleration of evicted pods that has run out. */
export type Tolerated = { seconds?: number };

/** Given only while another app waits for pods too: the pods' workload, or the name of a pod that has none. */
export interface Whose {
  readonly of?: string;
  readonly pod?: string;
}

/** From a wish to a pod that answers, and back. */
export interface PodFacts {
  'set-made': { app: string; set: string; copies: number };
  /** One for each of several new Deployments. */
  'sets-made': { sets: number };
  'set-scaled': { app: string; set: string; before: number; now: number };
  /** `had`: pods of the same app that were there before; `placed`: how many of the new ones are created with a node. */
  /** `maker`: what their controller is called after. */
  'pods-made': {
    maker: string;
    app?: string;
    set: string;
    pods: number;
    had: number;
    placed: number;
    /** The replicas that the controller acted on, if they have been changed since. */
    overruled?: number;
  };
  'pods-placed': { pods: number; nodes: readonly NodeShare[] } & Whose;
  /** `short`: the resource that there is too little of. */
  'pods-unplaced': { pods: number; short?: string } & Whose;
  /** `why`: for pods that have just come to these nodes, or because it could not be had before. */
  'images-fetched': { nodes: readonly string[]; images: readonly string[]; why?: 'new' | 'again' | 'present' | 'own' };
  'image-moved': { image: string; to: 'laptop' | 'registry' | 'nodes' };
  'containers-started': { pods: number; nodes: readonly string[]; isAddressed: boolean; wasFetched: boolean } & Whose;
  /** `updated`: ready pods of the new version, while there are old ones too. */
  'pods-ready': {
    pods: number;
    app: string;
    ready: number;
    wanted?: number;
    updated?: number;
    set?: string;
    services: readonly string[];
  };
  /** `ready` counts the endpoints of all these Services. */
  'endpoints-listed': { services: readonly string[]; ready: number };
  /** On `nodes` of `allNodes`. `mode` is kube-proxy's, such as `iptables`. */
  'rules-written': { mode: string; nodes: number; allNodes: number; service: string; ready: number };

  /** `left`: ready pods of the same app that stay. */
  'pods-leaving': {
    pods: number;
    app: string;
    left: number;
    /** The ReplicaSet of the old version, in a rolling update. */
    oldSet?: string;
    /** Of how many apps the pods are; `app` is the first. */
    apps: number;
    /** The garbage collector deletes them. */
    isCollected?: true;
    /** The replicas that the controller acted on, if they have been changed since. */
    overruled?: number;
    services: readonly string[];
  };
  /** `node`: the one that all of them are on, when that is why. */
  'pods-unready': { pods: number; node?: string };
  'pods-given-up': { pods: number; node?: string } & Tolerated;
  /** The same on nodes that work. */
  'taint-evicts': { pods: number } & Tolerated;
  /** The first of several unreachable nodes loses its pods. */
  'evictions-begin': { node: string; pods: number; waiting: number } & Tolerated;
  'pods-gone': { pods: number };
  'pods-done': { pods: number; hasFailed: boolean; reason?: string };

  'image-missing': { image: string; pods: number; isInvalid?: true };
  'probe-failed': { app: string; probe: string };
  'container-crashed': { app: string; exitCode: number; why?: 'memory' | 'probe'; isRestarted: boolean };
  /** After their machine was down. */
  'containers-restarted': { pods: number };
  'files-updated': { pods: number };
  'starts-delayed': { app: string; reason: string; obstacle?: Obstacle };
  'rollout-stuck': { app: string; ready: number; wanted?: number };
  /** `why`: as the API server says it. */
  refused: { kind: string; quota?: string; why: string };

  // Only when every part is told.
  'rules-renewed': { nodes: readonly string[] };
  'copies-counted': { app: string; available: number; wanted: number };
  'addresses-given': { addresses: readonly string[] };

  /** The same as before, several times. */
  again: { pods: number; crashes: number; isReplacing: boolean };
  'only-retries': Nothing;
}

/** Whole apps, their rollouts, and what stands in their way. `apps` counts workloads. */
export interface AppBeatFacts {
  'manifest-applied': { objects: number; workloads: number; services: number };
  'apps-pods-made': { apps: number; pods: number };
  /** `ready` and `wanted` count pods. `hasTrouble`: something else in the cluster is not as it was asked for. */
  'apps-ready': { apps: number; ready: number; wanted: number; hasTrouble?: true };
  /** `others`: how many more apps are stuck. */
  'app-stuck': { app: string; ready: number; wanted: number; others: number; obstacle: Obstacle };
  /** Of the manifest that was just applied. `message` is about the first of them. */
  'objects-refused': { count: number; message: string };
  /** A call that the app's configuration names. `others`: how many more in the cluster cannot succeed. */
  'calls-broken': { app?: string; service: string; others: number } & AppFacts['call-broken'];
  /** `set` and `oldSet` are ReplicaSets; `old`: how many pods the old one has. */
  'rollout-pods-made': { app: string; set: string; pods: number; oldSet: string; old: number };
  'rollout-done': { app: string; set: string; oldSet: string; ready: number };
  /** A controller has let go of objects or adopted them, or the garbage collector has taken their owner from them. */
  'owner-changed': { who: string; change: 'released' | 'adopted' | 'orphaned'; kind: string; names: readonly string[] };
  /** A controller takes back what a person has done. `replicas`: it scales back to so many. */
  'change-undone': {
    who: string;
    kind: string;
    names: readonly string[];
    wasDeleted: boolean;
    replicas?: number;
    owner?: string;
  };
  /** `budget`: a PodDisruptionBudget, which needs so many healthy pods and has so many. */
  'eviction-refused': { app: string; budget: string; needed?: number; healthy?: number };
  'drain-blocked': { budget: string; refusals: number };
}

/** Why a pod is not ready, or is not created. */
export interface Obstacle {
  readonly because:
    | 'missing'
    | 'missing-key'
    | 'image'
    | 'image-name'
    | 'exit'
    | 'memory'
    | 'cannot-start'
    | 'mount'
    | 'init'
    | 'probe'
    | 'resource'
    | 'unbound'
    | 'no-node'
    | 'quota'
    | 'refused';
  /** Of the object that is missing, or that lacks the key. */
  readonly kind?: string;
  /** Of that object, or of the image, container, resource or quota. */
  readonly name?: string;
  readonly key?: string;
  readonly exitCode?: number;
  /** As Kubernetes says it. */
  readonly message?: string;
}

/** Nodes, the parts that run the cluster, and what is done to them from outside. */
export interface ClusterFacts {
  'file-changed': { host: string; file: string; isRemoved: boolean };
  /** `how` is `added`, `changed` or `removed`. */
  'static-pods-changed': { host: string; pods: readonly string[]; how: string };
  'manifest-unreadable': { host: string; file: string };
  /** A program has read its flags and files, and exits. `why` is its own message. */
  'start-failed': { program: string; host: string; why: string };
  /** How many objects are no longer in etcd, and how many are there again. */
  'etcd-data-changed': { host: string; gone: number; back: number; isEmpty: boolean };
  'kubeadm-phase': { host: string; phase: string };
  'nodes-silent': { nodes: readonly string[] };
  'nodes-back': { nodes: readonly string[] };
  'nodes-ready': { nodes: readonly string[] };
  'nodes-joined': { nodes: readonly string[] };
  'node-unwell': { node: string; why?: string };
  'node-tainted': { node: string; effects: readonly string[] };
  /** By a controller, or another part of the cluster. */
  'objects-written': {
    who: string;
    verb: 'create' | 'change' | 'delete';
    kinds: readonly string[];
    names: readonly string[];
  };
  /** `isAgain`: on the same machines as before. `isFirst`: nobody has led before. */
  'leaders-chosen': { who: readonly string[]; isAgain: boolean; isFirst?: boolean };
  'etcd-led': { node: string };
  /** `hasLostLease`: they led, and could not renew it. */
  'parts-ended': { who: readonly string[]; hasLostLease: boolean };
  'parts-started': { who: readonly string[] };
  'cut-off': { whom: readonly string[]; clients: number };

  /** `pods`: how many that people have asked for are on that machine. */
  /** `pods` are those that count as running. `among` counts all on the node, if those are more. */
  broken: { fault: FaultValues; pods: number; among?: number; etcd?: Quorum; hasNoApiServer?: boolean };
  'zone-lost': { zone: string; nodes: number; pods: number };
  /** What is planned, or healed. */
  'outside-told': { fact: Fact };

  /** Only when every message is told. */
  'message-told': { label: string; fact: Fact };
}

/** So many requests have ended, and so many of them were lost, refused or answered with an error. */
export interface Counted {
  readonly requests: number;
  readonly unanswered: number;
}

/** How users fare. */
export interface RequestFacts {
  /** `service`: the key of the Service that they call; `pods`: its ready endpoints. */
  'requests-answered': { service?: string; pods: number };
  /** Of the newest that failed: why, and on which node its pod is. `oneIn`: of so many pods one does not answer. */
  'requests-fail': Counted & FailedCall & { because?: string; node?: string; status?: number; oneIn?: number };
  /** `unanswered`: since they began to fail, if that was in this story. `since`: when they recovered, which is certain only later. */
  'requests-healed': { unanswered: number; since?: number };
  /** Of the last that failed: why. `pod-stopping` is a cause too. `targets`: what was called, when none failed. */
  'requests-counted': Counted & FailedCall & { because?: string; status?: number; targets?: readonly string[] };
}

/** The names of a workload, and of the Service that it has called in vain. */
export interface FailedCall {
  readonly caller?: string;
  readonly callee?: string;
}

type Nothing = Readonly<Record<never, never>>;

/** Members of etcd that run, of how many. */
export interface Quorum {
  readonly left: number;
  readonly members: number;
}

export interface NodeShare {
  readonly node: string;
  readonly pods: number;
}
