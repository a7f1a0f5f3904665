/** The picture that stands in for a player. */

import { viewFor } from '../../../../model/view-addresses.ts';
import { askedScene } from '../../../../scene/kit/answered.ts';
import type { Size } from '../../../../scene/kit/geometry.ts';
import type { Scene } from '../../../../scene/kit/scene.ts';
import { loadView } from '../../../../scene/views.ts';
import type { Session } from '../../../session/session.ts';
import { STILL_SIZES, type Still } from '../picture.ts';
import { pictureNow } from './events.ts';
import { touchableDrawingOf } from './still-drawing.ts';

const MOST_CHARACTERS = 120_000;
/** An engine that is busy does not hold up a picture for longer. */
const STILL_WITHIN_MS = 1_500;

/** The open view as it is drawn now in a room of that size. */
export async function sceneNow({ mirror, source, story, view, direction }: Session, size: Size): Promise<Scene> {
  const { address, choices, guided } = view.getState();
  const focus = { hasControls: false, step: story.getState().beat, only: direction.getState().only, choices, guided };
  const drawn = viewFor(address, mirror);
  return askedScene((query) => source.query(query), await loadView(drawn), mirror, focus, size);
}

/** What the stage shows just now, with its scene in both layouts. */
export async function stillNow(session: Session, title: string): Promise<Still> {
  const picture = pictureNow(session, title);
  const draw = (size: Size) => sceneNow(session, size).then(touchableDrawingOf);
  const both = Promise.all([draw(STILL_SIZES.wide), draw(STILL_SIZES.narrow)]).catch(() => undefined);
  const [wide, narrow] =
    (await Promise.race([both, new Promise<undefined>((done) => setTimeout(done, STILL_WITHIN_MS))])) ?? [];
  // A large cluster's scene would not fit into an address.
  return JSON.stringify([wide, narrow]).length > MOST_CHARACTERS ? picture : { ...picture, drawings: { wide, narrow } };
}
