import type { Rect } from './geometry.ts';
import { rect } from './geometry.ts';
import type { Measures } from './layout/measures.ts';

/** How pods are drawn in the room that they have: with name and state, with a short name, with five letters, as dots, as a number. */
export type PodMode = 'named' | 'short' | 'tag' | 'dots' | 'density';

export interface PodGrid {
  readonly mode: PodMode;
  readonly columns: number;
  readonly cell: { readonly width: number; readonly height: number };
}

type Cells = readonly (readonly [mode: PodMode, width: number, height: number])[];

const CELLS: Readonly<Record<Measures['type'], Cells>> = {
  large: [
    ['named', 212, 44],
    ['named', 160, 44],
    ['short', 122, 30],
    ['short', 84, 30],
    ['tag', 58, 22],
    ['dots', 16, 16],
    ['dots', 11, 11],
  ],
  small: [
    ['named', 190, 38],
    ['named', 140, 38],
    ['short', 104, 26],
    ['short', 70, 26],
    ['tag', 46, 19],
    ['dots', 14, 14],
    ['dots', 10, 10],
  ],
};

/** The way of drawing `count` pods that says most and fits; a number when none does. */
export function podGrid(area: Rect, count: number, type: Measures['type']): PodGrid {
  for (const [mode, width, height] of CELLS[type]) {
    const columns = Math.floor(area.width / width);
    const rows = Math.floor(area.height / height);
    if (columns === 0 || columns * rows < count) continue;
    // What is left over spaces the columns out, so that the grid fills its width.
    const isSpread = mode !== 'dots';
    return { mode, columns, cell: { width: isSpread ? area.width / columns : width, height } };
  }
  return { mode: 'density', columns: 1, cell: { width: area.width, height: area.height } };
}

/** Where a slot is, in the same coordinates as the area. */
export function slotRect(area: Rect, { columns, cell }: PodGrid, slot: number): Rect {
  const column = slot % columns;
  const row = Math.floor(slot / columns);
  return rect(area.x + column * cell.width, area.y + row * cell.height, cell.width, cell.height);
}

/** Who sits where: a pod keeps its slot for life, and a new one takes the first that is free. */
export type Slots = readonly (string | undefined)[];

export function assignSlots(before: Slots, keys: readonly string[]): Slots {
  const wanted = new Set(keys);
  const slots = before.map((key) => (key !== undefined && wanted.delete(key) ? key : undefined));
  let free = 0;
  for (const key of wanted) {
    while (free < slots.length && slots[free] !== undefined) free += 1;
    slots[free] = key;
  }
  while (slots.length > 0 && slots.at(-1) === undefined) slots.pop();
  return slots;
}
