import type { Input } from '../../../../worker/protocol.ts';

/** Something that can be done with an object: in plain words, and as people type it. */
export interface Offer {
  readonly id: string;
  /** On the button. */
  readonly label: string;
  /** What comes of it. */
  readonly effect: string;
  /** The command that does the same. */
  readonly line: string;
  readonly isDanger?: boolean;
  /** Entered one after the other; the first that is refused ends it. */
  readonly acts: readonly Input[];
}
