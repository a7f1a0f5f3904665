/** The strip above the nodes: the users with their way in, one rule spelled out, and a corner for the chain of steps. */

import { ANY_NODE } from '../../../model/views/users.ts';
import { bottom, centre, clamp, type Point, point, type Rect, rect, right } from '../../kit/geometry.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { roomAround } from '../../kit/staging.ts';
import { type Chip, entranceChip, silent } from '../contents/chips.ts';
import type { Contents, Remark } from '../contents/index.ts';
import { hasPods } from '../contents/rows.ts';
import { GAP, LINE, type Placed, RECORD, widthOf } from '../measures.ts';
import type { PlacedColumn } from './index.ts';
import { chipSize } from './shelf.ts';

export interface Top {
  /** Where there is room, the users are customers in front of a shop. */
  readonly street?: Rect;
  /** Otherwise they are three people, with words beside or below them. */
  readonly users?: { readonly area: Rect; readonly scale: number; readonly isStacked?: boolean };
  /** Where their pipe begins. */
  readonly exit: Point;
  /** The height at which it turns towards the nodes that it enters, and where it enters them. */
  readonly laneY: number;
  readonly landings: readonly Landing[];
  readonly entrances: readonly Placed<Chip>[];
  readonly rule?: Rect;
  /** For what is broken, and for the chain of steps. */
  readonly corner: Rect;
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
const WORDS = 196;
const LANE = 26;
const STREET_LANE = 44;
const RULE = { width: 246, least: 200, height: 4 * LINE + 22 };
const LEAST_CORNER = 300;
const MOST_STREET_ROWS = 3;

/** Users who call from a pod have no pipe. A steady map keeps the room for one, because users come and go there. */
const lacksPipe = ({ focus }: Sheet, { way, users }: Contents): boolean =>
  !roomAround(focus).isSteady && way?.services.length === 0 && users?.spec.from?.startsWith('Pod/') === true;
const hasEntrances = (sheet: Sheet, contents: Contents): boolean =>
  (contents.parts.has('entrances') && !lacksPipe(sheet, contents)) || Boolean(contents.way?.entrances.length);
const isSmall = ({ isNarrow }: Sheet, isLow: boolean): boolean => isNarrow || isLow;
const topMargin = (isLow: boolean): number => (isLow ? 6 : 14);
const headHeight = (small: boolean): number => (small ? 2 * LINE + 2 : 3 * LINE + 2);

/** `spare` is the height that the sheet has left beside roomy rows. */
export function topHeightOf(
  sheet: Sheet,
  contents: Contents,
  { isLow, spare, isSnug }: { readonly isLow: boolean; readonly spare: number; readonly isSnug: boolean },
): TopHeight {
  const { parts, way, annotations } = contents;
  const lane = sheet.isNarrow && !hasEntrances(sheet, contents) ? LANE : STREET_LANE;
  const street = isSnug ? 0 : streetHeightOf(sheet, contents, spare - lane);
  if (street > 0) return { height: street + lane + 2, street };
  const readings = annotations?.readings.length ? LINE + 6 : 0;
  const entrance = hasEntrances(sheet, contents) ? RECORD + GAP : 0;
  const users = way ? topMargin(isLow) + headHeight(isSmall(sheet, isLow)) + entrance + LANE : 0;
  const moreLines = !isSnug && spare > 10 * LINE ? 2 * LINE : 0;
  const rule = parts.has('rules')
    ? RULE.height + moreLines + topMargin(isLow) + (way && (!isLow || roomAround(sheet.focus).isSteady) ? LANE : 14)
    : 0;
  const hasAlerts = parts.has('causes') && contents.pooling !== 'all';
  const corner = hasAlerts ? Math.max(topMargin(isLow), readings + 6) + RECORD + 14 : readings + GAP;
  return { height: Math.max(users + readings, rule + readings, corner), street: 0 };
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
  const room = rect(whole.x, top, whole.width, whole.height - top);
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

  const crowdsRule = parts.has('rules') && room.width < PEOPLE_WIDTH + WORDS + RULE.width;
  const small = isSmall(sheet, isLow) || crowdsRule;
  const scale = small ? 0.72 : 1;
  if (crowdsRule && lacksPipe(sheet, contents)) return { ...stackedTop(contents, room, scale), readings };
  const half = (PEOPLE_WIDTH * scale) / 2;
  const width = Math.min(2 * half + 12 + WORDS, room.width);
  const [last, beforeLast] = [columns.at(-1), columns.at(-2)];
  // Between two nodes, the pipe says of neither that the users enter there.
  const between = last && beforeLast ? (right(beforeLast.area) + last.area.x) / 2 : middle;
  const unbent = contents.pooling === 'all' ? Math.min(between, right(room) - width + half) : between;
  const landings = real.length > 0 ? real : [{ x: unbent }];
  // Users who may turn to another node keep their place when they do.
  const isRoaming = real.length === 1 && (contents.users?.spec.via ?? ANY_NODE) === ANY_NODE;
  const usual = isRoaming ? (columns.at(-1)?.ruleX ?? middle) : (landings[0] as Landing).x;
  const wanted = landings.length > 1 ? middle : usual;
  const placeAt = (x: number): number => clamp(x - half, room.x, Math.max(room.x, right(room) - width));
  const leaves = (x: number): number => Math.max(x - room.x, right(room) - x - width);
  const needs = parts.has('rules') || parts.has('chain') ? LEAST_CORNER : 0;
  const end = wanted < centre(room).x ? room.x : right(room);
  const x = leaves(placeAt(wanted)) >= needs ? placeAt(wanted) : placeAt(end);
  const laneY = bottom(room) - LANE / 2;
  const chipY = laneY - LANE / 2 - RECORD - 2;
  const y = Math.max(room.y, (hasEntrances(sheet, contents) ? chipY - GAP : laneY - LANE / 2) - headHeight(small) - 14);
  const users = way && { area: rect(x, y, width, headHeight(small)), scale };
  // A slight bend would look like a mistake.
  const exit = point(Math.abs(wanted - x - half) < half / 2 ? wanted : x + half, y + 62 * scale);
  const entrances = entrancesAt(contents, point(exit.x, chipY), {
    ...room,
    x: Math.max(room.x, x - 40),
    width: Math.min(right(room), x + width + 20) - Math.max(room.x, x - 40),
  });
  const taken = users ? [users.area, ...entrances.map(({ area }) => area)] : [];
  const height =
    bottom(room) - room.y - (isRoaming || (way && landings.some((one) => Math.abs(one.x - exit.x) > 1)) ? LANE : 12);
  const spans = spansBeside(taken, { ...room, height });
  return { users, exit, laneY, landings, entrances, ...withRule(contents, spans, exit.x), readings };
}

/** With their words below them, the users leave a narrow room enough width for the rule. */
function stackedTop(contents: Contents, room: Rect, scale: number): Omit<Top, 'readings'> {
  const above = { ...room, height: room.height - 12 };
  const height = 2 * headHeight(true);
  const area = rect(room.x, Math.max(room.y, bottom(above) - height), WORDS, height);
  const exit = point(centre(area).x, bottom(area));
  const rest = withRule(contents, spansBeside([area], above), exit.x);
  return { users: { area, scale, isStacked: true }, exit, laneY: exit.y, landings: [], entrances: [], ...rest };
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

/** The rule takes the narrowest span that it fits, next to the users, and the corner the widest that is left. */
function withRule({ parts, service }: Contents, spans: readonly Rect[], near: number): Pick<Top, 'rule' | 'corner'> {
  const widest = (all: readonly Rect[]): Rect => all.reduce((one, other) => (other.width > one.width ? other : one));
  const [span] = spans.filter(({ width }) => width >= RULE.least).sort((one, other) => one.width - other.width);
  if (!parts.has('rules') || service === undefined || span === undefined) return { corner: widest(spans) };
  const width = Math.min(span.width, RULE.width);
  const isAtStart = spans.length > 1 && span.x > near;
  const height = Math.min(span.height, RULE.height + 2 * LINE);
  const rule = rect(isAtStart ? span.x : right(span) - width, bottom(span) - height, width, height);
  const rest = {
    ...span,
    x: isAtStart ? right(rule) + 2 * GAP : span.x,
    width: Math.max(0, span.width - width - 2 * GAP),
  };
  return { rule, corner: widest([rest, ...spans.filter((one) => one !== span)]) };
}

/** Side by side. The first, which the users meet first, stands on their pipe. */
function entrancesAt({ way, parts }: Contents, at: Point, room: Rect): Placed<Chip>[] {
  const chips = (way?.entrances ?? []).map(entranceChip).map((chip) => (parts.has('causes') ? chip : silent(chip)));
  const widths = chips.map((chip) => Math.min(chipSize(chip).width, room.width / chips.length - 4));
  const total = widths.reduce((sum, width) => sum + width + 4, -4);
  let x = clamp(at.x - (widths[0] ?? 0) / 2, room.x, Math.max(room.x, right(room) - total));
  return chips.map((chip, i) => {
    const area = rect(x, at.y, widths[i] as number, RECORD);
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
  const entrances = entrancesAt(contents, point(at, laneY - RECORD / 2), { ...street, x: 12, width: sheet.width - 24 });
  const side = x - SHOP_WIDTH / 2 - street.x;
  const hasRule = contents.parts.has('rules') && contents.service !== undefined;
  const rule = rect(x - SHOP_WIDTH / 2 - RULE.width - 24, bottom(street) - RULE.height - 18, RULE.width, RULE.height);
  const corner = rect(street.x + GAP, street.y + GAP, isWide ? side - (height >= STREET.tall ? 70 : 16) : 0, RECORD);
  return { street, exit, laneY, landings, entrances, rule: hasRule ? rule : undefined, corner };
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
