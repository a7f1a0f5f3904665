/** The way of requests. They come from below, are given a pod by one node's packet filter, and never meet the API server. */
import type { UsersView } from '../../../model/cluster.ts';
import { type Destination, destinationsOf, entryOf } from '../../../model/requests.ts';
import type { Context } from '../../kit/cards/context.ts';
import { SHAPE_GAP } from '../../kit/cards/pods.ts';
import { BAD, mix, OUTLINE, SYSTEM_COLOUR } from '../../kit/colours.ts';
import { bottom, centre, clamp, type Point, point, type Rect, rect, right } from '../../kit/geometry.ts';
import type { Box, Colour, Wire } from '../../kit/scene.ts';
import { TEXT } from '../../kit/text.ts';
import type { Drawing } from './control-plane.ts';
import type { Grid } from './grid.ts';
import type { Layout } from './layout.ts';
import type { NodeDrawing } from './node-card.ts';

/** Where requests come from: the users' box, or a cloud's load balancer. */
export interface Source extends Rect {
  readonly id: string;
}

export interface Lanes extends Drawing {
  /** The column in which requests rise to the node at which they enter, when there is one such node. */
  readonly riserX?: number;
}

export function lanes(
  context: Context,
  layout: Layout,
  nodes: readonly NodeDrawing[],
  balancer: Source | undefined,
): Lanes {
  const { state, users, apps } = context;
  const { grid } = layout;
  if (
    grid === undefined ||
    users === undefined ||
    layout.users === undefined ||
    !context.shows('users') ||
    users.total.sent === 0
  )
    return { boxes: [], wires: [] };
  // The packet filters show another Service, whose segments these requests would seem to come from.
  if (users.service !== undefined && users.service !== context.service) return { boxes: [], wires: [] };
  const entry = entryOf(state, users);
  const isBalanced = entry === 'cloud' && balancer !== undefined;
  const entries = nodes.filter(({ card }) => (isBalanced ? state.machine(card.name)?.powered : card.name === entry));
  const destinations = destinationsOf(state, users);
  const app = apps.of(users.service) ?? apps.of(destinations[0]?.pod);
  const colour = laneColour(app?.colour);
  const { height, width: cardWidth } = grid.cards[0] ?? layout;
  const isBusy = isBalanced || destinations.length > MOST_BRANCHES;
  const isRoomy = height >= 230 && cardWidth >= 220 && !isBusy;
  const width = isRoomy ? 5 : grid.cards.length <= 6 && height >= 150 ? 3 : 2;
  const lane = (from: string, to: string, points: readonly Point[], own: Colour = colour): Wire => ({
    ...{
      id: `requests ${from} ${to}`,
      from,
      to,
      carries: 'requests',
      colour: own,
      width,
      end: width > 2 ? 'arrow' : undefined,
    },
    points: points.filter(({ x, y }, i) => x !== points[i - 1]?.x || y !== points[i - 1]?.y),
  });
  const wires = new Map<string, Wire>();
  const boxes: Box[] = [];
  const add = (wire: Wire, failed?: Destination): void => {
    if (wires.has(wire.id)) return;
    wires.set(
      wire.id,
      failed ? { ...wire, colour: BAD, width: Math.min(width, 3), isDashed: true, end: 'cross' } : wire,
    );
    if (failed && context.hasControls) boxes.push(followBox(wire, users, failed));
  };
  const source = isBalanced ? balancer : { ...layout.users, id: 'users' };
  if (isBalanced) add(lane('users', balancer.id, wayIn({ ...layout.users, id: 'users' }, balancer, layout)));
  const stopped = destinations.find(({ endpoint, isBad }) => isBad && endpoint === undefined);
  for (const node of entries) {
    const caller = node.pods.boxes.find(({ id }) => id === users.spec.from);
    const filter = node.filter ?? { ...node.card, id: `node/${node.card.name}`, segments: new Map<string, number>() };
    const way = caller ? fromPod(caller, node, filter) : riser(source, node, filter, layout, grid);
    add(lane(caller?.id ?? source.id, filter.id, way), stopped?.node === node.card.name ? stopped : undefined);
    for (const destination of destinations) {
      const target = nodes.find(({ card }) => card.name === destination.node);
      // Behind a load balancer every node sends to every other. The lanes between neighbours stand for all of those.
      if (
        target === undefined ||
        destination.endpoint === undefined ||
        (isBalanced && !isNear(node, target, entries, grid))
      )
        continue;
      const box = target.pods.boxes.find(({ id }) => id === destination.pod) ?? target.pods.group;
      if (box === undefined && !destination.isBad) continue;
      const segment = isBusy ? undefined : filter.segments.get(destination.endpoint.replace(/:\d+$/, ''));
      const x =
        segment ?? (target.pods.areRows ? centre(box ?? filter).x - target.card.x + node.card.x : centre(filter).x);
      const start = point(Math.round(clamp(x, filter.x + 4, right(filter) - 4)), node.filter?.y ?? node.laneY);
      const points = [
        start,
        ...across(start, node, target, grid),
        ...toPod(box, target, target === node && !isBusy ? start.x : undefined),
      ];
      const own = laneColour(apps.of(destination.pod)?.colour ?? app?.colour);
      add(
        lane(filter.id, box?.id ?? `node/${target.card.name}`, points, own),
        destination.isBad ? destination : undefined,
      );
    }
  }
  // Failing lanes lie beneath the others, so that only the part that they do not share is red.
  const all = [...wires.values()].sort((one, other) => Number(other.colour === BAD) - Number(one.colour === BAD));
  const [first] = entries;
  const riserX =
    first && !isBalanced ? riser(source, first, first.filter ?? first.card, layout, grid)[1]?.x : undefined;
  return { boxes, wires: users.isAsking ? all : all.map((wire) => ({ ...wire, colour: OUTLINE })), riserX };
}

