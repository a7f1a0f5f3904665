import type { KubernetesObject } from '../../../model/api/object.ts';
import type { Speaker } from '../../../words/facts.ts';
import type { KeyValue } from '../../components/etcd/messages.ts';
import type { Message } from '../../kernel/types.ts';
import type { Observation, What } from '../narrate/observation.ts';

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
