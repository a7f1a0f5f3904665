import type { Pod } from '../../../../model/api/generated/types.ts';
import { keyIn, splitKey } from '../../../../model/objects/keys.ts';
import { requestsOf } from '../../../../model/pods/resource-requests.ts';
import type { Candidate } from '../../../../model/views/scheduler.ts';
import {
  BAD,
  BAD_SURFACE,
  GOOD,
  INK,
  ON_APP,
  OUTLINE,
  SOFT,
  SURFACE,
  SYSTEM_COLOUR,
  TRACK,
  WARN,
} from '../../../kit/colours.ts';
import { bottom, centre, inset, type Point, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import type { Colour, TextMark } from '../../../kit/scene.ts';
import { amountIn, amountText } from '../../../kit/sheet/amounts.ts';
import { faded, ON_NODE_BAR } from '../../../kit/sheet/colours.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { around, box, type Drawing, glyph, shifted } from '../../../kit/sheet/marks.ts';
import { addNode, BAR_HEIGHT } from '../../../kit/sheet/nodes.ts';
import { appTile } from '../../../kit/sheet/pods.ts';
import { filterOn, isPreempted } from '../../../kit/sheet/scheduling.ts';
import { badge, cross, tick } from '../../../kit/sheet/shapes.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { appOf } from '../../../kit/sheet/subjects.ts';
import { BODY, text } from '../../../kit/sheet/type.ts';
import { roomAround } from '../../../kit/staging.ts';
import { podLabel } from '../../../kit/status.ts';
import { isReplacement, nomineesIn, victimsOn } from './preemption.ts';
import { hasStatedUse, isShortOf, type NodeRoom, overuserOn, type Room, type Tenant } from './room.ts';
import { addStanding } from './standing.ts';
import { TEXT } from './text.ts';
import { startsOfUse } from './use-bars.ts';

export const LEFT = 12;
const MOST_BLOCKS = 40;
const USE_HEIGHT = 30;

/** The length of an amount. The largest node leaves room at its right for what sticks out. */
export const lengthIn =
  (sheet: Sheet, { nodes }: Room) =>
  (amount: number): number =>
    (amount * sheet.by(680, 340)) / Math.max(1, ...nodes.map(({ size }) => size));

/** The first of these pairs of lines that fits a block whole. */
export function fitting(area: Rect, colour: Colour, ...choices: readonly (readonly string[])[]): TextMark[] {
  const marksOf = (lines: readonly string[]): TextMark[] =>
    lines.flatMap((words, i) =>
      text(shifted(centre(area), 0, (i - (lines.length - 1) / 2) * 25), words, {
        width: Math.max(1, area.width - 12),
        size: BODY,
        colour,
        isBold: i === lines.length - 1,
      }),
    );
  for (const lines of choices.filter(({ length }) => length * 25 <= area.height)) {
    const marks = marksOf(lines);
    if (marks.length === lines.length && marks.every(({ whole }) => whole === undefined)) return marks;
  }
  return [];
}

const piecesOf = (name: string): string[] => name.split(/(?<=-)/);

/** Ways to write a name above its priority, for ever narrower blocks. */
const stacked = (name: string, priority: number): string[][] =>
  [[name], piecesOf(name)].flatMap((above) => [
    [...above, TEXT.rank(priority)],
    [...above, ...TEXT.rank(priority).split(' ')],
  ]);

export function addRow(sheet: Sheet, room: Room, node: NodeRoom, top: number, height: number): void {
  const length = lengthIn(sheet, room);
  const area = rect(LEFT - 6, top, Math.max(150, length(node.size) + 12), height);
  // The bar of a node without power ends in its plug.
  const isOn = sheet.state.machine(node.name)?.powered !== false;
  const hasSize = area.width >= 340 && isOn && (node.name.length < 16 || area.width > 600);
  const hasSystem =
    !roomAround(sheet.focus).isCompact &&
    room.nodes.length < 3 &&
    area.width > 600 &&
    node.name.length < 22 &&
    !room.isRanked;
  addNode(sheet, node.name, area, { spare: hasSystem ? 360 : hasSize ? 100 : 0 });
  const y = bottom(area) - BAR_HEIGHT / 2;
  const style = { width: 130, align: 'end', colour: ON_NODE_BAR, isBold: true, isName: true } as const;
  if (hasSize)
    sheet.add(`size/${node.name}`, text(point(right(area) - 14, y), amountText(room.resource, node.size), style));
  if (hasSystem) addSystem(sheet, node, point(right(area) - 350, y));
  const lane = rect(LEFT, top + 7, length(node.size), height - BAR_HEIGHT - (room.showsUse ? USE_HEIGHT + 11 : 14));
  let x = LEFT;
  const { isCompact } = roomAround(sheet.focus);
  const turnOf = ({ pod, app }: Tenant): number =>
    app?.isSystem ? -1 : (sheet.focus.memory?.placed?.indexOf(keyIn(pod)) ?? 0);
  // In a film each pod keeps its place, whichever of them is the newest.
  const tenants = sheet.focus.memory?.placed
    ? node.tenants.concat(node.own ?? []).sort((one, other) => turnOf(one) - turnOf(other))
    : node.tenants;
  for (const [i, tenant] of tenants.entries()) {
    const width = Math.min(length(tenant.reserved), right(lane) - x);
    if (width >= 3 && i < MOST_BLOCKS) addBlock(sheet, room, tenant, rect(x, lane.y, width, lane.height));
    else if (width > 0)
      sheet.add(keyIn(tenant.pod), box(rect(x, lane.y, width, lane.height), { radius: 0, fill: OUTLINE }));
    x += width;
  }
  const gap = rect(x, lane.y, right(lane) - x, lane.height);
  const victims = victimsOn(sheet, room, node);
  const nominees = nomineesIn(sheet);
  const nominee = nominees.get(node.name);
  const needed = nominee ? length(amountIn(requestsOf(nominee), room.resource)) : 0;
  if (nominee && needed <= gap.width + 0.5) addKept(sheet, nominee, node.name, { ...gap, width: needed });
  else if (isCompact && (room.pod === undefined || room.pod.spec.nodeName || victims.length + nominees.size > 0))
    addFree(sheet, room, node.name, gap, Math.max(0, node.free - (node.own?.reserved ?? 0)));
  else if (node.own && !room.isDragged) {
    const width = Math.max(8, Math.min(gap.width, length(node.own.reserved)));
    addBlock(sheet, room, node.own, { ...gap, width }, true);
  } else addTrial(sheet, room, node, gap, length(room.asked));
  const beside = LEFT + sheet.by(680, 340) + 14;
  addVictim(sheet, victims, node, rect(beside, lane.y, sheet.width - (isCompact ? 8 : 4) - beside, lane.height));
  if (node.isMeasured && room.showsUse)
    addUse(sheet, room, node, rect(LEFT, bottom(lane) + 2, lane.width, USE_HEIGHT), length);
  if (isCompact) addStanding(sheet, room, node, point(beside, y + sheet.by(0, 3)));
  else addVerdict(sheet, room, node, point(beside, bottom(area) - sheet.by(38, 40)));
}

/** The grey blocks are too thin for words, so the node's bar explains them. */
function addSystem(sheet: Sheet, { name, tenants }: NodeRoom, at: Point): void {
  const reserved = tenants.reduce((sum, one) => sum + (one.app?.isSystem ? one.reserved : 0), 0);
  if (reserved === 0) return;
  const style = { width: 190, align: 'start', colour: ON_NODE_BAR, isName: true } as const;
  sheet.add(`system/${name}`, [
    box(around(at, 12, 22), { radius: 6, fill: SYSTEM_COLOUR }),
    text(shifted(at, 14), TEXT.system, style),
  ]);
}

/** The pod that had to go lies beside its node. */
function addVictim(sheet: Sheet, victims: Candidate['victims'], node: NodeRoom, area: Rect): void {
  const { isCompact } = roomAround(sheet.focus);
  const fate = isCompact ? TEXT.victim : TEXT.deleted;
  if (victims[0] === undefined) return;
  const key = `Pod/${victims[0].pod}`;
  const more = victims.length > 1 ? ` +${victims.length - 1}` : '';
  const short = (appOf(sheet, key)?.object.metadata.name ?? splitKey(key).name) + more;
  const name = TEXT.pod(short);
  const { priority } = victims[0];
  const choices = [
    isCompact ? [TEXT.ranked(short, priority)] : [name, TEXT.lowest(priority)],
    ...stacked(short, priority),
    ...(isCompact ? [] : [[name]]),
    [short],
    piecesOf(short),
    [],
  ].map((lines) => [...lines, fate]);
  const marks = [box(area, { radius: 12, fill: BAD_SURFACE, stroke: BAD }), fitting(area, BAD, ...choices)];
  // Once its room is taken it is drawn empty, so that nobody counts it as a replica.
  const empty = [box(area, { radius: 12, stroke: OUTLINE, strokeWidth: 1 }), fitting(area, SOFT, ...choices)];
  const shown = isCompact && !nomineesIn(sheet).has(node.name) ? empty : marks;
  // With its own key it glides out of the node, but a StatefulSet's next pod takes that key.
  const next = sheet.state.object(key);
  const id = next && next.metadata.deletionTimestamp === undefined ? `${key}-preempted` : key;
  sheet.add(isCompact ? id : `victim/${node.name}`, shown, {
    ...(isCompact && { area, glides: true }),
    label: `${name}: ${fate}`,
    isActive: isCompact && true,
  });
}

export function addBlock(sheet: Sheet, room: Room, { pod, app, reserved }: Tenant, area: Rect, isNew = false): void {
  const { isCompact } = roomAround(sheet.focus);
  const isLeaving = pod.metadata.deletionTimestamp !== undefined;
  const colour = app?.colour ?? SYSTEM_COLOUR;
  const key = keyIn(pod);
  const amount = amountText(room.resource, reserved);
  const name = isLeaving ? TEXT.leaving : isNew ? TEXT.newPod : TEXT.pod(app?.object.metadata.name ?? '');
  const isPushedOut = isCompact && isPreempted(pod);
  const isQueued = isCompact === true && !pod.spec.nodeName;
  const claim = (isQueued ? TEXT.needs : TEXT.reserves)(amount);
  const fill = isPushedOut
    ? BAD_SURFACE
    : isLeaving
      ? TRACK
      : isNew || (isCompact && !app?.isSystem && !isQueued)
        ? colour
        : faded(colour, app?.isSystem ? 60 : isCompact ? 45 : 80);
  const stroke = isPushedOut ? BAD : isLeaving || app?.isSystem ? OUTLINE : isCompact && !isQueued ? ON_APP : INK;
  const short = app?.object.metadata.name ?? '';
  const { priority = 0 } = pod.spec;
  const ranked = [
    // In a figure about priority, a block's length says enough about what it reserves.
    ...(isCompact && !isQueued ? stacked(short, priority) : []),
    [TEXT.ranked(short, priority), claim],
    ...stacked(short, priority).map((lines) => [...lines, amount]),
    ...stacked(short, priority),
  ];
  const choices = [
    ...(isCompact && isLeaving
      ? [
          ...(isPushedOut ? [[TEXT.ranked(short, priority)], ...stacked(short, priority)] : []),
          [short],
          piecesOf(short),
        ].map((lines) => [...lines, isPushedOut ? TEXT.victim : name])
      : []),
    ...(isQueued && room.isRanked && isReplacement(sheet, pod)
      ? [
          [`${short}, ${TEXT.replacement}`, claim],
          [short, TEXT.replacement, amount],
          [short, TEXT.replacement],
          [short, TEXT.newPod, amount],
        ]
      : []),
    ...(room.isRanked && !isLeaving && !app?.isSystem ? ranked : []),
    ...(isNew && !isLeaving ? [TEXT.reserves(amount), amount].map((below) => [TEXT.newPodOf(short), below]) : []),
    ...(isNew && !isLeaving ? [[name, short, amount]] : []),
    [name, claim],
    [name, amount],
    ...(isNew ? [[name], name.split(' ')] : []),
    ...(isLeaving
      ? []
      : [
          [short, amount],
          [...piecesOf(short), amount],
        ]),
    ...(isCompact ? [[short]] : []),
    [claim],
    [amount],
  ];
  const words = fitting(
    inset(area, isCompact && area.width > (room.isRanked ? 120 : 200) ? sheet.by(room.isRanked ? 10 : 5, 5) : 0, 0),
    isPushedOut ? BAD : isLeaving ? SOFT : ON_APP,
    ...choices,
  );
  sheet.add(
    key,
    [
      box(inset(area, isCompact && area.width > 20 ? (area.width > 100 ? sheet.by(6, 5) : 2) : 0, 0), {
        radius: 12,
        fill,
        stroke,
        ...(isQueued && { isDashed: true }),
        isSmooth: true,
      }),
      words,
      !isCompact && !isLeaving && !app?.isSystem && iconIn(area, words, appTile(app).glyph),
    ],
    {
      area,
      glides: true,
      selects: { type: 'object', key },
      tooltip: pod.metadata.name,
      isActive: isCompact && (isLeaving || !pod.spec.nodeName || !sheet.focus.memory?.settled?.has(key)),
      label: `${podLabel(sheet.state, pod)}, ${claim}`,
    },
  );
}

/** The icon of a pod's tile stands before the words on its block, or in their place. */
function iconIn(area: Rect, words: readonly TextMark[], sign: string): Drawing {
  const size = Math.min(40, area.height - 10, area.width - 12);
  if (words.length === 0) return size >= 14 && glyph(centre(area), sign, size, ON_APP);
  const x = Math.min(...words.map((one) => one.x)) - size / 2 - 12;
  return x - size / 2 >= area.x + 8 && glyph(point(x, centre(area).y), sign, size, ON_APP);
}

function addFree(sheet: Sheet, { resource }: Room, node: string, area: Rect, amount: number): void {
  const free = amountText(resource, amount);
  const choices = roomAround(sheet.focus).isCompact
    ? [[TEXT.free]]
    : [[TEXT.free, free], [TEXT.freeAmount(free)], [free]];
  sheet.add(`gap/${node}`, fitting(area, SOFT, ...choices), { area });
}

/** The room that victims have left, until the scheduler tries its pod again. */
function addKept(sheet: Sheet, pod: Pod, node: string, area: Rect): void {
  const { name } = (sheet.apps.ofPod(pod)?.object ?? pod).metadata;
  const outline = box(inset(area, 4, 0), { radius: 12, fill: SURFACE, stroke: GOOD, isDashed: true });
  sheet.add(`gap/${node}`, [outline, fitting(area, GOOD, [TEXT.keptFor, name], [TEXT.free])], { area });
}

/** The new pod held against a gap. What does not fit sticks out of the node. */
function addTrial(sheet: Sheet, room: Room, node: NodeRoom, gap: Rect, wanted: number): void {
  const free = amountText(room.resource, node.free);
  const width = Math.min(wanted, sheet.width - 4 - gap.x);
  const isTooLarge = room.asked > node.free;
  if (room.pod?.spec.nodeName && !room.isDragged) {
    addFree(sheet, room, node.name, gap, node.free);
    return;
  }
  const outside = rect(right(gap), gap.y, Math.max(0, width - gap.width), gap.height);
  const inside = { ...gap, width: Math.min(width, gap.width) };
  sheet.add(
    `gap/${node.name}`,
    [
      box(inside, { radius: 12, fill: isTooLarge ? SURFACE : faded(room.app.colour) }),
      isTooLarge && box(outside, { radius: 12, fill: BAD_SURFACE }),
      width > 0 && box({ ...gap, width }, { radius: 12, stroke: isTooLarge ? BAD : GOOD, isDashed: true }),
      isTooLarge
        ? fitting(inside, INK, [TEXT.free, free], [TEXT.freeAmount(free)], [free], [TEXT.free])
        : fitting(
            inside,
            ON_APP,
            [TEXT.newPodOf(room.app.object.metadata.name)],
            [TEXT.newPod],
            TEXT.newPod.split(' '),
          ),
      isTooLarge && fitting(outside, BAD, [TEXT.sticksOut], TEXT.sticksOut.split(' '), [TEXT.over]),
    ],
    { label: TEXT.gap(node.name, free) },
  );
}

interface Stretch {
  readonly from: number;
  readonly to: number;
  readonly isBar?: boolean;
}

function addUse(sheet: Sheet, { resource }: Room, node: NodeRoom, lane: Rect, length: (amount: number) => number) {
  const all = [...node.tenants, ...(node.own ? [node.own] : [])];
  const parts: Drawing[] = [];
  // A figure compares the node's total use with its total reservations.
  const starts = startsOfUse(all, roomAround(sheet.focus).isCompact ? 0 : node.size);
  // The words go into the longest stretch that is all bar or all empty. A bar below its own pod is preferred.
  const stretches: Stretch[] = [];
  let from = lane.x;
  let x = lane.x;
  for (const [i, { used, app }] of all.entries()) {
    const start = lane.x + length(starts[i] ?? 0);
    const width = Math.min(length(used), right(lane) - start);
    if (width <= (roomAround(sheet.focus).isCompact ? 0.5 : 3)) continue;
    parts.push(box(rect(start, lane.y + 2, width, 26), { radius: 3, fill: app?.colour ?? SYSTEM_COLOUR }));
    if (start - x > 3) {
      stretches.push({ from, to: x, isBar: true }, { from: x, to: start });
      from = start;
    }
    x = start + width;
  }
  stretches.push({ from, to: x, isBar: true }, { from: x, to: right(lane) });
  const total = all.reduce((sum, { used }) => sum + used, 0);
  const over = overuserOn({ ...node, tenants: all });
  const isStated = all.every(({ app, pod }) => app?.isSystem || hasStatedUse(sheet, pod));
  const isIdle = resource === 'cpu' && length(total) < 3;
  const usual = (isStated ? TEXT.used : TEXT.assumedUse)(isIdle ? TEXT.nextToNothing : amountText(resource, total));
  const special =
    over &&
    (over.reserved === 0 ? TEXT.usesUnreserved : TEXT.usesMore)(
      over.app?.object.metadata.name ?? '',
      amountText(resource, over.used),
    );
  const brief =
    over &&
    !roomAround(sheet.focus).isCompact &&
    TEXT.uses(over.app?.object.metadata.name ?? '', amountText(resource, over.used));
  const roomIn = ({ from, to, isBar }: Stretch): number => (to - from) * (isBar && from > lane.x ? 2 : 1);
  const places = stretches.filter(({ from, to }) => to - from > 40).sort((one, other) => roomIn(other) - roomIn(one));
  const written = (words: string, { from, to, isBar }: Stretch, align: 'start' | 'end' = 'start'): TextMark[] =>
    text(point(align === 'start' ? from + 8 : to - 8, lane.y + 15), words, {
      width: to - from - 10,
      align,
      colour: isIdle ? SOFT : isBar ? ON_APP : INK,
      size: BODY,
      isBold: !isIdle,
    });
  const anywhere = (words: string): TextMark[][] => places.map((place) => written(words, place));
  const bar = stretches.at(-2);
  const before = stretches.at(-3);
  const isLast = over !== undefined && all.findLast(({ used }) => length(used) > 3) === over;
  // What is too long for one stretch stands before the pod's bar and on it.
  const divided =
    isLast && brief && bar && before && [bar, before].every((one) => places.includes(one))
      ? [
          [...written(TEXT.beyond, before, 'end'), ...written(brief, bar)],
          [...written(TEXT.beyond, before, 'end'), ...written(amountText(resource, over.used), bar)],
        ]
      : [];
  const marks = [
    ...anywhere(special ?? usual),
    ...divided,
    ...[brief || usual, usual, amountText(resource, total)].flatMap(anywhere),
  ].find((one) => one.every(({ whole }) => whole === undefined));
  sheet.add(`use/${node.name}`, [parts, marks], { area: lane, label: special ?? usual });
}

/** What the scheduler has said about the node. It has not been asked about a size that is only being dragged. */
function addVerdict(sheet: Sheet, room: Room, node: NodeRoom, at: Point): void {
  const filter = filterOn(room, node.name);
  if (room.isDragged || (filter === undefined && node.own === undefined)) return;
  // Room that became free after the pod was placed would contradict the verdict.
  const hasRoomNow = node.own === undefined && node.free >= room.asked;
  if (room.pod?.spec.nodeName && hasRoomNow && isShortOf(room, node.name, room.resource)) return;
  const { preemption } = room.decision ?? {};
  const victim = preemption?.node === node.name ? preemption.victims[0] : undefined;
  const isGood = node.own !== undefined || filter?.ok === true;
  const other = room.resource === 'cpu' ? 'memory' : 'cpu';
  let words = node.own ? TEXT.placed : isGood ? TEXT.fitsToo : TEXT.ruledOut;
  if (!isGood && isShortOf(room, node.name, other)) words = TEXT.lacks(other);
  if (!isGood && isShortOf(room, node.name, room.resource)) {
    // The pod would fit beside what is used, and does not fit beside what is reserved.
    const used = node.tenants.reduce((sum, one) => sum + one.used, 0);
    words = !sheet.isNarrow && node.isMeasured && used + room.asked <= node.size ? TEXT.idle : TEXT.noRoom;
  }
  const isGreedy =
    node.own !== undefined && !sheet.isNarrow && overuserOn({ ...node, tenants: [node.own] }) !== undefined;
  if (isGreedy) words = TEXT.unguaranteed;
  if (isGood && !node.own && !sheet.isNarrow && isFuller(room, node)) words = TEXT.fuller;
  if (victim) words = node.own ? TEXT.preempted : TEXT.preempting;
  const isMakingRoom = victim !== undefined && !node.own;
  const colour = isGreedy || isMakingRoom ? WARN : isGood ? GOOD : BAD;
  const place = sheet.by(shifted(at, 18, 12), shifted(at, 54, -18));
  const radius = sheet.by(18, 13);
  const sign = isMakingRoom ? badge(place, GLYPHS.hourglass, WARN, radius) : (isGood ? tick : cross)(place, radius);
  const marks = sheet.isNarrow
    ? text(shifted(at, 54, 8), words, { width: 116, lines: 2, grows: 'down', colour, isBold: true })
    : text(shifted(at, 44, 12), words, { width: 204, lines: 2, size: BODY, align: 'start', colour, isBold: true });
  const detail = victim ? splitKey(`Pod/${victim.pod}`).name : filter?.ok === false ? filter.reasons.join(', ') : '';
  sheet.add(`verdict/${node.name}`, [sign, marks], { label: `${words} ${detail}`, tooltip: detail || undefined });
}

/** It has scored less than the pod's node, and has a smaller share free. */
function isFuller({ nodes, decision }: Room, node: NodeRoom): boolean {
  const chosen = nodes.find(({ own }) => own);
  const score = ({ name }: NodeRoom): number => decision?.nodes.find((one) => one.node === name)?.total ?? 0;
  return chosen !== undefined && score(node) < score(chosen) && node.free / node.size < chosen.free / chosen.size;
}
