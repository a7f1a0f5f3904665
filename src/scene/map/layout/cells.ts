/** The pods of a row on their nodes. All have one size: tiles, then small tiles, then dots, and then counts. */

import { groupBy } from '../../../model/lists.ts';
import { BAD, SOFT } from '../../kit/colours.ts';
import { bottom, clamp, inset, type Rect, rect, right } from '../../kit/geometry.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { px } from '../../kit/sheet/units.ts';
import { roomAround } from '../../kit/staging.ts';
import { summaryOf } from '../../kit/summaries.ts';
import { countOf, isTarget, type ShownPod } from '../contents/pod-looks.ts';
import { GAP, LINE, widthOf } from '../measures.ts';
import { isUncomposed } from '../parts.ts';
import type { Layout, PlacedColumn } from './index.ts';
import { type CellRoom, type PodRoom, podRoomIn } from './pod-room.ts';
import type { PlacedRow } from './rows.ts';

/** One pod, or several in the same state. */
export interface Item {
  readonly id: string;
  readonly pods: readonly [ShownPod, ...ShownPod[]];
  readonly isCount: boolean;
  readonly area: Rect;
  /** The room for its own words, beside it or below it. */
  readonly caption?: Rect;
}

export interface Cell {
  readonly column: PlacedColumn;
  readonly items: readonly Item[];
  /** Where its pods have no room for words of their own, the room for one remark about all of them. */
  readonly summary?: Rect;
}

type Group = Item['pods'];

const SIZES = { largest: 146, large: 116, sparse: 58, named: 50, least: 44, small: 30, thin: 34, dot: 16 };
const MOST_DOTS = 24;
/** A name beside a tile needs this much. */
const CAPTION = 104;
const WORKLOAD_NAME = 72;
const WIDEST_PITCH = 150;
const NAMED_PITCH = px(72);
const ROOMY = 214;
/** A pod may come to stand below a card, which its badges must not touch. */
const BELOW_CARD = px(12);
const LEAST_BELOW_CARD = px(4);
const TWO_LINES = 2 * (LINE - 2);

export function cellsOf(sheet: Sheet, row: PlacedRow, layout: Layout, given: CellRoom): Cell[] {
  const { columns } = layout;
  const podsIn = layout.podsByColumn(row);
  const groups = new Map(columns.map((column) => [column, withFinishedFolded(podsIn(column))]));
  const open = columns.filter(({ node, isPool }) => node !== undefined || isPool);
  const fullest = Math.max(0, ...open.map((column) => groups.get(column)?.length ?? 0));
  const nodes = columns.reduce((sum, column) => sum + column.nodes.length, 0);
  const usual = usualPerNode(sheet, row, columns[0]?.isPool ? columns.length : nodes - 1);
  const first = open[0] ?? columns[0];
  const size = first && sizeIn(sheet, row, podRoomIn(layout, row, first, given), { usual, fullest, nodes });
  // Pods leave the room in which a rule opens, until they need it for their words.
  const fitsBeside = (column: PlacedColumn, own: readonly Group[], room: Rect): boolean => {
    if (size === undefined || !open.includes(column) || perLine(room, size) < own.length) return false;
    if (own.some(([{ word, tone }]) => word && tone === BAD) && roomAround(sheet.focus).isSteady) return false;
    const isEntered = layout.top.landings.some((landing) => landing.column === column);
    return isEntered || room.width >= own.length * NAMED_PITCH;
  };
  return columns.flatMap((column) => {
    const own = groups.get(column) ?? [];
    if (own.length === 0) return [];
    const { whole, besideCard, indent, ruleX } = podRoomIn(layout, row, column, given);
    const room = besideCard && fitsBeside(column, own, besideCard) ? besideCard : whole;
    const id = `${row.id}/${column.id}`;
    const inCounts = (): Cell => ({ column, ...counted(id, own.flat(), row, room) });
    if (size === undefined || !open.includes(column)) return inCounts();
    // Later pods take the room below a lone row's card, so that the first stays beside it.
    const ordered = besideCard && room === whole && layout.rows.length === 1 ? own.toReversed() : own;
    const lower = besideCard ? BELOW_CARD : 0;
    const usually = {
      column,
      ...tiled(id, ordered, row, room, size, { ruleX, indent: room === whole ? indent : 0, lower }),
    };
    if (!isUncomposed(sheet.focus)) return usually;
    // The pods move up to the rules, and then become counts, before a failing one loses its words.
    const words = Math.max(0, ...own.map(([{ word, tone }]) => (word && tone === BAD ? widthOf(word, true) : 0)));
    const staysPut = row.isThin || layout.isOnAxis || usually.items.every(({ caption }) => caption);
    if (words === 0)
      return staysPut || usually.summary?.y !== usually.items[0]?.area.y ? usually : packedLeft(usually, room);
    if (roomForWords(usually) >= words) return withFailingLast(usually);
    const packed = packedLeft(usually, room);
    const forms = [usually, packed, ...(own.length > 2 ? [inCounts()] : [])];
    return withFailingLast(forms.find((one) => roomForWords(one) >= words) ?? forms.reduce(roomier));
  });
}

