/** The names above the table's columns. They are slanted where the columns are too narrow for them. */
import { point, type Rect, rect } from '../../../kit/geometry.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { text, widestOf } from '../../../kit/sheet/type.ts';

const SLANT = 36;
const ACROSS = Math.cos((SLANT * Math.PI) / 180);
const UP = Math.sin((SLANT * Math.PI) / 180);
export const LEVEL_HEADS = { top: 66, overhang: 8 };

const longestOn = (sheet: Sheet): number => (sheet.isStill ? 640 : sheet.by(300, 150));

/** The room that slanted names need above the table, and beyond its last column. */
export function roomForSlanted(sheet: Sheet, names: readonly string[], pitch: number): typeof LEVEL_HEADS {
  const lengths = names.map((name) => Math.min(widestOf([name]), longestOn(sheet)));
  const ends = lengths.map((length, j) => length * ACROSS - (names.length - j - 0.5) * pitch);
  return { top: Math.max(LEVEL_HEADS.top, Math.max(...lengths) * UP + 30), overhang: Math.max(0, ...ends) + 10 };
}

export function addHeads(sheet: Sheet, names: readonly string[], table: Rect, pitch: number, isSlanted: boolean): void {
  const style = { isBold: true, isName: true };
  const heads = names.map((name, j) => {
    const at = point(table.x + (j + 0.5) * pitch, table.y - 16);
    if (!isSlanted) return text(at, name, { ...style, width: pitch - 4 });
    const width = Math.min(widestOf([name]), longestOn(sheet), (sheet.width - at.x - 6) / ACROSS);
    return text(at, name, { ...style, width, align: 'start' }).map((mark) => ({ ...mark, slant: SLANT }));
  });
  sheet.add('heads', heads, { area: rect(table.x, 0, sheet.width - table.x, table.y) });
}
