import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Failure, Tally } from '../../../model/views/users.ts';
import type { RequestCause, Speaker } from '../../../words/facts.ts';
import type { KeyValue } from '../../components/etcd/messages.ts';
import type { Message } from '../../kernel/types.ts';
import type { Observation, Presence, What } from '../narrate/observation.ts';

export type { What };

/** The API server's answers, in which `actor` is the one who is refused. */
export const REFUSALS: ReadonlySet<What> = new Set(['refused', 'eviction-refused']);

/** An observation with its time and its causes. Stories and answers are both made of these. */
export interface Happening extends Observation {
  readonly what: What;
  /** Virtual time at which it was so. */
  readonly at: number;
  /** The message that delivered it, whose causes say why it happened. */
  readonly message: Message;
  /** It only keeps the books, or follows from a heartbeat. An answer may rest on it, but it is no step of a story. */
  readonly isRoutine?: boolean;
  readonly write?: Write;
  readonly restart?: Restart;
  readonly traffic?: Traffic;
  /** Of a write: the message that asked etcd for it. */
  readonly causeId?: number;
  /** Which of the reader's actions it belongs to, where a step must not mix two of them. */
  readonly action?: number;
  /** The write of a person that has caused it directly. */
  readonly answers?: Happening;
  /** How many other nodes share the rules that were written. */
  readonly sharers?: number;
}

/** Something that a message has brought about. */
export interface Occurrence {
  readonly at: number;
  readonly message: number;
  /** How many messages had been delivered when it was seen. */
  readonly delivered: number;
}

/**
 * It is dated when etcd has committed it. `before` is absent for a creation, and `after` for a removal. `object` is the
 * newer of those that there are.
 */
export interface Write<T extends KubernetesObject = KubernetesObject> extends Occurrence {
  readonly key: string;
  readonly revision: number;
  /** What has happened to the object, whoever has done it. */
  readonly change: What | undefined;
  readonly presence: Presence | undefined;
  readonly who: Speaker;
  readonly isByUser: boolean;
  readonly object: T;
  readonly before: T | undefined;
  readonly after: T | undefined;
  /** `before`, as etcd had it. */
  readonly replaced: KeyValue | undefined;
}

/** How a container's previous run relates to the one that begins. */
export interface Restart {
  readonly podUid: string;
  readonly isOutOfMemory: boolean;
  readonly isChanged: boolean;
  readonly isAfterBoot: boolean;
}

/** Requests of users have ended, or have begun to hang. */
export interface Traffic {
  /** Of all users, since they began. */
  readonly total: Tally;
  readonly losses: readonly Loss[];
}

/** A request that has not served its user. */
export interface Loss {
  /** The name of those who have sent it. */
  readonly users: string;
  readonly sentAt: number;
  readonly status: number | undefined;
  /** Where the pod is that should have answered. */
  readonly node: string | undefined;
  /** The call between apps that has failed for it, by the keys of the caller and of the Service. */
  readonly call: { readonly from: string; readonly to: string } | undefined;
  /** Its server has sent a request of its own, and that is the one that has failed. */
  readonly isRelayed: boolean;
  /** What has stopped it, or the last request that was sent for it. An error page may have no failure behind it. */
  readonly failure: Failure | undefined;
  /** The reason for that failure, where the cluster shows one. */
  readonly cause: RequestCause | undefined;
  /** What was called does not exist, or is a Service that selects no pod and none that is about to be created. */
  readonly lacking: 'no-service' | 'no-gateway' | 'no-match' | undefined;
}
