/** The type of a figure, and the card that most of its parts are. */

import type { KubernetesObject } from '../../model/api/object.ts';
import { BAD, INK, SOFT, SURFACE, WIRE } from '../kit/colours.ts';
import { textWidth } from '../kit/drawing/measure.ts';
import { bottom, centre, inset, type Point, point, type Rect, rect, right } from '../kit/geometry.ts';
import type { Colour, Paint, TextMark } from '../kit/scene.ts';
import { around, boundsOf, box, type Drawing, marksOf, shifted } from '../kit/sheet/marks.ts';
import { reworded } from '../kit/sheet/own-words.ts';
import { named, SMALL, type TextOptions, text } from '../kit/sheet/type.ts';
import type { Card, FigureContext, Gauge } from './context.ts';
import { gaugeBar } from './gauges.ts';

/** Text is measured in Inter, but is shown in the font of somebody's site, which may be wider. */
export const SLACK = 1.05;
export const INSET = 14;
export const LINE = 24;
/** The outline of something that does not exist, or not yet. */
export const ABSENT: Paint = { stroke: SOFT, strokeWidth: 2.5, isDashed: true };

/** The first of some wordings that fits with room to spare, or else the last one, cut. */
export function words(at: Point, wordings: string | readonly string[], options: TextOptions): TextMark[] {
  const tried = [wordings].flat().map((one) => text(at, one, { ...options, width: options.width / SLACK }));
  return tried.find((marks) => marks.length > 0 && marks[0]?.whole === undefined) ?? tried.at(-1) ?? [];
}

/** The bounds of a drawing, with the room that its text needs in a wider font. */
export const roomFor = (drawing: Drawing): Rect => inset(boundsOf(drawing), -10, 0);

/** The width of a card on which each of these texts has one line. */
export const widthFor = (texts: readonly string[], isBold = true): number =>
  Math.min(
    340,
    2 * INSET + 1 + SLACK * Math.max(0, ...texts.map((one) => textWidth(reworded(one), { size: SMALL, isBold }))),
  );

/** A short name stays in one line, and a long one may be broken at its hyphens. */
export const piecesOf = (name: string): string[] => (name.length > 15 ? name.split(/(?<=-)/) : [name]);

/** Further lines of a card, each from long to short. */
export type Details = readonly (readonly string[])[];

export const widthOfDetails = (details: Details): number =>
  widthFor(
    details.map((one) => one.at(-1) ?? ''),
    false,
  );

export const detailLines = (at: Point, details: Details, width: number, align: 'start' | 'middle' = 'start'): Drawing =>
  details.map((one, i) => words(shifted(at, 0, i * LINE), one, { width, colour: INK, align }));

export const uncut = (marks: TextMark[]): TextMark[] => marks.filter((mark) => mark.whole === undefined);

/** As `words`, but a list that needs two lines is broken at its comma, and not between a number and its word. */
export function listed(at: Point, wordings: readonly string[], options: TextOptions): TextMark[] {
  const plain = words(at, wordings, options);
  const rows = plain
    .map((mark) => mark.text)
    .join(' ')
    .split(', ');
  if (plain.length !== 2 || rows.length !== 2 || uncut(plain).length === 0) return plain;
  const broken = plain.flatMap(({ y }, i) => uncut(words(point(at.x, y), rows[i] ?? '', { ...options, lines: 1 })));
  return broken.length === 2 ? broken : plain;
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
    const [kind, own] = tried.find(({ length }) => length > 1) ?? [];
    if (kind && own) return [kind, { ...own, x: own.x + kind.width * (SLACK - 1) }];
    return text(at, name, { ...style, isBold: true, isName: true });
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
  readonly details?: Details;
  readonly gauge?: Gauge;
  /** Of its app. */
  readonly tint?: Colour;
  readonly isBad?: boolean;
  readonly paint?: Paint;
  readonly label: string;
}

/** A name in bold below a point, broken at its hyphens where one line is too short. */
export const nameLines = (at: Point, name: string, width: number, style: Partial<TextOptions> = {}): TextMark[] =>
  words(at, name, { width, lines: 3, isBold: true, isName: true, align: 'start', grows: 'down', ...style });

/** Kind, name and note take as many lines as they need, or share two or one where the card is low. */
export function plainCard(
  { sheet }: FigureContext,
  id: string,
  objects: readonly KubernetesObject[],
  face: Face,
): Card {
  const { sign, kinds = [], name, notes = [], details = [], gauge, tint, isBad, paint, label } = face;
  const colour = isBad ? BAD : SOFT;
  const foot = gauge ? 18 : 0;
  const inFull = ({ x, y, width }: Rect): { drawing: Drawing; height: number } => {
    const row = (i: number, indent = 0): Point => point(x + INSET + indent, y + 22 + i * LINE);
    const room = width - INSET - 10;
    const indent = sign !== undefined && width >= 180 ? 32 : 0;
    const heading = title(kinds.slice(0, 1), name)(row(0, indent), room - indent - 10);
    const isFlat = width >= 300 && marksOf(heading).length > 1;
    const top = isFlat ? 0 : Math.sign(kinds.length);
    const own = isFlat
      ? [heading]
      : top > 0
        ? nameLines(row(1), name, room)
        : nameLines(row(0, indent), name, room - indent);
    const note = listed(row(top + own.length), notes, { width: room, colour, align: 'start', lines: 3, grows: 'down' });
    return {
      drawing: [
        indent > 0 && sign?.(shifted(row(0, 11), 0, -3)),
        !isFlat && line(kinds)(row(0, indent), room - indent),
        own,
        note,
        detailLines(row(top + own.length + note.length), details, room),
      ],
      height: 20 + (top + own.length + note.length + details.length) * LINE + foot,
    };
  };
  const inShort = (area: Rect): Drawing => {
    const indent = sign !== undefined && area.width >= 240 ? 50 : INSET;
    const room = rect(area.x + indent, area.y, area.width - indent - 10, area.height - (hasBar(area) ? foot : 0));
    const heading = title(kinds, name);
    const remark = words(point(right(room), centre(area).y), notes, { width: room.width / 2, colour, align: 'end' });
    return [
      indent > INSET && sign?.(point(area.x + 27, centre(room).y)),
      area.height >= 54
        ? lines(room, [heading, ...(notes.length > 0 ? [line(notes, { colour })] : [])])
        : [lines({ ...room, width: (remark[0]?.x ?? right(room)) - room.x - 14 }, [heading]), remark],
    ];
  };
  const core = (area: Rect): Rect => around(centre(area), area.width, Math.min(area.height, inFull(area).height));
  const draw = (given: Rect): void => {
    const area = core(given);
    const full = inFull(area);
    const drawing = [
      box(area, { fill: SURFACE, stroke: isBad ? BAD : (tint ?? WIRE), strokeWidth: 2, ...paint }),
      full.height <= area.height + 1 ? full.drawing : inShort(area),
      gauge && hasBar(area) && gaugeBar(point(area.x + INSET, bottom(area) - 16), area.width - 2 * INSET, gauge, tint),
    ];
    sheet.add(id, drawing, { area, label });
  };
  const width = Math.max(160, widthFor(piecesOf(name)), widthOfDetails(details));
  // A wider card may choose a longer wording.
  const heightAt = (least: number): number =>
    Math.max(...[0, 40].map((more) => inFull(rect(0, 0, least + more, 0)).height));
  return { id, objects, width, height: kinds.length > 0 ? 206 : 68, heightAt, core, draw };
}

const hasBar = ({ height }: Rect): boolean => height >= 76;
