/** What can be pressed at the start of a row: a Service's tab, a namespace's fold, and the buttons that scale. */

import { BAD, BRAND, CANVAS, deepOf, INK, inkOf, SOFT } from '../../kit/colours.ts';
import { centre, columns, inset, point, type Rect, rect } from '../../kit/geometry.ts';
import { RADIUS } from '../../kit/scales.ts';
import { around, box, icon } from '../../kit/sheet/marks.ts';
import { named, SMALL } from '../../kit/sheet/type.ts';
import { px } from '../../kit/sheet/units.ts';
import { isRecorded, roomAround } from '../../kit/staging.ts';
import { summaryOf } from '../../kit/summaries.ts';
import { serviceLabel } from '../contents/bars.ts';
import { type Note, titleOf } from '../contents/notes.ts';
import { countOf } from '../contents/pod-looks.ts';
import type { PlacedColumn } from '../layout/index.ts';
import { MOST_ROOMY, type PlacedRow } from '../layout/rows.ts';
import { TARGET } from '../measures.ts';
import { SHARED, TEXT } from '../text.ts';
import { hueIn } from './shapes.ts';
import { addButton, type MapDrawing, noteText, rightOf, selecting } from './shared.ts';

const TAB = TARGET + 3;

const LEAST_FOR_SIGN = 190;

/** On a phone, a lesson's Service that has no line of its own puts its sign on a node that has none of the row's pods. */
export function columnForSign({ sheet, layout, cells }: MapDrawing, row: PlacedRow): PlacedColumn | undefined {
  const isRoomy = layout.side === 'none' && layout.rows.length <= MOST_ROOMY && row.bars.length === 1;
  if (!isRoomy || !roomAround(sheet.focus).isShared) return undefined;
  const taken = (cells.get(row.id) ?? []).filter(({ items }) => items.length > 0).map(({ column }) => column);
  if (taken.length === 0) return undefined;
  return layout.columns.find((column) => !taken.includes(column) && column.area.width >= LEAST_FOR_SIGN);
}

/** Otherwise such a Service is a tab before its row's name. */
export const hasTabs = (map: MapDrawing, row: PlacedRow): boolean =>
  map.contents.parts.has('services') && row.bars.some(({ isThin }) => isThin) && !columnForSign(map, row);

/** A thin row's colour, which stands for its Service if it has one. Returns its width. */
export function addTab({ sheet, contents }: MapDrawing, row: PlacedRow, line: Rect): number {
  const bars = contents.parts.has('services') ? row.bars.filter(({ isThin }) => isThin) : [];
  const fill = hueIn(row, row.colour);
  const { y } = centre(line);
  if (bars.length === 0)
    sheet.add(
      `tab/${row.id}`,
      box(around(point(line.x + TARGET / 2 - 2, y), px(12)), {
        radius: px(3.5),
        fill,
        stroke: inkOf(fill),
        strokeWidth: px(1),
      }),
      { glides: true },
    );
  for (const [i, { id, key, service }] of bars.entries()) {
    const area = rect(line.x + i * TAB - 2, y - TARGET / 2, TARGET, TARGET);
    const label = serviceLabel(sheet.state, service, contents.failures);
    const isBad = contents.parts.has('causes') && contents.failures.has(key);
    const isNamed = contents.roles.concerns(key);
    const drawing = [
      isNamed && box(area, { radius: px(RADIUS.m), stroke: BRAND, strokeWidth: px(1.5) }),
      box(inset(area, 4), {
        radius: px(RADIUS.s),
        fill,
        stroke: isBad ? BAD : inkOf(fill),
        strokeWidth: px(isBad ? 2 : 1),
      }),
      icon(centre(area), 'service', 17, deepOf(fill)),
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

/** The heading of a namespace, which folds its rows. */
export function addBand({ sheet, layout }: MapDrawing, row: PlacedRow, line: Rect): void {
  const { id, folded, pods } = row;
  const [kind, name] = titleOf(row);
  const nodes = new Set(layout.columns.flatMap((column) => column.nodes));
  const hasCells = row.cells.height > 0;
  const elsewhere = row.shown.filter(({ node }) => !hasCells || !nodes.has(node ?? ''));
  const troubled = hasCells ? 0 : countOf(elsewhere.filter(({ tone }) => tone === BAD));
  const count: Note =
    troubled > 0
      ? { words: `${troubled}/${countOf(elsewhere)}`, colour: BAD }
      : { words: elsewhere.length > 0 ? `+${countOf(elsewhere)}` : '', colour: SOFT };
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
    action: isRecorded(sheet.focus) ? undefined : { do: 'choose', name: id, value: folded ? 'open' : 'folded' },
  });
}

export function addStepper({ sheet }: MapDrawing, { id: key, object }: PlacedRow, area: Rect): void {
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
