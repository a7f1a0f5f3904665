/** How small type may be on the stage. */
import type { Focus } from './focus.ts';
import type { Size } from './geometry.ts';
import type { View } from './scene.ts';
import { isFar, roomAround } from './staging.ts';

/** A phone is narrower than this, and a small iframe is lower. */
const SMALL_ROOM: Size = { width: 600, height: 480 };
/** A scene that is read from afar is enlarged as a whole, so that 12 px become 20. */
const FAR = 12;

/** In pixels. */
export function leastTypeFor(focus: Focus, room: Size): number {
  if (isFar(focus)) return FAR;
  const isSmall =
    roomAround(focus).distance === 'near' || room.width < SMALL_ROOM.width || room.height < SMALL_ROOM.height;
  return isSmall ? 14 : 15;
}

/** On the stage, a view whose smallest type has `ownSize` is zoomed until that can be read, and has less room for it. */
export const withLeastType =
  (ownSize: number, view: View): View =>
  (state, focus, size) => {
    if (!focus.isLive) return view(state, focus, size);
    const zoom = leastTypeFor(focus, size) / ownSize;
    const room = { width: Math.floor(size.width / zoom), height: Math.floor(size.height / zoom) };
    return { ...view(state, focus, room), zoom };
  };
