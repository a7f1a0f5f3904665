import { hueOf } from '../../kit/colours.ts';
import type { Point } from '../../kit/geometry.ts';
import type { Colour, Wire } from '../../kit/scene.ts';

const piecesOf = (points: readonly Point[]): [Point, Point][] =>
  points.slice(1).map((to, i) => [points[i] as Point, to]);

const isBetween = (value: number, one: number, other: number): boolean => (value - one) * (value - other) < 0;

/** How many places there are at which the lines of different callers cross. */
export function crossingsOf(wires: readonly Wire[]): number {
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

const endOf = ({ points }: Wire): string => `${points.at(-1)?.x} ${points.at(-1)?.y}`;

/** Dashed lines that run together would fill each other's gaps and look certain, so they are drawn from their common end. */
export function withDashesInStep(wire: Wire, _: number, all: readonly Wire[]): Wire {
  if (
    !wire.isDashed ||
    wire.carries ||
    wire.end !== 'arrow' ||
    !all.some((other) => other !== wire && endOf(other) === endOf(wire))
  )
    return wire;
  return { ...wire, from: wire.to, to: wire.from, points: wire.points.toReversed(), start: 'arrow', end: undefined };
}

const HUES: readonly Colour[] = ['apiserver', 'etcd', 'scheduler', 'cni'].map(hueOf);
/** So many lines are not searched for crossings. They have some. */
const MOST_SEARCHED = 100;

/** Where lines cross, the busiest callers get a colour each in the place of `plain`, so that the eye can follow them. */
export function coloured(wires: readonly Wire[], plain: Colour, taken: readonly Colour[] = []): readonly Wire[] {
  if (wires.length <= MOST_SEARCHED && crossingsOf(wires) === 0) return wires;
  const counts = new Map<string, number>();
  const ends = new Map<string, number>();
  for (const end of wires.map(endOf)) ends.set(end, (ends.get(end) ?? 0) + 1);
  // The lines of a junction belong to several callers, and so do those that run together.
  const isShared = (wire: Wire): boolean => wire.id.includes('junction/') || ends.get(endOf(wire)) !== 1;
  const isOwn = (wire: Wire): boolean => wire.id.startsWith('call/') && !isShared(wire);
  for (const { from } of wires.filter(isOwn)) counts.set(from, (counts.get(from) ?? 0) + 1);
  const busiest = [...counts].filter(([, count]) => count > 1).sort((a, b) => b[1] - a[1]);
  const free = HUES.filter((hue) => !taken.includes(hue));
  const hues = new Map(busiest.map(([from], i) => [from, free[i]]));
  return wires.map((wire) =>
    wire.colour === plain && !isShared(wire) ? { ...wire, colour: hues.get(wire.from) ?? plain } : wire,
  );
}
