import type { ClusterSource } from '../../model/channel/source.ts';
import type { Mirror } from '../../replay/mirror/mirror.ts';
import type { ImmerStore } from '../kit/immer-store.ts';
import type { Cameras } from './camera.ts';
import type { Past } from './past.ts';
import type { PlaybackState } from './playback.ts';
import type { StoryState } from './story-state.ts';
import type { Direction, Hop, View } from './view-state.ts';

/**
 * Everything that a page knows about one cluster. Components get it from `useSession`, and other code takes it as an
 * argument. Features add state of their own with `perSession`.
 */
export interface Session {
  /** Takes commands and queries, and sends frames. */
  readonly source: ClusterSource;
  /** The cluster as of the last frame. */
  readonly mirror: Mirror;
  readonly playback: ImmerStore<PlaybackState>;
  /** The selection, and the panels and dialogs that are open. */
  readonly view: ImmerStore<View>;
  /** The branches of the run, and the progress of loading one. */
  readonly past: ImmerStore<Past>;
  readonly story: ImmerStore<StoryState>;
  readonly camera: ImmerStore<Cameras>;
  /** The path that a panel points out on the diagram, while the pointer or the focus is on it. */
  readonly trail: ImmerStore<{ readonly hops: readonly Hop[] }>;
  /** What a lesson asks of the diagram. */
  readonly direction: ImmerStore<Direction>;
  /** What the page says about an action of its own, for as long as it takes to read. */
  readonly said: ImmerStore<{ readonly text: string | undefined; readonly underWay?: string }>;
  /** Aborted by `close`. Whatever subscribes to something outside the session stops when it is. */
  readonly closed: AbortSignal;
  /** Closes the source, and lets go of the document and the preferences. */
  close(): void;
}
