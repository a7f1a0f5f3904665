/** Lays a graph out in several ways, and keeps the one that reads best at the width at which it will be shown. */

import { INK, mix, OUTLINE, SOFT } from '../../kit/colours.ts';
import { ground } from '../../kit/drawing/boxes.ts';
import { group, type Item, text } from '../../kit/drawing/row.ts';
import { centre, type Point, pathOf, point, type Rect, rect, type Size } from '../../kit/geometry.ts';
import type { Box, Wire } from '../../kit/scene.ts';
import type { Fragment } from '../apps-view/figure.ts';
import { pack } from '../apps-view/pack.ts';
import { connected } from '../layers/connected.ts';
import { coloured, crossingsAt, crossingsOf, withDashesInStep } from '../layers/crossings.ts';
import { layOut, layOutDown } from '../layers/index.ts';
import { LEAST_GATHERED } from '../layers/types.ts';
import { type Card, cardOf, NAME, PINK } from './cards.ts';
import { type Arrow, type Graph, membersOf, type Part } from './parts.ts';
import { shelfOf } from './shelf.ts';
import { WORDS } from './text.ts';

interface Plan {
  readonly isDown: boolean;
  /** Of a row, or of a column. */
  readonly longest: number;
  /** Each namespace begins where the one before it ends. */
  readonly isInSeries: boolean;
  /** Databases and queues come after all of the app's own programs. */
  readonly hasDataTier?: boolean;
}

/** Namespaces that call each other are laid out together, and the others beside them. */
export function arranged({ parts, arrows, shared: table }: Graph, width: number): Fragment {
  const firsts = new Map(parts.toReversed().map((part) => [part.namespace, part]));
  const shared = parts.flatMap((part) => (part.namespace ? [[firsts.get(part.namespace) ?? part, part] as const] : []));
  const sets = connected(parts, [...shared, ...arrows.map(({ from, to }) => [from, to] as const)]);
  const figures = sets
    .sort((one, other) => other.length - one.length)
    .map((own) =>
      best(
        {
          parts: own,
          arrows: arrows.filter(({ from }) => own.includes(from)),
          shared: sets.length === 1 ? table : [],
        },
        width,
      ),
    );
  return pack(figures, Math.max(width, ...figures.map((one) => one.width)), 20, 20);
}

const isData = ({ role }: Part): boolean => role === 'store' || role === 'queue';

/** Readers expect the data at the far end, which is worth a few crossings. */
const FOR_DATA_TIER = 1;

/** Beyond so many parts, only one plan is tried. */
const MOST_TRIED = 80;

function best(graph: Graph, width: number): Fragment {
  const series = namespacesOf(graph).length > 1 ? [true, false] : [false];
  const plans: Plan[] = series.flatMap((isInSeries) => [
    ...[0.8, 0.92, 1.05, 1.2, 1.4, 1.7].map((share) => ({ isDown: true, longest: share * width, isInSeries })),
    ...[0.6, 0.9, 1.3].map((share) => ({ isDown: false, longest: share * width, isInSeries })),
  ]);
  if (graph.parts.filter(isData).length > 1) plans.push(...plans.map((plan) => ({ ...plan, hasDataTier: true })));
  const square = { isDown: true, longest: 200 * Math.sqrt(graph.parts.length), isInSeries: true };
  if (graph.parts.length > MOST_TRIED) return laidOut(graph, square);
  const tried = plans.map((plan) => laidOut(graph, plan));
  // The short side of a card has room for few arrowheads, and a shelf would be one long column.
  const crowded =
    graph.parts.filter(
      (part) =>
        part.type !== 'junction' && graph.arrows.filter(({ to }) => to === part).length > (part.members ? 0 : 3),
    ).length * 2;
  // Cards differ in height, so side by side they line up only along a chain.
  const forSideways = crowded + (graph.arrows.length >= graph.parts.length ? 2 : 0);
  const costs = tried.map(
    (figure, i) =>
      costOf(figure, width) + (plans[i]?.isDown ? 0 : forSideways) - (plans[i]?.hasDataTier ? FOR_DATA_TIER : 0),
  );
  const cheapest = costs.indexOf(Math.min(...costs));
  return evenedOut(graph, plans[cheapest] as Plan, tried[cheapest] as Fragment);
}

