/** A row's name and status. */

import { keyIn, splitKey } from '../../../model/objects/keys.ts';
import { traitsOf } from '../../../model/objects/kinds.ts';
import { isBuiltIn } from '../../../model/objects/references.ts';
import { BAD, CANVAS, FAINT, INK, mix, SOFT, SURFACE, WARN } from '../../kit/colours.ts';
import { centre, inset, point, rect, right } from '../../kit/geometry.ts';
import { boundsOf, box } from '../../kit/sheet/marks.ts';
import { named, SMALL, text } from '../../kit/sheet/type.ts';
import { summaryOf } from '../../kit/summaries.ts';
import { caveatOf, type Note, statusOf, titleOf } from '../contents/notes.ts';
import { isTarget } from '../contents/pod-looks.ts';
import type { Heading, PlacedRow } from '../layout/rows.ts';
import { GAP, RECORD, widthOf } from '../measures.ts';
import { SHARED, TEXT } from '../text.ts';
import { addConnector, connectable } from './connectors.ts';
import { addPodRecords, addWaiting } from './pod-records.ts';
import { addBand, addStepper, addTab } from './row-controls.ts';
import { hueIn } from './shapes.ts';
import { isSelected, leftOf, type MapDrawing, noteText, noteWidth, selecting } from './shared.ts';

/** More rows than this are striped, which leads the eye from a name to its pods. */
const FEW_ROWS = 4;

export function addHeadings(map: MapDrawing): void {
  const { sheet, layout, contents } = map;
  for (const [i, row] of layout.rows.entries()) {
    const stripe =
      (row.isThin || layout.rows.length > FEW_ROWS) && i % 2 === 0 ? mix(SURFACE, 55, 'transparent') : undefined;
    const area = row.area;
    sheet.backdrop(
      `ground/${row.id}`,
      box({ ...row.cells, y: area.y, height: area.height }, { radius: 0, fill: stripe }),
      {
        area,
        glides: true,
        connectsTo: connectable(map, row),
      },
    );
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

function addHeading(map: MapDrawing, row: PlacedRow, heading: Heading): void {
  const { sheet, contents, layout, drawn } = map;
  const { title, status: own, records, stepper } = heading;
  const isInline = layout.side === 'none';
  const hasAllRecords = layout.side === 'plane' && records !== undefined;
  const listed = hasAllRecords
    ? row.shown.filter(({ pod }) => !isTarget(pod))
    : row.shown.filter(({ node }) => node === undefined);
  const tab = row.isThin && !isInline ? addTab(map, row, title) : 0;
  const line = inset({ ...title, x: title.x + tab, width: title.width - tab }, isInline ? 10 : 0, 0);
  const statusLine = own ?? line;
  let end = stepper ? stepper.x - GAP : right(statusLine);
  const [kind, name] = titleOf(row);
  const nameWidth = Math.min(widthOf(name, true), 0.5 * line.width);
  if (listed.length > 0) {
    const start = own ? own.x : line.x + nameWidth + GAP;
    const room = records ?? rect(start, centre(statusLine).y - RECORD / 2, end - start, RECORD);
    const taken = addPodRecords(map, row, listed, room, records ? 'start' : 'end');
    if (records === undefined) end -= taken + GAP;
  }
  const { status, note } = wordsOf(map, row, hasAllRecords, end - (own ? own.x : line.x + nameWidth + GAP));
  const isBrief = row.isThin && !isInline;
  const least = own
    ? 0
    : Math.min(noteWidth({ ...(note ?? status), words: (note ?? status).short ?? '' }, 140), 0.4 * line.width);
  const colours = { colour: row.stepsBack ? SOFT : INK, kindColour: row.stepsBack ? FAINT : SOFT };
  const titleRoom = (own ? right(line) : end - least - GAP) - line.x;
  const words = named(leftOf(line), isBrief ? '' : kind, name, {
    ...colours,
    width: Math.max(nameWidth, titleRoom),
    size: SMALL,
    align: 'start',
  });
  const after = own ? own.x : right(boundsOf(words)) + GAP;
  const { y } = centre(statusLine);
  // A note takes the status' place where both do not fit.
  const beside = end - after - widthOf(status.short ?? status.words, status.colour !== SOFT) - 2 * GAP;
  const fitsBeside = note !== undefined && widthOf(note.short ?? note.words, true) + (note.share ? 26 : 0) <= beside;
  const noteRoom = note ? noteWidth(note, fitsBeside ? beside : end - after) : 0;
  const left = end - after - (note ? noteRoom + 2 * GAP : 0);
  const showsStatus = widthOf(status.short ?? status.words, status.colour !== SOFT) <= left;
  const isRightAligned = isBrief && note === undefined;
  const drawing = [
    isInline && box(title, { radius: 10, fill: mix(hueIn(row, row.colour), 20) }),
    words,
    showsStatus && noteText(point(isRightAligned ? end : after, y), status, left, isRightAligned ? 'end' : 'start'),
    note &&
      noteText(
        point(own ? after + (showsStatus ? noteWidth(status, left) + GAP : 0) + noteRoom : end, y),
        note,
        noteRoom,
        'end',
      ),
  ];
  const spoken = [SHARED.named(kind, name, row.namespace).trim(), statusOf(sheet.state, row).words];
  for (const one of new Set([...row.notes, note])) if (one) spoken.push(one.words);
  const called = contents.calls.flatMap(({ from, service }) => (from.id === row.id ? splitKey(service).name : []));
  if (called.length > 0) spoken.push(TEXT.row.calls(called.join(', ')));
  if (row.related.length > row.chips.length) spoken.push(TEXT.row.moreObjects(row.related.length - row.chips.length));
  const area = isInline
    ? title
    : rect(
        line.x,
        title.y,
        (own ? right(line) : Math.max(end, after - GAP)) - line.x,
        title.height + (own?.height ?? 0),
      );
  drawn.spots.set(row.id, point(line.x - tab - 14, centre(title).y));
  sheet.add(row.id, drawing, {
    area,
    glides: true,
    label: spoken.join(', '),
    tooltip: spoken.join('\n'),
    selects: selecting(keyIn(row.object)),
    opens: closeUpOf(row),
    // On a phone a heading spans the map, which a finger on it has to scroll.
    connectsFrom: isInline ? undefined : connectable(map, row),
    aliases: ['lists/workloads'],
    isActive: row.isNamed,
  });
  if (stepper) addStepper(map, row, stepper);
  if (isSelected(sheet, row.id)) addConnector(map, row);
}

/** Beside its pods' records, a workload says what it wants. Without them, it says how many are ready. */
function wordsOf(
  { sheet, contents, cells }: MapDrawing,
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
  const caveat = hasRecords || saysWanted || usual.colour !== SOFT ? undefined : caveatOf(sheet.state, row.shown);
  return { status: usual, note: row.notes[0] ?? waiting ?? (isUnsaid ? { words: failing, colour: BAD } : caveat) };
}

function closeUpOf({ id, type, object, apps }: PlacedRow): string | undefined {
  if (type !== 'owner') return undefined;
  if (traitsOf(object.kind).pods === 'to-completion') return `idea/jobs/${id}`;
  if (object.kind === 'Deployment' && apps[0]?.revisions.length) return `idea/rollout/${id}`;
  return isBuiltIn(object) ? `idea/owners/${id}` : `idea/replicas/${id}`;
}
