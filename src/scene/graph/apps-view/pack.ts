import { bottom, type Rect, rect, right } from '../../kit/geometry.ts';
import { type Fragment, moved } from './figure.ts';

/** Puts each figure as high as it can stand within a width, and then as far left. The first is at the top left. */
export function pack(figures: readonly Fragment[], width: number, across: number, down: number): Fragment {
  const placed: Rect[] = [];
  const lefts = new Set([0]);
  const parts = figures.map((figure) => {
    const spots = [...lefts]
      .filter((x) => x === 0 || x + figure.width <= width)
      .map((x) => {
        const above = placed.filter((other) => other.x < x + figure.width + across && x < right(other) + across);
        return rect(x, Math.max(0, ...above.map((other) => bottom(other) + down)), figure.width, figure.height);
      });
    const spot = spots.reduce((one, other) =>
      other.y < one.y || (other.y === one.y && other.x < one.x) ? other : one,
    );
    placed.push(spot);
    lefts.add(right(spot) + across);
    return moved(figure, spot.x, spot.y);
  });
  return {
    width: Math.max(0, ...placed.map(right)),
    height: Math.max(0, ...placed.map(bottom)),
    boxes: parts.flatMap(({ boxes }) => boxes),
    wires: parts.flatMap(({ wires }) => wires),
  };
}
