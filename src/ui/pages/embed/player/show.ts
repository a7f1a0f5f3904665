import { createImmerStore } from '../../../kit/immer-store.ts';
import { perSession } from '../../../session/per-session.ts';
import type { Session } from '../../../session/session.ts';
import type { Bookmark } from '../player-api.ts';

/** The story of an embed, a lesson or a run, between `from` and `to`. */
export interface Show {
  readonly title: string;
  /** Whether it goes on by itself. */
  setPlaying(isPlaying: boolean): void;
  next(): void;
  previous(): void;
  /** Throws a sentence when there is no such place. */
  seek(to: string | number, at?: 'start' | 'end'): void;
  /** To a step of the story that is being told, counted from 0. */
  goToStep(step: number): void;
  restart(): void;
  bookmark(): Bookmark;
  /** Leaves the cluster to another story. */
  close(): void;
}

export const isStory = (session: Session): boolean => session.playback.getState().speed === 'story';

interface Showing {
  readonly isPlaying: boolean;
  readonly hasPrevious: boolean;
  readonly isOver: boolean;
  /** The index of the stop that a seek is on its way to. The stops before it are played, but not reported. */
  readonly seeking?: { readonly index: number };
}

export const showingStore = perSession(() =>
  createImmerStore<Showing>({ isPlaying: false, hasPrevious: false, isOver: false }),
);
