/** A row's name and status. */

import { keyIn, splitKey } from '../../../model/objects/keys.ts';
import { traitsOf } from '../../../model/objects/kinds.ts';
import { isBuiltIn } from '../../../model/objects/references.ts';
import { listed as withCommas } from '../../../words/lists.ts';
import { BAD, CANVAS, FAINT, INK, LINE, mix, SOFT, SUNKEN, SURFACE, WARN } from '../../kit/colours.ts';
import { centre, inset, point, type Rect, rect, right } from '../../kit/geometry.ts';
import { RADIUS, SPACE } from '../../kit/scales.ts';
import { boundsOf, box, type Drawing } from '../../kit/sheet/marks.ts';
import { named, SMALL, text } from '../../kit/sheet/type.ts';
import { px } from '../../kit/sheet/units.ts';
import { includes } from '../../kit/staging.ts';
import { summaryOf } from '../../kit/summaries.ts';
import { assumedImagesIn } from '../contents/assumed-images.ts';
import type { Contents } from '../contents/index.ts';
import { caveatOf, type Note, statusOf, titleOf } from '../contents/notes.ts';
import { type Owner, ownersOf } from '../contents/owners.ts';
import type { Layout } from '../layout/index.ts';
import { MARGIN } from '../layout/members.ts';
import type { Heading, PlacedRow } from '../layout/rows.ts';
import { GAP, RECORD, widthOf } from '../measures.ts';
import { SHARED, TEXT } from '../text.ts';
import { addConnector, caller, connectable } from './connectors.ts';
import { addOwnersAtEnd, addPodRecords, addWaiting, ownersWidth, waitingWidth } from './pod-records.ts';
import { addBand, addStepper, addTab, hasTabs } from './row-controls.ts';
import { isSelected, leftOf, type MapDrawing, noteText, noteWidth, rightOf, selecting } from './shared.ts';
import { addTree, highlight, sizeOfTitle } from './tree.ts';

/** A name leaves so much at most for the status that follows it. */
const MOST_KEPT = 140;

/** Rows of one line are striped, which leads the eye from a name to its pods. Others have a hairline between them. */
export const isStriped = ({ rows }: Layout): boolean =>
  rows.some(({ isThin, table }) => isThin && !table) && rows.every(({ table }) => !table);

export function addHeadings(map: MapDrawing): void {
  const { sheet, layout, contents } = map;
  for (const [i, row] of layout.rows.entries()) {
    const isShaded = isStriped(layout) && i % 2 === 1;
    // The last row's records may go on below its pods.
    const end = row.table && row === layout.rows.at(-1) ? (layout.plane?.nodes?.y ?? 0) : 0;
    const area = { ...row.area, height: Math.max(row.area.height, end - row.area.y) };
    const across = layout.columns.map((column) => ({ ...column.area, y: area.y, height: row.area.height }));
    const ground = isStriped(layout)
      ? isShaded && across.map((part) => box(part, { radius: 0, fill: mix(SURFACE, 55, 'transparent') }))
      : i > 0 &&
        (layout.side !== 'none' || row.table !== undefined) &&
        across.map((part) => box({ ...part, height: px(1) }, { radius: 0, fill: LINE }));
    sheet.backdrop(`ground/${row.id}`, ground, { area, glides: true, connectsTo: connectable(map, row) });
    if (isShaded && layout.side === 'plane' && layout.plane) {
      const stripe = { ...inset(layout.plane.apiserver.area, px(1), 0), y: area.y, height: row.area.height };
      sheet.lines(`stripe/${row.id}`, box(stripe, { radius: 0, fill: mix(SUNKEN, 70, 'transparent') }));
    }
    if (row.heading === undefined) addWaiting(map, row);
    else if (row.type === 'band') addBand(map, row, row.heading.title);
    else addHeading(map, row, row.heading);
  }
  if (layout.rows.length === 0 && contents.parts.has('system')) {
    const { grid } = layout;
    const words = text(centre(grid), TEXT.row.none, { width: grid.width - 32, lines: 2, colour: SOFT });
    sheet.add('no-rows', [box(inset(boundsOf(words), -16, -10), { fill: CANVAS }), words]);
  }
}

