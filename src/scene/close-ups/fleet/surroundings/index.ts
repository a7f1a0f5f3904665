/** What stands around a fleet's tiles: the control plane above them, and the lists, the users and the cloud. */
import type { Context } from '../../../kit/cards/context.ts';
import { usersBoxes } from '../../../kit/cards/users.ts';
import type { Rect } from '../../../kit/geometry.ts';
import type { Scene } from '../../../kit/scene.ts';
import { withFaults, withStep } from '../../../kit/wires.ts';
import { cloud } from './cloud.ts';
import { controlPlane, type Drawing, placesIn } from './control-plane.ts';
import type { Layout } from './layout.ts';
import { listColumn, listStrip } from './lists.ts';
import { you } from './you.ts';

/** The whole scene, with the nodes as `drawNodes` draws them below the API server's box. */
export function aroundNodes(context: Context, layout: Layout, drawNodes: (hub: Rect) => Drawing): Scene {
  const { state, focus } = context;
  const places = placesIn(context, layout);
  const nodes = drawNodes(places.hub);
  const outside = cloud(context, layout, places);
  const hasHub = context.has('apiserver');
  const parts = hasHub
    ? [you(context, layout, places), controlPlane(context, layout, places), nodes, outside]
    : [nodes, outside];
  const { width, height, lists, users, hasSidebar } = layout;
  const boxes = [
    ...parts.flatMap((part) => part.boxes),
    ...(lists === undefined ? [] : hasSidebar ? listColumn(context, lists) : listStrip(context, lists)),
    ...(users !== undefined && context.shows('users') ? usersBoxes(context, users) : []),
  ];
  if (!hasHub) {
    const ids = new Set(boxes.map(({ id }) => id));
    const wires = parts.flatMap((part) => part.wires).filter(({ from, to }) => ids.has(from) && ids.has(to));
    return withFaults({ width, height, boxes, wires }, state, context.hasControls);
  }
  const control = withStep(
    parts.flatMap(({ wires }) => wires),
    focus.step,
    focus.numbered,
  );
  return withFaults({ width, height, boxes, wires: control }, state, context.hasControls);
}
