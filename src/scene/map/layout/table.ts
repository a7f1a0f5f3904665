/** The API server's records are a table. Each row's part of it gets as many lines as the row is high. */

import { bottom, clamp, type Rect, rect } from '../../kit/geometry.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { px } from '../../kit/sheet/units.ts';
import type { Contents } from '../contents/index.ts';
import { ownersOf } from '../contents/owners.ts';
import { isTarget } from '../contents/pod-looks.ts';
import { hasPods } from '../contents/rows.ts';
import { type Branch, isCalm, linesOf, treesOf } from '../contents/tree.ts';
import { type Placed, RECORD, STEPPER, TABLE_LINE } from '../measures.ts';
import type { PlacedBar, PlacedRow } from './rows.ts';

export interface RowTable {
  readonly area: Rect;
  readonly services: readonly Placed<PlacedBar>[];
  /** Each has the place of its first line. */
  readonly branches: readonly Placed<Branch>[];
  /** Among many rows, the workload comes first, and its Services are small print. */
  readonly isListed: boolean;
}

/** So many rows show their ReplicaSets and pods also while there is nothing to say about them. */
export const FEW_ROWS = 3;
/** What a Service's and a workload's line get beyond the least, if there is room. */
const AIR = px(6);

/** `room` is the width of the records, and ends where the last row's must. */
export function withTables(sheet: Sheet, contents: Contents, rows: readonly PlacedRow[], room: Rect): PlacedRow[] {
  // Rows that are only one line high have no table, and all rows look alike.
  if (rows.some((row) => row.isThin && hasPods(row) && row.area.height < 2 * TABLE_LINE)) return [...rows];
  const isListed = rows.filter(hasPods).length > FEW_ROWS;
  const recorded = new Set<string>();
  return rows.map((row, i) => {
    const top = Math.max(room.y, row.area.y);
    // In a fleet, the room below the rows is its chart's.
    const end = i === rows.length - 1 && !contents.tiling ? Math.max(bottom(row.area), bottom(room)) : bottom(row.area);
    // A Service that leads to several rows has a pipe in each, and one record.
    const bars = contents.parts.has('services') ? row.bars.filter(({ key }) => !recorded.has(key)) : [];
    const area = rect(room.x, top, room.width, end - top);
    const own = { area, bars, isListed };
    const placed =
      row.type === 'service'
        ? withService(row, own)
        : row.heading && hasPods(row)
          ? withTable(sheet, contents, row, own)
          : row;
    for (const { key } of placed.table?.services ?? []) recorded.add(key);
    return placed;
  });
}

interface TableRoom {
  readonly area: Rect;
  readonly bars: readonly PlacedBar[];
  readonly isListed: boolean;
}

/** A Service that leads to no workload has a row of its own. */
function withService(row: PlacedRow, { area, bars }: TableRoom): PlacedRow {
  if (row.chips.length > 0) return row;
  const y = area.y + clamp((row.area.height - TABLE_LINE) / 2, 0, px(12));
  const services = bars.map((bar) => ({ ...bar, area: { ...area, y, height: TABLE_LINE } }));
  return { ...row, table: { area, services, branches: [], isListed: false } };
}

export function withTable(
  sheet: Sheet,
  contents: Contents,
  row: PlacedRow,
  { area, bars, isListed }: TableRoom,
): PlacedRow {
  const { roles, parts } = contents;
  const pods = row.shown.filter(({ pod }) => !isTarget(pod));
  const owners = ownersOf(sheet, { ...row, chips: row.related });
  const active = owners.filter(({ isPrevious }) => !isPrevious);
  const isEventful = active.length > 1 || !pods.every(isCalm);
  const lines = Math.max(1, Math.floor(area.height / TABLE_LINE + 0.001)) - 1;

  // A rollout, a pod that is only a record, or the reader's interest takes the lines of the related objects and then of the Services.
  const isAskedAbout = sheet.isNarrow && isListed && (row.isSelected || row.isNamed);
  const needed = active.length > 1 ? 2 : Number(isAskedAbout || pods.some(({ node }) => node === undefined));
  const keeps = row.chips.filter(({ isBad }) => isBad || parts.has('all-objects')).slice(0, lines);
  const forServices = lines - keeps.length - (bars.some(({ key }) => roles.concerns(key)) ? 0 : Math.min(1, needed));
  const services = bars.slice(0, Math.max(0, forServices));
  const others = row.chips.filter((chip) => !keeps.includes(chip));
  const forChips = Math.max(0, lines - services.length - keeps.length - needed);
  const chips = row.chips.filter((chip) => keeps.includes(chip) || others.indexOf(chip) < forChips);
  const free = lines - services.length - chips.length;

  const isOpen = free > 0 && (!isListed || isEventful || row.isNamed || isAskedAbout);
  const trees = isOpen ? [...treesOf(pods, isListed ? active : owners, ({ key }) => roles.concerns(key))] : [];
  const tree = trees.find((one) => linesOf(one) <= free);
  // Two ReplicaSets can share a line.
  const shared = tree === undefined && free > 0 && active.length === 2 ? trees.at(-1) : undefined;

  const treeLines = tree ? linesOf(tree) : Number(shared !== undefined);
  const spare = area.height - (1 + services.length + chips.length + treeLines) * TABLE_LINE;
  const air = isListed ? 0 : clamp(spare / (services.length + 3), 0, AIR);
  const ownSpare = Math.min(spare, bottom(row.area) - area.y - (1 + services.length) * TABLE_LINE);
  let y = area.y + (isListed ? clamp(ownSpare / 2, 0, px(24)) : 1.3 * air);
  const next = (height = TABLE_LINE): Rect => {
    y += height;
    return rect(area.x, y - height, area.width, height);
  };
  const placeServices = (): Placed<PlacedBar>[] => services.map((bar) => ({ ...bar, area: next(TABLE_LINE + air) }));
  const first = isListed ? [] : placeServices();
  const title = next(TABLE_LINE + air);
  const line = shared && next();
  const branches = line
    ? shared.map((branch, i) => ({
        ...branch,
        area: { ...line, x: line.x + (i * line.width) / 2, width: line.width / 2 - (i === 0 ? AIR : 0) },
      }))
    : (tree ?? []).map((branch) => ({
        ...branch,
        area: { ...next(linesOf([branch]) * TABLE_LINE), height: TABLE_LINE },
      }));
  const table = { area, services: isListed ? placeServices() : first, branches, isListed };
  const stepperY = title.y + (title.height - RECORD) / 2;
  const stepper = row.heading?.stepper && rect(area.x + area.width - STEPPER, stepperY, STEPPER, RECORD);
  return { ...row, table, heading: { title, stepper }, chips: chips.map((chip) => ({ ...chip, area: next() })) };
}