/** Words that follow a line of pods are read as those of the last one. */
function withFailingLast(cell: Cell): Cell {
  const { items, summary } = cell;
  const [first] = items;
  if (!first || !summary || summary.y >= bottom(first.area) || items.some(({ area }) => area.y !== first.area.y))
    return cell;
  const fails = ({ pods: [{ word, tone }] }: Item): number => Number(word !== undefined && tone === BAD);
  const gap = (items[1]?.area.x ?? 0) - right(first.area);
  let { x } = first.area;
  const sorted = items
    .toSorted((one, other) => fails(one) - fails(other))
    .map((item) => {
      const area = { ...item.area, x };
      x = right(area) + gap;
      return { ...item, area };
    });
  return { ...cell, items: sorted };
}

const roomForWords = ({ items: [first], summary }: Cell): number => (summary ?? first?.caption)?.width ?? 0;
const roomier = (one: Cell, other: Cell): Cell => (roomForWords(other) > roomForWords(one) ? other : one);

/** The pods stand close together at the start of their room, and all that is left of it is for words. */
function packedLeft(cell: Cell, room: Rect): Cell {
  const { items, summary } = cell;
  const [first] = items;
  if (first === undefined || items.some(({ area }) => area.y !== first.area.y)) return cell;
  const pitch = first.area.width + 6;
  const x = room.x + items.length * pitch + 6;
  const words = { ...(first.caption && !summary ? first.caption : first.area), x, width: right(room) - x };
  const packed = items.map(
    (item, i): Item => ({
      ...item,
      area: { ...item.area, x: room.x + i * pitch },
      caption: summary ? undefined : words,
    }),
  );
  return { ...cell, items: packed, summary: summary && words };
}

/** Enough for the pods of a failed node, or for the surge of a rollout. So many columns are `sharing` the pods. */
function usualPerNode({ state }: Sheet, { object, leastPerNode }: PlacedRow, sharing: number): number {
  const { replicas = 1 } = summaryOf(state, object) ?? {};
  return Math.max(2, leastPerNode ?? Math.ceil(replicas / Math.max(1, sharing)));
}

const dropOf = ({ cells, isThin, bars }: PlacedRow): number => {
  if (isThin) return cells.height > 40 ? 6 : 3;
  return Math.round(clamp(0.12 * cells.height, bars.length > 0 ? 10 : 4, 24));
};

const perLine = (room: Rect, size: number): number =>
  Math.max(1, Math.floor((room.width + gapFor(size)) / (size + gapFor(size))));
const gapFor = (size: number): number => (size < SIZES.least ? 4 : GAP);

/** How many pods a node usually has and the fullest one has now, and how many nodes there are. */
interface Crowding {
  readonly usual: number;
  readonly fullest: number;
  readonly nodes: number;
}

