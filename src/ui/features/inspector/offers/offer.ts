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
  readonly acts: readonly Input[];
}