/** Where a heading's words may stand. In a gutter the status has a line of its own, and otherwise it follows the name. */
interface Lines {
  readonly name: Rect;
  readonly status: Rect;
  readonly isShared: boolean;
}

function addHeading(map: MapDrawing, row: PlacedRow, heading: Heading): void {
  const { sheet, layout, drawn } = map;
  const { roles } = map.contents;
  const { title, stepper } = heading;
  const { table } = row;
  const isInline = layout.side === 'none' && table === undefined;
  const isBrief = row.isThin && !isInline && (table === undefined || layout.side === 'none');
  const tab = isBrief || (hasTabs(map, row) && table === undefined) ? addTab(map, row, title) : 0;
  const afterTab = { ...title, x: title.x + tab, width: title.width - tab };
  const line = inset(afterTab, isInline ? MARGIN : 0, 0);
  const hasAllRecords = table?.branches.some(({ owner, listed, counted }) => owner ?? listed[0] ?? counted[0]) ?? false;
  if (table) addTree(map, row, title, table.branches);
  const hasOwners = isInline && layout.plane && includes(sheet.focus, 'smallPrint');
  const active = hasOwners
    ? ownersOf(sheet, { ...row, chips: row.related }).filter(({ isPrevious }) => !isPrevious)
    : [];
  // They crowd a heading, so they wait for a rollout, or for the reader or the story to turn to the row.
  const owners = active.length > 1 || row.isNamed || row.isSelected ? active : [];
  const free = linesBesideRecords(map, row, heading, line, hasAllRecords, owners);
  const words = wordsOf(map, row, hasAllRecords, free.status.width);
  const { lines, status, note } = besideOwners(map, row, owners, { ...words, lines: free });
  const name = nameOf(row, lines, note ?? status, isBrief);
  const start = lines.isShared ? right(boundsOf(name)) + GAP : lines.status.x;
  const rest = { ...lines.status, x: start, width: right(lines.status) - start };
  // Above its row, it is a band that ends before the owners.
  const band = lines === free ? afterTab : { ...afterTab, width: right(lines.status) + MARGIN - afterTab.x };
  const drawing = [
    table && roles.writes && roles.isSubject(row.id) && highlight(line),
    isInline && box(band, { radius: px(RADIUS.m), fill: SURFACE, stroke: LINE, strokeWidth: px(1) }),
    name,
    statusIn(rest, lines.isShared || note ? status : withCalls(map, row, status), note, {
      isAtEnd: isBrief || layout.side !== 'gutter',
      isNoteAtEnd: lines.isShared,
    }),
  ];
  const end = lines.isShared ? Math.max(right(rest), start - GAP) : right(line);
  const own = rect(line.x, title.y, end - line.x, title.height + (heading.status?.height ?? 0));
  const spoken = spokenOf(map, row, note);
  drawn.spots.set(row.id, point(line.x - tab - 14, centre(title).y));
  sheet.add(row.id, drawing, {
    area: isInline ? band : inset(own, table && !stepper ? -px(SPACE[1]) : 0, 0),
    glides: true,
    label: spoken.join(', '),
    tooltip: spoken.join('\n'),
    selects: selecting(keyIn(row.object)),
    opens: closeUpOf(row),
    // On a phone a heading spans the map, which a finger on it has to scroll.
    connectsFrom: layout.side === 'none' ? undefined : caller(map, row),
    aliases: ['lists/workloads'],
    isActive: row.isNamed,
  });
  if (stepper) addStepper(map, row, stepper);
  if (isSelected(sheet, row.id)) addConnector(map, row);
}

