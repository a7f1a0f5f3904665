/** The type of a figure, and the card that most of its parts are. */
import type { KubernetesObject } from '../../model/api/object.ts';
import { BAD, SOFT, SURFACE } from '../colours.ts';
import { centre, type Point, point, type Rect, rect, right } from '../geometry.ts';
import { box, type Drawing } from '../ideas/kit/marks.ts';
import { named, SMALL, type TextOptions, text } from '../ideas/kit/type.ts';
import type { Paint, TextMark } from '../scene.ts';
import type { Card, FigureContext } from './context.ts';

/** Text is measured in Inter, but is shown in the font of somebody's site, which may be wider. */
export const SLACK = 1.05;
export const [INSET, LINE] = [14, 24];
/** The outline of something that does not exist, or not yet. */
export const ABSENT: Paint = { stroke: SOFT, strokeWidth: 2.5, isDashed: true };

/** The first of some wordings that fits with room to spare, or else the last one, cut. */
export function words(at: Point, wordings: string | readonly string[], options: TextOptions): TextMark[] {
  const tried = [wordings].flat().map((one) => text(at, one, { ...options, width: options.width / SLACK }));
  return tried.find((marks) => marks.length > 0 && marks[0]?.whole === undefined) ?? tried.at(-1) ?? [];
}

export type Line = (at: Point, width: number) => Drawing;

export const line =
  (wordings: string | readonly string[], style: Partial<TextOptions> = {}): Line =>
  (at, width) =>
    words(at, wordings, { width, colour: SOFT, align: 'start', ...style });

/** A name in bold, after the first of the words for its kind that leaves room for it. */
export const title =
  (kinds: readonly string[], name: string): Line =>
  (at, width) => {
    const style = { width: width / SLACK, size: SMALL, align: 'start' } as const;
    const tried = kinds.map((kind) => named(at, kind, name, style));
    return tried.find(({ length }) => length > 1) ?? text(at, name, { ...style, isBold: true, isName: true });
  };

/** Lines below each other, in the middle of an area's height. */
export const lines = (area: Rect, all: readonly Line[]): Drawing =>
  all.map((one, i) => one(point(area.x, centre(area).y + LINE * (i - (all.length - 1) / 2)), area.width));

export interface Face {
  /** Its icon, around a point. */
  readonly sign?: (at: Point) => Drawing;
  /** From long to short, as the notes are. */
  readonly kinds?: readonly string[];
  readonly name: string;
  readonly notes?: readonly string[];
  readonly isBad?: boolean;
  readonly paint?: Paint;
  readonly label: string;
}

/** Kind, name and note take three lines, two or one, as the card's height allows. */
export function plainCard(
  { sheet }: FigureContext,
  id: string,
  objects: readonly KubernetesObject[],
  face: Face,
): Card {
  const { sign, kinds = [], name, notes = [], isBad, paint, label } = face;
  const colour = isBad ? BAD : SOFT;
  const draw = (area: Rect): void => {
    const indent = sign !== undefined && area.width >= 190 ? 50 : INSET;
    const room = rect(area.x + indent, area.y, area.width - indent - 10, area.height);
    // A figure's text has room to spare, which a long kind would take from the gap before the name.
    const heading = title(
      kinds.filter(({ length }) => length < 12),
      name,
    );
    const note = notes.length > 0 ? [line(notes, { colour })] : [];
    const head = area.height >= 84 && kinds.length > 0 ? [line(kinds), title([], name)] : [heading];
    const remark = words(point(right(room), centre(area).y), notes, { width: room.width / 2, colour, align: 'end' });
    const drawing = [
      box(area, { fill: SURFACE, stroke: colour, strokeWidth: 2, ...paint }),
      indent > INSET && sign?.(point(area.x + 27, centre(area).y)),
      area.height >= 54
        ? lines(room, [...head, ...note])
        : [lines({ ...room, width: (remark[0]?.x ?? right(room)) - room.x - 14 }, head), remark],
    ];
    sheet.add(id, drawing, { area, label });
  };
  return { id, objects, height: kinds.length > 0 ? 92 : 66, draw };
}
