import { type Rect, rect, right } from './geometry.ts';
import type { Column } from './layout/columns.ts';
import type { Layout, Part } from './layout/types.ts';

/** With their names, or as shapes alone when there are many. */
const SIZES = {
  large: { named: 124, shape: 32, height: 30 },
  small: { named: 106, shape: 25, height: 22 },
} as const;

/** Right of them the API server says how many pods there are, and left of them who it is. */
const COUNTS = 170;
const NAME = 104;
/** In a narrower view there is no room for the count. */
export const WITH_COUNTS = 600;

export interface Waiting {
  readonly places: readonly Part[];
  readonly isNamed: boolean;
}

/** Pods without a node are only written down: they stand on the API server's list, or beside the gutter when there are several. */
export function waitingPlaces({ cards, apiservers, gutter, measures }: Layout, keys: readonly string[]): Waiting {
  const { named, shape, height } = SIZES[measures.type];
  if (cards.quorum !== undefined) {
    const most = Math.floor((gutter.height - measures.rail) / height);
    const place = (i: number): Rect => rect(gutter.x + measures.name, gutter.y + 8 + i * height, named, height - 4);
    return { isNamed: true, places: keys.slice(0, most).map((id, i) => ({ id, rect: place(i) })) };
  }
  const bar = apiservers[0]?.rect ?? gutter;
  const room = roomOn(bar, measures.name);
  const isNamed = keys.length * named <= room.width;
  const each = isNamed ? named : shape;
  const y = bar.y + (bar.height - height) / 2;
  const shown = keys.slice(0, Math.max(1, Math.floor(room.width / each)));
  return { isNamed, places: shown.map((id, i) => ({ id, rect: rect(room.x + i * each, y, each, height) })) };
}

/** In its right half: the left one has the label of what passes. */
function roomOn(bar: Rect, pad: number): Column {
  const isWide = bar.width >= WITH_COUNTS;
  const x = bar.x + (isWide ? Math.round(bar.width / 2) - pad : NAME);
  return { x, width: right(bar) - (isWide ? COUNTS : pad) - x };
}
