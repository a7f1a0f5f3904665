import { viewFor } from '../../model/view-addresses.ts';
import { askedScene } from '../../scene/kit/answered.ts';
import type { Size } from '../../scene/kit/geometry.ts';
import type { Scene } from '../../scene/kit/scene.ts';
import { loadView } from '../../scene/views.ts';
import { seenHues } from './seen-hues.ts';
import type { Session } from './session.ts';
import { heldBackIn } from './story-state.ts';

/** The open view as it is drawn now in a room of that size. */
export async function sceneNow(session: Session, size: Size): Promise<Scene> {
  const { mirror, source, story, view, direction } = session;
  const { address, choices, staging, memory } = view.getState();
  const focus = {
    hasControls: false,
    step: story.getState().beat,
    heldBack: heldBackIn(story.getState()),
    only: direction.getState().only,
    choices,
    staging,
    memory: { ...memory, hues: seenHues(session) },
  };
  const drawn = viewFor(address, mirror);
  return askedScene((query) => source.query(query), await loadView(drawn), mirror, focus, size);
}
