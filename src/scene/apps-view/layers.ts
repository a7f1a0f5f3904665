/**
 * Lays out things that call each other in columns, from left to right. Each caller has one trunk in every gap that its
 * calls pass, and one lane of its own through every column between, so no line crosses a card.
 */
import { clamp, type Point, point, type Size } from '../geometry.ts';

export interface LayerNode extends Size {
  /** How far below its top its calls leave it. */
  readonly exit: number;
  /** It stands in the first column, whoever calls it. */
  readonly isFirst?: boolean;
}

/** Between two nodes, by their indexes. */
export interface LayerEdge {
  readonly from: number;
  readonly to: number;
  /** Where it arrives, in the coordinates of its target. */
  readonly entry: Point;
}

export interface Layers extends Size {
  readonly places: readonly Point[];
  readonly routes: readonly (readonly Point[])[];
}

/** A node or a lane in a column. */
interface Slot {
  readonly column: number;
  readonly height: number;
  readonly anchor: number;
  readonly isLane: boolean;
  /** The slots that it would like to be level with, on its left and on its right. */
  readonly before: Slot[];
  readonly after: Slot[];
  y: number;
  /** The level at which its neighbours would have it. */
  wanted: number;
}

const [ROW_GAP, LANE_GAP, TRACK, MARGIN] = [16, 9, 8, 14];

/** `tallest`: a column that would be taller passes some of its nodes on to the next. */
export function layOut(nodes: readonly LayerNode[], edges: readonly LayerEdge[], tallest: number): Layers {
  const ranks = ranksOf(nodes, edges, tallest);
  const columns: Slot[][] = Array.from({ length: Math.max(...ranks) + 1 }, () => []);
  const slot = (column: number, height: number, anchor: number): Slot => {
    const made = { column, height, anchor, isLane: height === 0, before: [], after: [], y: 0, wanted: 0 };
    columns[column]?.push(made);
    return made;
  };
  const slots = nodes.map(({ height, exit }, i) => slot(ranks[i] ?? 0, height, exit));
  const lanes = new Map<number, Slot>();
  const ways = edges.map(({ from, to }) => {
    const [start, end] = [slots[from] as Slot, slots[to] as Slot];
    const isBack = end.column <= start.column;
    const count = isBack ? start.column - end.column + 1 : end.column - start.column - 1;
    const between = Array.from({ length: count }, (_, i) => {
      const column = isBack ? start.column - i : start.column + 1 + i;
      const id = from * columns.length + column;
      if (!lanes.has(id)) lanes.set(id, slot(column, 0, 0));
      return lanes.get(id) as Slot;
    });
    const way = [start, ...between, end];
    for (const [i, next] of way.slice(1).entries()) tie(way[i] as Slot, next);
    return { way, isBack };
  });
  const height = arrange(columns);

  // Gap `n` lies to the left of column `n`. A trunk is named by the slot at which it begins.
  const trunks = Array.from({ length: columns.length + 1 }, () => new Set<Slot>());
  const gapAfter = (start: Slot, isBack: boolean): number => start.column + (isBack && start.isLane ? 0 : 1);
  for (const { way, isBack } of ways) for (const start of way.slice(0, -1)) trunks[gapAfter(start, isBack)]?.add(start);
  const trunkX = new Map<Slot, number>();
  const rights: number[] = [];
  let x = 0;
  for (const [gap, starts] of trunks.entries()) {
    for (const [i, start] of [...starts].sort((one, other) => other.y - one.y).entries())
      trunkX.set(start, x + MARGIN + i * TRACK);
    if (starts.size > 0) x += 2 * MARGIN + starts.size * TRACK;
    x += Math.max(0, ...nodes.filter((_, i) => ranks[i] === gap).map(({ width }) => width));
    rights.push(x);
  }
  const places = nodes.map(({ width }, i) => point((rights[ranks[i] ?? 0] ?? 0) - width, slots[i]?.y ?? 0));
  const arrivals = arrivalsOf(
    edges,
    ways.map(({ way }) => way),
  );
  const routes = ways.map(({ way }, i) => {
    const { to, entry } = edges[i] as LayerEdge;
    const end = point((places[to]?.x ?? 0) + entry.x, arrivals[i] ?? 0);
    const levels = [...way.slice(0, -1).map(levelOf), end.y];
    const corners = way.slice(0, -1).flatMap((start, n) => {
      const [trunk, here, next] = [trunkX.get(start) ?? 0, levels[n] ?? 0, levels[n + 1] ?? 0];
      return here === next ? [] : [point(trunk, here), point(trunk, next)];
    });
    return [point(rights[way[0]?.column ?? 0] ?? 0, levels[0] ?? 0), ...corners, end];
  });
  return { width: x, height, places, routes };
}

const levelOf = ({ y, anchor }: Slot): number => y + anchor;

function tie(one: Slot, other: Slot): void {
  // A lane that turns back stays beside the nodes of its own column, which do not move for it.
  if (one.column === other.column) return void (one.isLane ? one.before.push(other) : other.before.push(one));
  const [left, right] = one.column < other.column ? [one, other] : [other, one];
  if (!left.after.includes(right)) left.after.push(right);
  if (!right.before.includes(left)) right.before.push(left);
}

