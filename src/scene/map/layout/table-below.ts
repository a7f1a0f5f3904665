/** On a phone, the API server's table stands below the nodes, and its rows have heights of their own. */

import { clamp, type Rect, rect } from '../../kit/geometry.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { roomAround } from '../../kit/staging.ts';
import type { Contents, ShownRow } from '../contents/index.ts';
import { ownersOf } from '../contents/owners.ts';
import { hasPods } from '../contents/rows.ts';
import { isCalm } from '../contents/tree.ts';
import { BAR_PITCH, TABLE_LINE } from '../measures.ts';
import type { PlacedBar, PlacedRow } from './rows.ts';
import { usualChips } from './shelf.ts';
import { withTable } from './table.ts';

/** The height of a row on the nodes: at least, and with room for its pods' names. */
const ON_NODES = { least: BAR_PITCH + 52, usual: BAR_PITCH + 92, alone: BAR_PITCH + 114 };
/** A workload with a ReplicaSet, three pods and a Service needs the most. */
const LINES = { leastAlone: 2, usual: 2, most: 6 };

/**
 * How many lines the table gets of the height that it shares with the rows on the nodes. With none, each row has its
 * heading above it. The count follows no status, so the nodes keep their height while the lines go to where they are needed.
 */
export function linesBelow({ focus }: Sheet, { rows, parts, tiling }: Contents, height: number): number {
  // The heading of an open namespace has a line in the table, and takes no room on the nodes.
  const headings = rows.filter(({ type, folded }) => type === 'band' && !folded).length;
  const count = rows.length - headings;
  if (!roomAround(focus).isSteady || !parts.has('workloads') || tiling || count === 0) return 0;
  const lines = linesOfRows(count, height - headings * TABLE_LINE);
  return lines === 0 ? 0 : lines + headings;
}

function linesOfRows(count: number, height: number): number {
  const linesLeft = (each: number): number => Math.floor((height - count * each) / TABLE_LINE);
  if (count === 1 && linesLeft(ON_NODES.least) < LINES.leastAlone) return 0;
  // Thin rows take less room than they would with headings, so several always have the table.
  if (linesLeft(ON_NODES.least) < count) return clamp(linesLeft(TABLE_LINE + BAR_PITCH / count), count, count + 1);
  const usual = Math.min(linesLeft(ON_NODES.least), count * LINES.usual);
  return Math.min(count * LINES.most, Math.max(usual, linesLeft(count === 1 ? ON_NODES.alone : ON_NODES.usual)));
}

/** The rows as they are placed on the nodes, when all their records are in the API server below. */
export const withoutRecords = (contents: Contents): Contents => ({
  ...contents,
  parts: new Set([...contents.parts].filter((part) => part !== 'workloads')),
  rows: contents.rows.map((row) => ({ ...row, chips: [] })),
});

export function withTablesBelow(sheet: Sheet, contents: Contents, rows: readonly PlacedRow[], room: Rect): PlacedRow[] {
  const shares = sharedLines(sheet, contents, Math.round(room.height / TABLE_LINE));
  const recorded = new Set<string>();
  let { y } = room;
  return rows.map((row, i) => {
    const whole = contents.rows[i] as ShownRow;
    const area = rect(room.x, y, room.width, (shares[i] as number) * TABLE_LINE);
    y += area.height;
    const bars = contents.parts.has('services') ? row.bars.filter(({ key }) => !recorded.has(key)) : [];
    const chips = usualChips(contents, whole).map((chip) => ({ ...chip, area }));
    const placed = hasPods(row)
      ? withTable(sheet, contents, { ...row, area, chips }, { area, bars, isListed: rows.filter(hasPods).length > 1 })
      : inOneLine(row, bars, area);
    for (const { key } of placed.table?.services ?? []) recorded.add(key);
    return { ...placed, area: row.area, related: whole.chips };
  });
}

/** A namespace, or a Service that leads to no workload. */
function inOneLine(row: PlacedRow, bars: readonly PlacedBar[], area: Rect): PlacedRow {
  const line = { ...area, y: area.y + (area.height - TABLE_LINE) / 2, height: TABLE_LINE };
  const services = bars.slice(0, 1).map((bar) => ({ ...bar, area: line }));
  const heading = row.type === 'band' ? { title: line } : undefined;
  return { ...row, heading, table: { area, services, branches: [], isListed: false } };
}

/** Each row has a line. Further ones go to the selection, to what is eventful, then to the Services if all can have one, and the rest is shared. */
function sharedLines(sheet: Sheet, contents: Contents, lines: number): number[] {
  const { rows } = contents;
  const shares = rows.map(() => 1);
  let left = lines - rows.length;
  const give = (i: number, wanted: number): void => {
    const more = hasPods(rows[i] as ShownRow) ? Math.min(left, wanted) : 0;
    shares[i] = (shares[i] as number) + more;
    left -= more;
  };
  const selectedFirst = [...rows.entries()].sort(([, one], [, other]) => +other.isSelected - +one.isSelected);
  for (const [i, row] of selectedFirst) give(i, linesForEvents(sheet, contents, row));
  const served = [...rows.keys()].filter((i) => rows[i]?.bars.length && hasPods(rows[i]));
  if (served.length <= left) for (const i of served) give(i, 1);
  const open = rows.filter(hasPods);
  return rows.map((row, i) => (shares[i] as number) + (open.includes(row) ? left / open.length : 0));
}

function linesForEvents(sheet: Sheet, { roles, failures }: Contents, row: ShownRow): number {
  const owners = ownersOf(sheet, row).filter(({ isPrevious }) => !isPrevious).length;
  const hasTree = row.isNamed || row.isSelected || !row.shown.every(isCalm);
  const services = row.bars.filter(({ key }) => roles.concerns(key) || failures.has(key));
  return (owners > 1 ? 2 : Number(hasTree)) + services.length + row.chips.filter(({ isBad }) => isBad).length;
}
