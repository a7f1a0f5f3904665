/** How the tiles of a folded column are arranged. */

import type { Size } from '../../kit/geometry.ts';
import type { Column } from '../contents/columns.ts';
import { GAP } from '../measures.ts';

/** In the units of a sheet. */
const SMALLEST_PITCH = 10;

export interface Grid extends Size {
  readonly pitch: number;
  readonly columns: number;
}

/** How much of the map the tiles may take, in the units of its sheet. */
export interface TileLimits {
  readonly height: number;
  readonly pitch: number;
}

/** Beside open nodes the tiles are small, and leave more room the more rows there are. */
export const limitsBesideNodes = (rows: number): TileLimits => ({ height: Math.max(60, 132 - 12 * rows), pitch: 48 });

/** The largest tiles that fit. If even the smallest do not, the grid is higher than its room. */
export function gridIn(room: Size, places: number, largest: number, smallest = 1): Grid {
  const gridAt = (pitch: number): Grid => {
    const columns = Math.min(places, Math.max(1, Math.floor(room.width / pitch)));
    return { pitch, columns, width: columns * pitch, height: Math.ceil(places / columns) * pitch };
  };
  let pitch = Math.max(smallest, Math.floor(Math.min(largest, room.width)));
  while (pitch > smallest && gridAt(pitch).height > room.height) pitch--;
  return gridAt(pitch);
}

/** The strip for the tiles of all folded columns. They have one size, so that they can be compared. */
export interface TileStrip {
  readonly height: number;
  readonly pitch: number;
  /** The number of tiles that each column has room for. */
  readonly places: number;
}

/** `width` is that of a folded column. */
export function stripFor(columns: readonly Column[], width: number, limits: TileLimits): TileStrip {
  const places = Math.max(0, ...columns.map((column) => column.places ?? 0));
  if (places === 0) return { height: 0, pitch: 0, places };
  const room = { width: width - 2 * GAP, height: limits.height };
  const { height, pitch } = gridIn(room, places, limits.pitch, SMALLEST_PITCH);
  return { height: height + 2 * GAP, pitch, places };
}