/** Smaller type costs most, then height, crossings, corners and long lines. */
function costOf({ width, height, wires }: Fragment, room: number): number {
  const shrunk = Math.max(1, width / room);
  const length = wires.reduce((sum, { points }) => sum + pathOf(points).length, 0);
  const corners = new Set(wires.flatMap(({ points }) => points.slice(1, -1).map(({ x, y }) => `${x} ${y}`)));
  return 16 * (shrunk - 1) ** 1.3 + (5 * height) / room + 0.4 * crossingsOf(wires) + 0.1 * corners.size + length / 1500;
}

/** Callers come before those that they call, as far as that is possible. */
function namespacesOf({ parts, arrows }: Graph): string[] {
  const left = [...new Set(parts.flatMap(({ namespace }) => namespace ?? []))];
  const callersOf = (name: string): number =>
    arrows
      .filter(({ to, from }) => to.namespace === name && from.namespace !== name)
      .reduce((sum, { from }) => sum + (from.type === 'users' ? -0.5 : +left.includes(from.namespace ?? '')), 0);
  return [...left].map(() => left.sort((one, other) => callersOf(one) - callersOf(other)).shift() as string);
}

const [APP, DATA, REST, STAGES] = [0, 1, 2, 3];
/** So many parts without arrows fill gaps in the app. More get rows of their own, and so does a store. */
const MOST_AMONG = 2;

/** Users come first, then what is joined to them, the rest of the app with its hubs, and what is outside. */
function stagesOf(
  { parts, arrows }: Graph,
  namespaces: readonly string[],
  { isInSeries, hasDataTier }: Plan,
): number[] {
  // A hub that is one of the app's own programs keeps its place among them.
  const hubs = new Set(
    arrows.flatMap(({ type, from, to }) => (type === 'bundle' && (from.role ?? to.role) ? [from, to] : [])),
  );
  for (const hub of hubs)
    for (const { from, to } of arrows)
      if (hub.role === 'telemetry' && [from, to].includes(hub))
        for (const other of [from, to]) if (other.role === 'telemetry') hubs.add(other);
  const sets = connected(
    parts,
    arrows.map(({ from, to }) => [from, to] as const),
  );
  const main =
    sets.find((set) =>
      ['users', 'workload'].every((wanted) => set.flatMap(membersOf).some(({ type }) => type === wanted)),
    ) ?? parts;
  const rest = parts.filter(
    (part) =>
      !main.includes(part) && !hubs.has(part) && !arrows.some(({ to, type }) => to === part && type === 'entrance'),
  );
  const isEnd = (part: Part): boolean =>
    (part.type === 'absent' || part.type === 'custom' || part.role === 'tool') &&
    !arrows.some(({ from }) => from === part);
  const servesData = (part: Part): boolean => {
    const own = arrows.filter(({ from, to }) => from === part || to === part);
    return own.length > 0 && own.every(({ from }) => isData(from));
  };
  return parts.map((part) => {
    if (part.namespace === undefined)
      return part.type === 'users' || part.type === 'entrance' ? -1 : STAGES * namespaces.length;
    const isApart = rest.includes(part) && (rest.length > MOST_AMONG || part.role === 'store');
    // A shelf for one workload is not worth a row of its own.
    const own =
      part.members?.length === 1
        ? hasDataTier
          ? DATA
          : APP
        : hubs.has(part) || isApart || (part.members && part.type !== 'group')
          ? REST
          : hasDataTier && (isData(part) || isEnd(part) || servesData(part))
            ? DATA
            : APP;
    return own + (isInSeries ? STAGES * namespaces.indexOf(part.namespace) : 0);
  });
}

const frameTitle = (name: string): Item =>
  group(
    [text(WORDS.namespace, { size: NAME, colour: SOFT }), text(name, { size: NAME, colour: INK, isBold: true })],
    5,
  );

/** A frame above a table is so wide, because a narrow table would be long. */
const ABOVE_TABLE = 680;

/** What each arrowhead needs of a card's edge. */
const HEAD_ROOM = 18;

/** Up to so many cards have this much more room on both sides, where lines pass. */
const [MOST_AIRY, AIR] = [9, 6];

