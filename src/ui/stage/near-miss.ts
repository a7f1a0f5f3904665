/** A finger is wider than most of a picture's controls. */
import { bottom, centre, clamp, type Point, point, type Rect, right } from '../../scene/kit/geometry.ts';
import type { Box } from '../../scene/kit/scene.ts';
import { handleOf, isWalkable } from './keyboard.ts';

const between = (one: Point, other: Point): number => Math.hypot(one.x - other.x, one.y - other.y);

const toEdge = (area: Rect, at: Point): number =>
  between(at, point(clamp(at.x, area.x, right(area)), clamp(at.y, area.y, bottom(area))));

/** The nearest button within reach of a tap that has hit none, unless the middle of the box that it has hit is nearer. */
export function buttonMeant(boxes: readonly Box[], at: Point, hit: Box | undefined, reach: number): Box | undefined {
  const [nearest] = boxes
    .filter((box) => box.action !== undefined && isWalkable(box) && toEdge(handleOf(box), at) <= reach)
    .sort((one, other) => toEdge(handleOf(one), at) - toEdge(handleOf(other), at));
  const toMiddle = (box: Box): number => between(centre(handleOf(box)), at);
  return nearest && hit && toMiddle(hit) <= toMiddle(nearest) ? undefined : nearest;
}
