import type { KubernetesObject } from '../../../model/api/object.ts';
import type { ApiResponse } from '../../api/client/messages.ts';
import type { Address, BaseBody } from '../../kernel/types.ts';
import type { Members } from './raft/state.ts';

/** A key with its value and revisions. Values are API objects without `metadata.resourceVersion`: that is `modRevision`. */
export interface KeyValue {
  readonly key: string;
  readonly value: KubernetesObject;
  readonly createRevision: number;
  readonly modRevision: number;
  /** 1 for the first write since the key was created. */
  readonly version: number;
  readonly lease?: number;
  /** An overdue transaction has written it. */
  readonly isOverdue?: true;
}

export interface Compare {
  readonly key: string;
  /** 0: the key does not exist. */
  readonly modRevision: number;
}

export type Operation =
  | { readonly op: 'put'; readonly key: string; readonly value: KubernetesObject; readonly lease?: number }
  | { readonly op: 'delete'; readonly key: string };

/** If all comparisons hold, `success` is carried out; else the current values of `failure` keys come back. */
export interface TxnRequest extends BaseBody {
  readonly type: 'txn';
  readonly requestId: number;
  readonly compare: readonly Compare[];
  readonly success: readonly Operation[];
  readonly failure: readonly string[];
  /**
   * It stores what a real cluster would have stored earlier. A mere read can cause it, so it takes no space and passes
   * the alarm.
   */
  readonly isOverdue?: true;
  readonly deferred?: DeferredWrites;
}

/** The Events in the backlog about some subjects, up to an id. Each is stored unless its key exists. */
export interface DeferredWrites {
  readonly subjects: readonly string[];
  readonly lastId: number;
  readonly events: readonly { readonly key: string; readonly value: KubernetesObject; readonly ttlMs: number }[];
}

export interface TxnResponse extends BaseBody {
  readonly type: 'txnResponse';
  readonly reply: true;
  readonly requestId: number;
  readonly succeeded: boolean;
  /** Revision of the store after it: for a success with operations, their common mod revision. */
  readonly revision: number;
  /** Current values of the `failure` keys, when it did not succeed. */
  readonly current: readonly (KeyValue | null)[];
}

/** Linearizable read of one key, or of a prefix when `prefix`; `countOnly` answers with the revision and count alone. */
export interface RangeRequest extends BaseBody {
  readonly type: 'range';
  readonly requestId: number;
  readonly key: string;
  readonly prefix?: boolean;
  readonly countOnly?: boolean;
  /** Read as of this revision; 0 or absent is the newest. */
  readonly revision?: number;
  readonly limit?: number;
}

export interface RangeResponse extends BaseBody {
  readonly type: 'rangeResponse';
  readonly reply: true;
  readonly requestId: number;
  readonly revision: number;
  readonly kvs: readonly KeyValue[];
  readonly count: number;
  /** `etcdserver: mvcc: required revision has been compacted` and the like. */
  readonly error?: string;
}

export interface EtcdWatchRequest extends BaseBody {
  readonly type: 'watch';
  readonly requestId: number;
  readonly prefix: string;
  /** First revision to send: events from here on, also past ones while they are kept. */
  readonly startRevision: number;
  /** Other prefixes, which stand for watches of their own while they are empty: the watcher is told when they have keys. */
  readonly awaits?: readonly string[];
}

export interface EtcdEvent {
  readonly type: 'put' | 'delete';
  readonly kv: KeyValue;
  /** The value before, when the key existed. */
  readonly prev?: KeyValue;
  /** Message that asked for the write: the cause that `why` follows. */
  readonly cause: number;
  readonly periodic: boolean;
}

/** Events of one watch in order of revision; all events of one revision travel together. */
export interface EtcdWatchResponse extends BaseBody {
  readonly type: 'watchResponse';
  readonly reply: true;
  readonly requestId: number;
  readonly revision: number;
  readonly events: readonly EtcdEvent[];
  /** Set when the watch cannot go on: its start has been compacted. */
  readonly compactRevision?: number;
  /** Set when etcd has ended the watch: `etcdserver: no leader`. */
  readonly canceled?: string;
  /** Awaited prefixes that have keys now. */
  readonly filled?: readonly string[];
}

export interface CompactRequest extends BaseBody {
  readonly type: 'compact';
  readonly requestId: number;
  readonly revision: number;
}

export interface LeaseGrantRequest extends BaseBody {
  readonly type: 'leaseGrant';
  readonly requestId: number;
  readonly ttlSeconds: number;
}

