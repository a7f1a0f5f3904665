import { keyIn, splitKey } from '../../model/objects/keys.ts';
import { traitsOf } from '../../model/objects/kinds.ts';
import { BAD, SOFT } from '../kit/colours.ts';
import { textWidth } from '../kit/drawing/measure.ts';
import { bottom, type Rect, rect, type Size } from '../kit/geometry.ts';
import type { Sheet } from '../kit/sheet/sheet.ts';
import { SMALL, widestOf } from '../kit/sheet/type.ts';
import type { Chip } from './contents/chips.ts';
import type { Contents, ShownRow } from './contents/index.ts';
import { type Note, statusOf } from './contents/notes.ts';
import { CHIP_PITCH, flow, GAP, LINE, TAB_WIDTH, WAITING_HEIGHT } from './measures.ts';
import { TEXT } from './text.ts';

export interface Heading extends Size {
  /** The status stands beside the name, and not below it. */
  readonly isOneLine: boolean;
  /** Its only Service has the same name, which among many rows is written once. */
  readonly hasTab?: boolean;
  /**
   * The same on a narrow sheet: its kind and status take this much of the Service's bar, and whatever else it has stands
   * below the pods.
   */
  readonly onBar?: { readonly width: number; readonly kind: string };
  readonly notes: readonly Note[];
  /** These areas are relative to the heading's corner. */
  readonly waiting?: Rect;
  readonly chips: readonly (Chip & { readonly area: Rect })[];
  readonly scaling?: Rect;
  /** The width of the − and + at the end of its first line. */
  readonly stepper?: number;
}

export interface HeadingRoom {
  readonly width: number;
  readonly cellWidth: number;
  readonly isThin: boolean;
  readonly hasGutter: boolean;
  readonly stepper?: number;
}

export const HEADING_INDENT = 12;
/** A row shows so many of its chips until it is selected. */
const FEW_CHIPS = 2;
const FEW_STORAGE_CHIPS = 4;
/** More calls than this may not all get an arrow. Among few rows there is room to name them. */
const FEW_CALLS = 3;
const FEW_ROWS = 9;

export function headingOf(
  sheet: Sheet,
  contents: Contents,
  row: ShownRow,
  { width: whole, cellWidth, isThin, hasGutter, stepper = 0 }: HeadingRoom,
): Heading {
  const isFailing = row.bars.some(({ key }) => contents.failures.has(key));
  const hasTab = isThin && hasGutter && contents.rows.length > FEW_ROWS && hasNamesake(row) && !isFailing;
  const onBar =
    !hasGutter && !contents.isPlain && hasNamesake(row) ? placeOnBar(sheet, row, whole, isFailing, stepper) : undefined;
  const width = whole - (hasTab ? TAB_WIDTH - 6 : 0);
  if (!row.hasHeading) return { width, height: 0, isOneLine: true, notes: [], chips: [] };
  const isOneLine = isThin || !hasGutter || row.type === 'band';
  const called = contents.calls.filter(({ from }) => from.id === row.id).map(({ service }) => splitKey(service).name);
  const mayLackArrows = !contents.isCompact && contents.calls.length > FEW_CALLS && contents.rows.length <= FEW_ROWS;
  const saysCalls = called.length > 0 && contents.layers.has('traffic') && (!isOneLine || mayLackArrows);
  const notes = [
    ...row.notes,
    ...longReasons(row, cellWidth),
    ...(saysCalls ? [{ words: TEXT.row.calls(called.join(', ')), colour: SOFT }] : []),
  ];
  let height = (onBar ? 0 : isOneLine ? LINE + 2 : 2 * LINE + 12) + notes.length * LINE;
  const take = (high: number): Rect => {
    height += high;
    return rect(HEADING_INDENT, height - high, width - HEADING_INDENT - 4, high);
  };
  const waiting = row.shown.some(({ pod }) => !pod.spec.nodeName) ? take(WAITING_HEIGHT) : undefined;
  const chips = flow(shownChips(sheet, contents, row, isThin), take(0), chipSize);
  height = Math.max(height, ...chips.map(({ area }) => bottom(area) + 4));
  const isScaled = isSelected(sheet, row.id) && sheet.canAct && traitsOf(row.object.kind).isScaled;
  const scaling = isScaled && stepper === 0 && !sheet.focus.guided?.isPresented ? take(44) : undefined;
  return { width, height, isOneLine, hasTab, onBar, notes, waiting, chips, scaling, stepper };
}

