/** A NetworkPolicy that guards the way into a pod is a wall around it, as in the picture of that idea. */

import { policiesOf } from '../../../model/network/network-policies.ts';
import { storeOf } from '../../../model/objects/object-store.ts';
import type { PastRequest } from '../../../model/pictures/past.ts';
import { INK } from '../../kit/colours.ts';
import { bottom, centre, clamp, inset, point, type Rect, right } from '../../kit/geometry.ts';
import { line } from '../../kit/sheet/marks.ts';
import { cross } from '../../kit/sheet/shapes.ts';
import type { Item } from '../layout/cells.ts';
import type { MapSheet } from './shared.ts';

const FROM_POD = 3;

const thicknessAt = ({ height }: Rect): number => clamp(height * 0.14, 4, 10);

/** The middle line of an item's wall, if it has one. */
export function wallOf({ sheet, contents }: MapSheet, { area, pods: [{ pod }] }: Item): Rect | undefined {
  const hasWall = contents.parts.has('status') && policiesOf(storeOf(sheet.state), 'Ingress', pod).length > 0;
  return hasWall ? inset(area, -FROM_POD - thicknessAt(area) / 2) : undefined;
}

export const endsAtWall = ({ failure }: PastRequest): boolean =>
  failure?.because === 'policy' && failure.direction === 'Ingress';

/** The item's wall, while that is why requests to it fail. */
export function blockingWallOf(map: MapSheet, item: Item): Rect | undefined {
  const isBlocked = item.pods.some(({ key, isFailing }) => {
    const latest = isFailing ? map.contents.requests.findLast(({ pod }) => pod === key) : undefined;
    return latest !== undefined && endsAtWall(latest);
  });
  return isBlocked ? wallOf(map, item) : undefined;
}

export function addWall(map: MapSheet, item: Item): void {
  const { id, area } = item;
  const wall = wallOf(map, item);
  if (wall === undefined) return;
  // It is open at the foot, where the pod's name stands.
  const corners = [point(wall.x, bottom(area)), wall, point(right(wall), wall.y), point(right(wall), bottom(area))];
  const drawing = [
    line(corners, { radius: wall.height * 0.26, stroke: INK, strokeWidth: thicknessAt(area) }),
    blockingWallOf(map, item) !== undefined &&
      cross(point(centre(wall).x, wall.y - 2), clamp(area.height * 0.24, 9, 16)),
  ];
  map.sheet.add(`wall/${id}`, drawing, { glides: true });
}
