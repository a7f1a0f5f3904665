import type { ClusterSource } from '../../model/source.ts';
import { createImmerStore, type ImmerStore } from '../kit/immer-store.ts';
import type { Cameras } from './camera.ts';
import type { Direction } from './direction.ts';
import { Mirror } from './mirror.ts';
import { NO_PAST, type Past } from './past.ts';
import { INITIAL_PLAYBACK, type PlaybackState } from './playback.ts';
import { preferences } from './preferences.ts';
import { receive } from './receive.ts';
import { followStories, NO_STORY, type StoryState } from './story.ts';
import type { Hop } from './trail.ts';
import { INITIAL_VIEW, type View } from './view.ts';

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
  readonly said: ImmerStore<{ readonly text: string | undefined }>;
  /** Aborted by `close`. Whatever subscribes to something outside the session stops when it is. */
  readonly closed: AbortSignal;
  /** Closes the source, and lets go of the document and the preferences. */
  close(): void;
}

/** Makes the stores for one cluster, and keeps them up to date with what the source reports. */
export function createSession(source: ClusterSource): Session {
  const closing = new AbortController();
  const session: Session = {
    source,
    mirror: new Mirror(),
    playback: createImmerStore(INITIAL_PLAYBACK),
    view: createImmerStore(INITIAL_VIEW),
    past: createImmerStore(NO_PAST),
    story: createImmerStore(NO_STORY),
    camera: createImmerStore<Cameras>({}),
    trail: createImmerStore<{ readonly hops: readonly Hop[] }>({ hops: [] }),
    direction: createImmerStore<Direction>({}),
    said: createImmerStore<{ readonly text: string | undefined }>({ text: undefined }),
    closed: closing.signal,
    close() {
      closing.abort();
      source.close();
    },
  };
  source.subscribe((event) => receive(session, event));
  source.tell(preferences.getState().telling);
  followStories(session);
  const reportVisibility = (): void => source.visible(document.visibilityState === 'visible');
  globalThis.document?.addEventListener('visibilitychange', reportVisibility, { signal: closing.signal });
  return session;
}
