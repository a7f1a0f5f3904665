/** Chooses the size of the cards that suits the room, and puts the frames side by side. */

import { type Point, point, type Rect, type Size } from '../../kit/geometry.ts';
import { shortNamesOf } from '../../kit/prefix.ts';
import type { Wire } from '../../kit/scene.ts';
import { placed } from '../../kit/sheet/marks.ts';
import { connected } from '../layers/connected.ts';
import { crossingsAt } from '../layers/crossings.ts';
import { type Attempt, type Attempter, made } from './attempts.ts';
import { type CallGraph, callGraph, linksOf } from './calls.ts';
import { CARD_SIZES, type CardSize, USUAL_CARD } from './cards.ts';
import { SHOWS } from './closed-card.ts';
import { contentOf, type Detail, layered, TIGHT } from './content.ts';
import type { AppsContext } from './context.ts';
import { type Fragment, moved } from './figure.ts';
import { FRAME_HEAD, FRAME_PAD, framed, HEADROOM } from './frame.ts';
import type { OpenNamespace } from './namespaces.ts';
import { type OpenSize, SIDE_TRAY } from './open-card.ts';
import { pack } from './pack.ts';
import { namespaceOf } from './units.ts';

export const PHONE = 600;
const GAP = 8;
const NARROW_FRAME = 220;

/** Up to so many workloads are open by themselves. */
const MOST_OPEN = 3;
/** A rollout makes an open card taller, which must not close it. So its height is judged by this figure alone. */
const USUAL_OPEN_HEIGHT = 270;
const OPEN_WIDTHS = [
  { card: 372, port: 196 },
  { card: 340, port: 164 },
  { card: 310, port: 150 },
  { card: 270, port: 124 },
  { card: 216, port: 112 },
] as const;
/** The pods of a workload with a longer name, as charts make them, need a wider card. */
const LONG_NAME = 20;
const WIDEST_OPEN = { card: 540, port: 320 };
/** More workloads than this are not expected to fit, so only one layout is tried for them. */
const MOST_TRIED = 40;
/** A small app fills its frame. The steps are wide, so that a warning below a card seldom changes the scale. */
const SCALES = [1.6, 1.3];
const MOST_ENLARGED = 10;
const COMPACT_SCALES = [1.3, 1.13];
const FRAME_SHARES = [0.45, 0.33, 0.22];
const SIDE_BY_SIDE = [0.6, 0.42];
/** A larger app is read downwards, so having to pan it sideways at all counts this much more. */
const [SIDEWAYS, SIDEWAYS_ON_PHONE] = [1.3, 2];
const AIRY = { track: 10, margin: 24 };
const ROOMY = { track: 8, margin: 13 };
const MOST_ENLARGED_COMPACT = 20;

/** Namespaces that are laid out together, because they call each other. */
export interface Linked {
  readonly namespaces: readonly OpenNamespace[];
  readonly graph: CallGraph;
}

/** A phone has room for one frame's width. There a call to another namespace ends at a card that stands for its Service. */
export function linkedOf(context: AppsContext, namespaces: readonly OpenNamespace[], isPhone: boolean): Linked[] {
  if (isPhone) return namespaces.map((one) => ({ namespaces: [one], graph: callGraph(context, one.units) }));
  const graph = callGraph(
    context,
    namespaces.flatMap(({ units }) => units),
  );
  const named = new Map(namespaces.map((one) => [one.name, one]));
  const links = linksOf(graph).map(
    ({ from, to }) => [named.get(namespaceOf(from)), named.get(namespaceOf(to))] as const,
  );
  return connected(namespaces, links as [OpenNamespace, OpenNamespace][]).map((all) => ({ namespaces: all, graph }));
}

/** The frames with the most detail that fits. If none does, they have the one that needs the least panning. `isCramped` allows cards without port numbers. */
export function framesIn(
  context: AppsContext,
  linked: readonly Linked[],
  room: Size,
  isCramped: boolean,
  attempt: Attempter,
): Attempt {
  const widest = OPEN_WIDTHS.find(({ card, port }) => card + port + 2 * FRAME_PAD <= room.width) ?? OPEN_WIDTHS[4];
  const open = { ...widest, isTall: room.height >= 440 };
  return context.isLarge
    ? compactFrames(context, linked, room, open, isCramped, attempt)
    : made(smallFrames(context, linked, room, open));
}

export const fits = ({ width, height }: Size, room: Size): boolean => width <= room.width && height <= room.height;

