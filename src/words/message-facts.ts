import type { CloudMessageFacts } from './cloud-facts.ts';
import type { OneOf, Speaker } from './facts.ts';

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
  'probes-resumed': object;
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