/** Adds the records of the pods without a node, unless a tree has all, and returns what they leave for the words. */
function linesBesideRecords(
  map: MapDrawing,
  row: PlacedRow,
  heading: Heading,
  name: Rect,
  hasAll: boolean,
  owners: readonly Owner[],
): Lines {
  const { status: own, records, stepper } = heading;
  const line = own ?? name;
  const start = own ? own.x : name.x + leastNameWidth(row, name) + GAP;
  const end = stepper ? stepper.x - GAP : right(line);
  const listed = hasAll ? [] : row.shown.filter(({ node }) => node === undefined);
  let width = end - start;
  if (records && listed.length > 0) addPodRecords(map, row, listed, records, 'start');
  else if (listed.length > 0) {
    // One that says why its pod waits needs its room more than the owners do.
    const kept = listed.length > 1 ? Math.min(ownersWidth(owners, 1) + 2 * GAP, width / 2) : 0;
    const most = waitingWidth(map, width - kept);
    const room = rect(end - most, centre(line).y - RECORD / 2, most, RECORD);
    width -= addPodRecords(map, row, listed, room, 'end', map.layout.side === 'plane' || row.table !== undefined) + GAP;
  }
  return { name, status: { ...line, x: start, width }, isShared: own === undefined };
}

interface Wording {
  readonly lines: Lines;
  readonly status: Note;
  readonly note?: Note;
}

/** Adds the owners where the name and the note leave room for them. The status gives way to a note before they do. */
function besideOwners(map: MapDrawing, row: PlacedRow, owners: readonly Owner[], wording: Wording): Wording {
  if (owners.length === 0) return wording;
  const { lines, status, note } = wording;
  const [kind, name] = titleOf(row);
  const nameEnd = lines.name.x + widthOf(`${kind} `) + widthOf(name, true) + GAP + MARGIN;
  const following = noteWidth(note ?? { ...status, words: status.short ?? status.words }, Infinity) + GAP;
  const hasWaiting = note === undefined && row.shown.some(({ node }) => node === undefined);
  // Beside the records of pods that wait, the name may do without its kind and its status.
  const starts = hasWaiting ? [nameEnd + following, nameEnd, lines.status.x] : [nameEnd + following];
  const start = starts.find((x) => ownersWidth(owners, 2) <= right(lines.status) - x);
  if (start === undefined) return wording;
  const room = rect(start, centre(lines.status).y - RECORD / 2, right(lines.status) - start, RECORD);
  const width = lines.status.width - addOwnersAtEnd(map, row, owners, room) - MARGIN;
  return {
    lines: { ...lines, status: { ...lines.status, width } },
    status,
    note: note && { ...note, short: note.words },
  };
}

/** A name may be cut, but the words for pods without an owner have a short form. */
function nameWithin(row: PlacedRow, width: number): string {
  const [, name] = titleOf(row);
  return name === TEXT.barePods && widthOf(name, true) > width ? TEXT.barePodsShort : name;
}

const leastNameWidth = (row: PlacedRow, line: Rect): number =>
  Math.min(widthOf(nameWithin(row, 0), true), line.width / 2);

/** It leaves room for the short form of what follows it. */
function nameOf(row: PlacedRow, lines: Lines, following: Note, isBrief: boolean): Drawing {
  const [kind] = titleOf(row);
  const { name: line, status, isShared } = lines;
  const kept = Math.min(noteWidth({ ...following, words: following.short ?? '' }, MOST_KEPT), 0.4 * line.width);
  const room = isShared ? right(status) - kept - GAP - line.x : line.width;
  const name = nameWithin(row, room);
  return named(leftOf(line), isBrief ? '' : kind, name, {
    colour: row.stepsBack ? SOFT : INK,
    kindColour: row.stepsBack ? FAINT : SOFT,
    width: Math.max(leastNameWidth(row, line), room),
    size: row.table?.isListed === false ? sizeOfTitle(kind, name, room) : SMALL,
    align: 'start',
  });
}

/** A note takes the status' place where both do not fit. */
function statusIn(
  room: Rect,
  status: Note,
  note: Note | undefined,
  { isAtEnd, isNoteAtEnd }: { readonly isAtEnd: boolean; readonly isNoteAtEnd: boolean },
): Drawing {
  const least = widthOf(status.short ?? status.words, status.colour !== SOFT);
  if (note === undefined) {
    if (least > room.width) return [];
    return isAtEnd ? noteText(rightOf(room), status, room.width, 'end') : noteText(leftOf(room), status, room.width);
  }
  const beside = room.width - least - 2 * GAP;
  const fitsBeside = noteWidth({ ...note, words: note.short ?? note.words }, Infinity) <= beside;
  const noteRoom = noteWidth(note, fitsBeside ? beside : room.width);
  const statusRoom = room.width - noteRoom - 2 * GAP;
  const hasStatus = least <= statusRoom;
  const taken = hasStatus ? noteWidth(status, statusRoom) + GAP : 0;
  const shown = hasStatus ? note : { ...note, words: note.alone ?? note.words };
  const end = isNoteAtEnd ? rightOf(room) : point(room.x + taken + noteWidth(shown, noteRoom), centre(room).y);
  const start = isAtEnd ? point(right(room) - noteRoom - taken - GAP, end.y) : leftOf(room);
  return [hasStatus && noteText(start, status, statusRoom), noteText(end, shown, noteRoom, 'end')];
}