/** With more pods than this, their lanes leave the filter as one. */
const MOST_BRANCHES = 6;

const laneColour = (colour: Colour = SYSTEM_COLOUR): Colour => mix(colour, 92, 'var(--ink)');

const isNear = (from: NodeDrawing, to: NodeDrawing, entries: readonly NodeDrawing[], { rows }: Grid): boolean =>
  from === to ||
  (from.card.row === to.card.row &&
    Math.abs(from.card.column - to.card.column) === 1 &&
    (rows === 1 || !entries.includes(to)));

/** From the users to a load balancer: level from the sidebar, or straight up from the strip below. */
function wayIn(users: Source, balancer: Rect, { hasSidebar }: Layout): Point[] {
  const { x } = centre(balancer);
  const y = bottom(balancer) - 10;
  return hasSidebar ? [point(right(users), y), point(balancer.x, y)] : [point(x, users.y), point(x, bottom(balancer))];
}

/** Up to the filter of the node at which requests enter: from below in the last row, and through a gap in any other. */
function riser(
  source: Source,
  { card }: NodeDrawing,
  filter: Rect,
  { laneY, hasSidebar, cloud }: Layout,
  grid: Grid,
): Point[] {
  const isLast = !grid.cards.some(({ row, column }) => row > card.row && column === card.column);
  const x = isLast ? Math.round(centre(card).x) : card.x - grid.gap / 2;
  const end = isLast ? [point(x, bottom(filter))] : [point(x, centre(filter).y), point(filter.x, centre(filter).y)];
  if (source.id === 'users' && hasSidebar) return [point(right(source), laneY), point(x, laneY), ...end];
  const startX =
    source.id === 'users' ? (cloud ? cloud.x + 6 : clamp(x, source.x + 12, right(source) - 12)) : centre(source).x;
  const from = Math.abs(startX - x) < 4 ? x : startX;
  return [point(from, source.y), ...(from === x ? [] : [point(from, laneY), point(x, laneY)]), ...end];
}

/** A pod that calls a Service sends its requests down into the filter of its own node. */
function fromPod(caller: Rect, { card, laneY, pods }: NodeDrawing, filter: Rect): Point[] {
  const x = (card.x + filter.x) / 2;
  const y = pods.areRows ? centre(caller).y : bottom(caller) + SHAPE_GAP / 2;
  const start = pods.areRows
    ? [point(caller.x, y)]
    : [point(centre(caller).x, bottom(caller)), point(centre(caller).x, y)];
  return [
    ...start,
    point(x, y),
    point(x, laneY),
    point(filter.x + 10, laneY),
    point(filter.x + 10, Math.max(laneY, filter.y)),
  ];
}

/** To the lane of the pod's node. The way to a node that is not a neighbour runs under the nodes, never through one. */
function across(start: Point, from: NodeDrawing, to: NodeDrawing, { gap }: Grid): Point[] {
  const rise = point(start.x, from.laneY);
  const isLevel = from.card.row === to.card.row;
  if (isLevel && Math.abs(from.card.column - to.card.column) <= 1) return [rise];
  const out = isLevel && to.card.x < from.card.x ? from.card.x - gap / 2 : right(from.card) + gap / 2;
  const into = right(to.card) + gap / 2;
  const under = out === into ? [] : [point(out, to.card.belowY), point(into, to.card.belowY)];
  return [rise, point(out, from.laneY), ...under, point(into, to.laneY)];
}

/** Straight up into a pod that has none below it, and up the side of the node to any other. */
function toPod(pod: Box | undefined, { laneX, laneY, pods }: NodeDrawing, fromX?: number): Point[] {
  if (pod === undefined) return [point(laneX, laneY)];
  const { x, y } = centre(pod);
  if (pods.areRows && pod === pods.boxes.at(-1)) {
    const column = Math.round(clamp(fromX ?? x, pod.x + 14, right(pod) - 14));
    return [point(column, laneY), point(column, bottom(pod))];
  }
  if (pods.areRows || pod === pods.group) return [point(laneX, laneY), point(laneX, y), point(right(pod), y)];
  const below = bottom(pod) + SHAPE_GAP / 2;
  const isLowest = pods.boxes.every((other) => other.x !== pod.x || other.y <= pod.y);
  if (isLowest) return [point(x, laneY), point(x, bottom(pod))];
  return [point(laneX, laneY), point(laneX, below), point(x, below), point(x, bottom(pod))];
}

/** The cross at the end of a failing lane leads to one of its requests. */
function followBox({ id, points }: Wire, users: UsersView, { endpoint }: Destination): Box {
  const { x, y } = points.at(-1) as Point;
  const action = { do: 'follow', users: users.name, isBad: true, endpoint } as const;
  const label = TEXT.users.followFailed;
  return {
    id: `follow/${id}`,
    layer: 'control',
    ...rect(x - 8, y - 8, 16, 16),
    marks: [],
    label,
    tooltip: label,
    action,
  };
}
