/** How the tiles of a zone are arranged. All sizes are in pixels, because the stage paints the tiles on a canvas. */

import type { Size } from '../../kit/geometry.ts';

const SMALLEST_PITCH = 7;
const LARGEST_PITCH = 104;

export interface Grid extends Size {
  readonly pitch: number;
  readonly columns: number;
}

/** The largest tiles that fit. If even the smallest do not, the grid is higher than its room. */
export function gridIn(room: Size, nodes: number): Grid {
  const gridAt = (pitch: number): Grid => {
    const columns = Math.min(nodes, Math.max(1, Math.floor(room.width / pitch)));
    return { pitch, columns, width: columns * pitch, height: Math.ceil(nodes / columns) * pitch };
  };
  let pitch = Math.min(LARGEST_PITCH, Math.floor(room.width));
  while (pitch > SMALLEST_PITCH && gridAt(pitch).height > room.height) pitch--;
  return gridAt(pitch);
}
