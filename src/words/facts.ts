/**
 * What can be said: by key, the values that its sentence needs. The engine says facts; the messages in src/languages make
 * sentences of them. Values are names, numbers, and what Kubernetes itself has written.
 */

import type { CloudFaultName, CloudMessageFacts } from './cloud-facts.ts';
import type { MilestoneFacts } from './milestone-facts.ts';
import type { WorkloadAppFacts, WorkloadFacts } from './workload-facts.ts';

/** One of the facts of a map, with its key: `{ say: 'pod-placed', pod, node }`. */
export type OneOf<Facts> = { readonly [Key in keyof Facts]: { readonly say: Key } & Readonly<Facts[Key]> }[keyof Facts];

/**
 * Who acts or is spoken to: a process with its machine (`kubelet@kind-worker`), one of which it does not matter where it
 * runs (`scheduler`), or a controller (`replicaset-controller`).
 */
export type Speaker = string;

/** All that is said in one sentence or two. */
export interface Facts
  extends WriteFacts,
    MilestoneFacts,
    WorkloadFacts,
    NewsFacts,
    EtcdFacts,
    MessageFacts,
    OwnFacts,
    FaultFacts,
    HealthFacts,
    AppFacts,
    UsersFacts,
    RuleFacts {}

export type Fact = OneOf<Facts>;

// --- users ---------------------------------------------------------------------------------------------------------------

/** Who asks the apps for something. */
export interface UsersFacts {
  /** `to`: an address, or `Service/namespace/name`; `from`: a pod or machine; absent: from outside. */
  'users-ask': { users?: string; to: string; from?: string; perSecond: number };
  /** Without a name: all. */
  'users-rest': { users?: string };
}

// --- rules ---------------------------------------------------------------------------------------------------------------

/** What a rule of a packet filter means for a packet. `service`: `namespace/name` or `namespace/name:port`. */
export interface RuleFacts {
  'rule-address': { service: string; address: string; port: number };
  'rule-own-address': object;
  'rule-node-port': { service: string; port: number };
  /** A pod has taken this port of the machine. */
  'rule-host-port': { port: number };
  /** `oneIn`: 1 for the last one, which takes what is left. */
  'rule-picks': { endpoint: string; oneIn: number };
  /** Session affinity. */
  'rule-keeps': { endpoint: string; seconds: number };
  'rule-sends': { endpoint: string };
  /** It is to leave with the machine's address: a pod has asked itself, or the sender is no pod. */
  'rule-marks': { because: 'itself' | 'stranger' };
  /** The mark that says so is set, or taken off again. */
  'rule-mark': { isSet: boolean };
  'rule-masquerades': object;
  'rule-wrong-port': { service: string };
  'rule-refuses': { service: string };
  /** `far`: pods on other machines do not count; `source`: not from that address. */
  'rule-drops': { service?: string; because: 'far' | 'source' | 'unallocated' | 'other' };
  'rule-accepts': object;
  'rule-leads': { chain: string };
}

export type RuleFact = OneOf<RuleFacts>;

// --- how the apps are ---------------------------------------------------------------------------------------------------

/** What of the user's apps is not as asked for, in a few words; and why. */
export interface AppFacts extends WorkloadAppFacts {
  'app-starts': { app: string; ready: number; wanted: number };
  /** Nothing of it answers, and something holds it up. */
  'app-waits': { app: string; ready: number; wanted: number };
  'app-short': { app: string; ready: number; wanted: number };
  'service-alone': { service: string };
  /** Its port leads nowhere. */
  'service-closed': { service: string };
  'rules-old': { nodes: readonly string[] };
  /** Pods of another version are to take the place of those that are there. */
  'app-changes': { app: string; isHeld: boolean };
  /** Of requests to it, in percent. */
  'app-answers': { app: string; percent: number };

