/** A row's ground, which runs across all nodes, and its heading. */

import { keyIn } from '../../../model/objects/keys.ts';
import { traitsOf } from '../../../model/objects/kinds.ts';
import { isBuiltIn } from '../../../model/objects/references.ts';
import { BAD, CANVAS, INK, mix, OUTLINE, SOFT, SURFACE } from '../../kit/colours.ts';
import { centre, columns, point, type Rect, rect, right } from '../../kit/geometry.ts';
import { GLYPHS } from '../../kit/sheet/glyphs.ts';
import { box, glyph, icon, shifted } from '../../kit/sheet/marks.ts';
import type { BoxOptions, Sheet } from '../../kit/sheet/sheet.ts';
import { named, SMALL, text, widestOf } from '../../kit/sheet/type.ts';
import { summaryOf } from '../../kit/summaries.ts';
import { type Note, statusOf, titleOf } from '../contents/notes.ts';
import type { Row } from '../contents/rows.ts';
import { HEADING_INDENT, type Heading } from '../heading-layout.ts';
import type { PlacedRow } from '../layout.ts';
import { isCountedInHeading } from '../layout.ts';
import { GAP, LINE } from '../measures.ts';
import { PLAIN } from '../plain/text.ts';
import { SHARED, TEXT } from '../text.ts';
import { addChip } from './chips.ts';
import { connectable } from './connectors.ts';
import { addButton, fitting, type MapDrawing, noteText, selecting } from './shared.ts';

export function addRowGround(map: MapDrawing, row: PlacedRow): void {
  const { sheet, contents } = map;
  if (!row.hasHeading) return;
  const stepsBack = !row.isNamed && contents.rows.some(({ isNamed }) => isNamed);
  const fill = contents.isCompact ? undefined : mix(row.colour, stepsBack ? 7 : 20, 'transparent');
  sheet.backdrop(`ground/${row.id}`, box(row.area, { fill, isSmooth: true }), {
    glides: true,
    connectsTo: connectable(map, row),
  });
}

export function addHeading(map: MapDrawing, row: PlacedRow): void {
  if (!row.hasHeading) return;
  const { sheet } = map;
  const { area, chips, waiting, scaling, stepper, onBar } = row.heading;
  // Across the columns, neither a heading nor the pods that wait in it may seem to be on a node.
  const paint = waiting
    ? { fill: SURFACE, stroke: SOFT, strokeWidth: 1.5, isDashed: true }
    : { fill: mix(row.colour, 22, CANVAS) };
  if (!map.layout.hasGutter && area.height > 0)
    sheet.add(`heading/${row.id}`, box(area, { radius: 8, ...paint }), {
      // Requests pass behind it.
      layer: 'item',
      glides: true,
    });
  if (row.type === 'band') addBandTitle(map, row);
  else if (row.heading.onBar) addTitleOnBar(map, row, row.heading.onBar);
  else addTitle(map, row);
  for (const chip of chips) {
    const isFirst = sheet.boxes.every(({ id }) => id !== chip.key);
    addChip(map, isFirst ? chip.key : `${chip.key}#${row.id}`, chip, within(area, chip.area));
  }
  if (scaling !== undefined) addScaling(sheet, row, rect(area.x + scaling.x, area.y + scaling.y + 2, 120, 36));
  if (stepper) {
    const y = onBar ? row.area.y : area.y - 5;
    addScaling(sheet, row, rect(right(area) - stepper, y, stepper, 34));
  }
}

export const within = (outer: Rect, inner: Rect): Rect => ({ ...inner, ...shifted(outer, inner.x, inner.y) });

function addTitle(map: MapDrawing, row: PlacedRow): void {
  const { sheet, contents } = map;
  const { area, isOneLine, notes, chips, waiting, scaling } = row.heading;
  const [kind, name] = titleOf(row);
  const status = (contents.isPlain && wishOf(sheet, row)) || statusOf(sheet.state, row);
  const width = area.width - HEADING_INDENT - 6 - (row.heading.stepper ?? 0);
  const first = shifted(area, HEADING_INDENT, isOneLine ? 13 : 18);
  const second = shifted(first, 0, isOneLine ? 0 : LINE + 2);
  const hidden = contents.isCompact ? 0 : row.chips.length - chips.length;
  const clip = hidden > 0 ? 24 : 0;
  const words = fitting(
    width - clip - (isOneLine ? widestOf([row.heading.hasTab ? name : `${kind} ${name}`]) + GAP : 0),
    status.words,
    status.short,
  );
  const taken = isOneLine ? Math.min(width / 2, widestOf([words])) : width - clip;
  const drawing = [
    named(first, row.heading.hasTab ? '' : kind, name, {
      width: isOneLine ? width - taken - clip - GAP : width,
      size: isOneLine ? SMALL : 20,
      align: 'start',
    }),
    noteText(shifted(second, isOneLine ? width - clip : 0), { ...status, words }, taken, isOneLine ? 'end' : 'start'),
    hidden > 0 && glyph(shifted(second, width - 9), GLYPHS.paperclip, 16, SOFT),
    notes.map((note, i) => noteText(shifted(second, 0, (i + 1) * LINE), note, width)),
  ];
  const height = (waiting ?? chips[0]?.area ?? scaling)?.y ?? area.height;
  sheet.add(row.id, drawing, { ...titleOptions(map, row, status), area: { ...area, height } });
}

