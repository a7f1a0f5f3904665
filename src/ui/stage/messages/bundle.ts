import { bottom, type Path, type Point, pathOf, type Rect } from '../geometry.ts';
import type { Layout } from '../layout/types.ts';
import type { Way } from './ways.ts';

/** Whether a line comes from above an area and goes on below it, or the other way. */
export function leadsThrough({ points }: Path, area: Rect): boolean {
  const heights = points.map(({ y }) => y);
  return Math.min(...heights) <= area.y && Math.max(...heights) >= bottom(area);
}

/**
 * Leads lines through the gutter as one: down where the leftmost runs, or at the very left, along above the nodes, and
 * down to each.
 */
export function bundle(ways: readonly Way[], { gutter, measures }: Layout, isAtLeft = false): readonly Way[] {
  const through = new Map(
    ways.flatMap((way) => (leadsThrough(way.path, gutter) ? [[way, columnOf(way.path, gutter)] as const] : [])),
  );
  const trunk = isAtLeft ? gutter.x + measures.wire : Math.min(...through.values());
  const rail = bottom(gutter) - measures.rail;
  return ways.map((way) => {
    const x = through.get(way);
    return x === undefined || x === trunk ? way : { ...way, path: { ...way.path, ...led(way.path, x, trunk, rail) } };
  });
}

/** Where a line crosses the gutter. */
function columnOf({ points }: Path, gutter: Rect): number {
  const at = points.findIndex((to, i) => i > 0 && to.x === points[i - 1]!.x && spans(to, points[i - 1]!, gutter));
  return points[Math.max(0, at)]!.x;
}

const spans = (one: Point, other: Point, gutter: Rect): boolean =>
  Math.min(one.y, other.y) <= gutter.y && Math.max(one.y, other.y) >= bottom(gutter) - 1;

function led({ points }: Path, x: number, trunk: number, rail: number): Path {
  const isDown = points[0]!.y < rail;
  const down = isDown ? points : points.toReversed();
  const beside = down.filter((point) => point.y > rail);
  const way = [{ x: trunk, y: down[0]!.y }, { x: trunk, y: rail }, { x, y: rail }, ...beside];
  return pathOf(isDown ? way : way.toReversed());
}
