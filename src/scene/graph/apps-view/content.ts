/** The cards of one namespace, or of several that call each other, and the lines between them. */

import { gatewayServedBy } from '../../../model/api/gateway.ts';
import { roleOf } from '../../../model/apps/app-roles.ts';
import { isOperated } from '../../../model/apps/operated.ts';
import { splitKey } from '../../../model/keys.ts';
import type { App } from '../../kit/apps.ts';
import { WIRE } from '../../kit/colours.ts';
import { isUnattended } from '../../kit/custom-resources.ts';
import { bottom, centre, point, type Rect, type Size } from '../../kit/geometry.ts';
import { isScraped } from '../../kit/operated.ts';
import type { Box, Wire } from '../../kit/scene.ts';
import { connected } from '../layers/connected.ts';
import { coloured, withDashesInStep } from '../layers/crossings.ts';
import { layOut, layOutDown } from '../layers/index.ts';
import { type LayerEdge, type LayerNode, type LayerOptions, LEAST_GATHERED } from '../layers/types.ts';
import { attachmentWire } from './attachments.ts';
import { bundleCard, bundleWire } from './bundles.ts';
import { type CallGraph, callWire, FROM_API_SERVER, isBroken, linksOf } from './calls.ts';
import { type CardSize, nameCard, plainCard, portWidthOf, routingCard } from './cards.ts';
import { cardWithStrips, cardWithTabs, type Look, PASSAGE, SHOWS } from './closed-card.ts';
import type { AppsContext } from './context.ts';
import { docked } from './docked.ts';
import { type Fragment, moved, withOwnIds } from './figure.ts';
import { BELOW_FRAME, FRAME_HEAD, FRAME_PAD, HEADROOM, LEAST_FRAME } from './frame.ts';
import { neededBy } from './notes.ts';
import { type OpenSize, openCard } from './open-card.ts';
import { operatedCard } from './operated-card.ts';
import { withOutsideHosts } from './outside.ts';
import { pack } from './pack.ts';
import { ANCHOR } from './ports.ts';
import { isUnframed, remoteCard } from './remote.ts';
import { WEIGHT_ROOM, weightBoxes, weightOf, withFlow } from './split.ts';
import { stackCard, stackToggle } from './stacks.ts';
import { WORDS } from './text.ts';
import { trayIdOf, trayOf } from './twins.ts';
import { namespaceOf, type Unit } from './units.ts';
import { usersWire, waysAmong } from './users.ts';

/** How much the cards say. */
export interface Detail {
  readonly closed: CardSize;
  readonly open: OpenSize;
  /** Workloads are open unless the reader has closed them. */
  readonly opensAll: boolean;
  /** Calls run from top to bottom, between compact cards. These have the given names. */
  readonly compact?: ReadonlyMap<App, string>;
  /** How much a closed card says. */
  readonly shows: Look['shows'];
  /** The most that a row may take within one of several frames. */
  readonly frameWidth?: number;
  /** Of the lines between compact cards. */
  readonly spacing?: Pick<LayerOptions, 'track' | 'margin'>;
}

export const TIGHT = { track: 6, margin: 10 };

/** One attempt to draw the frames. */
export interface Drawing {
  readonly context: AppsContext;
  readonly graph: CallGraph;
  readonly detail: Detail;
  readonly scale: number;
  /** Inside a frame. */
  readonly room: Size;
  /** The most that a column may take, or a row of compact cards. */
  readonly longest: number;
  /** The width that compact cards may spread over. */
  readonly spreadsTo?: number;
  /** The ids of the boxes so far. */
  readonly taken: Set<string>;
}

