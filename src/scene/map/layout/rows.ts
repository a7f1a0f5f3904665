/** The rows. Each has its pipes and its pods on the nodes, and its records beside them or above them. */

import { traitsOf } from '../../../model/objects/kinds.ts';
import { bottom, clamp, inset, type Rect, rect, right } from '../../kit/geometry.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import type { Bar } from '../contents/bars.ts';
import type { Chip } from '../contents/chips.ts';
import type { Contents, Remark, ShownRow } from '../contents/index.ts';
import { hasPods } from '../contents/rows.ts';
import { BAR_PITCH, endOf, flow, GAP, LINE, type Placed, RECORD, RECORD_PITCH, STEPPER } from '../measures.ts';
import { placeRemarks } from './remarks.ts';
import { chipSize, usualChips } from './shelf.ts';

export interface Side {
  readonly kind: 'plane' | 'gutter' | 'none';
  readonly x: number;
  readonly width: number;
  /** The room for records. */
  readonly inner: Rect;
}

export interface Fit {
  /** Rows have their usual height, and the map is as high as that makes it. Otherwise they share the sheet's height. */
  readonly isSnug: boolean;
  /** The height of nodes without any row. */
  readonly leastEmpty: number;
}

export interface PlacedRow extends Omit<ShownRow, 'bars' | 'chips'> {
  /** From its records to its last node. */
  readonly area: Rect;
  readonly bars: readonly PlacedBar[];
  /** The strip in which its pods stand. */
  readonly cells: Rect;
  /** Among many rows it is one line, and its pipes appear only when they matter. */
  readonly isThin: boolean;
  readonly heading?: Heading;
  readonly chips: readonly Placed<Chip>[];
  /** All of its chips, also those for which it has no room. */
  readonly related: readonly Chip[];
  readonly remarks: readonly Placed<Remark>[];
}

export interface PlacedBar extends Bar {
  /** The middle of its pipe. */
  readonly y: number;
  /** It has no line of its own, and so no sign and no rules. */
  readonly isThin: boolean;
}

export interface Heading {
  readonly title: Rect;
  /** In a gutter, the status has a line of its own. */
  readonly status?: Rect;
  /** The lines for its pods' records. Without them, only a pod that has no node has one, in the status' place. */
  readonly records?: Rect;
  readonly stepper?: Rect;
}

export interface RowsRoom {
  readonly side: Side;
  /** Of the nodes. */
  readonly span: Rect;
  readonly fit: Fit;
}

/** The height of the strip for a row's pods. */
const CELLS = { thinnest: 36, thin: 56, least: 52, usual: 112, most: 214 };
const TITLE = 30;
/** A Service without pods says below its pipe why it has none. */
const WHY = LINE + 4;
const STEM = 10;
/** More rows than this are easier to read as a list. */
export const MOST_ROOMY = 7;

/** A lean row leaves its related objects to the shelf, unless something is wrong with them. */
type Form = 'whole' | 'lean' | 'thin';

/** The height at which no row is cramped. */
export const rowsHeight = (sheet: Sheet, contents: Contents, room: RowsRoom): number =>
  endOf(stacked(sheet, contents, room, 0, CELLS.usual, 'whole'), contents.rows.length === 0 ? CELLS.usual : 0);

/** The rows, as high as `free` allows. If even thin ones do not fit, the map scrolls. */
export function placeRows(sheet: Sheet, contents: Contents, room: RowsRoom, top: number, free: number): PlacedRow[] {
  const at = (cells: number, form: Form): PlacedRow[] => stacked(sheet, contents, room, top, cells, form);
  if (room.fit.isSnug) return at(contents.rows.length > 1 ? CELLS.usual : CELLS.usual + 36, 'whole');
  const count = Math.max(1, contents.rows.filter(hasPods).length);
  const spareWith = (rows: readonly PlacedRow[]): number => Math.floor(top + free - endOf(rows, top));
  const forms = count > MOST_ROOMY ? [] : (['whole', 'lean'] as const);
  for (const form of forms) {
    const spare = spareWith(at(CELLS.least, form));
    if (spare < 0 && (count > 1 || form === 'whole')) continue;
    // A row with many chips is higher than its pods need, so the others may get more than an equal share.
    let cells = clamp(CELLS.least + Math.floor(spare / count), CELLS.least, CELLS.most);
    while (cells + 4 <= CELLS.most && spareWith(at(cells + 4, form)) >= 0) cells += 4;
    return at(cells, form);
  }
  const thinSpare = spareWith(at(CELLS.thinnest, 'thin'));
  return at(clamp(CELLS.thinnest + Math.floor(thinSpare / count), CELLS.thinnest, CELLS.thin), 'thin');
}

