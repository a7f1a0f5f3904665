/** Gives each part, frame and arrow of a graph its place, according to one plan. */

import { groupBy } from '../../../model/lists.ts';
import { centre, type Point, point, type Rect, rect, type Size } from '../../kit/geometry.ts';
import { shifted } from '../../kit/sheet/marks.ts';
import { type Arrow, type Graph, membersOf, type Part } from '../reading/parts.ts';
import { layOut, layOutDown } from './layers.ts';
import { MOST_GROWN, shelfOf } from './shelf.ts';
import { namespacesInOrder, stagesOf } from './stages.ts';
import { type LayerEdge, type LayerNode, LEAST_GATHERED } from './types.ts';

export interface Plan {
  readonly isDown: boolean;
  /** Of a row, or of a column. */
  readonly longest: number;
  /** Each namespace begins where the one before it ends. */
  readonly isInSeries: boolean;
  /** Databases and queues come after all of the app's own programs. */
  readonly hasDataTier?: boolean;
  /** What users call stands first, even if other workloads call it too. */
  readonly hasEntrancesFirst?: boolean;
  readonly isTight?: boolean;
}

export interface CardSize extends Size {
  /** The height at which an arrow from the side meets its Service. */
  readonly entry?: number;
}

export interface Measures {
  /** For a shelf, this is the size of its heading. */
  sizeOf(part: Part, isDown: boolean): CardSize;
  leastWidthOf(namespace: string, isDown: boolean): number;
}

export interface Layout extends Size {
  readonly areas: ReadonlyMap<Part, Rect>;
  readonly frames: ReadonlyMap<string, Rect>;
  readonly routes: ReadonlyMap<Arrow, readonly Point[]>;
}

/** A frame above a table is so wide, because a narrow table would be long. */
const ABOVE_TABLE = 680;

/** What each arrowhead needs of a card's edge. */
const HEAD_ROOM = 18;

/** Up to so many cards have more room between them. */
const MOST_AIRY = 9;
const SPACING = {
  tight: { track: 8, margin: 10, air: 0 },
  usual: { track: 14, margin: 16, air: 0 },
  airy: { track: 16, margin: 22, air: 6 },
};
/** So many ways in keep their places in the first row. */
const MOST_FIRST = 3;
export const FRAME = { left: 12, right: 12, top: 33, bottom: 10 };