/** What stands in the frame of a namespace that calls no other: groups of units that call each other. */
export function contentOf(drawing: Drawing, own: readonly Unit[]): Fragment {
  const { context, graph, detail, room } = drawing;
  const links = linksOf(graph).map(({ from, to }) => [from, to] as const);
  const groups = connected(own, links).sort(
    (one, other) =>
      Number(other.some(isEntrance(context))) - Number(one.some(isEntrance(context))) || other.length - one.length,
  );
  // Cards that stand alone line up, whatever their ports.
  const alone = groups.flatMap((units) => (units.length === 1 ? units : []));
  if (detail.compact) return compactContent(drawing, groups, alone);
  const cell =
    detail.closed.card + Math.max(0, ...alone.map((unit) => (unit.app ? portWidthOf(unit, detail.closed) : 0)));
  const blocks = groups.map((units) => {
    const block = units.length === 1 ? figureOf(drawing, units[0] as Unit) : layered(drawing, units);
    return block.width < cell ? { ...moved(block, cell - block.width, 0), width: cell } : block;
  });
  return pack(blocks, room.width, 22, 20);
}

const isData = ({ app }: Unit): boolean => app !== undefined && /store|queue/.test(roleOf(app.object) ?? '');

/** A custom resource that nothing acts on. The card of an operator's server says more. */
const isInert = ({ state }: AppsContext, { object, remote }: Unit): boolean =>
  !remote && !isOperated(object) && isUnattended(state, object);

/** Workloads without lines stand on a tray, beside the others or below them, and are equally wide so that they line up. */
function compactContent(drawing: Drawing, groups: readonly (readonly Unit[])[], alone: readonly Unit[]): Fragment {
  const { context, room } = drawing;
  const all = groups.flat();
  const entered = waysAmong(context, all).map(({ unit }) => unit);
  const loose = alone
    .filter((unit) => (unit.app || isInert(context, unit)) && !isEntrance(context)(unit) && !entered.includes(unit))
    .sort((a, b) => +isData(a) - +isData(b));
  // A workload that has its namespace to itself needs no explanation.
  if (all.length === 1) return figureOf(drawing, all[0] as Unit);
  const trays = traysOf(drawing, loose);
  // Lines that cross the frame need lanes past everything in it.
  if (entered.length > 0 || all.some(isUnframed))
    return layered(
      drawing,
      all.filter((unit) => !loose.includes(unit)),
      [],
      trays.map((tray) => tray(TRAY_SHARE * drawing.longest)),
    );
  const blocks = groups
    .filter(([first]) => !loose.includes(first as Unit))
    .map((units) => (units.length === 1 ? figureOf(drawing, units[0] as Unit) : layered(drawing, units)));
  const packed = (...more: Fragment[]): Fragment => pack([...blocks, ...more], room.width, BETWEEN, BETWEEN);
  for (const tray of trays) {
    const [below, beside] = [tray(room.width), tray(room.width - (blocks[0]?.width ?? 0) - BETWEEN)];
    blocks.push(packed(beside).height < packed(below).height ? beside : below);
  }
  return packed();
}

/** Each tray can be drawn for any width. */
function traysOf(drawing: Drawing, loose: readonly Unit[]): ((width: number) => Fragment)[] {
  const titleOf = ({ app, object }: Unit): string =>
    app === undefined
      ? 'inert'
      : ({ Job: 'once', CronJob: 'scheduled' }[object.kind] ??
        (isScraped(drawing.context.store, object) ? 'scraped' : 'noCallers'));
  return (['scraped', 'noCallers', 'scheduled', 'once', 'inert'] as const).flatMap((title) => {
    const own = loose.filter((unit) => titleOf(unit) === title);
    if (own[0] === undefined) return [];
    const widths = own.map((unit) => figureOf({ ...drawing, taken: new Set() }, unit).width);
    const cell = Math.min(WIDEST_CELL, Math.max(...widths));
    const cards = own.map((unit) => (unit.app ? figureOf(drawing, unit, cell) : nameCard(drawing.context, unit)));
    const id = `${title}/${namespaceOf(own[0])}`;
    return (width: number) => trayOf(id, WORDS.large[title], cards, width);
  });
}

