/** A row's name and status, and the records of its pods. */

import { keyIn, splitKey } from '../../../model/objects/keys.ts';
import { traitsOf } from '../../../model/objects/kinds.ts';
import { isBuiltIn } from '../../../model/objects/references.ts';
import { BAD, CANVAS, FAINT, INK, mix, ON_APP, SOFT, SURFACE, WARN } from '../../kit/colours.ts';
import { centre, columns, inset, point, type Rect, rect, right } from '../../kit/geometry.ts';
import { boundsOf, box, icon } from '../../kit/sheet/marks.ts';
import { named, SMALL, text } from '../../kit/sheet/type.ts';
import { podLabel } from '../../kit/status.ts';
import { summaryOf } from '../../kit/summaries.ts';
import { serviceLabel } from '../contents/bars.ts';
import { caveatOf, type Note, statusOf, titleOf } from '../contents/notes.ts';
import type { ShownPod } from '../contents/pod-looks.ts';
import { type ApiRecord, podRecords } from '../contents/records.ts';
import type { Heading, PlacedRow } from '../layout/rows.ts';
import { GAP, RECORD, widthOf } from '../measures.ts';
import { SHARED, TEXT } from '../text.ts';
import { addConnector, connectable } from './connectors.ts';
import { addRecords } from './records.ts';
import { hueIn } from './shapes.ts';
import { addButton, isSelected, leftOf, type MapDrawing, noteText, noteWidth, rightOf, selecting } from './shared.ts';

const TAB = 34;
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
  const listed = hasAllRecords ? row.shown : row.shown.filter(({ node }) => node === undefined);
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
  drawn.spots.set(row.id, point(line.x - 14, centre(title).y));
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

function addPodRecords(
  map: MapDrawing,
  row: PlacedRow,
  pods: PlacedRow['shown'],
  room: Rect,
  align: 'start' | 'end',
): number {
  const { sheet, contents } = map;
  const byKey = new Map(pods.map((pod) => [pod.key, pod]));
  const optionsOf = ({ keys, words }: ApiRecord) => {
    const [first, ...others] = keys.flatMap((key) => byKey.get(key) ?? []);
    // A pod that has a node is chosen there.
    if (first === undefined || first.node !== undefined)
      return { tooltip: others.length > 0 ? undefined : first?.pod.metadata.name };
    const spoken =
      others.length > 0 ? SHARED.pod.counted(keys.length, titleOf(row)[1]) : podLabel(sheet.state, first.pod);
    const word = first.word ?? words;
    const label = spoken.includes(word) ? spoken : `${spoken}, ${word}`;
    return {
      layer: 'control' as const,
      label,
      tooltip: label,
      pods: keys,
      aliases: others.length > 0 ? ['waiting'] : [first.key, `lists/${first.key}`, 'waiting'],
      selects: selecting(others.length > 0 ? keyIn(row.object) : first.key),
      opens: others.length > 0 ? undefined : `idea/pod/${first.key}`,
      isActive: keys.some((key) => contents.roles.concerns(key)),
    };
  };
  const place = ({ node }: ShownPod): number =>
    node === undefined ? Number.MAX_SAFE_INTEGER : contents.nodes.indexOf(node);
  const inOrder = pods.toSorted((one, other) => place(one) - place(other));
  const listings = podRecords(row.id, inOrder, ({ key }) => contents.roles.concerns(key));
  return addRecords(map, listings, room, { stepsBack: row.stepsBack, align, optionsOf });
}

/** Without headings, pods that have no node wait in the API server, or else at the end of their row. */
function addWaiting(map: MapDrawing, row: PlacedRow): void {
  const { layout } = map;
  const pods = row.shown.filter(({ node }) => node === undefined);
  if (pods.length === 0) return;
  const header = layout.side === 'plane' ? layout.plane?.header : undefined;
  const room = header
    ? rect(header.x, row.cells.y + 2, header.width, RECORD)
    : rect(row.cells.x + GAP, row.area.y + 2, row.cells.width - 2 * GAP, RECORD);
  addPodRecords(map, row, pods, room, header ? 'start' : 'end');
}

