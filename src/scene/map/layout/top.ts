/** The strip above the nodes: the users with their way in, and a corner for the chain of steps. */

import { bottom, clamp, type Point, point, type Rect, rect, right } from '../../kit/geometry.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { isFar, roomAround } from '../../kit/staging.ts';
import { type Chip, entranceChip, silent } from '../contents/chips.ts';
import type { Contents, Remark } from '../contents/index.ts';
import { hasPods } from '../contents/rows.ts';
import { GAP, LINE, type Placed, RECORD, widthOf } from '../measures.ts';
import { TEXT } from '../text.ts';
import type { PlacedColumn } from './index.ts';
import { chipSize } from './shelf.ts';

export interface Top {
  /** Where there is room, the users are customers in front of a shop. */
  readonly street?: Rect;
  /** Otherwise they are three people, with words beside or below them. */
  readonly users?: { readonly area: Rect; readonly scale: number };
  /** Where their pipe begins. */
  readonly exit: Point;
  /** The height at which it turns towards the nodes that it enters, and where it enters them. */
  readonly laneY: number;
  readonly landings: readonly Landing[];
  readonly entrances: readonly Placed<Chip>[];
  /** For what is broken, and for the chain of steps. */
  readonly corner: Rect;
  /** The registry's card, at the right end. */
  readonly registry?: Rect;
  readonly readings: readonly Placed<Remark>[];
}

export interface Landing {
  readonly x: number;
  /** Absent where the map does not say at which node the users enter. */
  readonly column?: PlacedColumn;
}

export interface TopHeight {
  readonly height: number;
  /** 0 without a street. */
  readonly street: number;
}

export const STREET = { low: 86, narrow: 150, usual: 174, tall: 250 };
/** From this width on, the shop stands in the middle of the street. */
export const WIDE_STREET = 780;
export const SHOP_WIDTH = 290;
export const PEOPLE_WIDTH = 160;
/** From the users' pipe to the caption of a node port. */
export const BESIDE_PIPE = 15;
const WORDS = 210;
const LEAST_CAPTION = 250;
const LANE = 12;
const STREET_LANE = 44;
const REGISTRY = { icon: 46, least: 200, tall: 290, flat: 380, height: 64 };
const LEAST_CORNER = 300;
const MOST_STREET_ROWS = 3;

/** Users who call from a pod have no pipe. A steady map keeps the room for one, because users come and go there. */
const lacksPipe = ({ focus }: Sheet, { way, users }: Contents): boolean =>
  !roomAround(focus).isSteady && way?.services.length === 0 && users?.spec.from?.startsWith('Pod/') === true;
const hasEntrances = (sheet: Sheet, contents: Contents): boolean =>
  (contents.parts.has('entrances') && !lacksPipe(sheet, contents)) || Boolean(contents.way?.entrances.length);
const isSmall = ({ isNarrow, focus }: Sheet, isLow: boolean): boolean => isNarrow || isLow || isFar(focus);
const topMargin = (isLow: boolean): number => (isLow ? 8 : 10);
const headHeight = (small: boolean): number => (small ? 2 * LINE + 2 : 3 * LINE + 2);

/** The people stand in the middle of the lines beside them. */
export const peopleTop = (height: number, scale: number): number => Math.max(0, Math.floor((height - 62 * scale) / 2));

/** `spare` is the height that the sheet has left beside roomy rows. */
export function topHeightOf(
  sheet: Sheet,
  contents: Contents,
  { isLow, spare, isSnug }: { readonly isLow: boolean; readonly spare: number; readonly isSnug: boolean },
): TopHeight {
  const { parts, way, annotations } = contents;
  const lane = sheet.isNarrow && !hasEntrances(sheet, contents) ? 2 * LANE : STREET_LANE;
  const street = isSnug ? 0 : streetHeightOf(sheet, contents, spare - lane);
  if (street > 0) return { height: street + lane + 2, street };
  const readings = annotations?.readings.length ? LINE + 6 : 0;
  const entrance = hasEntrances(sheet, contents) ? RECORD : GAP;
  const users = way ? topMargin(isLow) + headHeight(isSmall(sheet, isLow)) + entrance + LANE : 0;
  const hasAlerts = parts.has('causes') && contents.pooling !== 'all';
  const corner = hasAlerts ? Math.max(topMargin(isLow), readings + 6) + RECORD + 14 : readings + GAP;
  return { height: Math.max(users + readings, corner), street: 0 };
}