const BETWEEN = 20;
const WIDEST_CELL = 220;
/** Of the frame's width. Lines pass beside it. */
const TRAY_SHARE = 0.9;

const isJob = ({ object }: Unit): boolean => object.kind.endsWith('Job');

function figureOf(drawing: Drawing, unit: Unit, leastWidth?: number): Fragment {
  const { context, graph, detail, taken } = drawing;
  const stack = graph.stacks.find(({ members }) => members[0] === unit);
  if (stack?.isOpen === false) return withOwnIds(stackCard(context, graph, stack, detail.compact), taken, unit.id);
  const figure = unstacked(drawing, unit, leastWidth);
  if (stack === undefined) return figure;
  // A tray has room for the button in its heading, and a card has it beside itself.
  const width = figure.width + (unit.app ? 0 : 24);
  return { ...figure, width, boxes: [...figure.boxes, stackToggle(stack, width - 24, 2)] };
}

function unstacked(drawing: Drawing, unit: Unit, leastWidth?: number): Fragment {
  const twins = drawing.graph.twins.find(([first]) => first === unit);
  // All but the widest few are equally wide, so that they line up.
  const widths = (twins ?? []).map((one) => cardOf({ ...drawing, taken: new Set() }, one).width).sort((a, b) => a - b);
  const cell = Math.min(WIDEST_CELL, widths[Math.floor(0.7 * widths.length)] ?? 0);
  const cards = twins?.toSorted((a, b) => +isJob(a) - +isJob(b)).map((one) => cardOf(drawing, one, cell));
  return cards
    ? trayOf(trayIdOf(unit), WORDS.large.twins(cards.length), cards, TRAY_SHARE * drawing.room.width)
    : cardOf(drawing, unit, leastWidth);
}

/** The attempts to fit one scene share a graph, and most of their cards. */
const CARDS = new WeakMap<CallGraph, Map<string, Fragment>>();

function cardOf({ context, graph, detail, scale, taken, room }: Drawing, unit: Unit, leastWidth?: number): Fragment {
  const look = { shows: detail.shows, scale };
  const { app } = unit;
  const bundle = graph.bundles.find(({ list }) => list === unit);
  if (bundle !== undefined) return bundleCard(bundle, room.width);
  if (unit.remote) return remoteCard(unit, unit.remote);
  if (isOperated(unit.object) && isUnattended(context.state, unit.object)) return operatedCard(context, unit);
  if (app && detail.compact && !isOpen(context, unit, detail)) {
    const known = CARDS.get(graph) ?? new Map<string, Fragment>();
    // Only details depend on the scale.
    const key = [unit.id, look.shows, look.shows >= SHOWS.kind && scale, leastWidth].join();
    const card = known.get(key) ?? cardWithStrips(context, unit, app, graph, detail.compact, look, leastWidth);
    CARDS.set(graph, known.set(key, card));
    return withOwnIds(card, taken, unit.id);
  }
  const figure =
    app === undefined
      ? (routingCard(context, unit, graph, detail.closed) ?? plainCard(context, unit, graph, detail.closed))
      : isOpen(context, unit, detail)
        ? openCard(context, unit, app, graph, detail.open)
        : cardWithTabs(context, unit, app, graph, detail.closed, look);
  return withOwnIds(detail.compact ? figure : withOutsideHosts(context, unit, figure), taken, unit.id);
}

const isEntrance =
  ({ wayIn }: AppsContext) =>
  ({ id, ports }: Unit): boolean =>
    id === wayIn || ports.some((port) => port.id === wayIn);

/** A card opens by itself to show a selected object that it holds. */
function isOpen({ state, focus, selected = '', apps }: AppsContext, unit: Unit, { opensAll }: Detail): boolean {
  const choice = focus.choices?.[`open/${unit.app?.key}`];
  if (choice !== undefined) return choice === 'yes';
  const isOwned =
    ['ReplicaSet', 'Job'].includes(splitKey(selected).kind) && selected !== unit.id && apps.of(selected) === unit.app;
  // A Gateway's card stands for its proxy.
  return (
    (opensAll && !gatewayServedBy(unit.object)) ||
    isOwned ||
    (neededBy(unit).has(selected) && state.object(selected) !== undefined)
  );
}

