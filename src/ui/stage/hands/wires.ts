import { linkOf } from '../../session/fault-sides.ts';
import type { Mirror } from '../../session/mirror.ts';
import type { Link } from '../../session/view.ts';
import { distanceTo, type Point } from '../geometry.ts';
import type { Edge, Layout } from '../layout/types.ts';

/** So near must the pointer be to a line, in pixels. */
const REACH_PX = 7;

/** The connection under the pointer. */
export function wireAt(
  mirror: Mirror,
  layout: Layout,
  at: Point,
  zoom: number,
): { readonly edge: Edge; readonly link: Link } | undefined {
  for (const edge of layout.edges) {
    if (edge.isHidden === true || distanceTo(edge.points, at) >= REACH_PX / zoom) continue;
    const link = linkOf(edge, mirror.addresses());
    if (link !== undefined) return { edge, link };
  }
  return undefined;
}