function streetHeightOf({ width, height, isNarrow }: Sheet, contents: Contents, spare: number): number {
  const { parts, plane, users, rows, way } = contents;
  const count = rows.filter(hasPods).length;
  if (!parts.has('street') || plane || !way || !users?.isAsking) return 0;
  // Without the shop, the users' corner has figures. Those would give a challenge away.
  const hasFigures = parts.has('causes') || parts.has('rules');
  if (hasFigures && (width < WIDE_STREET + 200 || count > MOST_STREET_ROWS || spare < STREET.usual)) return 0;
  if (spare >= STREET.tall + 90 && height >= 620 && count < 2)
    return Math.round(clamp(0.36 * height, STREET.tall, spare - 90));
  const usual = isNarrow ? STREET.narrow : STREET.usual;
  return spare >= usual - 20 ? usual : STREET.low;
}

interface TopRoom extends TopHeight {
  readonly isLow: boolean;
  readonly columns: readonly PlacedColumn[];
  readonly annex: PlacedColumn | undefined;
  readonly hasRuleDots: boolean;
}

/** `whole` ends at the top of the nodes. */
export function topOf(sheet: Sheet, contents: Contents, whole: Rect, given: TopRoom): Top {
  const { parts, way } = contents;
  const { columns, isLow } = given;
  const readings = readingsIn(contents, whole);
  const top = readings.length > 0 ? LINE + 12 : topMargin(isLow);
  const strip = rect(whole.x, top, whole.width, whole.height - top);
  // The users make way only as far as the smallest card needs it.
  const kept = contents.registry ? registryWidthIn(strip) + GAP : 0;
  const room = { ...strip, width: strip.width - kept };
  const nodes = { x: columns[0]?.area.x ?? room.x, end: right(columns.at(-1)?.area ?? room) };
  const middle = (nodes.x + nodes.end) / 2;
  const entered = [given.annex ?? [], columns]
    .flat()
    .filter(({ nodes: own }) => own.some((one) => way?.nodes.includes(one)))
    // In a fleet they enter at a zone, whichever of its nodes is open.
    .filter((column) => !contents.tiling || column.node === undefined || column === given.annex);
  // A pool of all nodes does not say at which of them they enter.
  const real = contents.pooling === 'all' ? [] : entered.map((column) => ({ x: column.ruleX, column }));
  if (given.street > 0) return { ...streetTop(sheet, contents, given, middle, real), readings };

  const small = isSmall(sheet, isLow);
  const scale = small ? 0.72 : 0.9;
  const half = (PEOPLE_WIDTH * scale) / 2;
  const width = Math.min(2 * half + 12 + WORDS, room.width);
  const [last, beforeLast] = [columns.at(-1), columns.at(-2)];
  // Between two nodes, the pipe says of neither that the users enter there.
  const between = last && beforeLast ? (right(beforeLast.area) + last.area.x) / 2 : middle;
  const unbent = contents.pooling === 'all' ? Math.min(between, right(room) - width + half) : between;
  const landings = real.length > 0 ? real : [{ x: unbent }];
  const wanted = landings[(landings.length - 1) / 2]?.x ?? middle;
  const placeAt = (x: number): number => clamp(x - half, room.x, Math.max(room.x, right(room) - width));
  const leaves = (x: number): number => Math.max(x - room.x, right(room) - x - width);
  // On a steady map, the chain of steps has a place of its own.
  const needs = parts.has('chain') && !roomAround(sheet.focus).isSteady ? LEAST_CORNER : 0;
  const usual = placeAt(wanted);
  const x =
    [usual, Math.min(usual, right(room) - width - needs), Math.max(usual, room.x + needs)]
      .filter((one) => one >= room.x && one + width <= right(room) && leaves(one) >= needs - 1)
      .sort((one, other) => Math.abs(one - usual) - Math.abs(other - usual))[0] ?? usual;
  const laneY = bottom(room) - LANE / 2;
  // A node port's caption needs no lane below it, unless the pipe turns there.
  const isStraight = landings.length === 1 && Math.abs(wanted - x - half) < 0.8 * half;
  const isCaption = roomAround(sheet.focus).isSteady && isStraight && way?.entrances[0]?.kind === TEXT.nodePort;
  const chipY = bottom(room) - (isCaption ? LANE / 4 : LANE) - RECORD + 1;
  const y = Math.max(
    room.y,
    (hasEntrances(sheet, contents) ? chipY : laneY - LANE) - headHeight(small) - (isCaption ? 0 : 14),
  );
  const users = way && { area: rect(x, y, width, headHeight(small)), scale };
  // A slight bend would look like a mistake.
  const exit = point(
    Math.abs(wanted - x - half) < 0.8 * half ? wanted : x + half,
    y + peopleTop(headHeight(small), scale) + 62 * scale,
  );
  const line = rect(Math.max(room.x, x - 40), chipY, 0, RECORD);
  const entrances = entrancesAt(contents, exit.x, { ...line, width: right(room) - line.x });
  const taken = users ? [users.area, ...entrances.map(({ area }) => area)] : [];
  const registry = contents.registry && registryIn(strip, taken);
  const end = registry ? registry.x - GAP : right(room);
  const spans = spansBeside(taken, { ...room, width: end - room.x, height: room.height - LANE });
  const corner = spans.reduce((one, other) => (other.width > one.width ? other : one));
  return { users, exit, laneY, landings, entrances, corner, registry, readings };
}