function smallFrames(context: AppsContext, linked: readonly Linked[], room: Size, open: OpenSize): Fragment {
  const namespaces = linked.flatMap((one) => one.namespaces);
  const apps = namespaces.flatMap((one) => one.apps);
  const [count, { isTall }] = [apps.length, open];
  const forLongNames = apps.some(({ object }) => object.metadata.name.length > LONG_NAME) ? [WIDEST_OPEN] : [];
  const withSideTray = OPEN_WIDTHS.slice(0, 3)
    .filter(({ card, port }) => count === 1 && !isTall && card + port + SIDE_TRAY + 2 * FRAME_PAD <= room.width)
    .map((widths) => ({ ...widths, hasSideTray: true }));
  if (count <= MOST_OPEN)
    // The narrowest cards cut most names, so they are only for a phone.
    for (const widths of [
      ...withSideTray,
      ...forLongNames,
      ...(room.width < PHONE ? OPEN_WIDTHS : OPEN_WIDTHS.slice(0, -1)),
    ]) {
      const frames = framesOf(context, linked, room, {
        closed: USUAL_CARD,
        open: { ...widths, isTall },
        opensAll: true,
        shows: SHOWS.kind,
      });
      const cards = frames.boxes.filter(({ id }) =>
        namespaces.some(({ units }) => units.some((unit) => unit.app && unit.id === id)),
      );
      const rows = Math.max(
        1,
        ...cards.map((card) => cards.filter(({ x }) => Math.abs(x - card.x) < widths.card).length),
      );
      if (frames.width <= room.width && (rows === 1 || rows * USUAL_OPEN_HEIGHT <= room.height)) return frames;
    }
  const mayGrow = namespaces.length === 1 && count <= MOST_ENLARGED && !context.focus.guided;
  for (const scale of mayGrow ? SCALES : [])
    for (const shows of [SHOWS.all, SHOWS.kind]) {
      const frames = framesOf(context, linked, room, { closed: USUAL_CARD, open, opensAll: false, shows }, scale);
      if (fits(frames, room)) return frames;
    }
  const sizes = count > MOST_TRIED ? [USUAL_CARD] : CARD_SIZES;
  return fitting(sizes, room, (closed) =>
    framesOf(context, linked, room, { closed, open, opensAll: false, shows: SHOWS.kind }),
  );
}

/** The first attempt that fits, or else the one that needs the least panning. */
function fitting<Settings, Result extends Size>(
  attempts: readonly Settings[],
  room: Size,
  draw: (attempt: Settings) => Result,
  sideways = 1,
): Result {
  const overflow = ({ width, height }: Size): number =>
    (width > room.width ? sideways * (width / room.width) ** 2 : 1) * Math.max(1, height / room.height);
  let best: Result | undefined;
  for (const attempt of attempts) {
    const frames = draw(attempt);
    if (overflow(frames) === 1) return frames;
    if (best === undefined || overflow(frames) < 0.92 * overflow(best)) best = frames;
  }
  return best as Result;
}

/** Lines pass between the cards of a row, so the cards get only a share of the width. */
function compactFrames(
  context: AppsContext,
  linked: readonly Linked[],
  room: Size,
  open: OpenSize,
  isCramped: boolean,
  attempt: Attempter,
): Attempt {
  const compact = new Map(linked.flatMap(({ namespaces }) => namespaces.flatMap(({ apps }) => shortNamesOf(apps))));
  const stacked = [...new Set(linked.map(({ graph }) => graph))].flatMap(({ stacks }) => stacks);
  const cards = stacked.reduce(
    (sum, { members, isOpen }) => sum - (isOpen || !members[0]?.app ? 0 : members.length - 1),
    compact.size,
  );
  const tried = (detail: Detail, scale: number, share?: number): Attempt =>
    attempt([room, detail, scale, share], () => framesOf(context, linked, room, detail, scale, share));
  const roomy = {
    closed: CARD_SIZES[0] as CardSize,
    open,
    opensAll: false,
    compact,
    spacing: ROOMY,
    shows: SHOWS.ports,
  };
  const shows = isCramped ? SHOWS.least : SHOWS.ports;
  const tight = { ...roomy, closed: CARD_SIZES[2] as CardSize, spacing: TIGHT, shows };
  const mayGrow = cards <= MOST_ENLARGED_COMPACT && linked.every(({ namespaces }) => namespaces.length === 1);
  const scales = [...(mayGrow ? COMPACT_SCALES : []), 1];
  const [widest = 1, ...shares] = cards > MOST_TRIED ? [0.85] : [1, 0.88, 0.76, 0.6];
  const lowest = tried(tight, 1, widest);
  const isHopeless = room.width < PHONE || cards > MOST_TRIED || lowest.height > room.height;
  const detailed = [
    { shows: SHOWS.all, spacing: AIRY },
    { shows: SHOWS.all, spacing: ROOMY },
    { shows: SHOWS.kind, spacing: ROOMY },
  ];
  for (const change of isHopeless || isCramped || cards > MOST_ENLARGED ? [] : detailed)
    for (const scale of scales.slice(0, -1)) {
      const frames = tried({ ...roomy, ...change }, scale, 0.97);
      if (fits(frames, room)) return frames;
    }
  for (const scale of isHopeless ? [] : scales)
    for (const share of [0.97, 0.82]) {
      const frames = tried(roomy, scale, share);
      if (fits(frames, room)) return frames;
      // Shorter rows make it higher, unless a tray then fits beside them.
      if (frames.height > 1.25 * room.height) break;
    }
  if (isCramped && !isHopeless) {
    const frames = tried({ ...tight, shows: SHOWS.ports }, 1, widest);
    if (fits(frames, room)) return frames;
  }
  // Frames that do not call each other may fit side by side once they are narrower.
  if (linked.length > 1 && lowest.height > room.height && room.width >= PHONE && cards <= MOST_TRIED)
    for (const share of SIDE_BY_SIDE) {
      const frames = tried(tight, 1, share);
      if (fits(frames, room)) return frames;
    }
  if (lowest.width <= room.width) return lowest;
  // Frames stand side by side, and each is as wide as its longest row, so each gets only a part of the width.
  const hasFrames = shares.length > 0 && linked.some(({ namespaces }) => namespaces.length > 1);
  const changes: (Partial<Detail> & { share?: number })[] = [
    ...shares.map((share) => ({ share })),
    ...(hasFrames ? FRAME_SHARES : []).map((share) => ({ frameWidth: share * room.width, spacing: ROOMY })),
  ];
  const draw = (change?: (typeof changes)[number]): Attempt =>
    change ? tried({ ...tight, ...change }, 1, change.share) : lowest;
  return fitting([undefined, ...changes], room, draw, room.width < PHONE ? SIDEWAYS_ON_PHONE : SIDEWAYS);
}