export function laidOut(graph: Graph, plan: Plan, measures: Measures): Layout {
  const { parts, arrows } = graph;
  const { isDown, longest } = plan;
  const sizeOf = (part: Part): CardSize => measures.sizeOf(part, isDown);
  const namespaces = namespacesInOrder(graph);
  const stages = stagesOf(graph, namespaces, plan);
  const shelves = new Map(parts.map((part) => [part, part.members && shelfOf(part, sizeOf, isDown ? longest : 0)]));
  const outerOf = (part: Part): CardSize => shelves.get(part) ?? sizeOf(part);
  const across = (part: Part): number => outerOf(part)[isDown ? 'width' : 'height'];
  const arriving = groupBy(arrows, ({ to }) => to);
  const callers = new Set(arrows.map(({ from }) => from));
  const entered = arrows.flatMap(({ from, to, type }) =>
    type === 'entrance' && from.namespace === undefined ? to : [],
  );
  const hasOneCaller = (part: Part): boolean => arriving.get(part)?.length === 1;
  const entryOf = (part: Part): number | undefined => (!isDown && hasOneCaller(part) ? outerOf(part).entry : undefined);
  const { air, ...spacing } =
    SPACING[plan.isTight ? 'tight' : parts.flatMap(membersOf).length <= MOST_AIRY ? 'airy' : 'usual'];
  const around = isDown ? point(air, 0) : point(0, air);
  const nodes = parts.map(
    (part, i): LayerNode => ({
      width: outerOf(part).width + 2 * around.x,
      height: outerOf(part).height + 2 * around.y,
      exit: ((!callers.has(part) && entryOf(part)) || across(part) / 2) + air,
      stage: stages[i],
      isLast: part.members?.length === 1,
      isFirst: entered.length <= MOST_FIRST && entered.includes(part) && (plan.hasEntrancesFirst || hasOneCaller(part)),
      frame: part.namespace === undefined ? undefined : namespaces.indexOf(part.namespace),
    }),
  );
  const isBusy = (part: Part): boolean => {
    const own = arriving.get(part) ?? [];
    return (
      (own.length >= LEAST_GATHERED || own.length * HEAD_ROOM > across(part)) &&
      own.every(({ type }) => type === own[0]?.type)
    );
  };
  const edges = arrows.map(({ from, to }): LayerEdge => {
    const middle = entryOf(to) ?? across(to) / 2;
    return {
      from: parts.indexOf(from),
      to: parts.indexOf(to),
      entry: isDown ? point(middle + air, 0) : point(0, middle + air),
      isReturn: to.type !== 'junction' && leadsThroughJunction(to, from, arrows),
      play: to.type === 'junction' || isBusy(to) ? 0 : Math.max(4, middle - (isDown ? 24 : 14)),
    };
  });
  const hasTable = isDown && namespaces.length === 1 && (graph.shared?.length ?? 0) > 2;
  const least = Math.max(
    hasTable ? Math.min(longest, ABOVE_TABLE) : 0,
    ...namespaces.map((name) => measures.leastWidthOf(name, isDown)),
  );
  const options = {
    ...spacing,
    tallest: longest,
    align: isDown ? 0 : 0.5,
    frame: { ...FRAME, width: least, height: 0 },
  };
  const { places, routes, frames, width, height } = (isDown ? layOutDown : layOut)(nodes, edges, options);
  const areas = new Map<Part, Rect>();
  for (const [i, part] of parts.entries()) {
    const { x, y } = shifted(places[i] as Point, around.x, around.y);
    areas.set(part, rect(x, y, outerOf(part).width, outerOf(part).height));
    for (const [member, cell] of shelves.get(part)?.cells ?? []) areas.set(member, { ...cell, ...shifted(cell, x, y) });
  }
  return {
    width,
    height,
    areas,
    frames: new Map(namespaces.map((name, i) => [name, frames[i] as Rect])),
    routes: new Map(arrows.map((arrow, i) => [arrow, routes[i] ?? []])),
  };
}

/** A line into a junction has no arrowhead, so it must never be the one that runs back. */
const leadsThroughJunction = (start: Part, end: Part, arrows: readonly Arrow[]): boolean =>
  arrows.some(
    ({ from, to }) =>
      from === start && to.type === 'junction' && arrows.some((next) => next.from === to && next.to === end),
  );

/** The cards of a row are made equally high, and those of a column equally wide, which takes a second pass. */
export function evenlyLaidOut(graph: Graph, plan: Plan, measures: Measures): Layout {
  const first = laidOut(graph, plan, measures);
  const { areas } = first;
  const cards = graph.parts.flatMap((part) => (part.type === 'workload' && areas.get(part)) || []);
  const sizeOf = (part: Part): CardSize => {
    const size = measures.sizeOf(part, plan.isDown);
    const area = areas.get(part) as Rect;
    if (!cards.includes(area)) return size;
    const side = plan.isDown ? 'height' : 'width';
    const inLine = cards.filter((one) =>
      plan.isDown ? one.y === area.y : Math.abs(centre(one).x - centre(area).x) < 2,
    );
    const most = size[side] + (plan.isDown ? 1 : 4) * MOST_GROWN;
    return { ...size, [side]: Math.max(...inLine.map((one) => (one[side] <= most ? one[side] : 0))) };
  };
  const grows = (part: Part): boolean => {
    const { width, height } = measures.sizeOf(part, plan.isDown);
    const grown = sizeOf(part);
    return grown.width > width || grown.height > height;
  };
  if (!graph.parts.some(grows)) return first;
  return laidOut(graph, plan, { ...measures, sizeOf });
}
