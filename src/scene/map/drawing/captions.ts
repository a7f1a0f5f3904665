/** The words at the pods: a name, and below it a state, an address or a version. */

import { BAD, INK, SOFT, WARN } from '../../kit/colours.ts';
import { wrap } from '../../kit/drawing/measure.ts';
import { bottom, centre, clamp, inset, point, type Rect, right } from '../../kit/geometry.ts';
import { shifted } from '../../kit/sheet/marks.ts';
import { shortPodName } from '../../kit/sheet/pods.ts';
import { SMALL, text } from '../../kit/sheet/type.ts';
import { FINE } from '../../kit/sheet/units.ts';
import { includes } from '../../kit/staging.ts';
import { mismatchOf } from '../contents/bars.ts';
import type { Note } from '../contents/notes.ts';
import { countOf, type ShownPod } from '../contents/pod-looks.ts';
import type { Wait } from '../contents/waits.ts';
import type { Cell, Item } from '../layout/cells.ts';
import type { PlacedRow } from '../layout/rows.ts';
import { GAP, LINE, widthOf } from '../measures.ts';
import { SHARED, TEXT } from '../text.ts';
import { hasSign, onPipe } from './pipes.ts';
import { nameOf, nameShape, withVersion } from './pod-names.ts';
import { thinSignOf } from './row-controls.ts';
import { areVersionsFirst, type MapDrawing, type MapSheet, noteText, noteWidth } from './shared.ts';

const PITCH = LINE - 2;
/** A row that is so high has room for two lines beside its pods, below its pipe. */
const LEAST_FOR_TWO = 44;
const LEAST_FOR_TAG = 52;

export const fitsOnTile = (tag: string | undefined, size: number): boolean =>
  tag !== undefined && size >= LEAST_FOR_TAG && widthOf(tag, true) <= size - 6;

/** Where the control plane is drawn, it is the one that waits for an eviction. Only a workload gains by one. */
export const waitOn = ({ contents }: MapSheet, { wait, eviction }: ShownPod): Wait | undefined =>
  wait ?? (contents.plane || !contents.parts.has('workloads') ? undefined : eviction);

/** Its ring is on its tile. */
function stateOf(map: MapDrawing, pod: ShownPod): Note | undefined {
  const wait = waitOn(map, pod);
  const { word, tone } = pod;
  if (wait === undefined) return word === undefined ? undefined : { words: word, colour: tone };
  if (tone === BAD && word) return { words: `${word} · ${wait.words}`, short: word, colour: BAD };
  return { words: wait.words, short: wait.short || word, colour: WARN };
}

const linesIn = ({ height }: Rect): number => Math.max(1, Math.floor(height / PITCH));

/** If one pod's state does not fit below it, the worst state of all takes the last line of the whole cell. */
export function addCaptions(map: MapDrawing, row: PlacedRow, cell: Cell, withKind: boolean): void {
  const { column, summary } = cell;
  const sign = thinSignOf(map, row);
  const { instead, beside } = sign?.column === column && hasSign(map, row, sign.bar) ? sign : {};
  if (instead) return;
  const items = cell.items.map((item) =>
    beside && item.caption
      ? { ...item, caption: { ...item.caption, width: Math.min(item.caption.width, beside.x - GAP - item.caption.x) } }
      : item,
  );
  const states = items.map(({ pods }) => stateOf(map, pods[0]));
  const isCramped = items.some(({ caption }, i) => {
    const state = states[i];
    return state && widthOf(state.short ?? state.words, state.colour !== SOFT) > (caption?.width ?? 0);
  });
  // A harmless state is said only if all of them are in it.
  const shared = states.every((state) => state?.words === states[0]?.words) ? states[0] : undefined;
  const worst = [BAD, WARN].map((colour) => states.find((state) => state?.colour === colour)).find(Boolean) ?? shared;
  const [lone, other] = items;
  const forTwo = isCramped && worst && lone && !other && roomForTwoLines(map, column, lone, worst);
  if (forTwo) {
    addCaption(map, row, lone, forTwo, { state: worst, withKind });
    return;
  }
  const isSummed = isCramped && summary !== undefined && worst !== undefined;
  for (const [i, item] of items.entries()) {
    const lines = item.caption ? linesIn(item.caption) - Number(isSummed) : 0;
    if (item.caption && lines > 0)
      addCaption(
        map,
        row,
        item,
        { ...item.caption, height: isSummed ? PITCH : item.caption.height },
        { state: isSummed ? undefined : states[i], withKind },
      );
  }
  const areNameless = !row.isThin && items.every(({ caption, isCount }) => !caption && !isCount);
  if (!isSummed && areNameless && summary && includes(map.sheet.focus, 'smallPrint'))
    addNames(map, `word/${row.id}/${column.id}`, items, summary);
  if (!isSummed) return;
  const isBelow = items.every(({ area }) => bottom(area) <= summary.y);
  const owners = items.filter((_, i) => states[i]?.words === worst.words);
  // A failing pod is red itself. A wait that only some of them have would be read as that of the nearest.
  const note = worst.colour === BAD || owners.length === items.length ? worst : withOwners(worst, owners);
  // Below the pods, a long word may take the whole node's width, unless calls run down its left side.
  const isWide = isBelow && map.contents.calls.length === 0 && noteWidth(note, summary.width) >= summary.width;
  const room = isWide ? inset(column.area, GAP, 0) : summary;
  const half = noteWidth(note, room.width) / 2;
  const own = owners.map(({ area }) => centre(area).x);
  const x = clamp((Math.min(...own) + Math.max(...own)) / 2, room.x + half, right(room) - half);
  const at = isBelow ? point(x, bottom(summary) - LINE / 2) : point(summary.x, centre(summary).y);
  const lines = isBelow || row.cells.height < LEAST_FOR_TWO ? [] : inTwoLines(note, summary);
  map.sheet.add(
    `word/${row.id}/${column.id}`,
    onPipe(
      map,
      row,
      lines.length > 0
        ? lines.map((one, i) => noteText(shifted(at, 0, (i - 0.5) * SMALL), one, summary.width))
        : noteText(at, note, room.width, isBelow ? 'middle' : 'start'),
    ),
  );
}