  'pods-start': object;
  /** Nobody has made them yet, and nobody was refused. */
  'pods-unmade': object;
  /** The part that would go on with it does not work. */
  'pods-left': { by: Elected };
  'pods-refused': { message: string };
  'quota-reached': { quota: string; what: string; used: string; limit: string };
  /** `message`: what the kubelet says of a volume. */
  'claim-missing': { claim: string; isEnding: boolean };
  'claim-unbound': { claim: string; message: string };
  'room-awaited': { pod: string; node: string };
  'volume-missing': { message: string };
  'pod-fits-nowhere': { pod: string; refusals: readonly NodeRefusal[] };
  'image-missing': { image: string };
  'container-ends': { container: string; exitCode?: number; reason?: string };
  'container-unmade': { container: string; message: string };
  'container-unready': { container: string; hasProbe: boolean };
  'node-unheard': { node: string };
  /** `near`: labels of pods that are there, one of which may have been meant. */
  'selector-meets-none': { selector: string; near?: { readonly label: string; readonly namespace?: string } };
  'port-meets-none': { port: string };
  /** Where the requests that get no answer are sent, and who has that address. */
  'requests-lost': { address?: string; node?: string };
  'rules-unheard': { nodes: readonly string[] };
}

/** So many nodes do not take a pod, for this reason; `other` is the scheduler's own text. */
export interface NodeRefusal {
  readonly nodes: number;
  readonly because: Refused | 'other';
  readonly other?: string;
}

export type Refused =
  | 'cpu'
  | 'memory'
  | 'storage'
  | 'pods'
  | 'taint'
  | 'affinity'
  | 'apart'
  | 'spread'
  | 'ports'
  | 'cordoned'
  | 'volume'
  | 'claim';

// --- what is written -------------------------------------------------------------------------------------------------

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

// --- what is asked, answered and heard -------------------------------------------------------------------------------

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

// --- etcd ------------------------------------------------------------------------------------------------------------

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

// --- any message at all ----------------------------------------------------------------------------------------------

/** What a message between two processes says: for the links of a chain of causes, and for its label. */
export interface MessageFacts extends CloudMessageFacts {
  'command-given': { command: string };
  'etcdctl-given': { call: Call };

  /** By the load balancer. */
  'request-passed-on': { request: MessageFact };
  'answer-passed-on': { whom: Speaker; status: number };
  'path-wanted': { who: Speaker; path: string };
  'binding-wanted': { who: Speaker; pod: string; node?: string };
  /** Without a name it is about all objects of a resource, or about a new one. */
  'object-wanted': {
    who: Speaker;
    verb: 'watch' | 'list' | 'read' | 'create' | 'replace' | 'change' | 'delete';
    kind: string;
    resource: string;
    name?: string;
    subresource?: string;
    /** Who controls what is created, by name. */
    owner?: string;
    /** How many like it are told as one; 1 without it. */
    count?: number;
  };
  answered: { who: Speaker; whom: Speaker; status: number; message?: string };
  'watch-continues': { who: Speaker; whom: Speaker };
  /** `more`: how many other objects are in the same message. */
  'change-told': { who: Speaker; whom: Speaker; kind: string; name: string; change: Change; more: number };
  'watch-closed': { who: Speaker; whom: Speaker };
  'watch-stopped': { who: Speaker; whom: Speaker };

  'revision-compared': object;
  'storing-wanted': { what: Kept; isDeletion: boolean; more: number };
  stored: object;
  'not-stored': object;
  'key-read': { key: string };
  'key-answered': object;
  'etcd-refuses': { who: Speaker; error: string };
  'revision-told': object;
  committed: { what: Kept; change: Change; more: number };
  /** `entries`: how many of the log are in it. */
  'raft-said': { who: Speaker; whom: Speaker; kind: RaftKind; entries: number; isRefusal: boolean };
  greeted: { who: Speaker; whom: Speaker };

