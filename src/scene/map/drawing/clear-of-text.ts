/** A badge stands on a corner of something else, where words may come close to it. */

import { bottom, distanceTo, type Point, point, type Rect, rect, right, type Size } from '../../kit/geometry.ts';
import { shifted } from '../../kit/sheet/marks.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';

/** The free space that is wanted between a badge and a word. */
const CLEARANCE = 4;
const LARGEST_SIGN = 18;
/** Any farther from its place, a badge would seem to belong to a neighbour. */
const STEPS = [0, 3, -3, 6, -6, 9, -9];
const REACH = CLEARANCE + 2 * Math.max(...STEPS);
const SHIFTS = STEPS.flatMap((x) => STEPS.map((y) => point(x, y))).sort(
  (one, other) => Math.hypot(one.x, one.y) - Math.hypot(other.x, other.y),
);

interface Surroundings extends Size {
  readonly wires: readonly { readonly points: readonly Point[] }[];
}

/** Where the letters are that have been drawn so far, and the signs that are no larger than a letter. */
export const textsOn = ({ boxes }: Sheet): Rect[] =>
  boxes
    .flatMap(({ marks }) => marks)
    .flatMap((mark) => {
      if (mark.type === 'text') return rect(mark.x, mark.y - mark.size / 2, mark.width, mark.size);
      return mark.type === 'glyph' && mark.size <= LARGEST_SIGN ? rect(mark.x, mark.y, mark.size, mark.size) : [];
    });

/** Moves some discs together, as little as keeps them clear of all text, or else to where they have the most room. */
export function clearOfText(
  sheet: Surroundings,
  texts: readonly Rect[],
  discs: readonly Point[],
  radius: number,
): Point[] {
  const near = texts.filter((text) => discs.some((at) => distance(at, text) < radius + REACH));
  let best = { moved: [...discs], room: -Infinity };
  for (const { x, y } of SHIFTS) {
    const moved = discs.map((at) => shifted(at, x, y));
    if ((x !== 0 || y !== 0) && !moved.every((at) => isFree(sheet, at, radius))) continue;
    const room = Math.min(...moved.flatMap((at) => near.map((text) => distance(at, text)))) - radius;
    if (room >= CLEARANCE) return moved;
    if (room > best.room) best = { moved, room };
  }
  return best.moved;
}

/** A badge moves neither onto a wire nor off the sheet. */
const isFree = ({ width, height, wires }: Surroundings, at: Point, radius: number): boolean =>
  Math.min(at.x, at.y, width - at.x, height - at.y) >= radius &&
  wires.every(({ points }) => distanceTo(points, at) >= radius);

const distance = ({ x, y }: Point, area: Rect): number =>
  Math.hypot(Math.max(area.x - x, 0, x - right(area)), Math.max(area.y - y, 0, y - bottom(area)));