const STEPPER_WIDTH = 84;

/** The width of a row's − and +, which is 0 unless the reader may use them. */
export const stepperOf = (sheet: Sheet, { id, type, object }: ShownRow): number =>
  type === 'owner' && traitsOf(object.kind).isScaled && sheet.offers(`scale-up/${id}`) ? STEPPER_WIDTH : 0;

/** Whether a workload's only Service has its name. */
export const hasNamesake = ({ type, bars, object }: ShownRow): boolean =>
  type === 'owner' && bars.length === 1 && bars[0]?.service.metadata.name === object.metadata.name;

/** The workload's kind gives way to the Service's name, and to the cause of failing requests. */
function placeOnBar(
  { state }: Sheet,
  row: ShownRow,
  barWidth: number,
  isFailing: boolean,
  stepper: number,
): Heading['onBar'] {
  const { kind, metadata } = row.object;
  const alone = stepper + Math.min(barWidth / 3, widestOf([statusOf(state, row).short]) + 2 * HEADING_INDENT);
  const withKind = alone + widestOf([kind]) + GAP;
  const fits = !isFailing && withKind + widestOf([`Service ${metadata.name}`]) + 3 * HEADING_INDENT <= barWidth;
  return fits ? { width: withKind, kind } : { width: alone, kind: '' };
}

/** Why pods fail, where their cells are too narrow to say it beside two small tiles. During a rollout, it names their revision. */
function longReasons({ shown, folded, notes }: ShownRow, cellWidth: number): Note[] {
  const failing = folded ? [] : shown.filter(({ tile }) => tile.state === 'failing');
  const reasons = new Map(
    failing.flatMap(({ tag, word }) => (word ? [[tag ? `${tag}: ${word}` : word, word] as const] : [])),
  );
  return [...reasons]
    .filter(([, short]) => widestOf([short]) + 104 > cellWidth && !notes.some(({ podState }) => podState === short))
    .map(([words, short]) => ({ words, short, colour: BAD }));
}

/** A row does not unfold for one of its pods, which would move from under the pointer. */
const isSelected = ({ focus: { selection } }: Sheet, key: string): boolean =>
  selection?.type === 'object' && selection.key === key;

function shownChips(
  sheet: Sheet,
  { layers, roles, isPlain }: Contents,
  row: ShownRow,
  isThin: boolean,
): readonly Chip[] {
  const { chips, object } = row;
  if (isPlain || isSelected(sheet, keyIn(object)) || chips.some(({ key }) => isSelected(sheet, key))) return chips;
  const usual = [
    ...chips.filter(({ isStorage }) => !isStorage && !isThin).slice(0, FEW_CHIPS),
    ...chips.filter(({ isStorage }) => isStorage && layers.has('storage')).slice(0, FEW_STORAGE_CHIPS),
    ...chips.filter(({ key }) => roles.concerns(key)).slice(0, FEW_CHIPS),
  ];
  return chips.filter((chip) => chip.isBad || usual.includes(chip));
}

export const chipSize = ({ kind, name, status }: Pick<Chip, 'kind' | 'name' | 'status'>): Size => ({
  width: textWidth(`${kind} `, { size: SMALL }) + widestOf([name]) + (status ? widestOf([status]) + GAP : 0) + 20,
  height: CHIP_PITCH - 4,
});