const registryWidthIn = ({ width }: Rect): number =>
  width >= PEOPLE_WIDTH + WORDS + REGISTRY.least + 2 * RECORD ? REGISTRY.least : REGISTRY.icon;

/** It takes no height of its own, so that nothing below it moves when it appears. */
function registryIn(strip: Rect, taken: readonly Rect[]): Rect {
  const free = right(strip) - Math.max(strip.x, ...taken.map((one) => right(one) + GAP));
  const isTall = strip.height - LANE >= 2 * LINE;
  const width = free < REGISTRY.least - 1 ? REGISTRY.icon : Math.min(free, isTall ? REGISTRY.tall : REGISTRY.flat);
  const height = isTall && width > REGISTRY.icon ? Math.min(REGISTRY.height, strip.height - LANE) : RECORD;
  return rect(right(strip) - width, strip.y + Math.min(GAP, (strip.height - LANE - height) / 2), width, height);
}

/** The free parts of a room to the left and to the right of some things. */
function spansBeside(taken: readonly Rect[], room: Rect): Rect[] {
  if (taken.length === 0) return [room];
  const from = Math.min(...taken.map(({ x }) => x)) - 2 * GAP;
  const to = Math.max(...taken.map(right)) + GAP;
  return [
    { ...room, width: Math.max(0, from - room.x) },
    { ...room, x: to, width: Math.max(0, right(room) - to) },
  ];
}

/** Side by side. The first, which the users meet first, stands on their pipe. A node port is only a caption beside it. */
function entrancesAt({ way, parts }: Contents, pipeX: number, room: Rect): Placed<Chip>[] {
  const chips = (way?.entrances ?? []).map(entranceChip).map((chip) => (parts.has('causes') ? chip : silent(chip)));
  const beside = right(room) - pipeX - BESIDE_PIPE;
  const isCaption = chips.length === 1 && chips[0]?.kind === TEXT.nodePort && beside >= LEAST_CAPTION;
  const widths = chips.map((chip) =>
    Math.min(chipSize(chip).width, isCaption ? beside : room.width / chips.length - 4),
  );
  const total = widths.reduce((sum, width) => sum + width + 4, -4);
  const start = chips[0]?.kind === TEXT.nodePort ? pipeX + BESIDE_PIPE : pipeX - (widths[0] ?? 0) / 2;
  let x = clamp(start, room.x, Math.max(room.x, right(room) - total));
  return chips.map((chip, i) => {
    const area = rect(x, room.y, widths[i] as number, RECORD);
    x = right(area) + 4;
    return { ...chip, area };
  });
}

function streetTop(
  sheet: Sheet,
  contents: Contents,
  { street: height, height: end, hasRuleDots, columns }: TopRoom,
  middle: number,
  real: readonly Landing[],
): Omit<Top, 'readings'> {
  const street = rect(4, 2, sheet.width - 8, height);
  const isWide = street.width >= WIDE_STREET && height > STREET.low;
  // The shop keeps its place when the users enter elsewhere, and usually they enter at the node in the middle.
  const usual =
    (hasRuleDots && real.length > 0 && columns.length > 2 && columns[Math.floor(columns.length / 2)]?.ruleX) || middle;
  const x = isWide ? Math.min(usual, right(street) - SHOP_WIDTH / 2 - 250) : street.x + 133;
  const exit = point(x, bottom(street) - 10);
  const isPinned = real.some(({ column }) => sheet.state.machine(column?.node ?? '')?.powered === false);
  const landings = real.length > 0 && (hasRuleDots || isPinned || contents.way?.isBalanced) ? real : [{ x }];
  const laneY = (bottom(street) + end) / 2;
  const at = landings.length > 1 ? x : (landings[0] as Landing).x;
  const entrances = entrancesAt(contents, at, rect(12, laneY - RECORD / 2, sheet.width - 24, RECORD));
  const side = x - SHOP_WIDTH / 2 - street.x;
  const corner = rect(street.x + GAP, street.y + GAP, isWide ? side - (height >= STREET.tall ? 70 : 16) : 0, RECORD);
  return { street, exit, laneY, landings, entrances, corner };
}

/** A figure's counter and its clock have a line of their own, at the right. */
function readingsIn({ annotations }: Contents, room: Rect): Placed<Remark>[] {
  let x = right(room);
  return (annotations?.readings ?? []).toReversed().map((reading) => {
    const width = Math.min(x - room.x, widthOf(reading.words.replace(/\d/g, '0'), true) + 2 * GAP);
    x -= width;
    return { ...reading, area: rect(x, 6, width, LINE + 4) };
  });
}