/** Undefined if the pods have to be counted. */
function sizeIn(
  { state, isNarrow }: Sheet,
  row: PlacedRow,
  { whole: room, besideCard }: PodRoom,
  { usual, fullest, nodes }: Crowding,
): number | undefined {
  const { width } = besideCard && perLine(besideCard, SIZES.least) >= usual ? besideCard : room;
  const { replicas = 1 } = summaryOf(state, row.object) ?? {};
  const isSparse = replicas <= nodes && width >= SIZES.sparse + CAPTION + 2 * GAP;
  const count = Math.max(usual, fullest);
  const height = room.height - dropOf(row) - (row.isThin ? 1 : 2);
  // A pod that is alone on its node has its words beside it, and so the row's height for itself.
  const least = isSparse ? clamp(height - GAP, SIZES.least, SIZES.sparse) : SIZES.least;
  const byHeight = row.isThin
    ? Math.min(clamp(0.62 * room.height, SIZES.thin, SIZES.least), height)
    : clamp(0.54 * room.height, Math.min(least, height), SIZES.large) +
      clamp(0.15 * (room.height - ROOMY), 0, SIZES.largest - SIZES.large);
  // On a phone, pods leave two lines for a name and a state, if they stay large enough.
  const aboveWords = height - TWO_LINES - 2;
  const byWords = isNarrow && row.table && aboveWords >= SIZES.named ? aboveWords : Infinity;
  const byWidth = (width + GAP) / usual - GAP;
  const own = Math.floor(Math.min(byHeight, byWords, Math.max(byWidth, SIZES.least)));
  const fits = (size: number): boolean => perLine(room, size) * Math.floor((height + 4) / (size + 4)) >= count;
  const sizes = [own, Math.min(own, SIZES.least), Math.min(own, SIZES.small), SIZES.dot];
  return count > MOST_DOTS ? undefined : sizes.find(fits);
}

function withFinishedFolded(pods: readonly ShownPod[]): Group[] {
  const isFinished = ({ tile, pod }: ShownPod): boolean => tile.state === 'done' && !isTarget(pod);
  const [first, ...finished] = pods.filter(isFinished);
  const others = pods.filter((pod) => !isFinished(pod)).map((pod): Group => [pod]);
  return first ? [[first, ...finished], ...others] : others;
}