export interface LeaseGrantResponse extends BaseBody {
  readonly type: 'leaseGrantResponse';
  readonly reply: true;
  readonly requestId: number;
  readonly lease: number;
}

/** From the leader to its own group: the lease has ended. */
export interface LeaseRevoke extends BaseBody {
  readonly type: 'leaseRevoke';
  readonly lease: string;
}

export interface CompactResponse extends BaseBody {
  readonly type: 'compactResponse';
  readonly reply: true;
  readonly requestId: number;
  readonly error?: string;
}

/** A member raises its NOSPACE alarm. Without `raisedBy`, an administrator disarms all alarms. */
export interface AlarmRequest extends BaseBody {
  readonly type: 'alarm';
  readonly requestId: number;
  readonly raisedBy?: string;
}

export interface AlarmResponse extends BaseBody {
  readonly type: 'alarmResponse';
  readonly reply: true;
  readonly requestId: number;
}

/** Instead of the answer to a request: what went wrong, in etcd's words. */
export interface EtcdError extends BaseBody {
  readonly type: 'etcdError';
  readonly reply: true;
  readonly requestId: number;
  readonly error: string;
}

/** Adds a member; a learner gets the log and has no vote. */
export interface MemberAdd extends BaseBody {
  readonly type: 'memberAdd';
  readonly requestId: number;
  readonly name: string;
  readonly host: string;
  readonly learner?: boolean;
}

/** `member` is the name of a member. */
export interface MemberChange extends BaseBody {
  readonly type: 'memberPromote' | 'memberRemove';
  readonly requestId: number;
  readonly member: string;
}

export interface MoveLeader extends BaseBody {
  readonly type: 'moveLeader';
  readonly requestId: number;
  readonly to: string;
}

export interface MemberResponse extends BaseBody {
  readonly type: 'memberResponse';
  readonly reply: true;
  readonly requestId: number;
  readonly error?: string;
}

/** A member with an empty disk asks who is in its group; one that hears no leader and has no vote, whether it still is. */
export interface Hello extends BaseBody {
  readonly type: 'hello';
  readonly name: string;
  /** When it was said, which comes back with the answer: one to an earlier life of the process is of no use. */
  readonly at: number;
  /** Id of a member that has data. */
  readonly member?: string;
}

/** The group as one of its members knows it, which may lag behind. */
export interface GroupView {
  readonly applied: number;
  readonly members: Members;
}

/** Who is in the group; no group when this one has an empty disk too. */
export interface Welcome extends BaseBody {
  readonly type: 'welcome';
  readonly name: string;
  readonly at: number;
  readonly group?: GroupView;
}

/** A member that was removed is told so by those who stay. */
export interface Removed extends BaseBody {
  readonly type: 'removed';
  readonly member: string;
}

/** From outside: each sync of this member's disk takes so long; null: it is well again. */
export interface FaultDisk extends BaseBody {
  readonly type: 'faultDisk';
  readonly fsyncMs: number | null;
}

/** A follower hands a change of membership to the leader, who answers the client itself. */
export interface Forward extends BaseBody {
  readonly type: 'forward';
  readonly request: MemberAdd | MemberChange;
  readonly client: Address;
}

export type MemberRequest = MemberAdd | MemberChange | MoveLeader;
export type { RaftMessage } from './raft/state.ts';
export type EtcdRequest =
  | TxnRequest
  | RangeRequest
  | EtcdWatchRequest
  | CompactRequest
  | LeaseGrantRequest
  | AlarmRequest;
export type EtcdReply =
  | TxnResponse
  | RangeResponse
  | EtcdWatchResponse
  | CompactResponse
  | LeaseGrantResponse
  | AlarmResponse
  | MemberResponse
  | ApiResponse
  | EtcdError;

declare module '../../kernel/types.ts' {
  interface Bodies {
    etcd:
      | TxnRequest
      | TxnResponse
      | RangeRequest
      | RangeResponse
      | EtcdWatchRequest
      | EtcdWatchResponse
      | CompactRequest
      | LeaseGrantRequest
      | LeaseGrantResponse
      | LeaseRevoke
      | CompactResponse
      | AlarmRequest
      | AlarmResponse
      | EtcdError
      | MemberAdd
      | MemberChange
      | MoveLeader
      | MemberResponse
      | Hello
      | Welcome
      | Removed
      | FaultDisk
      | Forward;
  }
}