function addTitleOnBar(map: MapDrawing, row: PlacedRow, { width, kind }: NonNullable<Heading['onBar']>): void {
  const { sheet } = map;
  const bar = row.bars[0]?.area ?? row.area;
  const area = { ...bar, x: right(bar) - width, width };
  const { y } = centre(area);
  const status = statusOf(sheet.state, row);
  const room = width - 2 * HEADING_INDENT - (row.heading.stepper ?? 0);
  const drawing = [
    box(area, { radius: 17, fill: SURFACE, stroke: SOFT, strokeWidth: 1.5 }),
    text(point(area.x + HEADING_INDENT, y), kind, { width: room, align: 'start', colour: SOFT }),
    noteText(point(area.x + HEADING_INDENT + room, y), { ...status, words: status.short }, room + 1, 'end'),
  ];
  sheet.add(row.id, drawing, { ...titleOptions(map, row, status), area });
  const { area: below, notes } = row.heading;
  const lines = notes.map((note, i) =>
    noteText(shifted(below, HEADING_INDENT, 12 + i * LINE), note, below.width - 2 * HEADING_INDENT),
  );
  sheet.add(`notes/${row.id}`, lines, { glides: true });
}

function titleOptions(map: MapDrawing, row: PlacedRow, status: Note): BoxOptions {
  const { notes, chips } = row.heading;
  const hidden = row.chips.length - chips.length;
  const spoken = [SHARED.named(...titleOf(row), row.namespace).trim(), status.words, ...notes.map((one) => one.words)];
  if (hidden > 0) spoken.push(TEXT.row.moreObjects(hidden));
  return {
    glides: true,
    label: spoken.join(', '),
    tooltip: spoken.join('\n'),
    selects: selecting(keyIn(row.object)),
    opens: closeUpOf(row),
    // On a phone a heading spans the map, which a finger on it has to scroll.
    connectsFrom: map.layout.hasGutter || row.heading.onBar ? connectable(map, row) : undefined,
    aliases: ['lists/workloads'],
    isActive: row.isNamed,
  };
}

function wishOf({ state }: Sheet, { object }: Row): ReturnType<typeof statusOf> | undefined {
  const { replicas } = summaryOf(state, object) ?? {};
  return replicas === undefined
    ? undefined
    : { words: PLAIN.wants(replicas), short: PLAIN.wants(replicas), colour: INK };
}

function closeUpOf({ id, type, object, apps }: Row): string | undefined {
  if (type !== 'owner') return undefined;
  if (traitsOf(object.kind).pods === 'to-completion') return `idea/jobs/${id}`;
  if (object.kind === 'Deployment' && apps[0]?.revisions.length) return `idea/rollout/${id}`;
  return isBuiltIn(object) ? `idea/owners/${id}` : `idea/replicas/${id}`;
}

function addBandTitle({ sheet, contents, layout }: MapDrawing, row: PlacedRow): void {
  const { id, folded, heading, pods } = row;
  const [kind, name] = titleOf(row);
  const area = { ...heading.area, height: LINE + 2 };
  const { y } = centre(area);
  const nodes = new Set(
    isCountedInHeading(row, layout.hasGutter) ? [] : layout.columns.flatMap((column) => column.nodes),
  );
  const elsewhere = row.shown.filter(({ pod: { spec } }) => spec.nodeName && !nodes.has(spec.nodeName));
  const room = area.width - widestOf([name]) - 48;
  const unhealthy = row.shown.filter(({ tone }) => tone === BAD);
  // Trouble that no column shows is told here, where a count reads as that of the whole row.
  const troubled = elsewhere.some(({ tone }) => tone === BAD) ? unhealthy.length : 0;
  const count =
    troubled > 0
      ? fitting(room, TEXT.pod.troubled(troubled, pods.length), TEXT.pod.troubledShort(troubled, pods.length))
      : elsewhere.length > 0
        ? fitting(room, sheet.by(TEXT.elsewhere, SHARED.pods)(elsewhere.length), `+${elsewhere.length}`)
        : '';
  const width = area.width - widestOf([count]) - 48;
  const drawing = [
    !contents.isCompact && icon(point(area.x + 18, y), folded ? 'next' : 'down', 18, SOFT),
    named(point(area.x + (contents.isCompact ? HEADING_INDENT : 34), y), kind, name, {
      width,
      size: SMALL,
      align: 'start',
      colour: row.isSystem ? SOFT : INK,
    }),
    text(point(right(area) - 6, y), count, {
      width: area.width,
      align: 'end',
      colour: troubled > 0 ? BAD : SOFT,
    }),
  ];
  const title = `${kind} ${name}`.trim();
  sheet.add(id, drawing, {
    area,
    glides: true,
    label: folded ? TEXT.unfold(title, SHARED.pods(pods.length)) : TEXT.fold(title),
    aliases: row.isSystem ? ['lists/system'] : [],
    pods: elsewhere.map(({ key }) => key),
    action: { do: 'choose', name: id, value: folded ? 'open' : 'folded' },
    ...(contents.isCompact && { label: title, action: undefined }),
  });
}

function addScaling(sheet: Sheet, { id: key, object }: Row, area: Rect): void {
  const [minus, plus] = columns(area, 2, GAP) as [Rect, Rect];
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

/** The place of the first workload, in a cluster that has none. */
export function addEmptyRow({ sheet, contents, layout: { rows, headEnd } }: MapDrawing): void {
  const [first] = rows;
  if (contents.isPlain || first === undefined || rows.some(({ isSystem }) => !isSystem)) return;
  const area = { ...first.area, y: headEnd + 2, height: first.area.y - headEnd - GAP };
  const drawing = [
    box(area, { fill: mix(CANVAS, 70, 'transparent'), stroke: OUTLINE, strokeWidth: 1.5, isDashed: true }),
    text(centre(area), TEXT.row.none, { width: area.width - 16, colour: SOFT }),
  ];
  sheet.add('no-rows', drawing, { layer: 'card' });
}