function framesOf(
  context: AppsContext,
  linked: readonly Linked[],
  room: Size,
  detail: Detail,
  scale = 1,
  share = 1,
): Fragment {
  const isAlone = linked.length === 1;
  // Small frames are equally wide, and together fill the width.
  const across = Math.max(1, Math.floor((room.width + GAP) / (NARROW_FRAME + GAP)));
  const cell = detail.compact ? Math.floor((room.width + GAP) / across) - GAP : Math.min(room.width, 300);
  const least = isAlone ? room : { width: cell, height: 0 };
  const free = { width: (room.width - 2 * FRAME_PAD) / scale, height: (room.height - FRAME_HEAD - FRAME_PAD) / scale };
  const taken = new Set<string>();
  const frames = linked.map(({ namespaces, graph }): Fragment => {
    const names = namespaces.map(({ name }) => name);
    const units = graph.units.filter((unit) => names.includes(namespaceOf(unit)));
    // A large app grows downwards too, which keeps its lines short. A phone is scrolled that way anyhow.
    const tallest = room.width < PHONE ? Infinity : Math.max(400, free.height, 135 * Math.sqrt(units.length));
    const longest = detail.compact ? share * free.width : tallest;
    const drawing = {
      context,
      graph,
      detail,
      scale,
      room: isAlone ? free : { ...free, width: share * free.width },
      longest,
      taken,
      spreadsTo: isAlone ? longest : undefined,
    };
    if (namespaces.length === 1) {
      const before = new Set(scale === 1 ? [] : taken);
      const drawn = contentOf(drawing, units);
      const content =
        scale === 1 ? drawn : (enlarged(drawn, scale) ?? contentOf({ ...drawing, scale: 1, taken: before }, units));
      return framed(context, namespaces[0] as OpenNamespace, graph, content, least);
    }
    const { frames: areas, ...content } = layered(drawing, units, names);
    const around = namespaces.flatMap((one, i) => {
      const area = areas[i] as Rect;
      return moved(framed(context, one, graph, NOTHING, area, clearOf(area, content.wires)), area.x, area.y).boxes;
    });
    // The users' line would otherwise leave their card at its very corner.
    const lowered = content.wires.some(({ from }) => from === 'users') ? HEADROOM : 0;
    return moved({ ...content, height: content.height + lowered, boxes: [...around, ...content.boxes] }, 0, lowered);
  });
  return pack(frames, room.width, GAP, GAP);
}

/** The widest stretch of a frame's heading that no line crosses, in the frame's own coordinates. */
function clearOf({ x, y, width }: Rect, wires: readonly Wire[]): [from: number, to: number] {
  const crossed = crossingsAt(wires, y, y + FRAME_HEAD - 12).map((at) => at - x);
  const edges = [0, ...crossed.filter((at) => at > 0 && at < width), width];
  const stretches = edges.slice(1).map((to, i): [number, number] => [edges[i] ?? 0, to]);
  return stretches.reduce((one, other) => (other[1] - other[0] > one[1] - one[0] ? other : one));
}

const NOTHING: Fragment = { width: 0, height: 0, boxes: [], wires: [] };

/** An open card is large already, and has paths that cannot be scaled. */
function enlarged(figure: Fragment, scale: number): Fragment | undefined {
  if (figure.boxes.some(({ marks }) => marks.some(({ type }) => type === 'path'))) return undefined;
  const at = ({ x, y }: Point): Point => point(x * scale, y * scale);
  const sized = ({ width, height }: Size): Size => ({ width: width * scale, height: height * scale });
  const area = (one: Rect): Rect => ({ ...at(one), ...sized(one) });
  return {
    ...sized(figure),
    boxes: figure.boxes.map((box) => ({
      ...{ ...box, ...area(box), handle: box.handle && area(box.handle) },
      marks: box.marks.map((mark) => placed(mark, point(0, 0), scale)),
    })),
    wires: figure.wires.map((wire) => ({ ...wire, points: wire.points.map(at), width: wire.width * scale })),
  };
}