/** The room below a lone pod, if its state needs two lines there and fits into them. */
function roomForTwoLines(
  { contents, layout }: MapDrawing,
  column: Cell['column'],
  { area, caption }: Item,
  state: Note,
): Rect | undefined {
  if (caption === undefined || caption.y < bottom(area) || linesIn(caption) < 2) return undefined;
  // Rules, and calls that run down to them, take the node's left side.
  const isFree = contents.calls.length === 0 && !layout.hasRuleDots;
  const rooms = isFree ? [caption, inset({ ...caption, x: column.area.x, width: column.area.width }, 1, 0)] : [caption];
  return rooms.find((room) => inTwoLines(state, room).length > 0);
}

/** A state that would be cut, broken between its words. Those of a reason such as ImagePullBackOff begin with capitals. */
function inTwoLines({ words, short = words, colour }: Note, room: Rect): Note[] {
  const fits = (line: string): boolean => widthOf(line, true) <= room.width;
  if (fits(short)) return [];
  const breaks = [...short.matchAll(/(?<=\p{Ll})\p{Lu}|(?<=[ :])\S/gu)].map(({ index }) => index);
  const halves = breaks
    .sort((one, other) => Math.abs(2 * one - short.length) - Math.abs(2 * other - short.length))
    .map((at) => [short.slice(0, at).trim(), short.slice(at)]);
  return halves.find((lines) => lines.every(fits))?.map((line) => ({ words: line, colour })) ?? [];
}

/** The ends of the names of pods that have no room for words of their own, in the pods' order. */
function addNames({ sheet }: MapDrawing, id: string, items: readonly Item[], room: Rect): void {
  const names = items.map(({ pods }) => shortPodName(pods[0].key)).join(' ');
  const lines = wrap(names, { size: SMALL }, room.width, Math.round(room.height / PITCH));
  if (lines.join(' ') !== names) return;
  const top = centre(room).y - ((lines.length - 1) * PITCH) / 2;
  const style = { width: room.width, align: 'start', isName: true, colour: INK } as const;
  sheet.add(
    id,
    lines.map((one, i) => text(point(room.x, top + i * PITCH), one, style)),
  );
}

function withOwners({ words, short = words, colour }: Note, owners: readonly Item[]): Note {
  const pods = owners.flatMap((item) => item.pods);
  const name = countOf(pods) === 1 ? shortPodName(pods[0]?.key ?? '') : SHARED.pods(countOf(pods));
  return { words: `${name}: ${words}`, short: `${name}: ${short}`, colour };
}

/** Beside a terminal, a row calls its pods pods if all of their whole names leave room for that. */
export function saysKind({ contents, cells, sheet }: MapDrawing, row: PlacedRow): boolean {
  if (!contents.parts.has('full-names') || row.isThin || sheet.choice('names') === 'plain') return false;
  const items = cells.get(row.id)?.flatMap((cell) => cell.items) ?? [];
  return items.every(({ pods, caption }) => widthOf(`Pod ${pods[0].pod.metadata.name}`) <= (caption?.width ?? 0));
}

