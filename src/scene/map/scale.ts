/** How large the map is drawn. Its type grows with its room, and never shrinks to make something fit. */

import type { Focus } from '../kit/focus.ts';
import { clamp, type Size } from '../kit/geometry.ts';
import { leastTypeFor } from '../kit/least-type.ts';
import { TYPE } from '../kit/scales.ts';
import { SMALL } from '../kit/sheet/type.ts';
import { isFar, roomAround } from '../kit/staging.ts';
import type { Parts } from './parts.ts';

/** Of the sheet's `SMALL` type, in pixels. */
export interface TypeSizes {
  readonly least: number;
  readonly most: number;
}

/** A sheet that is narrower than this is a phone's. */
export const NARROW_SHEET = 720;
/** A lesson's map has few things, and grows into its room. */
const MOST = 21;

/** In free play, the map's type is the page's, with which the stage enlarges it. A larger room shows more. */
export function typeSizesFor(focus: Focus, room: Size): TypeSizes {
  if (isFar(focus)) return { least: leastTypeFor(focus, room), most: MOST };
  return { least: TYPE.s, most: roomAround(focus).isSteady ? TYPE.s : MOST };
}

export interface Extent {
  readonly parts: Parts;
  readonly rows: number;
  readonly nodes: number;
}

/** Pixels for each unit of the sheet. */
export function scaleFor(room: Size, { least, most }: TypeSizes, extent: Extent): number {
  const { width, height } = comfortableSize(extent);
  return clamp(Math.floor(SMALL * Math.min(room.width / width, room.height / height)), least, most) / SMALL;
}

/** The size of a sheet on which nothing is cramped. */
function comfortableSize({ parts, rows, nodes }: Extent): Size {
  const columns = clamp(nodes, 3, 6);
  const rowsHeight = Math.max(1, rows) * (parts.has('services') ? 156 : 130) + (parts.has('capacity') ? 84 : 0);
  if (parts.has('apiserver')) return { width: 540 + columns * 345, height: 500 + rowsHeight };
  const top = parts.has('users') ? 220 : 60;
  return { width: (parts.has('workloads') ? 300 : 0) + columns * 300, height: top + 170 + rowsHeight };
}
