/**
 * Lays out things that call each other in columns, from left to right. Each caller has one trunk in every gap that its
 * calls pass, and one lane of its own through every column between, so no line crosses a card.
 */
import { type Point, point, rect, type Size } from '../../kit/geometry.ts';
import { level } from './levels.ts';
import { order } from './order.ts';
import { ranksOf } from './ranks.ts';
import { arrivalsOf, trunksOf } from './trunks.ts';
import {
  type LaidEdge,
  type LayerEdge,
  type LayerNode,
  type LayerOptions,
  type Layers,
  levelOf,
  type Slot,
  type Span,
  UNFRAMED,
  type Way,
} from './types.ts';

/** How far from a node's exit the lines arrive that run back to it. */
const BESIDE = 18;

export function layOut(nodes: readonly LayerNode[], given: readonly LayerEdge[], options: LayerOptions): Layers {
  const { align, track, margin, frame: room } = options;
  const ranks = ranksOf(nodes, given, options);
  const edges = given.map((edge): LaidEdge => {
    const { from, to } = edge;
    if ((ranks[to] ?? 0) >= (ranks[from] ?? 0)) return edge;
    const entry = point(0, nodes[from]?.exit ?? 0);
    const arriving = given.find((one) => one.to === from);
    // It keeps out of the arrowhead that gathered lines share.
    const beside = arriving?.play === 0 &&
      (nodes[from]?.height ?? 0) > arriving.entry.y + 2 * BESIDE && {
        entry: point(arriving.entry.x, arriving.entry.y + BESIDE),
      };
    return { play: 2 * BESIDE, entry, ...arriving, ...beside, from: to, to: from, isReversed: true };
  });
  const spans = Array.from({ length: Math.max(...nodes.map(({ frame = -1 }) => frame)) + 1 }, (_, frame): Span => {
    const own = ranks.filter((_, i) => nodes[i]?.frame === frame);
    return [Math.min(...own), Math.max(...own)];
  });
  const { columns, slots, ways: plain } = slotsOf(nodes, edges, ranks, spans);
  order(columns);

  const levels = level(columns, spans, room);
  const ways = withOwnExits(plain, edges);
  const arrivals = arrivalsOf(edges, ways);
  const trunks = trunksOf(ways, arrivals);

  const [firstTracks, lefts, rights]: [number[], number[], number[]] = [[], [], []];

  let x = 0;
  for (let gap = 0; gap <= columns.length; gap++) {
    const tracks = Math.max(0, ...trunks.flat().map((one) => (one.gap === gap ? one.track + 1 : 0)));
    if (spans.some(([, last]) => last === gap - 1)) x += room.right;
    firstTracks.push(x + margin);
    if (tracks > 0 || (gap > 0 && gap < columns.length)) x += 2 * margin + Math.max(1, tracks) * track;
    if (spans.some(([first]) => first === gap)) x += room.left;
    lefts.push(x);
    x += Math.max(0, ...nodes.filter((_, i) => ranks[i] === gap).map(({ width }) => width));
    for (const [first, last] of spans)
      if (last === gap) x = Math.max(x, (lefts[first] ?? 0) + room.width - room.left - room.right);
    rights.push(x);
  }
  const places = nodes.map(({ width }, i) => {
    const [left = 0, right = 0] = [lefts[ranks[i] ?? 0], rights[ranks[i] ?? 0]];
    return point(Math.round(left + align * (right - left - width)), slots[i]?.y ?? 0);
  });
  const routes = ways.map((way, i) => {
    const { from, to, entry, isReversed } = edges[i] as LaidEdge;
    const ys = [...way.slots.slice(0, -1).map(levelOf), arrivals[i] ?? 0];
    const corners = way.slots.slice(0, -1).flatMap((_, n) => {
      const { gap = 0, track: own = 0 } = trunks[i]?.[n] ?? {};
      const [at, here = 0, next = 0] = [(firstTracks[gap] ?? 0) + own * track, ys[n], ys[n + 1]];
      return here === next ? [] : [point(at, here), point(at, next)];
    });
    const start = point((places[from]?.x ?? 0) + (nodes[from]?.width ?? 0), ys[0] ?? 0);
    const route = [start, ...corners, point((places[to]?.x ?? 0) + entry.x, arrivals[i] ?? 0)];
    return isReversed ? route.reverse() : route;
  });
  const frames = levels.frames.map(({ top, bottom }, i) => {
    const [first = 0, last = 0] = spans[i] ?? [];
    const left = (lefts[first] ?? 0) - room.left;
    return rect(left, top, (rights[last] ?? 0) + room.right - left, bottom - top);
  });
  return { width: x, height: levels.height, places, routes, frames };
}