const MOST_DOORS = 3;

const [FRAME_PAD, FRAME_HEAD] = [16, 40];

/** A card grows at most this much to be as high as the others of its row. */
const MOST_GROWN = 24;

/** The cards of a row are made equally high, and those of a column equally wide, which takes a second pass. */
function evenedOut(graph: Graph, plan: Plan, first: Fragment): Fragment {
  const cards = first.boxes.filter(({ id }) => graph.parts.some((part) => part.id === id && !part.members));
  const framed = cards.filter(({ id }) => graph.parts.some((part) => part.id === id && part.type === 'workload'));
  const isChain = new Set(cards.map(({ y }) => y)).size === cards.length;
  const sizeOf = (box: Box): Size => {
    const inLine = (side: 'x' | 'y'): Box[] =>
      cards.filter((one) => Math.abs(centre(one)[side] - centre(box)[side]) < 2);
    const row = plan.isDown ? cards.filter(({ y }) => y === box.y) : inLine('x').length === 1 ? inLine('y') : [];
    const column = plan.isDown ? (isChain && framed.includes(box) ? framed : []) : inLine('x');
    return {
      width: Math.max(0, ...column.map(({ width }) => width)),
      height: Math.max(0, ...row.map(({ height }) => (height <= box.height + MOST_GROWN ? height : 0))),
    };
  };
  return laidOut(graph, plan, new Map(cards.map((box) => [box.id, sizeOf(box)])));
}

function laidOut(graph: Graph, plan: Plan, sizes?: ReadonlyMap<string, Size>): Fragment {
  const { parts, arrows } = graph;
  const { isDown, longest } = plan;
  const namespaces = namespacesOf(graph);
  const stages = stagesOf(graph, namespaces, plan);
  const shelves = parts.map((part) => part.members && shelfOf(part, isDown ? longest : 0));
  const cards = parts.map((part, i) => shelves[i] ?? cardOf(part, sizes?.get(part.id)));
  const across = ({ width, height }: Card): number => (isDown ? width : height);
  const doors = arrows.flatMap(({ from, to, type }) => (type === 'entrance' && from.namespace === undefined ? to : []));
  // A few ways in keep their places in the first row.
  const isDoor = (part?: Part): boolean =>
    doors.length <= MOST_DOORS && doors.includes(part as Part) && arrows.filter(({ to }) => to === part).length === 1;
  const isSmall = parts.flatMap(membersOf).length <= MOST_AIRY;
  const air = isSmall ? AIR : 0;
  const inset = isDown ? point(air, 0) : point(0, air);
  const nodes = cards.map((card, i) => {
    const frame = namespaces.indexOf(parts[i]?.namespace ?? '');
    return {
      width: card.width + 2 * inset.x,
      height: card.height + 2 * inset.y,
      exit: across(card) / 2 + air,
      stage: stages[i],
      isLast: parts[i]?.members?.length === 1,
      isFirst: isDoor(parts[i]),
      ...(frame >= 0 && { frame }),
    };
  });
  const isBusy = (part: Part): boolean => {
    const own = arrows.filter(({ to }) => to === part);
    const isCrowded = own.length * HEAD_ROOM > across(cards[parts.indexOf(part)] as Card);
    return (own.length >= LEAST_GATHERED || isCrowded) && own.every(({ type }) => type === own[0]?.type);
  };
  const edges = arrows.map(({ from, to }) => {
    const half = across(cards[parts.indexOf(to)] as Card) / 2;
    const entry = isDown ? point(half + air, 0) : point(0, half + air);
    return {
      from: parts.indexOf(from),
      to: parts.indexOf(to),
      entry,
      isReturn: to.type !== 'junction' && leadsThroughJunction(to, from, arrows),
      play: to.type === 'junction' || isBusy(to) ? 0 : Math.max(4, half - (isDown ? 24 : 14)),
    };
  });
  const titles = namespaces.map(frameTitle);
  const hasTable = isDown && namespaces.length === 1 && (graph.shared?.length ?? 0) > 2;
  const least = {
    width: Math.max(hasTable ? Math.min(longest, ABOVE_TABLE) : 0, ...titles.map(({ width }) => width)) + 2 * FRAME_PAD,
    height: 0,
  };
  const frame = { ...least, left: FRAME_PAD, right: FRAME_PAD, top: FRAME_HEAD, bottom: FRAME_PAD };
  const options = {
    tallest: longest,
    align: isDown ? 0 : 0.5,
    track: 16,
    margin: isSmall ? 22 : 16,
    frame,
    runsBack: true,
  };
  const { places: cells, routes, frames, ...size } = (isDown ? layOutDown : layOut)(nodes, edges, options);
  const places = cells.map(({ x, y }) => point(x + inset.x, y + inset.y));
  const plain = arrows.map((arrow, i) => wireOf(arrow, routes[i] ?? [])).map(withDashesInStep);
  const wires = coloured(plain, SOFT);
  const boxes = parts.flatMap((whole, i) => {
    const { x, y } = places[i] as Point;
    return (shelves[i]?.cards ?? [{ part: whole, card: cards[i] as Card, at: point(0, 0) }]).map(
      ({ part, card, at }): Box => ({
        id: part.id,
        layer: 'card',
        x: x + at.x,
        y: y + at.y,
        ...card,
        label: labelOf(part, arrows),
      }),
    );
  });
  const around = frames.flatMap((area, i) => frameBoxes(namespaces[i] ?? '', area, titles[i] as Item, wires));
  const below = shelves.flatMap((shelf, i): Box[] => {
    const [{ id }, { x, y }] = [parts[i] as Part, places[i] as Point];
    return shelf ? [{ id, layer: 'frame', ...rect(x, y, shelf.width, shelf.height), marks: shelf.marks }] : [];
  });
  return { ...size, boxes: [...around, ...below, ...boxes], wires };
}

