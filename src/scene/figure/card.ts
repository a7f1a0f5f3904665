/** The type of a figure's cards, and the form that most of them have. */

import { BAD, INK, SOFT, SURFACE, WIRE } from '../kit/colours.ts';
import { centre, type Point, point, type Rect } from '../kit/geometry.ts';
import type { Paint, TextMark } from '../kit/scene.ts';
import { box, type Drawing, marksOf, shifted } from '../kit/sheet/marks.ts';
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

/** Further lines of a card, each from long to short. */
export type Details = readonly (readonly string[])[];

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
  readonly isBad?: boolean;
  readonly paint?: Paint;
  readonly label: string;
}

const SIGN = 32;
const GAUGE = 18;

/** Its kind and its name share the first line, unless that would cut either of them. */
export function plainCard({ sheet }: FigureContext, id: string, face: Face): Card {
  const { sign, kinds = [], name, notes = [], details = [], gauge, isBad, paint, label } = face;
  const faceAt = ({ x, y }: Point, width: number): { drawing: Drawing; height: number } => {
    const row = (i: number, indent = 0): Point => point(x + INSET + indent, y + 24 + i * LINE);
    const room = width - 2 * INSET;
    const indent = sign ? SIGN : 0;
    const below = { width: room, align: 'start', lines: 3, grows: 'down' } as const;
    const heading = marksOf(title(kinds, name)(row(0, indent), room - indent));
    const isWhole = heading.length > 1 && heading.every((mark) => mark.type === 'text' && !mark.text.includes('…'));
    const isFlat = isWhole || kinds.length === 0;
    const own = isFlat ? [] : words(row(1), name, { ...below, isBold: true, isName: true });
    const note = words(row(1 + own.length), notes, { ...below, colour: isBad ? BAD : SOFT });
    const count = 1 + own.length + note.length;
    const height = 24 + (count + details.length) * LINE + (gauge ? GAUGE : 0);
    const drawing = [
      sign?.(shifted(row(0, 11), 0, -1)),
      isFlat ? heading : line(kinds)(row(0, indent), room - indent),
      own,
      note,
      details.map((one, i) => line(one, { colour: INK })(row(count + i), room)),
      gauge && gaugeBar(point(x + INSET, y + height - 18), room, gauge),
    ];
    return { drawing, height };
  };
  const heightAt = (width: number): number => faceAt(point(0, 0), width).height;
  const draw = (area: Rect): void => {
    const { drawing } = faceAt(shifted(area, 0, (area.height - heightAt(area.width)) / 2), area.width);
    const ground = box(area, { fill: SURFACE, stroke: isBad ? BAD : WIRE, strokeWidth: 2, ...paint });
    sheet.add(id, [ground, drawing], { area, label });
  };
  return { id, heightAt, draw };
}
