/** The result of a lesson's control is a column of rows, drawn with the kit of the pictures at the width that it has. */
import { shortHost } from '../../../model/machines/short-host.ts';
import { INK, SOFT } from '../../../scene/kit/colours.ts';
import { textWidth } from '../../../scene/kit/drawing/measure.ts';
import { point, rect } from '../../../scene/kit/geometry.ts';
import type { Box, Colour } from '../../../scene/kit/scene.ts';
import { NODE_BAR, ON_NODE_BAR } from '../../../scene/kit/sheet/colours.ts';
import { boundsOf, box, type Drawing, marksOf, placed } from '../../../scene/kit/sheet/marks.ts';
import { TEXT as KIT } from '../../../scene/kit/sheet/text.ts';
import { BODY, LEADING, named, SMALL, text } from '../../../scene/kit/sheet/type.ts';

export const LINE = 36;
const GUTTER = 12;
/** In less room than this, the scene is wider than the room, and is shown smaller. */
export const LEAST_WIDTH = 400;

export interface Heading {
  readonly name: string;
  readonly isNode?: boolean;
  readonly note?: string;
  readonly result?: string;
  readonly colour?: Colour;
}

export class Rows {
  readonly width: number;
  readonly boxes: Box[] = [];
  /** Where the next thing begins. */
  y = 4;

  constructor(width: number) {
    this.width = width;
  }

  /** A lesson's `look` outlines a box by its id. */
  add(id: string, drawing: Drawing, label?: string): void {
    const area = boundsOf(drawing);
    this.boxes.push({
      id,
      layer: 'item',
      ...area,
      label,
      marks: marksOf(drawing).map((mark) => placed(mark, area, 1)),
    });
  }

  /** A name with a note, and the result at the right, or below it where the line is full. Moves on past it. */
  heading({ name, isNode, note = '', result = '', colour = INK }: Heading): Drawing {
    const { width } = this;
    const y = this.y + LINE / 2;
    const title = isNode
      ? named(point(12, y), KIT.node, shortHost(name), {
          width: width - 24,
          align: 'start',
          colour: ON_NODE_BAR,
          kindColour: ON_NODE_BAR,
        })
      : text(point(0, y), name, { width, size: BODY, align: 'start', isBold: true, lines: 2, grows: 'down' });
    const end = boundsOf(title).width + (isNode ? 24 : 0);
    const remark = text(point(end + 12, y), note, {
      width: Math.max(0, width - end - 12),
      align: 'start',
      colour: SOFT,
    });
    const hasRemark = remark.length > 0 && remark[0]?.whole === undefined;
    const used = end + (hasRemark ? 12 + boundsOf(remark).width : 0);
    // In a column every result stands below its name, so that the columns stay level.
    const fits = width >= LEAST_WIDTH && used + 16 + textWidth(result, { size: SMALL, isBold: true }) <= width;
    const isBeside = result === '' || fits;
    this.y += LINE + (isNode ? 0 : Math.max(0, title.length - 1) * BODY * LEADING);
    const style = { width, colour, isBold: true, lines: 3, grows: 'down', align: isBeside ? 'end' : 'start' } as const;
    const outcome = text(isBeside ? point(width, y) : point(0, this.y + 16), result, style);
    this.y += 6 + (isBeside ? 0 : outcome.length * SMALL * LEADING + 6);
    return [
      isNode && box(rect(0, y - LINE / 2, end, LINE), { radius: 10, fill: NODE_BAR }),
      title,
      hasRemark && remark,
      outcome,
    ];
  }

  /** Draws things side by side where each has that much room, and otherwise one below the other. */
  columns<T>(all: readonly T[], leastWidth: number, draw: (rows: Rows, one: T) => void): void {
    const step = (this.width + GUTTER) / all.length;
    const isBeside = step - GUTTER >= leastWidth;
    const top = this.y;
    for (const [i, one] of all.entries()) {
      const column = new Rows(isBeside ? step - GUTTER : this.width);
      column.y = isBeside ? top : this.y;
      draw(column, one);
      this.boxes.push(...column.boxes.map((drawn) => ({ ...drawn, x: drawn.x + (isBeside ? i * step : 0) })));
      this.y = Math.max(this.y, column.y);
    }
  }

  /** The corners of so many cells, in as many lines as they need. Moves on past them. */
  cells(
    count: number,
    leastWidth: number,
    height: number,
  ): { readonly x: number; readonly y: number; readonly width: number }[] {
    const across = Math.max(1, Math.floor(this.width / leastWidth));
    const top = this.y;
    const width = this.width / across;
    this.y += Math.max(1, Math.ceil(count / across)) * height;
    return Array.from({ length: count }, (_, i) => ({
      x: (i % across) * width,
      y: top + Math.floor(i / across) * height,
      width,
    }));
  }
}
