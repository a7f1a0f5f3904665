import type { Countdown } from './playback.ts';
import type { Kept, Telling } from './story.ts';

/** Real time between two of the virtual times of a `LeaderPosition`. */
export const SAMPLE_MS = 50;

/** The position of a page that other pages follow, such as a teacher's. */
export interface LeaderPosition {
  /** Samples of its virtual time since its last report, ending with the present. Followers replay them. */
  readonly times: readonly number[];
  /** It has an answer to its last action. Followers work that out for themselves. */
  readonly isAnswered?: boolean;
  /** The long wait that its story stands before. */
  readonly countdown?: Countdown | undefined;
  /** The step that it shows, of the story that began at `since`. */
  readonly told?: {
    readonly since: number;
    readonly telling: Telling;
    /** Such a story has other steps. */
    readonly leadsToAnswer?: boolean;
    readonly keeps?: Kept | undefined;
    /** The stories whose steps it keeps, the oldest first. */
    readonly earlier?: readonly { readonly since: number; readonly keeps?: Kept | undefined }[];
    readonly beat: number;
    readonly isShown: boolean;
    readonly burstFrom?: number;
  };
}
