import type { Message } from '../../kernel/types.ts';
import type { Observation, What } from '../narrate/observation.ts';

export type { What };

/** An observation that belongs in a story. */
export interface Happening extends Observation {
  readonly what: What;
  /** Virtual time at which it was so. */
  readonly at: number;
  /** The message that delivered it, whose causes say why it happened. */
  readonly message: Message;
  /** How many other nodes share the rules that were written. */
  readonly sharers?: number;
}