const calledBy = ({ calls }: Contents, { id }: PlacedRow): string[] =>
  calls.flatMap(({ from, service }) => (from.id === id ? splitKey(service).name : []));

/** A gutter has room to say where the row's calls go. */
function withCalls({ contents }: MapDrawing, row: PlacedRow, status: Note): Note {
  const called = calledBy(contents, row);
  if (called.length === 0 || status.colour !== SOFT) return status;
  return { ...status, words: `${status.words} · ${TEXT.row.calls(withCommas(called))}`, short: status.words };
}

function spokenOf({ sheet, contents }: MapDrawing, row: PlacedRow, note: Note | undefined): string[] {
  // A screen reader finds a lone pod's name on the pod itself.
  const [kind, name] = titleOf(row, row.services.length > 0);
  const spoken = [SHARED.named(kind, name, row.namespace).trim(), statusOf(sheet.state, row).words];
  for (const one of new Set([...row.notes, note, row.aside])) if (one) spoken.push(one.words);
  const called = calledBy(contents, row);
  if (called.length > 0) spoken.push(TEXT.row.calls(withCommas(called)));
  if (row.related.length > row.chips.length) spoken.push(TEXT.row.moreObjects(row.related.length - row.chips.length));
  return spoken;
}

/** Beside its pods' records, a workload says what it wants. Without them, it says how many are ready. */
function wordsOf(
  { sheet, contents, layout, cells }: MapDrawing,
  row: PlacedRow,
  hasRecords: boolean,
  room: number,
): { status: Note; note?: Note } {
  const { replicas } = summaryOf(sheet.state, row.object) ?? {};
  const saysWanted = replicas !== undefined && row.type === 'owner' && (hasRecords || !contents.parts.has('causes'));
  const usual = saysWanted
    ? { words: TEXT.row.wants(replicas), short: TEXT.row.wantsShort(replicas), colour: SOFT }
    : statusOf(sheet.state, row);
  const eviction = contents.plane && !hasRecords ? row.shown.find((pod) => pod.eviction)?.eviction : undefined;
  const run = contents.waits.nextRunOf(row.object);
  const wait = eviction ?? run;
  const waiting = wait && { ...wait, colour: WARN };
  const failing = hasRecords ? undefined : row.shown.find(({ tone, word }) => tone === BAD && word)?.word;
  // Where the pods have no room for their own words, the row says what is wrong with them.
  const needed = widthOf(failing ?? '', true);
  const isCramped = cells.get(row.id)?.some(({ items }) => items.some(({ caption }) => (caption?.width ?? 0) < needed));
  const isUnsaid = failing !== undefined && isCramped && needed <= room;
  const isSaidOnce =
    (layout.side === 'plane' || row.table) && !row.isSelected && assumedImagesIn(contents) !== undefined;
  const caveat = hasRecords || saysWanted || usual.colour !== SOFT ? undefined : caveatOf(sheet.state, row.shown);
  return {
    status: usual,
    note:
      row.notes[0] ??
      waiting ??
      (isUnsaid ? { words: failing, colour: BAD } : caveat) ??
      (isSaidOnce || row.stepsBack ? undefined : row.aside),
  };
}

function closeUpOf({ id, type, object, apps }: PlacedRow): string | undefined {
  if (type !== 'owner') return undefined;
  if (traitsOf(object.kind).pods === 'to-completion') return `idea/jobs/${id}`;
  if (object.kind === 'Deployment' && apps[0]?.revisions.length) return `idea/rollout/${id}`;
  return isBuiltIn(object) ? `idea/owners/${id}` : `idea/replicas/${id}`;
}
