/** The picture that stands in for a player. */

import type { Size } from '../../../../scene/kit/geometry.ts';
import { sceneNow } from '../../../session/scene-now.ts';
import type { Session } from '../../../session/session.ts';
import { STILL_SIZES, type Still } from '../picture.ts';
import { pictureNow } from './events.ts';
import { touchableDrawingOf } from './still-drawing.ts';

const MOST_CHARACTERS = 120_000;
/** An engine that is busy does not hold up a picture for longer. */
const STILL_WITHIN_MS = 1_500;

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