/** A line into a junction has no arrowhead, so it must never be the one that runs back. */
const leadsThroughJunction = (start: Part, end: Part, arrows: readonly Arrow[]): boolean =>
  arrows.some(
    ({ from, to }) =>
      from === start && to.type === 'junction' && arrows.some((next) => next.from === to && next.to === end),
  );

function labelOf(part: Part, arrows: readonly Arrow[]): string {
  const callees = [...arrows, ...(part.stores ?? [])]
    .filter(({ from, type }) => membersOf(from).some(({ id }) => id === part.id) && type !== 'guess')
    .flatMap(({ to }) => membersOf(to).map(({ name }) => name));
  const words = [part.name, part.kind, ...part.rows.map(({ name }) => name)].filter(Boolean).join(', ');
  return callees.length === 0 ? words : WORDS.leadsTo(words, callees.join(', '));
}

const wireOf = ({ from, to, type, doubt }: Arrow, points: readonly Point[]): Wire => ({
  ...{ id: `${type}/${from.id}>${to.id}`, from: from.id, to: to.id, points },
  end: to.type === 'junction' ? undefined : 'arrow',
  colour: type === 'entrance' ? PINK : SOFT,
  width: type === 'bundle' ? 4 : type === 'entrance' || from.members || to.members ? 2.5 : 1.75,
  isDashed: type === 'guess' || doubt !== undefined,
});

/** The title takes the first place along the top that no line crosses, and otherwise covers the lines. */
function frameBoxes(name: string, area: Rect, title: Item, wires: readonly Wire[]): Box[] {
  const fill = mix(INK, 3);
  const y = area.y + 9;
  const crossed = crossingsAt(wires, y, y + 22);
  const isFree = (x: number): boolean =>
    x + title.width < area.x + area.width && !crossed.some((at) => at > x - 8 && at < x + title.width + 8);
  const starts = [area.x + FRAME_PAD, ...crossed.filter((at) => at > area.x).map((at) => at + 14)];
  const x = starts.sort((a, b) => a - b).find(isFree) ?? area.x + FRAME_PAD;
  const room = rect(x, y, title.width, 22);
  const outline = ground(area, 16, { fill, stroke: OUTLINE, strokeWidth: 1.5 });
  return [
    { id: `Namespace//${name}`, layer: 'frame', ...area, marks: [outline] },
    { id: `title/${name}`, layer: 'item', ...room, marks: [ground(room, 4, { fill }), ...title.draw(0, 11)] },
  ];
}
