/** A table of permissions: a column for each verb. A grant is a tick, and a missing one is a lock. */
import { type Permit, type Permits, VERBS, type Verb } from '../../../../model/pictures/access.ts';
import { BAD, BRAND, GOOD, INK, INVERSE, mix, OUTLINE, SOFT, SURFACE } from '../../../kit/colours.ts';
import { bottom, centre, clamp, inset, point, type Rect, rect, right } from '../../../kit/geometry.ts';
import type { Action } from '../../../kit/scene.ts';
import { GOOD_SURFACE } from '../../../kit/sheet/colours.ts';
import { button, choosing, note } from '../../../kit/sheet/controls.ts';
import { GLYPHS } from '../../../kit/sheet/glyphs.ts';
import { box, glyph, shifted } from '../../../kit/sheet/marks.ts';
import { fewOf } from '../../../kit/sheet/pods.ts';
import { cross } from '../../../kit/sheet/shapes.ts';
import type { BoxOptions, Sheet } from '../../../kit/sheet/sheet.ts';
import { BODY, text, widestOf } from '../../../kit/sheet/type.ts';
import { TEXT } from './text.ts';

export interface Row {
  readonly id: string;
  readonly name: string;
  readonly permits: Permits;
  readonly head: BoxOptions;
  /** A cell's spoken name, and what a click on it does. */
  cell(verb: Verb): { readonly label: string; readonly action: Action };
}

export interface Grid {
  readonly area: Rect;
  readonly title: string;
  readonly rows: readonly Row[];
}

const HEAD = 100;
const LEAST_ROW = 50;
const LEAST_COLUMN = 84;

const USUAL: readonly Verb[] = ['get', 'list', 'create', 'delete'];

export const cellId = (row: string, verb: Verb): string => `cell/${row}/${verb}`;

/** Enlarges the sheet for a table with these rows, and returns the place of the table. */
export function areaFor(sheet: Sheet, names: readonly string[]): Rect {
  const margin = sheet.by(8, 4);
  const foot = sheet.isStill ? 8 : sheet.by(96, 148);
  const columns = sheet.by(7 * LEAST_COLUMN, 4 * 72);
  sheet.grow(2 * margin + widestOf(names) + 40 + columns, margin + HEAD + LEAST_ROW * names.length + 9 + foot);
  return rect(margin, margin, sheet.width - 2 * margin, sheet.height - margin - foot);
}

export function addGrid(sheet: Sheet, { area, title, rows: all }: Grid): void {
  const mostRows = Math.floor((area.height - HEAD - 8) / LEAST_ROW);
  const pages = Math.max(1, Math.ceil(all.length / mostRows));
  const page = Number(sheet.choice('page') ?? 0) % pages;
  // Rows of locks must not push a grant to a later page.
  const isLocked = ({ permits }: Row): number => Number(pages > 1 && Object.keys(permits).length === 0);
  const rows = all.toSorted((a, b) => isLocked(a) - isLocked(b)).slice(page * mostRows, (page + 1) * mostRows);
  const isGranted = (verb: Verb): boolean => all.some(({ permits }) => permits[verb] !== undefined);
  const wanted = VERBS.filter((verb) => USUAL.includes(verb) || isGranted(verb));
  const verbs = fewOf(wanted, sheet.by(7, 4), (verb) => USUAL.includes(verb));
  const names = Math.max(150, widestOf(all.map(({ name }) => name)) + 40);
  const width = clamp((area.width - names) / verbs.length, sheet.by(LEAST_COLUMN, 72), sheet.by(170, 72));
  const left = right(area) - 10 - width * verbs.length;
  const top = area.y + HEAD;
  const height = Math.min(94, (bottom(area) - 8 - top) / Math.max(1, rows.length));
  sheet.backdrop('table', [
    box(area, { radius: 20, fill: mix(BRAND, 8), stroke: BRAND, strokeWidth: 2 }),
    text(shifted(area, 16, 32), title, {
      width: sheet.by(area.width > 700 ? 380 : 300, 196),
      size: BODY,
      align: 'start',
      isBold: true,
      isName: true,
    }),
    verbs.map((verb, j) => text(point(left + (j + 0.5) * width, top - 17), verb, { width, colour: SOFT })),
  ]);
  for (const [i, { id, name, permits, head, cell }] of rows.entries()) {
    const y = top + i * height;
    const words = text(point(left - 8, y + height / 2), name, {
      width: left - area.x - 16,
      align: 'end',
      isBold: true,
      isName: true,
    });
    sheet.add(`row/${id}`, words, { tooltip: name, ...head });
    for (const [j, verb] of verbs.entries()) {
      const permit = permits[verb];
      addCell(sheet, cellId(id, verb), inset(rect(left + j * width, y, width, height), 4), permit, cell(verb));
    }
  }
  if (pages > 1)
    button(sheet, 'page', shifted(area, 10, 76), TEXT.page(page + 1, pages), choosing('page', `${page + 1}`), {
      align: 'start',
      label: TEXT.nextPage,
      width: left - area.x - 12,
    });
  if (rows.length > 0)
    note(sheet, 'cell', point(right(area) - 10 - width / 2, top + rows.length * height - 8), TEXT.tryCell, {
      side: 'below',
      width: 320,
    });
}

function addCell(sheet: Sheet, id: string, area: Rect, permit: Permit | undefined, options: BoxOptions): void {
  const isTried = sheet.choice('cell') === id;
  const at = centre(area);
  const ink = permit?.isByName ? GOOD : INVERSE;
  const outline = isTried && { stroke: permit === undefined ? BAD : INK, strokeWidth: 4 };
  const drawing = [
    box(area, {
      radius: 12,
      fill: permit === undefined ? SURFACE : permit.isByName ? GOOD_SURFACE : GOOD,
      isSmooth: true,
      ...outline,
    }),
    permit !== undefined
      ? glyph(at, GLYPHS.check, 30, ink, 3)
      : isTried
        ? cross(at, 17)
        : glyph(at, GLYPHS.lock, 22, OUTLINE),
  ];
  sheet.add(id, drawing, { area, ...options });
}
