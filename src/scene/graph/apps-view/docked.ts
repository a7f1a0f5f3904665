import { bottom, type Point, point, right } from '../../kit/geometry.ts';
import type { Box, Wire } from '../../kit/scene.ts';

/** A vertical line ends at the first box that it meets. That is a tile or a sentence, where a card has some below it. */
export function docked(wire: Wire, from: readonly Box[], to: readonly Box[]): Wire {
  const { points } = wire;
  const [first, last] = [points[0] as Point, points.at(-1) as Point];
  const isUp = last.y < (points.at(-2) as Point).y;
  const [start, end] = [dock(first, from, isUp), dock(last, to, !isUp)];
  return {
    ...wire,
    from: start.id ?? wire.from,
    to: end.id ?? wire.to,
    points: [start.at, ...points.slice(1, -1), end.at],
  };
}

function dock(at: Point, boxes: readonly Box[], isAtTop: boolean): { at: Point; id?: string } {
  const edgeOf = (box: Box): number => (isAtTop ? box.y : bottom(box));
  const [box] = boxes
    .filter((one) => one.layer !== 'control' && one.x - 2 <= at.x && at.x <= right(one) + 2)
    .sort((one, other) => (isAtTop ? 1 : -1) * (edgeOf(one) - edgeOf(other)));
  return box === undefined ? { at } : { at: point(at.x, edgeOf(box)), id: box.id };
}