  'machine-started': { machine: string };
  'process-started': { who: Speaker };
  'process-told-to-end': { who: Speaker; whom: Speaker };
  'process-end-seen': { who: Speaker; whom: Speaker; exitCode: number };
  'service-switched': { service: string; host: string; runs: boolean };
  'container-told': { who: Speaker };
  'image-progress': { who: Speaker };
  'disk-measured': { who: Speaker };
  'memory-short': { who: Speaker };
  'reach-failed': { who: Speaker; whom: Speaker };
  'connection-lost': { who: Speaker; whom: Speaker };
  'connection-closed': { whom: Speaker };

  /** `of`: an image or a name. */
  called: { who: Speaker; whom: Speaker; call: Call; of?: string };
  /** `isYes`: of a question that can be answered so. */
  'call-answered': { who: Speaker; call: Call; error?: string; isYes?: boolean };
  /** `address`: what was asked for. */
  replied: { who: Speaker; whom: Speaker; outcome: ReplyOutcome; address?: string };
  'message-sent': { who: Speaker; whom: Speaker; type: string };
}

export type MessageFact = OneOf<MessageFacts>;

/** What etcd keeps: an object, or what has a key only. */
export type Kept = { readonly kind: string; readonly name: string } | { readonly key: string };

export type Change = 'new' | 'changed' | 'gone';

export type ReplyOutcome = 'done' | 'refused' | 'no-name' | 'no-answer';

/** Messages of the Raft protocol. */
export type RaftKind =
  | 'append'
  | 'appendResponse'
  | 'preVote'
  | 'preVoteResponse'
  | 'vote'
  | 'voteResponse'
  | 'heartbeat'
  | 'heartbeatResponse'
  | 'snapshot'
  | 'timeoutNow'
  | 'propose'
  | 'readIndex'
  | 'readIndexResponse';

/** What processes do by themselves, and what the user does. */
export interface OwnFacts {
  /** What the user has typed. */
  command: { command: string };

  'work-continues': { who: Speaker };
  /** Whoever has much to do lets a message wait. */
  'turn-awaited': object;
  /** By the key of the timer. */
  'timer-awaited': { key: string };
  'timer-rang': { who: Speaker; timer?: Timer };
  'key-due': { who: Speaker; key: string };
  'controller-due': { who: Speaker };

  /** The model itself was wrong. */
  'model-failed': { who: Speaker };
}

/** What one process may ask another one to do. */
export type Call =
  | 'runPodSandbox'
  | 'podSandboxStatus'
  | 'stopPodSandbox'
  | 'removePodSandbox'
  | 'imageStatus'
  | 'pullImage'
  | 'createContainer'
  | 'startContainer'
  | 'stopContainer'
  | 'removeContainer'
  | 'listPods'
  | 'getContainerEvents'
  | 'runtimeStatus'
  | 'listPodStats'
  | 'listUsage'
  | 'execSync'
  | 'networkProbe'
  | 'readLogs'
  | 'writeVolume'
  | 'mountDisk'
  | 'unmountDisk'
  | 'readDisk'
  | 'writeDisk'
  | 'cniAdd'
  | 'cniDel'
  | 'cniConfig'
  | 'replaceRoutes'
  | 'configureProxy'
  | 'connect'
  | 'iptablesRestore'
  | 'leaseGrant'
  | 'compact'
  | 'watch'
  | 'memberAdd'
  | 'memberPromote'
  | 'memberRemove'
  | 'moveLeader';

/** Timers of processes, by the beginning of their keys. */
export type Timer =
  | 'client/timeouts'
  | 'informer/'
  | 'election/'
  | 'probe/'
  | 'operation/'
  | 'backends'
  | 'retry'
  | 'relist'
  | 'status-batch'
  | 'pre-stop/'
  | 'post-start/'
  | 'deadline/'
  | 'mount/'
  | 'volume/'
  | 'register'
  | 'node-'
  | 'runtime'
  | 'lease'
  | 'eviction'
  | 'pull/'
  | 'run/'
  | 'end/'
  | 'oom/'
  | 'kill/'
  | 'stop/'
  | 'net/'
  | 'exec-timeout/'
  | 'boot'
  | 'start/'
  | 'cycle'
  | 'flush'
  | 'leftover'
  | 'full'
  | 'sync'
  | 'close/'
  | 'bookmarks'
  | 'reconnect'
  | 'rewatch'
  | 'deadlines'
  | 'health'
  | 'check'
  | 'compact'
  | 'endpoints'
  | 'reload'
  | 'tick'
  | 'wal'
  | 'timeout'
  | 'readRetry'
  | 'noLeader'
  | 'stop';

