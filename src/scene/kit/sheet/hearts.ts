/** A check is a heart, so that nobody takes a failed one for a failed request. */
import { BAD, GOOD, SURFACE } from '../colours.ts';
import type { Point } from '../geometry.ts';
import { type Drawing, line, path, shifted } from './marks.ts';

const OUTLINE = 'M0 14 C-22 -1 -15 -14 -7 -14 C-3 -14 -1 -11 0 -8 C1 -11 3 -14 7 -14 C15 -14 22 -1 0 14 Z';
const CRACK = [
  [0, -10],
  [-4, -3],
  [3, 2],
  [-1, 8],
  [0, 15],
] as const;

/** About 32 wide at scale 1. */
export function heart(at: Point, isWhole: boolean, scale = 1): Drawing {
  const d = OUTLINE.replace(/(-?\d+) (-?\d+)/g, (_, x, y) => `${at.x + x * scale} ${at.y + y * scale}`);
  const crack = CRACK.map(([x, y]) => shifted(at, x * scale, y * scale));
  return [
    path(d, { fill: isWhole ? GOOD : BAD }),
    !isWhole && line(crack, { stroke: SURFACE, strokeWidth: 3.2 * scale, radius: 0 }),
  ];
}