/** A thin row's colour, which stands for its Service if it has one. Returns its width. */
function addTab({ sheet, contents }: MapDrawing, row: PlacedRow, line: Rect): number {
  const bars = contents.parts.has('services') ? row.bars.filter(({ isThin }) => isThin) : [];
  const fill = hueIn(row, row.colour);
  const { y } = centre(line);
  if (bars.length === 0)
    sheet.add(
      `tab/${row.id}`,
      box(rect(line.x + 5, y - 8, 16, 16), { radius: 5, fill, stroke: ON_APP, strokeWidth: 1.2 }),
      { glides: true },
    );
  for (const [i, { id, key, service }] of bars.entries()) {
    const area = rect(line.x + i * TAB - 2, y - 16, TAB - 3, 32);
    const label = serviceLabel(sheet.state, service, contents.failures);
    const isBad = contents.parts.has('causes') && contents.failures.has(key);
    const drawing = [
      box(inset(area, 0, 5), { radius: 11, fill, stroke: isBad ? BAD : undefined, strokeWidth: 3 }),
      icon(centre(area), 'service', 18, ON_APP),
    ];
    sheet.add(id, drawing, {
      area,
      glides: true,
      label,
      tooltip: label,
      selects: selecting(key),
      opens: `idea/request/${key}`,
      aliases: ['lists/services'],
    });
  }
  return Math.max(1, bars.length) * TAB + 2;
}

function closeUpOf({ id, type, object, apps }: PlacedRow): string | undefined {
  if (type !== 'owner') return undefined;
  if (traitsOf(object.kind).pods === 'to-completion') return `idea/jobs/${id}`;
  if (object.kind === 'Deployment' && apps[0]?.revisions.length) return `idea/rollout/${id}`;
  return isBuiltIn(object) ? `idea/owners/${id}` : `idea/replicas/${id}`;
}

/** The heading of a namespace, which folds its rows. */
function addBand({ sheet, layout }: MapDrawing, row: PlacedRow, line: Rect): void {
  const { id, folded, pods } = row;
  const [kind, name] = titleOf(row);
  const nodes = new Set(layout.columns.flatMap((column) => column.nodes));
  const elsewhere = row.shown.filter(({ node }) => !nodes.has(node ?? ''));
  const count: Note = { words: elsewhere.length > 0 ? `+${elsewhere.length}` : '', colour: SOFT };
  const drawing = [
    layout.side === 'none' && box(line, { radius: 10, fill: CANVAS }),
    icon(point(line.x + 12, centre(line).y), folded ? 'next' : 'down', 18, SOFT),
    named(point(line.x + 28, centre(line).y), kind, name, {
      width: line.width - 80,
      size: SMALL,
      align: 'start',
      colour: row.isSystem ? SOFT : INK,
    }),
    noteText(rightOf(inset(line, 6, 0)), count, 46, 'end'),
  ];
  const title = `${kind} ${name}`.trim();
  sheet.add(id, drawing, {
    area: line,
    glides: true,
    label: folded ? TEXT.unfold(title, SHARED.pods(pods.length)) : TEXT.fold(title),
    aliases: row.isSystem ? ['lists/system'] : [`Namespace//${row.namespace}`],
    pods: elsewhere.map(({ key }) => key),
    action: sheet.focus.figure ? undefined : { do: 'choose', name: id, value: folded ? 'open' : 'folded' },
  });
}

function addStepper({ sheet }: MapDrawing, { id: key, object }: PlacedRow, area: Rect): void {
  const [minus, plus] = columns(area, 2, 6) as [Rect, Rect];
  const { replicas = 0 } = summaryOf(sheet.state, object) ?? {};
  const { name } = object.metadata;
  if (replicas > 0)
    addButton(sheet, `scale-down/${key}`, minus, '−', {
      label: SHARED.lists.scaleDown(name),
      action: { do: 'scale', key, replicas, by: -1 },
    });
  addButton(sheet, `scale-up/${key}`, plus, '+', {
    label: SHARED.lists.scaleUp(name),
    action: { do: 'scale', key, replicas, by: 1 },
  });
}