// --- faults ----------------------------------------------------------------------------------------------------------

/** What was broken, is going to be, and works again. */
export interface FaultFacts {
  /** `how` is `add`, `addBare` or `remove`. */
  'machine-changed': { machine: string; how: string };
  'fault-planned': { fault: FaultValues; inMs: number };
  'fault-called-off': { fault: FaultValues };
  'fault-begun': { fault: FaultValues };
  /** The same with what is to be expected of it. */
  'fault-explained': { fault: FaultValues };
  'fault-impossible': { why: string };
  'fault-healed': { fault: FaultValues; comesBack?: ComesBack; but?: 'same' | 'alike' };
}

/** When a process that a fault has kept down runs again. */
export type ComesBack = 'now' | 'by-machine' | 'by-kubelet' | 'after-kubelet' | 'after-power';

export type FaultName =
  | 'node-power-off'
  | 'node-reboot'
  | 'zone-outage'
  | 'kubelet-stop'
  | 'runtime-stop'
  | 'kube-proxy-stop'
  | 'component-crash'
  | 'component-slow'
  | 'partition'
  | 'link-latency'
  | 'message-drop'
  | 'etcd-slow-disk'
  | 'etcd-disk-loss'
  | 'container-crash'
  | 'container-oom'
  | 'image-pull-error'
  | 'probe-fail'
  | 'clock-skew'
  | CloudFaultName
  | 'chaos';

/** A fault with its options, all names as the cluster has them. */
export interface FaultValues {
  readonly kind: string;
  readonly target?: string | readonly string[];
  readonly to?: string | readonly string[];
  readonly forMs?: number;
  readonly [option: string]: unknown;
}

// --- health ----------------------------------------------------------------------------------------------------------

/** What a cluster does for its users, one line each. */
export type HealthName =
  | 'etcd'
  | 'writes'
  | 'reads'
  | 'cache'
  | 'way'
  | 'scheduling'
  | 'controllers'
  | 'cloud'
  | 'nodes'
  | 'pods'
  | 'services';

/** How well it does each of them now. */
export interface HealthFacts {
  'etcd-down': object;
  'etcd-electing': { running: number; voters: number };
  /** `needed`: how many have to agree. */
  'etcd-leaderless': { running: number; voters: number; needed: number };
  /** `spare`: how many more may be lost. */
  'etcd-in-touch': { inTouch: number; voters: number; spare: number };

  'writes-work': object;
  'writes-down': { because: 'no-server' | 'no-answer' };
  'writes-wait': object;
  'writes-partly': { able: number; servers: number };
  'reads-work': object;
  'reads-down': { because: 'no-server' | 'no-answer' };
  /** Who is served, and whether what they see is old, or etcd has lost it. */
  'cache-serves': { whom?: 'own-machines' | 'connected'; shows?: 'past' | 'lost' };
  'cache-down': { because: 'no-server' | 'given-up' };
  'balancer-works': { up: number; servers: number };
  'balancer-down': object;

  /** `standby`: how many others wait to lead. */
  'leader-acts': { of: Elected; host: string; standby: number };
  'leader-late': { of: Elected; host: string };
  'leader-missing': { of: Elected; isRunning: boolean };

  'nodes-report': { reporting: number; nodes: number };
  /** Runtimes that work on so many nodes. */
  'pods-run': { pods: number; runtimes: number; nodes: number };
  'services-down': object;
  'services-old': object;
  /** `behind`: nodes whose rules are in place but get no news. */
  'services-follow': { behind: number };
}

/** What a lease makes a leader of. */
export type Elected = 'scheduling' | 'controllers' | 'cloud';

export type { MilestoneFacts };
