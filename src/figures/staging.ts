/** How a figure stages its views. */
import { illustration, type Staging } from '../scene/kit/staging.ts';

/** The figure's captions speak for the picture. */
export const captioned = (allowed: readonly string[] = []): Staging =>
  illustration(allowed, { secrets: { answer: true } });

/** For the pictures, the map and the architecture. The other views look as they do on the stage. */
export const IN_TEXT: Staging = {
  parts: { ornament: false, repairs: true },
  room: { isCompact: true },
  playback: 'recorded',
};