const FRAME = { left: FRAME_PAD, right: FRAME_PAD, top: FRAME_HEAD, bottom: FRAME_PAD, width: LEAST_FRAME, height: 0 };

const exitBelow = (card: Rect, { height }: Size): number => (height > bottom(card) ? card.x + PASSAGE : centre(card).x);

/** So many databases and queues stand together in the last row. More stay near their callers. */
const MOST_IN_TIER = 4;

/** The point above all cards at which the lines from the users part. */
const FORK: LayerNode = { width: 2, height: 0, exit: 1, stage: -1 };

/** Only the frames of the first row need room for the users' line. */
const COMPACT_FRAME = { ...FRAME, top: 32, bottom: 10, firstExtra: FRAME_HEAD + HEADROOM - 32 };

/** Units in columns, or compact ones in rows. With `namespaces`, each of those gets room for a frame around its units. */
export function layered(
  drawing: Drawing,
  units: readonly Unit[],
  namespaces: readonly string[] = [],
  trays: readonly Fragment[] = [],
): Fragment & { readonly frames: readonly Rect[] } {
  const { graph, longest } = drawing;
  const [twin] = graph.twins.find((all) => all.some(({ id }) => id === drawing.context.selected)) ?? [];
  const context = twin ? { ...drawing.context, selected: twin.id } : drawing.context;
  const isDown = drawing.detail.compact !== undefined;
  const indexes = new Map(units.map((unit, i) => [unit, i]));
  const isOwn = ({ from }: { readonly from: Unit }): boolean => indexes.has(from);
  const [calls, attachments, bundles] = [
    graph.single.filter(isOwn),
    graph.attachments.filter(isOwn),
    graph.bundles.filter(isOwn),
  ];
  const weights = calls.map((call) => (isDown ? undefined : weightOf(call, calls)));
  const figures = units.map((unit) => {
    const figure = figureOf(drawing, unit);
    if (isUnframed(unit) && namespaces.length === 0)
      return { ...moved(figure, 0, BELOW_FRAME), height: figure.height + BELOW_FRAME };
    const isWeighted = calls.some(({ to }, i) => to === unit && weights[i] !== undefined);
    return isWeighted ? { ...moved(figure, WEIGHT_ROOM, 0), width: figure.width + WEIGHT_ROOM } : figure;
  });
  const boxOf = (unit: Unit, id: string): Box =>
    figures[indexes.get(unit) ?? 0]?.boxes.find((box) => box.id === id) as Box;
  const lines = [...calls, ...attachments, ...bundles];
  const doors = units.filter(
    (unit) =>
      !unit.app && !unit.remote && calls.some(({ from }) => from === unit) && !lines.some(({ to }) => to === unit),
  );
  const stores = units.filter((unit) => isDown && !isUnframed(unit) && (unit.remote || isData(unit)));
  const isBusy = (id: string): boolean =>
    [true, false].some(
      (isGuess) => calls.filter(({ port, guess }) => port.id === id && !guess !== isGuess).length >= LEAST_GATHERED,
    );
  const ways = waysAmong(context, units);
  const nodes = units.map(
    (unit, i): LayerNode => ({
      ...(figures[i] as Fragment),
      exit: isDown
        ? exitBelow(boxOf(unit, trayIdOf(unit)) ?? boxOf(unit, unit.id), figures[i] as Fragment)
        : boxOf(unit, unit.id).y + ANCHOR + 6,
      isFirst:
        (ways.length === 0 && isEntrance(context)(unit)) ||
        (isDown && doors.length * drawing.detail.closed.card < longest && doors.includes(unit)),
      isLast: namespaces.length === 0 && stores.length <= MOST_IN_TIER && stores.includes(unit),
      ...(isUnframed(unit) ? { stage: 1 } : namespaces.length > 0 && { frame: namespaces.indexOf(namespaceOf(unit)) }),
    }),
  );
  nodes.push(...trays.map((tray) => ({ ...tray, exit: tray.width / 2, isLast: true })));
  const edges = lines.map((edge): LayerEdge => {
    const { from, to } = edge;
    // The line of an owner or a bundle ends at the first port, because the ports stand in front of the card.
    const end = 'port' in edge ? edge.port : (('list' in edge || edge.owns) && to.ports[0]) || to;
    const box = boxOf(to, end.id);
    const way = isDown
      ? {
          entry: point(centre(box).x, box.y),
          play: box.width < 16 || isBusy(end.id) ? 0 : Math.max(2, box.width / 2 - 16),
        }
      : { entry: point(box.x, box.y + ANCHOR) };
    return { from: indexes.get(from) ?? 0, to: indexes.get(to) ?? 0, ...way };
  });
  for (const { unit, id } of ways) {
    const box = boxOf(unit, id);
    const play = Math.max(2, box.width / 2 - 16);
    edges.push({ from: nodes.length, to: indexes.get(unit) ?? 0, entry: point(centre(box).x, box.y), play });
  }
  if (ways.length > 0) nodes.push(FORK);
  const { places, routes, ...whole } = isDown
    ? layOutDown(nodes, edges, {
        tallest: longest,
        tallestInFrame: drawing.detail.frameWidth,
        // Cards move apart only if nothing else needs the room beside them.
        spreadsTo: trays.length > 0 || units.length === graph.units.length ? drawing.spreadsTo : undefined,
        align: 0,
        ...(drawing.detail.spacing ?? TIGHT),
        frame: COMPACT_FRAME,
        runsBack: true,
      })
    : layOut(nodes, edges, { tallest: longest, align: 1, track: 8, margin: 14, frame: FRAME });
  const placed = [...figures, ...trays].map((figure, i) => moved(figure, places[i]?.x ?? 0, places[i]?.y ?? 0));
  const routeAt = (i: number) => routes[i] ?? [];
  const ofCalls = calls.map((call, i) => withFlow(context, call, callWire(context, call, routeAt(i), isDown)));
  const labels = calls.flatMap((call, i) => {
    const [weight, wire] = [weights[i], ofCalls[i]];
    return weight === undefined || wire === undefined ? [] : weightBoxes(context, call, weight, wire);
  });
  const wires = [
    ...(context.focus.guided
      ? ofCalls
      : coloured(ofCalls, WIRE, [
          ...bundles.flatMap(({ hue }) => hue ?? []),
          ...calls.flatMap(({ ofApiServer }) => (ofApiServer ? FROM_API_SERVER : [])),
        ])),
    ...attachments.map((one, i) => attachmentWire(context, one, routeAt(calls.length + i))),
    ...bundles.map((one, i) =>
      bundleWire(context, one, routeAt(calls.length + attachments.length + i), one.calls.some(isBroken)),
    ),
  ];
  const boxesOf = (unit: Unit): readonly Box[] => placed[indexes.get(unit) ?? 0]?.boxes ?? [];
  const joined = lines.map(({ from, to }, i) =>
    isDown ? docked(wires[i] as Wire, boxesOf(from), boxesOf(to)) : (wires[i] as Wire),
  );
  return {
    ...whole,
    boxes: [...placed.flatMap(({ boxes }) => boxes), ...labels],
    // Calls share their trunks, so those that stand out lie on top.
    wires: [
      ...joined.map(withDashesInStep).sort((one, other) => one.width - other.width),
      ...placed.flatMap((one) => one.wires),
      ...ways.map(({ id }, i) => usersWire(context, id, routeAt(lines.length + i))),
    ],
  };
}
