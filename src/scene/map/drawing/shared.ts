/** What all parts of the map's drawing use. */

import type { Selection } from '../../../model/state/selection.ts';
import { BAD, BRAND, SOFT, SURFACE } from '../../kit/colours.ts';
import { centre, type Point, point, type Rect, right } from '../../kit/geometry.ts';
import type { Colour } from '../../kit/scene.ts';
import { box, type Drawing } from '../../kit/sheet/marks.ts';
import type { BoxOptions, Sheet } from '../../kit/sheet/sheet.ts';
import { type TextOptions, text } from '../../kit/sheet/type.ts';
import { roomAround } from '../../kit/staging.ts';
import type { Contents } from '../contents/index.ts';
import { writesRules } from '../contents/node-rules.ts';
import type { Note } from '../contents/notes.ts';
import { formsOfReason } from '../contents/reasons.ts';
import type { Cell, Item } from '../layout/cells.ts';
import type { Layout, PlacedColumn } from '../layout/index.ts';
import type { PlacedBar, PlacedRow } from '../layout/rows.ts';
import { fitting, GAP, widthOf } from '../measures.ts';
import { ring } from './shapes.ts';

export interface MapDrawing {
  readonly sheet: Sheet;
  readonly contents: Contents;
  readonly layout: Layout;
  /** By the id of their row. */
  readonly cells: ReadonlyMap<string, readonly Cell[]>;
  /** Where each pod that has a node is drawn or counted, by its key. */
  readonly places: ReadonlyMap<string, PodPlace>;
  /** The parts that are drawn first note here what the later ones need to know. */
  readonly drawn: {
    /** The ids of the boxes that show that something is wrong with them. */
    readonly red: Set<string>;
    /** The records in the API server, by the keys of their objects. */
    readonly records: Map<string, Rect>;
    /** Where the number of a step stands, by the id of who has acted or the key of what has changed. */
    readonly spots: Map<string, Point>;
  };
}

/** Enough for the parts that are told where to stand, which the architecture draws too. */
export type MapSheet = Pick<MapDrawing, 'sheet' | 'contents' | 'drawn'>;

export interface PodPlace {
  readonly item: Item;
  readonly row: PlacedRow;
  readonly column: PlacedColumn;
}

export const selecting = (key: string): Selection => ({ type: 'object', key });

export const isSelected = ({ focus: { selection } }: Sheet, key: string): boolean =>
  selection?.type === 'object' && selection.key === key;

/** Where rules open beside a lone row's pods, a rollout needs their room. They and the addresses wait until somebody asks. */
export function areVersionsFirst({ sheet, contents, layout }: MapDrawing, { apps, bars }: PlacedRow): boolean {
  const isRolling = layout.rows.length === 1 && apps.some(({ revisions }) => revisions.length > 1);
  if (layout.rules.form !== 'beside' || !isRolling) return false;
  const isAskedAbout = ({ key }: PlacedBar): boolean => isSelected(sheet, key) || contents.roles.concerns(key);
  const isOfNodes = writesRules(sheet, contents) || contents.nodes.some((node) => isSelected(sheet, `Node//${node}`));
  return roomAround(sheet.focus).isSteady === true && !bars.some(isAskedAbout) && !isOfNodes;
}

const RECOGNIZABLE = { words: 190, word: 100 };
const RING = 26;

/** Its longest wording that fits, with a ring if it is a wait. What is not grey is bold too. A grey one is never cut. */
export function noteText(
  at: Point,
  { words, short = words, shortest = short, colour, share }: Note,
  width: number,
  align: TextOptions['align'] = 'start',
): Drawing {
  const isBold = colour !== SOFT;
  const indent = share === undefined ? 0 : RING;
  const shown = fitting(width - indent, [words, short, ...abridged(shortest, colour)], isBold);
  const own = Math.min(width - indent, widthOf(shown, isBold));
  // Only trouble is worth saying in part, and only while enough of it is left to recognize it.
  const least = shown.includes(' ') ? RECOGNIZABLE.words : RECOGNIZABLE.word;
  if (own < widthOf(shown, isBold) && !(colour === BAD && own > least)) return [];
  const x = at.x - (own + indent) * { start: 0, middle: 0.5, end: 1 }[align];
  return [
    share !== undefined && ring(point(x + 10, at.y), share),
    text(point(x + indent, at.y), shown, { width: own, colour, align: 'start', isBold, isName: true }),
  ];
}

const abridged = (words: string, colour: Colour): string[] => (colour === BAD ? formsOfReason(words) : [words]);

/** The width that `noteText` takes. */
export function noteWidth({ words, short = words, shortest = short, colour, share }: Note, most: number): number {
  const indent = share === undefined ? 0 : RING;
  const isBold = colour !== SOFT;
  return Math.min(
    most,
    indent + widthOf(fitting(most - indent, [words, short, ...abridged(shortest, colour)], isBold), isBold),
  );
}

export const leftOf = (line: Rect): Point => point(line.x, centre(line).y);
export const rightOf = (line: Rect): Point => point(right(line), centre(line).y);

/** A quiet button. One that only folds or unfolds works wherever the map is shown. */
export function addButton(sheet: Sheet, id: string, area: Rect, words: string, options: BoxOptions): void {
  if (options.action?.do !== 'choose' && !sheet.offers(id)) return;
  const drawing = [
    box(area, { radius: 9, fill: SURFACE, stroke: BRAND, strokeWidth: 1.2 }),
    text(centre(area), words, { width: area.width - GAP, colour: BRAND, isName: true }),
  ];
  sheet.add(id, drawing, { area, layer: 'control', label: words, glides: true, ...options });
}