/** The same from top to bottom. `exit` and `tallest` then count across, and `align` downwards. */
export function layOutDown(nodes: readonly LayerNode[], edges: readonly LayerEdge[], options: LayerOptions): Layers {
  const turned = <One extends Size>(one: One): One => ({ ...one, width: one.height, height: one.width });
  const flipped = <One extends Point>(one: One): One => ({ ...one, x: one.y, y: one.x });
  const { left, right, top, bottom } = options.frame;
  const frame = { ...turned(options.frame), left: top, right: bottom, top: left, bottom: right };
  const across = edges.map((edge) => ({ ...edge, entry: flipped(edge.entry) }));
  const laid = layOut(nodes.map(turned), across, { ...options, frame });
  return {
    ...turned(laid),
    places: laid.places.map(flipped),
    routes: laid.routes.map((route) => route.map(flipped)),
    frames: laid.frames.map((one) => turned(flipped(one))),
  };
}

function slotsOf(
  nodes: readonly LayerNode[],
  edges: readonly LaidEdge[],
  ranks: readonly number[],
  spans: readonly Span[],
): { columns: Slot[][]; slots: Slot[]; ways: Way[] } {
  const columns: Slot[][] = Array.from({ length: Math.max(...ranks) + 1 }, () => []);
  const slot = (column: number, frame: number, height = 0, anchor = 0): Slot => {
    const made = {
      column,
      frame,
      height,
      anchor,
      isLane: height === 0,
      before: [],
      after: [],
      beside: [],
      y: 0,
      place: 0,
    };
    columns[column]?.push(made);
    return made;
  };
  const slots = nodes.map(({ height, exit, frame = UNFRAMED }, i) => slot(ranks[i] ?? 0, frame, height, exit));
  const lanes = new Map<string, Slot>();
  const besides = slots.map(
    (one): Slot => ({
      ...one,
      anchor: Math.min(one.anchor + BESIDE, one.height - 4),
      get y() {
        return one.y;
      },
    }),
  );
  const ways = edges.map(({ from, to, play, isReversed }) => {
    const start = slots[from] as Slot;
    const end = slots[to] as Slot;
    const isBack = end.column <= start.column;
    const isGathered = play === 0 && !isBack && !isReversed;
    const count = isBack ? start.column - end.column + 1 : end.column - start.column - 1;
    const between = Array.from({ length: count }, (_, i) => {
      const column = isBack ? start.column - i : start.column + 1 + i;
      const covers = (frame: number): boolean =>
        column >= (spans[frame]?.[0] ?? 0) && column <= (spans[frame]?.[1] ?? -1);
      const frame = [start.frame, end.frame].find(covers) ?? UNFRAMED;
      const id = `${isGathered ? `to ${to}` : from} ${column} ${frame} ${isReversed}`;
      if (!lanes.has(id)) lanes.set(id, slot(column, frame));
      return lanes.get(id) as Slot;
    });
    const way = [start, ...between, end];
    for (const [i, next] of way.slice(1).entries()) tie(way[i] as Slot, next);
    return { slots: isReversed ? way.with(0, besides[from] as Slot) : way, isBack, isGathered };
  });
  return { columns, slots, ways };
}

/** A line that joins those of other callers leaves beside its caller's own lines, which would otherwise seem to be everyone's. */
function withOwnExits(ways: readonly Way[], edges: readonly LaidEdge[]): Way[] {
  return ways.map((way, i) => {
    const [start, next] = way.slots as [Slot, Slot];
    if (!way.isGathered || Math.min(start.anchor, start.height - start.anchor) < 1.5 * BESIDE) return way;
    const own = ways.find(({ slots, isGathered }) => slots[0] === start && !isGathered)?.slots[1];
    if (own === undefined) return way;
    const isTaken = edges.some(({ from, isReversed }) => isReversed && from === edges[i]?.from);
    const anchor = start.anchor + (isTaken || levelOf(next) < levelOf(own) ? -BESIDE : BESIDE);
    return { ...way, slots: way.slots.with(0, { ...start, anchor }) };
  });
}

function tie(one: Slot, other: Slot): void {
  const [left, right] = one.column <= other.column ? [one, other] : [other, one];
  const [onward, back] = one.column === other.column ? [left.beside, right.beside] : [left.after, right.before];
  if (!onward.includes(right)) onward.push(right);
  if (!back.includes(left)) back.push(left);
}
