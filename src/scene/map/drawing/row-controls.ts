/** What can be pressed at the start of a row: a Service's tab, a namespace's fold, and the buttons that scale. */

import { BAD, BRAND, CANVAS, deepOf, INK, inkOf, SOFT } from '../../kit/colours.ts';
import { centre, columns, inset, point, type Rect, rect, right } from '../../kit/geometry.ts';
import { RADIUS } from '../../kit/scales.ts';
import { around, box, icon } from '../../kit/sheet/marks.ts';
import { named, SMALL } from '../../kit/sheet/type.ts';
import { px } from '../../kit/sheet/units.ts';
import { isRecorded, roomAround } from '../../kit/staging.ts';
import { summaryOf } from '../../kit/summaries.ts';
import { mismatchOf, serviceLabel } from '../contents/bars.ts';
import { type Note, titleOf } from '../contents/notes.ts';
import { countOf } from '../contents/pod-looks.ts';
import type { Item } from '../layout/cells.ts';
import type { PlacedColumn } from '../layout/index.ts';
import { MOST_ROOMY, type PlacedBar, type PlacedRow } from '../layout/rows.ts';
import { GAP, TARGET, widthOf } from '../measures.ts';
import { isUncomposed } from '../parts.ts';
import { SHARED, TEXT } from '../text.ts';
import { hueIn } from './shapes.ts';
import { addButton, type MapDrawing, noteText, rightOf, selecting } from './shared.ts';

const TAB = TARGET + 3;

const LEAST_FOR_SIGN = { lesson: 190, strung: 150 };

interface ThinSign {
  readonly bar: PlacedBar;
  readonly column: PlacedColumn;
  /** The pod whose name it replaces. */
  readonly instead?: Item;
  /** Its room after the name of that node's pod, which ends before it. */
  readonly beside?: Rect;
}

/** It has no ready endpoint, and a call to it fails or would fail. */
export const isCalledInVain = ({ sheet, contents }: MapDrawing, { key, ready }: PlacedBar): boolean =>
  isUncomposed(sheet.focus) &&
  ready.size === 0 &&
  contents.calls.some(({ service, isFailing }) => isFailing && service === key);

/** In a row of one line: requests or calls fail at this Service, or its selector misses the row's pods. */
export function isBroken(map: MapDrawing, row: PlacedRow, bar: PlacedBar): boolean {
  const { sheet, contents } = map;
  return (
    row.isStrung &&
    contents.parts.has('causes') &&
    (contents.failures.has(bar.key) || isCalledInVain(map, bar) || mismatchOf(sheet.state, bar, row) !== undefined)
  );
}

/** In less room, too little would be left of a name that is cut. */
const LEAST_FOR_CUT = 110;
const AROUND_NAME = px(21);

const isQuiet = ({ pods }: Item): boolean => pods.every((pod) => !pod.word && !pod.wait && !pod.eviction);

/** A broken Service gets a free node, or else the room beside a pod that has nothing to report. */
function signOfBroken(map: MapDrawing, row: PlacedRow): ThinSign | undefined {
  const bar = row.bars.find((one) => one.isThin && isBroken(map, row, one));
  if (bar === undefined) return undefined;
  const taken = (map.cells.get(row.id) ?? []).filter(({ items }) => items.length > 0);
  const roomIn = (column: PlacedColumn): ThinSign & { readonly width: number } => {
    const { items = [] } = taken.find((cell) => cell.column === column) ?? {};
    const instead = items.at(-1);
    if (instead === undefined) return { bar, column, width: column.area.width };
    const isOneLine = items.every(({ area }) => area.y === instead.area.y);
    return {
      bar,
      column,
      instead,
      width: items.every(isQuiet) && isOneLine ? right(column.area) - right(instead.area) : 0,
    };
  };
  const [widest] = map.layout.columns.map(roomIn).sort((one, other) => Math.round(other.width - one.width));
  const least = Math.min(LEAST_FOR_CUT, widthOf(bar.service.metadata.name, true) + AROUND_NAME);
  return row.type !== 'service' && widest && widest.width >= least ? widest : undefined;
}

/**
 * A Service that has no line of its own puts its sign on a node that has none of the row's pods, or else after a pod's
 * name. Among many rows, or of several Services, only that of the users does, unless one is broken.
 */
export function thinSignOf(map: MapDrawing, row: PlacedRow): ThinSign | undefined {
  const { sheet, contents, layout, cells } = map;
  if (!row.isStrung && !(layout.side === 'none' && roomAround(sheet.focus).isShared)) return undefined;
  const ofBroken = signOfBroken(map, row);
  if (ofBroken) return ofBroken;
  const entered = row.isStrung ? row.bars.find(({ key }) => contents.way?.services[0] === key) : undefined;
  const bar = entered ?? (layout.rows.length <= MOST_ROOMY && row.bars.length === 1 ? row.bars[0] : undefined);
  const taken = (cells.get(row.id) ?? []).filter(({ items }) => items.length > 0).map(({ column }) => column);
  if (!bar?.isThin || taken.length === 0) return undefined;
  // Named only in a later one of its rows, it would seem to lead to that row's pods alone.
  const first = layout.rows.find(({ bars }) => bars.some(({ id }) => id === bar.key));
  const isUnnamed = (one: PlacedRow): boolean => tabsOf(map, one).some(({ id }) => id === bar.key);
  if (!entered && first && first.id !== row.id && isUnnamed(first)) return undefined;
  const least = LEAST_FOR_SIGN[row.isStrung ? 'strung' : 'lesson'];
  const landing = entered && layout.top.landings[0]?.column;
  const column = [...layout.columns.filter((one) => one === landing), ...layout.columns].find(
    (one) => !taken.includes(one) && one.area.width >= least,
  );
  if (column) return { bar, column };
  return row.isStrung && !entered && roomAround(sheet.focus).isSteady ? signAfterName(map, row, bar) : undefined;
}

/** After the first pod that is alone on its node, has nothing to report, and leaves room for both names. */
function signAfterName({ cells, contents }: MapDrawing, row: PlacedRow, bar: PlacedBar): ThinSign | undefined {
  const width = widthOf('Service ') + widthOf(bar.service.metadata.name, true) + AROUND_NAME;
  const forName = widthOf(`${titleOf(row)[1]} mmmmm`, true) + GAP;
  const all = cells.get(row.id) ?? [];
  for (const [i, { column, items }] of all.entries()) {
    const [item, other] = items;
    if (!item?.caption || other || !isQuiet(item) || item.caption.x < right(item.area)) continue;
    // It may reach to the next node's pods, unless calls run down before those.
    const next = contents.calls.length === 0 ? all[i + 1]?.items[0] : undefined;
    const x = (next ? next.area.x - 2 * GAP : right(item.caption)) - width;
    if (x >= item.caption.x + forName) return { bar, column, beside: { ...item.caption, x, width } };
  }
  return undefined;
}

/** Otherwise such a Service is a tab before its row's name. */
const tabsOf = (map: MapDrawing, row: PlacedRow): PlacedBar[] =>
  map.contents.parts.has('services') ? row.bars.filter((bar) => bar.isThin && bar !== thinSignOf(map, row)?.bar) : [];

export const hasTabs = (map: MapDrawing, row: PlacedRow): boolean => tabsOf(map, row).length > 0;

/** A thin row's colour, which stands for its Service if it has one. Returns its width. */
export function addTab(map: MapDrawing, row: PlacedRow, line: Rect): number {
  const { sheet, contents } = map;
  const bars = tabsOf(map, row);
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
    layout.side === 'none' && !row.table && box(line, { radius: 10, fill: CANVAS }),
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
