/** What the light frame and the player, which is a script of its own, know of each other. */

import type { Updates } from '../../kit/failures/missing-scripts.ts';
import type { EmbedOptions } from './options.ts';
import type { Still } from './picture.ts';
import type { Command, EmbedEvent } from './protocol.ts';

/** Where a story goes on after its engine was given up: a stop of a lesson and a beat of it, or a second of a run. */
export interface Bookmark {
  readonly at: number;
  readonly beat?: number;
  /** The run with the reader's acts, as a payload. */
  readonly run?: string;
}

export interface Player {
  /** Whether its lesson has questions or tasks. */
  readonly isAsking: boolean;
  obey(command: Command): void;
  /** The reader has pressed this part of the still picture. */
  press(id: string): void;
  /** Time stands still while the frame is off the screen. */
  see(isOnScreen: boolean): void;
  place(): Promise<{ readonly bookmark?: Bookmark; readonly picture: Still }>;
}

export interface Opening {
  readonly options: EmbedOptions;
  readonly bookmark: Bookmark | undefined;
  tell(event: EmbedEvent): void;
  /** Called only for a large cluster, with how far it has come, from 0 to 1. */
  progress(done: number): void;
  readonly updates: Updates;
}

/** Resolves when the stage is set; rejects with a sentence when the story cannot be shown. */
export type OpenPlayer = (opening: Opening) => Promise<Player>;

export interface PlayerScope {
  openPlayer?: OpenPlayer;
  /** Left by `embed-build.js`. */
  orreryPlayerFiles?: string;
}