/** A node's column is the longest chain of calls that leads to it. A call that closes a circle does not count. */
function ranksOf(nodes: readonly LayerNode[], edges: readonly LayerEdge[], tallest: number): number[] {
  const callees = nodes.map((): number[] => []);
  for (const { from, to } of edges) if (!nodes[to]?.isFirst) callees[from]?.push(to);
  const called = new Set(callees.flat());
  const seen = new Set<number>();
  const finished: number[] = [];
  const visit = (node: number): void => {
    if (seen.has(node)) return;
    seen.add(node);
    for (const next of callees[node] ?? []) visit(next);
    finished.push(node);
  };
  for (const node of [...nodes.keys()].sort((one, other) => Number(called.has(one)) - Number(called.has(other))))
    visit(node);
  const order = finished.toReversed();
  const place = new Map(order.map((node, i) => [node, i]));
  const ranks = nodes.map(() => 0);
  const filled: number[] = [];
  const isLeaf = (node: number): boolean => callees[node]?.length === 0 && !nodes[node]?.isFirst;
  // Leaves come last, because they are the ones that can move on without taking others along.
  for (const node of [...order.filter((one) => !isLeaf(one)), ...[...nodes.keys()].filter(isLeaf)]) {
    const needed = (nodes[node]?.height ?? 0) + ROW_GAP;
    let rank = ranks[node] ?? 0;
    while (isLeaf(node) && filled[rank] !== undefined && (filled[rank] ?? 0) + needed > tallest + ROW_GAP) rank++;
    ranks[node] = rank;
    filled[rank] = (filled[rank] ?? 0) + needed;
    for (const next of callees[node] ?? [])
      if ((place.get(next) ?? 0) > (place.get(node) ?? 0)) ranks[next] = Math.max(ranks[next] ?? 0, rank + 1);
  }
  return ranks;
}

const gapBetween = (one: Slot, other: Slot): number =>
  other.isLane || one.isLane ? LANE_GAP + (other.isLane ? 0 : 4) : ROW_GAP;

/** Orders each column and brings its slots level with their neighbours. Returns the height of the tallest column. */
function arrange(columns: readonly Slot[][]): number {
  const stacked = (column: readonly Slot[]): number =>
    column.reduce((sum, slot) => sum + slot.height + (slot.isLane ? LANE_GAP + 4 : ROW_GAP), 0);
  const height = Math.max(...columns.map(stacked)) - LANE_GAP;
  for (const column of columns) settle(column, height);
  for (const side of ['before', 'after', 'before', 'after', 'before'] as const)
    for (const column of side === 'before' ? columns : columns.toReversed()) {
      for (const slot of column) slot.wanted = slot[side].length === 0 ? levelOf(slot) : meanLevel(slot[side]);
      column.sort((one, other) => one.wanted - other.wanted);
      settle(column, height);
    }
  const top = Math.min(...columns.flatMap(([first]) => first?.y ?? []));
  let end = 0;
  for (const column of columns)
    for (const slot of column) {
      slot.y -= top;
      end = Math.max(end, slot.y + slot.height);
    }
  return end;
}

function meanLevel(slots: readonly Slot[]): number {
  let sum = 0;
  for (const slot of slots) sum += levelOf(slot);
  return sum / slots.length;
}

/** Puts slots as near to their wanted levels as their order allows: those that would overlap move as one group. */
function settle(column: readonly Slot[], height: number): void {
  const groups: { sum: number; count: number }[] = [];
  let above: Slot | undefined;
  for (const slot of column) {
    slot.y = above === undefined ? 0 : above.y + above.height + gapBetween(above, slot);
    above = slot;
    const group = { sum: slot.wanted - levelOf(slot), count: 1 };
    for (let last = groups.at(-1); last && last.sum / last.count > group.sum / group.count; last = groups.at(-1)) {
      group.sum += last.sum;
      group.count += last.count;
      groups.pop();
    }
    groups.push(group);
  }
  const spare = height - (above === undefined ? 0 : above.y + above.height);
  let next = 0;
  for (const { sum, count } of groups) {
    const shift = clamp(Math.round(sum / count), 0, spare);
    for (const end = next + count; next < end; next++) (column[next] as Slot).y += shift;
  }
}

/** Arrowheads at one port are spread over this height. */
const SPREAD = 26;

/** Each caller has its own arrowhead, in the order in which they come. */
function arrivalsOf(edges: readonly LayerEdge[], ways: readonly (readonly Slot[])[]): number[] {
  const byPort = new Map<string, number[]>();
  for (const [i, { to, entry }] of edges.entries())
    byPort.set(`${to} ${entry.y}`, [...(byPort.get(`${to} ${entry.y}`) ?? []), i]);
  const comesAt = (i: number): number => levelOf(ways[i]?.at(-2) as Slot);
  const arrivals: number[] = [];
  for (const all of byPort.values())
    for (const [n, i] of all.sort((one, other) => comesAt(one) - comesAt(other)).entries()) {
      const middle = (ways[i]?.at(-1)?.y ?? 0) + (edges[i]?.entry.y ?? 0);
      const pitch = Math.min(12, SPREAD / Math.max(1, all.length - 1));
      const y = Math.round(middle + (n - (all.length - 1) / 2) * pitch);
      // A line that is nearly straight is better straight.
      arrivals[i] = Math.abs(comesAt(i) - y) <= (all.length > 1 ? 4 : 14) ? comesAt(i) : y;
    }
  return arrivals;
}
