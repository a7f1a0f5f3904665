import type { Message } from '../../kernel/types.ts';
import type { Observation, What } from '../narrate/observation.ts';

export type { What };

/** The API server's answers, in which `actor` is the one who is refused. */
export const REFUSALS: ReadonlySet<What> = new Set(['refused', 'eviction-refused']);

/** An observation that belongs in a story. */
export interface Happening extends Observation {
  readonly what: What;
  /** Virtual time at which it was so. */
  readonly at: number;
  /** The message that delivered it, whose causes say why it happened. */
  readonly message: Message;
  /** Of a write: its revision in etcd, and the message that asked etcd for it. */
  readonly revision?: number;
  readonly causeId?: number;
  /** Which of the reader's actions it belongs to, where a step must not mix two of them. */
  readonly action?: number;
  /** The write of a person that has caused it directly. */
  readonly answers?: Happening;
  /** How many other nodes share the rules that were written. */
  readonly sharers?: number;
}
