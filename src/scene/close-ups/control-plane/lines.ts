/** Panels whose content is a list of lines. What does not fit is counted in the last line, and spoken in full. */
import { ACTING_SURFACE, BAD, BRAND, FAINT, INK } from '../../kit/colours.ts';
import { ground, INSET } from '../../kit/drawing/boxes.ts';
import { wrap } from '../../kit/drawing/measure.ts';
import { type Item, type Items, optional, row, SMALL, type TextStyle, text, title } from '../../kit/drawing/row.ts';
import { type Rect, rect, right } from '../../kit/geometry.ts';
import type { Box, Mark } from '../../kit/scene.ts';

export interface Line {
  readonly left: Items;
  readonly right?: Items;
  /** Kubernetes is working on it, so it lies on blue. */
  readonly isLit?: boolean;
  /** It continues the line before it, and is not counted when it is left out. */
  readonly continues?: boolean;
}

export const LINE = 18;

export const small = (words: string, style: TextStyle = {}): Item => text(words, { size: SMALL, ...style });

/** What can be typed. Unlike a name, it is cut at its end. */
export const mono = (words: string, style: TextStyle = {}): Item =>
  small(words, { isMono: true, colour: INK, ...style });

/** A sentence as lines of a width. */
export const sentence = (words: string, width: number, style: TextStyle = {}, most = 12): Line[] =>
  wrap(words, { size: SMALL, ...style }, width, most).map((line) => ({ left: [small(line, style)], continues: true }));

/** `unlisted` is the number of further lines that there would be. */
export function linesIn(room: Rect, lines: readonly Line[], height = LINE, unlisted = 0): Mark[] {
  const shown = lines.slice(0, Math.max(0, Math.floor(room.height / height)));
  const rest = lines.slice(shown.length);
  const hidden = rest.filter(({ continues }) => !continues).length + unlisted;
  return shown.flatMap(({ left, right: end = [], isLit }, i): Mark[] => {
    const y = room.y + i * height;
    const isCut = i === shown.length - 1 && rest.length + unlisted > 0;
    const more = isCut && small(hidden > 0 ? `+${hidden}` : '…');
    const band = rect(room.x - 4, y, room.width + 8, height);
    return [
      ...(isLit ? [{ type: 'rect', ...band, radius: 5, fill: ACTING_SURFACE } as const] : []),
      ...row(room.x, right(room), y + height / 2, left, [...end, more], 5),
    ];
  });
}

export interface Panel {
  readonly name: string;
  readonly note?: Items;
  /** Everything that it holds, for its spoken name and its tooltip. */
  readonly says: readonly (string | false | undefined)[];
  readonly isAtWork?: boolean;
  content(room: Rect): Mark[];
}

export const PANEL_HEADING = 28;

/** One step of a part's work, with a heading. */
export function panel(id: string, area: Rect, { name, note = [], says, isAtWork, content }: Panel): Box {
  const pad = area.width >= 200 ? 10 : 7;
  const room = rect(pad, PANEL_HEADING, area.width - 2 * pad, area.height - PANEL_HEADING - 3);
  const marks = [
    ground(area, 8, isAtWork ? { ...INSET, stroke: BRAND, strokeWidth: 1.5 } : INSET),
    ...row(pad, area.width - pad, 15, [title(name, 13)], note),
    ...content(room),
  ];
  return { id, layer: 'item', ...area, marks, ...spoken(name, says) };
}

export function spoken(name: string, says: Panel['says']): Pick<Box, 'label' | 'tooltip'> {
  const all = says.filter(Boolean);
  return { label: `${name}: ${all.join('; ')}`, tooltip: all.join('\n') };
}

/** A remark in a heading, which leaves when room is short. */
export const remark = (words: string, isBad = false): Item =>
  optional(isBad ? 1 : 3, small(words, { colour: isBad ? BAD : FAINT, isBold: isBad }));
