/** The frame of the worker nodes, and the one trunk that joins them to the API server. */

import { addressOf, type Context } from '../../kit/cards/context.ts';
import { BAD, BRAND, GROUND_WORKERS } from '../../kit/colours.ts';
import { ground } from '../../kit/drawing/boxes.ts';
import { optional, row, text, title } from '../../kit/drawing/row.ts';
import { bottom, centre, type Point, point, type Rect } from '../../kit/geometry.ts';
import type { Box, Wire } from '../../kit/scene.ts';
import { nodeStatus } from '../../kit/status.ts';
import { TEXT } from '../../kit/text.ts';
import { controlWire, type Drawing } from './control-plane.ts';
import type { Card, Grid } from './grid.ts';
import type { Layout } from './layout.ts';
import { type NodeDrawing, nodeCard, podsOn } from './node-card.ts';

export function workers(
  context: Context,
  layout: Layout,
  hub: Rect,
): Drawing & { readonly nodes: readonly NodeDrawing[] } {
  const { workers: area, grid, balancer } = layout;
  if (area === undefined || grid === undefined) return { boxes: [], wires: [], nodes: [] };
  const pods = grid.cards.map(({ name }) => podsOn(context, name));
  const most = Math.max(...pods.map(({ length }) => length));
  const nodes = grid.cards.map((card, i) => nodeCard(context, card, pods[i] ?? [], most));
  const server = (balancer && addressOf(context.state, 'load-balancer')) ?? 'apiserver';
  const root = point(centre(hub).x, bottom(balancer ?? hub));
  return {
    nodes,
    boxes: [frame(context, area, grid, root.x), ...nodes.flatMap(({ boxes }) => boxes)],
    wires: [
      ...grid.cards.map((card) => branch(context, card, grid, server, root)),
      ...nodes.flatMap(({ wires }) => wires),
    ],
  };
}

function frame({ state }: Context, area: Rect, { cards, headingY }: Grid, trunkX: number): Box {
  const ready = cards.filter(({ name }) => nodeStatus(state, name).isReady).length;
  const areWorkers = cards.every(({ name }) => state.machine(name)?.role === 'worker');
  return workersFrame(area, { ready, all: cards.length, y: headingY - area.y, trunkX, areWorkers });
}

interface Heading {
  readonly ready: number;
  readonly all: number;
  readonly y: number;
  readonly trunkX: number;
  readonly areWorkers: boolean;
}

/** The nodes are a group and not a machine, so their frame has a ground but no outline. */
export function workersFrame(area: Rect, { ready, all, y, trunkX, areWorkers }: Heading): Box {
  const count = text(TEXT.workers.ready(ready, all), {
    colour: ready < all ? BAD : undefined,
    size: y > 16 ? 13 : 12,
  });
  const marks = [
    ground(area, 16, { fill: GROUND_WORKERS }),
    ...row(14, trunkX - area.x - 8, y, [title(areWorkers ? TEXT.workers.title : TEXT.workers.nodes, y > 16 ? 17 : 14)]),
    ...row(trunkX - area.x + 8, area.width - 16, y, [], [optional(1, count)]),
  ];
  return { id: 'workers', layer: 'frame', ...area, marks };
}

/** From a node up to the API server. The branches of lower rows go around the cards above them. */
function branch(context: Context, card: Card, { cards, spineX }: Grid, server: string, root: Point): Wire {
  const x = Math.abs(centre(card).x - root.x) < 4 ? root.x : Math.round(centre(card).x);
  const top = cards[0]?.aboveY ?? card.aboveY;
  const own = [point(x, card.y), point(x, card.aboveY)] as const;
  const around = card.row === 0 ? [] : [point(spineX, card.aboveY), point(spineX, top)];
  const points = card.row === 0 && x === root.x ? [own[0], root] : [...own, ...around, point(root.x, top), root];
  return {
    ...controlWire(context, `node/${card.name}`, server, points),
    own,
    colour: BRAND,
    width: cards.length > 6 ? 1.5 : 2,
    start: 'plug',
    end: undefined,
  };
}
