/**
 * The Machines view: who does what, and where. Two frames, one hub, one trunk. Control comes from above and requests
 * come from below, and the two never meet.
 */

import { type Context, contextOf } from '../../kit/cards/context.ts';
import { usersBoxes } from '../../kit/cards/users.ts';
import type { Rect } from '../../kit/geometry.ts';
import type { Scene, View } from '../../kit/scene.ts';
import { withFaults, withStep } from '../../kit/wires.ts';
import { withArrivals } from './arrivals.ts';
import { cloud } from './cloud.ts';
import { controlPlane, placesIn } from './control-plane.ts';
import { entryNote } from './entry-note.ts';
import { lanes } from './lanes.ts';
import { type Layout, layoutOf } from './layout.ts';
import { listColumn, listStrip } from './lists.ts';
import { workers } from './workers.ts';
import { you } from './you.ts';

export const machinesView: View = (state, focus, size) => {
  const context = contextOf(state, focus);
  const layout = layoutOf(context, size);
  return aroundNodes(context, layout, (hub) => workers(context, layout, hub));
};

/** The whole scene, with the nodes as `drawNodes` draws them below the API server's box. */
export function aroundNodes(
  context: Context,
  layout: Layout,
  drawNodes: (hub: Rect) => ReturnType<typeof workers>,
): Scene {
  const { state, focus } = context;
  const places = placesIn(context, layout);
  const nodes = drawNodes(places.hub);
  const outside = cloud(context, layout, places);
  const requests = lanes(context, layout, nodes.nodes, outside.balancer);
  const hasHub = context.has('apiserver');
  const parts = hasHub
    ? [you(context, layout, places), controlPlane(context, layout, places), nodes, outside]
    : [nodes, outside];
  const { width, height, lists, users, hasSidebar } = layout;
  const boxes = [
    ...parts.flatMap((part) => part.boxes),
    ...(lists === undefined ? [] : hasSidebar ? listColumn(context, lists) : listStrip(context, lists)),
    ...(users !== undefined && context.shows('users') ? usersBoxes(context, users) : []),
    ...requests.boxes,
    ...entryNote(context, layout, requests.riserX),
  ];
  if (!hasHub) {
    const ids = new Set(boxes.map(({ id }) => id));
    const wires = [...parts.flatMap((part) => part.wires), ...requests.wires].filter(
      ({ from, to }) => ids.has(from) && ids.has(to),
    );
    return withFaults({ width, height, boxes, wires }, state, context.hasControls);
  }
  const control = withStep(
    parts.flatMap(({ wires }) => wires),
    focus.step,
    focus.numbered,
  );
  return withFaults(
    { width, height, boxes: withArrivals(state, boxes, control), wires: [...control, ...requests.wires] },
    state,
    context.hasControls,
  );
}