/** Those that the spelled-out rule lists. A version never takes an address's place when another rule is opened. */
function showsAddress(map: MapDrawing, row: PlacedRow, { tag }: ShownPod): boolean {
  const { contents, layout } = map;
  if (contents.parts.has('addresses')) return true;
  if (layout.rules.form === 'dots' || areVersionsFirst(map, row)) return false;
  return row.services.some((one) => one === contents.service || tag !== undefined);
}

/** The label that the pods have where their Service's selector wants another, from the longest wording to the shortest. */
function missedLabelOf({ sheet, contents }: MapDrawing, row: PlacedRow): string[] {
  const bars = contents.parts.has('causes') ? row.bars : [];
  const found = bars.map((bar) => mismatchOf(sheet.state, bar, row)?.found).find(Boolean);
  return found ? [TEXT.pod.hasLabel(found), found] : [];
}

/** Whether a pod further left has room for the row's name, and nothing else to say there. */
const isNamedBefore = (map: MapDrawing, row: PlacedRow, { area }: Item): boolean =>
  (map.cells.get(row.id) ?? []).some(
    ({ items: [first] }) => first?.caption && !first.isCount && first.area.x < area.x && !stateOf(map, first.pods[0]),
  );

interface Wording {
  readonly state: Note | undefined;
  readonly withKind: boolean;
}

function addCaption(map: MapDrawing, row: PlacedRow, item: Item, room: Rect, { state, withKind }: Wording): void {
  const { sheet } = map;
  const {
    id,
    pods: [pod],
    area,
    isCount,
  } = item;
  const isBeside = room.x >= right(area);
  const fits = (words: string | undefined): boolean => words !== undefined && widthOf(words, false, FINE) <= room.width;
  const bare = isCount ? undefined : nameOf(map, row, pod, room.width, withKind);
  const address = showsAddress(map, row, pod) && !isCount ? pod.pod.status?.podIP : undefined;
  const version = fitsOnTile(pod.tag, area.width) ? undefined : pod.tag;
  const labels = missedLabelOf(map, row);
  // On a pipe, one line may be all that names a workload. It gives way only if a sign or another pod does that.
  const isOnlyLine = row.isStrung && linesIn(room) === 1 && bare !== undefined;
  const name = isOnlyLine ? withVersion(bare, version, room.width) : bare;
  const tellsVersions = isOnlyLine && name === bare && sheet.apps.revisionOf(pod.pod) && isNamedBefore(map, row, item);
  const details = isOnlyLine
    ? [
        ...(thinSignOf(map, row) ? labels : []),
        map.contents.parts.has('addresses') ? address : undefined,
        tellsVersions ? version : undefined,
      ]
    : [...labels, address && version && `${address} · ${version}`, address, version, name?.rest];
  const detail = details.find(fits);
  const second = state ?? (detail === undefined ? undefined : { words: detail, colour: pod.isFailing ? BAD : SOFT });
  const style = { size: SMALL, isBold: true };
  const isTooLong = state !== undefined && widthOf(state.short ?? state.words, true) > room.width;
  const wrapped = isTooLong && linesIn(room) > 1 ? wrap(state.words, style, room.width, 2) : [];
  // A state that needs both lines says more than the name would.
  const parts =
    state && wrapped.join('').replaceAll(' ', '') === state.words.replaceAll(' ', '')
      ? wrapped.map((words) => ({ ...state, words, short: words }))
      : state && linesIn(room) > 1
        ? inTwoLines(state, room)
        : [];
  const [upper, lower = second] = parts;
  const showsName = name !== undefined && !upper && (lower === undefined || linesIn(room) > 1);
  const hasUpper = showsName || upper !== undefined;
  const above = hasUpper && lower ? PITCH / 2 : 0;
  const at = isBeside
    ? point(room.x, above > 0 ? centre(room).y - above : centre(area).y)
    : point(centre(room).x, room.y + 12);
  const align = isBeside ? 'start' : 'middle';
  const colour = row.stepsBack || pod.tile.state === 'gone' ? SOFT : INK;
  const drawing = [
    showsName && nameShape(at, name, { width: room.width, align, colour }),
    upper && noteText(at, upper, room.width, align),
    lower?.colour === SOFT && lower.words === detail
      ? text(shifted(at, 0, hasUpper ? PITCH : 0), detail, {
          width: room.width,
          size: FINE,
          colour: labels.includes(detail) ? INK : SOFT,
          align,
        })
      : lower && noteText(shifted(at, 0, hasUpper ? PITCH : 0), lower, room.width, align),
  ];
  const mayTravel = pod.pod.status?.phase === 'Pending';
  sheet.add(`word/${id}`, onPipe(map, row, drawing), { glides: true, ...(mayTravel && { waitsFor: id }) });
}
