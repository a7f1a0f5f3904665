/** One line for the objects that have no row, or no room in theirs. It unfolds. */

import { type Rect, rect, right, type Size } from '../../kit/geometry.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import type { Chip } from '../contents/chips.ts';
import type { Contents, ShownRow } from '../contents/index.ts';
import { endOf, flow, GAP, type Placed, RECORD, RECORD_PITCH, TARGET, widthOf } from '../measures.ts';
import { TEXT } from '../text.ts';
import { MARGIN } from './members.ts';
import type { Fit } from './rows.ts';

export interface ShelfLayout {
  readonly y: number;
  readonly height: number;
  /** From the shelf's own top. */
  readonly room: Rect;
  /** It shows all objects, in as many lines as they need. */
  readonly isOpen: boolean;
  /** Nobody could unfold it, so it is always open. */
  readonly isFixed: boolean;
  /** Its buttons leave no room beside them, so even while it is folded it has a line below them. */
  readonly hasOwnLine: boolean;
  /** In a low room, its buttons get no line, and stand at the foot of the API server. */
  readonly isInFoot: boolean;
  /** The button that unfolds the system's pods. */
  readonly system?: Rect;
}

/** A row shows so many of its chips, and the shelf has the others. */
const FEW_CHIPS = 2;
const FEW_STORAGE_CHIPS = 4;
const PERMISSIONS = /^(ServiceAccount|RoleBinding|ClusterRoleBinding)\//;
const MOST_UNFOLDED = 60;
const LEAST_FOR_WORDS = 430;
const PAGER = 120;
const LEAST_FOR_ONE_LINE = 330;

export const chipSize = ({ kind, name, status }: Pick<Chip, 'kind' | 'name' | 'status'>): Size => ({
  width: widthOf(`${kind} `) + widthOf(name, true) + (status ? widthOf(status, true) + GAP : 0) + 2 * MARGIN + 3,
  height: RECORD,
});

/** Those that a row shows. They depend on no selection, so that nothing moves from under the pointer. */
export function usualChips({ parts }: Contents, { chips }: ShownRow): readonly Chip[] {
  if (parts.has('all-objects')) return chips;
  // Most real apps bring their permissions along, which nobody looks at until they are selected or named.
  const isQuiet = ({ key }: Chip): boolean => parts.has('system') && PERMISSIONS.test(key);
  const usual = [
    ...chips.filter((chip) => !chip.isStorage && !isQuiet(chip)).slice(0, FEW_CHIPS),
    ...chips.filter(({ isStorage }) => isStorage && parts.has('storage')).slice(0, FEW_STORAGE_CHIPS),
  ];
  return chips.filter((chip) => chip.isBad || usual.includes(chip));
}

export function placeShelf(
  sheet: Sheet,
  contents: Contents,
  room: Rect,
  { isSnug }: Fit,
  canShareFoot: boolean,
): ShelfLayout {
  const { shelf, system, parts, rows, roles } = contents;
  const isFixed = isSnug || parts.has('all-objects');
  const isOpen = isFixed || sheet.choice('shelf') === 'open';
  const width = widthOf(TEXT.systemPods) + 44;
  const layout = {
    y: 0,
    room: { ...room, y: 0 },
    isOpen,
    isFixed,
    isInFoot:
      canShareFoot &&
      system !== undefined &&
      !isOpen &&
      shelf.length === 0 &&
      !rows.some(({ chips }) => chips.some(({ key, isBad }) => (isBad && rows.length > 1) || roles.concerns(key))),
    hasOwnLine: room.width < LEAST_FOR_ONE_LINE && shelf.length > 0,
    system: system && rect(right(room) - width, 0, width, RECORD),
  };
  const all = isFixed ? shelf : [...shelf, ...rows.flatMap(({ chips }) => chips)];
  const lines = isOpen || layout.hasOwnLine ? chipsOnShelf(layout, isOpen ? all : shelf) : [];
  const hasLine = system !== undefined || shelf.length > 0 || (isOpen && lines.length > 0);
  return { ...layout, height: hasLine && !layout.isInFoot ? endOf(lines, RECORD) + RECORD_PITCH - RECORD : 0 };
}

/** The place of the button that folds and unfolds it. */
export function pagerOf({ room, system }: Pick<ShelfLayout, 'room' | 'system'>, wanted = PAGER): Rect {
  const end = (system?.x ?? right(room)) - 4;
  const width = Math.max(PAGER, Math.min(wanted, end - room.x));
  return rect(end - width, 0, width, RECORD);
}

/** It has room only for a count. */
export const pagerInFoot = ({ room, system }: Pick<ShelfLayout, 'room' | 'system'>): Rect => {
  const width = room.width >= LEAST_FOR_WORDS ? widthOf(TEXT.shelf.more(88)) : Math.max(TARGET, widthOf('+88'));
  return rect((system?.x ?? right(room)) - width, 0, width, RECORD);
};

/** While it is folded, those that fit before its buttons. Unfolded, they begin below the buttons. */
export function chipsOnShelf(
  shelf: Omit<ShelfLayout, 'y' | 'height'>,
  chips: readonly Chip[],
  hasMore = false,
): Placed<Chip>[] {
  const { room, isOpen, isFixed, hasOwnLine, system } = shelf;
  const distinct = [...new Map(chips.map((chip) => [`${chip.key} ${chip.entrance?.service}`, chip])).values()];
  if (isOpen)
    return flow(distinct.slice(0, MOST_UNFOLDED), { ...room, y: isFixed && !system ? 0 : RECORD_PITCH }, chipSize);
  const inOneLine = (end: number): Placed<Chip>[] =>
    flow(distinct, { ...room, width: end - room.x - 4 }, chipSize).filter(
      (chip) => chip.area.y === room.y && chip.area.width >= Math.min(140, chipSize(chip).width),
    );
  if (hasOwnLine) return inOneLine(right(room)).map((chip) => ({ ...chip, area: { ...chip.area, y: RECORD_PITCH } }));
  const whole = inOneLine(system?.x ?? right(room));
  return whole.length === distinct.length && !hasMore ? whole : inOneLine(pagerOf(shelf).x);
}
