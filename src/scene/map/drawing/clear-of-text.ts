/** A badge stands on a corner of something else, where words may come close to it. */

import { bottom, type Point, point, type Rect, rect, right } from '../../kit/geometry.ts';
import { shifted } from '../../kit/sheet/marks.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';

/** The free space that is wanted between a badge and a word. */
const CLEARANCE = 4;
/** Any farther from its place, a badge would seem to belong to a neighbour. */
const STEPS = [0, 3, -3, 6, -6, 9, -9];
const REACH = CLEARANCE + 2 * Math.max(...STEPS);
const SHIFTS = STEPS.flatMap((x) => STEPS.map((y) => point(x, y))).sort(
  (one, other) => Math.hypot(one.x, one.y) - Math.hypot(other.x, other.y),
);

/** Where the letters are that have been drawn so far. */
export const textsOn = ({ boxes }: Sheet): Rect[] =>
  boxes
    .flatMap(({ marks }) => marks)
    .filter((mark) => mark.type === 'text')
    .map(({ x, y, width, size }) => rect(x, y - size / 2, width, size));

/** Moves some discs together, as little as keeps them clear of all text, or else to where they have the most room. */
export function clearOfText(texts: readonly Rect[], discs: readonly Point[], radius: number): Point[] {
  const near = texts.filter((text) => discs.some((at) => distance(at, text) < radius + REACH));
  let best = { moved: [...discs], room: -Infinity };
  for (const { x, y } of SHIFTS) {
    const moved = discs.map((at) => shifted(at, x, y));
    const room = Math.min(...moved.flatMap((at) => near.map((text) => distance(at, text)))) - radius;
    if (room >= CLEARANCE) return moved;
    if (room > best.room) best = { moved, room };
  }
  return best.moved;
}

const distance = ({ x, y }: Point, area: Rect): number =>
  Math.hypot(Math.max(area.x - x, 0, x - right(area)), Math.max(area.y - y, 0, y - bottom(area)));
