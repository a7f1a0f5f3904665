import type { ClusterSource } from '../../model/channel/source.ts';
import { Mirror } from '../../replay/mirror/mirror.ts';
import { createImmerStore } from '../kit/immer-store.ts';
import type { Cameras } from './camera.ts';
import { reportInspected } from './inside.ts';
import { NO_PAST } from './past.ts';
import { INITIAL_PLAYBACK } from './playback.ts';
import { preferences } from './preferences.ts';
import { receive } from './receive.ts';
import type { Session } from './session.ts';
import { followStories } from './story.ts';
import { NO_STORY } from './story-state.ts';
import { type Direction, type Hop, INITIAL_VIEW } from './view-state.ts';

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
    said: createImmerStore<{ readonly text: string | undefined; readonly underWay?: string }>({ text: undefined }),
    closed: closing.signal,
    close() {
      closing.abort();
      source.close();
    },
  };
  source.subscribe((event) => receive(session, event));
  source.tell(preferences.getState().telling);
  followStories(session);
  reportInspected(session);
  const reportVisibility = (): void => source.visible(document.visibilityState === 'visible');
  globalThis.document?.addEventListener('visibilitychange', reportVisibility, { signal: closing.signal });
  return session;
}