function tiled(
  id: string,
  groups: readonly Group[],
  row: PlacedRow,
  room: Rect,
  size: number,
  { ruleX, indent, lower }: { readonly ruleX: number | undefined; readonly indent: number; readonly lower: number },
): Omit<Cell, 'column'> {
  const across = Math.min(groups.length, perLine(room, size));
  const lines = Math.ceil(groups.length / across);
  const free = room.height - dropOf(row) - lines * (size + 4) - TWO_LINES;
  const spare = Math.max(0, free - 2 * GAP);
  const top =
    room.y +
    (row.isThin
      ? Math.max(row.isStrung ? 0 : dropOf(row), (room.height - lines * (size + 4) + 4) / 2)
      : dropOf(row) + Math.max(0.45 * spare, Math.min(lower, Math.max(free, LEAST_BELOW_CARD))));
  const end = top + lines * (size + 4) - 4;
  const linesBelow = Math.min(2, Math.floor((room.y + room.height - end) / (LINE - 1)));
  // They leave room for the ring around a pod, if they can.
  const wordsY = end + clamp(room.y + room.height - end - linesBelow * (LINE - 1), 3, 8);
  // Words keep clear of the calls that run down to the next rule.
  const below = (x: number, width: number): Rect =>
    inset(rect(x, wordsY, width, linesBelow * (LINE - 1)), Math.max(0, (ruleX ?? -Infinity) + 9 - x), 0);
  const itemAt = (pods: Group, x: number, y: number, caption?: Rect): Item => ({
    id: pods.length === 1 ? pods[0].key : `pods/${id}/done`,
    pods,
    isCount: pods.length > 1,
    area: rect(x, y, size, size),
    caption,
  });
  const [only, other] = groups as readonly [Group, Group?];
  const start = room.x + indent;
  const height = row.isThin || room.height < TWO_LINES ? size : Math.max(size, TWO_LINES);
  // Two lines rise towards the pipe before they touch what stands below the row.
  const highest = Math.max(room.y, room.y + room.height - height - GAP);
  const besideY = row.isThin ? top : Math.min(top + (size - height) / 2, highest);
  // On a pipe, words have a ground.
  const apart = row.isStrung ? 13 : 10;
  const beside = rect(start + size + apart, besideY, right(room) - start - size - apart, height);
  const areNamesBeside = linesBelow < 2 && beside.width >= (row.isStrung ? WORKLOAD_NAME : CAPTION);
  if (other === undefined && areNamesBeside) return { items: [itemAt(only, start, top, beside)] };
  const pitch =
    size < SIZES.least || linesBelow === 0 || lines > 1
      ? size + gapFor(size)
      : Math.max(size + GAP, Math.min(room.width / across, Math.max(WIDEST_PITCH, size + 16)));
  const centred = room.x + (room.width - (across - 1) * pitch - size) / 2;
  // The first pod stays in its place when a second one comes, as far as that has room.
  const left = row.isThin || areNamesBeside ? Math.min(start, centred + (row.isThin ? centred - room.x : 0)) : centred;
  const hasCaptions = lines === 1 && linesBelow > 0 && (across === 1 || pitch >= 66);
  const captionWidth = across === 1 ? room.width : Math.min(pitch - GAP, size + 2 * (left - room.x) + GAP);
  const items = groups.map((pods, i) => {
    const x = left + (i % across) * pitch;
    const caption = hasCaptions ? below(x + (size - captionWidth) / 2, captionWidth) : undefined;
    return itemAt(pods, x, top + Math.floor(i / across) * (size + 4), caption);
  });
  const after = left + (across - 1) * pitch + size + apart;
  return { items, summary: linesBelow > 0 ? below(room.x, room.width) : rect(after, top, right(room) - after, size) };
}

/** Pods in trouble stay apart, and so do endpoints from the others. */
function counted(id: string, pods: readonly ShownPod[], row: PlacedRow, room: Rect): Omit<Cell, 'column'> {
  const height = Math.min(SIZES.least, room.height - dropOf(row) - 2);
  const endpointsOf = ({ key }: ShownPod): string => row.bars.map(({ ready }) => Number(ready.has(key))).join('');
  const severity = ({ tone }: ShownPod): number => (tone === BAD ? 2 : Number(tone !== SOFT));
  const widthFor = (group: Group): number => Math.max(height, widthOf(String(countOf(group)), true) + 22);
  const total = (groups: readonly (readonly [string, Group])[]): number =>
    groups.reduce((sum, [, group]) => sum + widthFor(group) + 6, -6);
  const worstFirst = pods.toSorted((one, other) => severity(other) - severity(one));
  const ways = [
    (pod: ShownPod) => `${endpointsOf(pod)} ${pod.tag ?? ''} ${pod.tile.state} ${pod.isFailing}`,
    (pod: ShownPod) => `${endpointsOf(pod)} ${severity(pod) === 2}`,
    endpointsOf,
  ].map((keyOf) => [...groupBy(worstFirst, keyOf)].sort(([one], [other]) => (one < other ? 1 : -1)));
  const groups = ways.find((one) => total(one) <= room.width) ?? (ways.at(-1) as (typeof ways)[number]);
  const y = room.y + dropOf(row);
  let x =
    room.x + Math.max(0, row.isThin ? Math.min(40, room.width - total(groups)) : (room.width - total(groups)) / 2);
  const items = groups.map(([key, group]): Item => {
    const area = rect(x, y, widthFor(group), height);
    x = right(area) + 6;
    return { id: `pods/${id}/${key}`, pods: group, isCount: true, area };
  });
  const hasLine = room.y + room.height - y - height >= LINE - 1;
  return {
    items,
    summary: hasLine ? rect(room.x, y + height + 3, room.width, LINE - 1) : rect(x + 4, y, right(room) - x - 4, height),
  };
}