function stacked(
  sheet: Sheet,
  contents: Contents,
  room: RowsRoom,
  top: number,
  cells: number,
  form: Form,
): PlacedRow[] {
  let y = top;
  return contents.rows.map((row) => {
    const own = placeRemarks(contents.annotations?.remarks.get(row.id) ?? [], inset({ ...room.span, y }, GAP, 0));
    // They stand above the row's right end, away from the users' way.
    const shift = right(room.span) - GAP - Math.max(...own.map(({ area }) => right(area)));
    const remarks = own.map((remark) => ({ ...remark, area: { ...remark.area, x: remark.area.x + shift } }));
    const start = remarks.length > 0 ? endOf(remarks, y) + STEM : y;
    const placed = placeRow(sheet, contents, row, { ...room, y: start, cells, form });
    y = bottom(placed.area);
    return { ...placed, remarks };
  });
}

interface RowRoom extends RowsRoom {
  readonly y: number;
  readonly cells: number;
  readonly form: Form;
}

function placeRow(sheet: Sheet, contents: Contents, row: ShownRow, room: RowRoom): Omit<PlacedRow, 'remarks'> {
  const { side, span, y, form } = room;
  const isThin = form === 'thin';
  const { parts, way } = contents;
  const hasHeading = parts.has('workloads') && row.type !== 'service';
  const isAbove = side.kind === 'none';
  const inner = isAbove ? inset(span, GAP, 0) : side.inner;
  const usual = isThin || !(hasHeading || parts.has('services')) ? [] : usualChips(contents, row);
  const chips = form === 'lean' ? usual.filter(({ isBad }) => isBad) : usual;
  const chipsFrom = (top: number): Placed<Chip>[] => flow(chips, { ...inner, y: top }, chipSize);
  const chipsHeight = chips.length > 0 ? endOf(chipsFrom(0), 0) + RECORD_PITCH - RECORD : 0;

  const titleAbove = hasHeading ? RECORD_PITCH : 0;
  let barsEnd = y + (isAbove ? titleAbove + chipsHeight : 0);
  const isOwnLine = (bar: Bar): boolean => !isThin || row.type === 'service' || way?.services[0] === bar.id;
  const bars = row.bars.map((bar): PlacedBar => {
    if (isOwnLine(bar)) barsEnd += BAR_PITCH;
    return { ...bar, y: isOwnLine(bar) ? barsEnd - BAR_PITCH / 2 : barsEnd + 3, isThin: !isOwnLine(bar) };
  });
  const cellsHeight = hasPods(row) ? room.cells : heightWithoutPods(contents, row, isAbove);
  const cells = rect(span.x, barsEnd, span.width, cellsHeight);

  // In the API server, each Service has a record at the height of its pipe.
  const hasServiceLines = side.kind === 'plane' && parts.has('services');
  const titleY = hasServiceLines || (isThin && !isAbove) ? barsEnd : y;
  const hasStatusLine = side.kind === 'gutter' && !isThin && hasPods(row);
  const titleHeight = isAbove ? RECORD : isThin || !hasPods(row) ? cellsHeight : TITLE;
  const title = rect(inner.x, titleY, inner.width, hasHeading ? titleHeight : 0);
  const status = hasStatusLine ? rect(inner.x, bottom(title), inner.width, RECORD) : undefined;
  const blockEnd = bottom(status ?? title);
  const leastRecords = side.kind === 'plane' && hasHeading && hasPods(row) && chips.length > 0 && room.cells >= 72;
  const end = Math.max(bottom(cells), isAbove ? 0 : blockEnd + chipsHeight + (leastRecords ? RECORD_PITCH : 0) + 2);
  const left = isAbove ? span.x : side.x;
  const lines = isAbove || isThin ? 0 : Math.floor((end - chipsHeight - blockEnd) / RECORD_PITCH);
  // The chips follow the records closely, unless those take all lines.
  const recordLines = Math.min(lines, chips.length > 0 ? Number(side.kind === 'plane') : lines);
  const records = recordLines > 0 ? rect(inner.x, blockEnd, inner.width, recordLines * RECORD_PITCH) : undefined;
  const stepper = hasStepper(sheet, contents, row) ? endOfLine(status ?? title, STEPPER) : undefined;
  return {
    ...row,
    area: rect(left, y, right(span) - left, end - y),
    bars,
    cells,
    isThin,
    heading: hasHeading ? { title, status, records, stepper } : undefined,
    chips: chipsFrom(isAbove ? y + titleAbove : blockEnd + recordLines * RECORD_PITCH + 2),
    related: row.chips,
  };
}

function heightWithoutPods({ parts }: Contents, { type, folded }: ShownRow, isAbove: boolean): number {
  if (type === 'service') return parts.has('causes') ? WHY : 4;
  return isAbove && !folded ? 0 : RECORD;
}

const endOfLine = (line: Rect, width: number): Rect =>
  rect(right(line) - width, line.y + (line.height - RECORD) / 2, width, RECORD);

function hasStepper(sheet: Sheet, { parts }: Contents, { id, type, object }: ShownRow): boolean {
  if (type !== 'owner' || !traitsOf(object.kind).isScaled) return false;
  return parts.has('steppers') ? sheet.offers(`scale-up/${id}`) : sheet.isAskedFor(`scale-up/${id}`);
}
