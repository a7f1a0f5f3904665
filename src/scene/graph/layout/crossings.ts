import type { Point } from '../../kit/geometry.ts';
import type { Wire } from '../../kit/scene.ts';

const piecesOf = (points: readonly Point[]): [Point, Point][] =>
  points.slice(1).map((to, i) => [points[i] as Point, to]);

const isBetween = (value: number, one: number, other: number): boolean => (value - one) * (value - other) < 0;

/** How many places there are at which the lines of different callers cross. */
export function crossingsOf(wires: readonly Pick<Wire, 'from' | 'points'>[]): number {
  const pieces = wires.flatMap(({ from, points }) => piecesOf(points).map(([a, b]) => ({ from, a, b })));
  const places = new Set<string>();
  for (const level of pieces.filter(({ a, b }) => a.y === b.y))
    for (const { from, a, b } of pieces)
      if (from !== level.from && isBetween(a.x, level.a.x, level.b.x) && isBetween(level.a.y, a.y, b.y))
        places.add(`${a.x} ${level.a.y}`);
  return places.size;
}

/** Where lines run through the band between two levels, from left to right. */
export const crossingsAt = (wires: readonly Wire[], top: number, bottom: number): number[] =>
  wires
    .flatMap(({ points }) => piecesOf(points))
    .flatMap(([a, b]) => (Math.min(a.y, b.y) < bottom && Math.max(a.y, b.y) > top ? a.x : []))
    .sort((one, other) => one - other);
