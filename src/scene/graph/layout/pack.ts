import { bottom, type Rect, rect, right, type Size } from '../../kit/geometry.ts';

const GAP = 16;

/** Puts each size as high as it can stand within a width, and then as far left. The first is at the top left. */
export function pack(sizes: readonly Size[], width: number): Rect[] {
  const areas: Rect[] = [];
  const lefts = new Set([0]);
  for (const size of sizes) {
    const spots = [...lefts]
      .filter((x) => x === 0 || x + size.width <= width)
      .map((x) => {
        const above = areas.filter((other) => other.x < x + size.width + GAP && x < right(other) + GAP);
        return rect(x, Math.max(0, ...above.map((other) => bottom(other) + GAP)), size.width, size.height);
      });
    const spot = spots.reduce((one, other) =>
      other.y < one.y || (other.y === one.y && other.x < one.x) ? other : one,
    );
    areas.push(spot);
    lefts.add(right(spot) + GAP);
  }
  return areas;
}

export const extentOf = (areas: readonly Rect[]): Size => ({
  width: Math.max(0, ...areas.map(right)),
  height: Math.max(0, ...areas.map(bottom)),
});
