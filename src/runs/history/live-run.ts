import type { History } from './history.ts';

/** The run that a page shows, as the services of src/model/channel/calls.ts see it. */
export interface LiveRun {
  readonly history: History;
  /** Whether acts are told as stories. */
  readonly tellsStories: boolean;
  /** Begins the story of the acts that were just done. With `isStill`, its first step has no motion. */
  beginStory(isStill?: boolean): void;
  endStory(): void;
}
