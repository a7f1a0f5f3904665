import type { Telling } from './story.ts';

/** Real time between two of the virtual times of a `LeaderPosition`. */
export const SAMPLE_MS = 50;

/** Where a stage is that others follow. */
export interface LeaderPosition {
  /** Its virtual times since it last said so, the present one last: who replays them moves as it did. */
  readonly times: readonly number[];
  /** The beat that it tells, of the story that began `since`. */
  readonly told?: {
    readonly since: number;
    readonly telling: Telling;
    readonly beat: number;
    readonly isShown: boolean;
  };
}
