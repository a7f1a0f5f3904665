/** What all parts of the map's drawing use. */

import type { Selection } from '../../../model/protocol/selection.ts';
import { BRAND, SOFT, SURFACE } from '../../kit/colours.ts';
import { centre, type Point, type Rect, rect } from '../../kit/geometry.ts';
import { box, type Drawing } from '../../kit/sheet/marks.ts';
import type { BoxOptions, Sheet } from '../../kit/sheet/sheet.ts';
import { type TextOptions, text, widestOf } from '../../kit/sheet/type.ts';
import type { Contents } from '../contents/index.ts';
import type { Note } from '../contents/notes.ts';
import type { Layout } from '../layout.ts';
import { GAP } from '../measures.ts';

export interface MapDrawing {
  readonly sheet: Sheet;
  readonly contents: Contents;
  readonly layout: Layout;
}

export const selecting = (key: string): Selection => ({ type: 'object', key });

/** The first of these wordings that fits, or else the last. */
export const fitting = (width: number, ...wordings: readonly string[]): string =>
  wordings.find((words) => widestOf([words]) <= width) ?? wordings.at(-1) ?? '';

/** A note that is red or amber is bold too. */
export const noteText = (
  at: Point,
  { words, short = words, colour }: Note,
  width: number,
  align: TextOptions['align'] = 'start',
): Drawing => text(at, fitting(width, words, short), { width, colour, align, isBold: colour !== SOFT });

/** A column's part of a strip that runs across the map. */
export const partOf = (column: Rect, strip: Rect): Rect => rect(column.x + 6, strip.y, column.width - 12, strip.height);

export function addButton(sheet: Sheet, id: string, area: Rect, words: string, options: BoxOptions): void {
  if (options.action?.do !== 'choose' && !sheet.offers(id)) return;
  const drawing = [
    box(area, { radius: 9, fill: SURFACE, stroke: BRAND, strokeWidth: 1.5 }),
    text(centre(area), words, { width: area.width - GAP, isBold: true, colour: BRAND }),
  ];
  sheet.add(id, drawing, { area, layer: 'control', label: words, glides: true, ...options });
}

/** While a lesson points at something on the plain map, the other components fade. */
export const stepsBack = ({ sheet, contents }: Omit<MapDrawing, 'layout'>): boolean =>
  contents.isPlain && Boolean(sheet.focus.points?.length);
