/** Text that fits the room that it is given. */

import type { AroundName } from '../../../words/around-name.ts';
import { INK, SOFT } from '../colours.ts';
import { shorten, textWidth, wrap } from '../drawing/measure.ts';
import type { Point } from '../geometry.ts';
import type { Colour, TextMark } from '../scene.ts';
import { reworded } from './own-words.ts';
import { withoutSharedPrefix } from './shared-prefix.ts';

/** Sizes of type on a sheet. Nothing is smaller than `SMALL`, which is 14 px on a phone. */
export const SMALL = 19;
export const BODY = 21;
export const TITLE = 25;
export const HUGE = 34;
export const LEADING = 1.25;

let wantedSize = SMALL;

/**
 * Draws with type of at least this size wherever it fits. Every picture leaves room for German, so English has some to
 * spare, and a figure or Present mode spends that on larger type.
 */
export function withType<T>(size: number, draw: () => T): T {
  const before = wantedSize;
  wantedSize = size;
  try {
    return draw();
  } finally {
    wantedSize = before;
  }
}

/** The size that text of this size begins with. Measure with it whatever is as wide as its text. */
export const typeSize = (size = SMALL): number => Math.max(size, wantedSize);

/** The room that the longest of these names takes, in bold or not. A bold space is narrower than a plain one. */
export const widestOf = (names: readonly string[]): number =>
  Math.ceil(
    Math.max(0, ...names.flatMap((name) => [true, false].map((isBold) => textWidth(name, { size: SMALL, isBold })))),
  );

export interface TextStyle {
  readonly size?: number;
  readonly colour?: Colour;
  readonly isBold?: boolean;
  readonly isMono?: boolean;
}

export interface TextOptions extends TextStyle {
  /** The room that it has. Longer text gets smaller, then takes up to `lines` lines, and only then is cut. */
  readonly width: number;
  readonly lines?: number;
  /** Which part of it is at the point. By default that is its middle, in both directions. */
  readonly align?: 'start' | 'middle' | 'end';
  readonly grows?: 'down' | 'up';
  /** A name or a value of the user's. It may be cut, and keeps its end. */
  readonly isName?: boolean;
}

export const text = (at: Point, content: string, options: TextOptions): TextMark[] =>
  fitted(at, reworded(content), options);

function fitted(at: Point, content: string, options: TextOptions): TextMark[] {
  const { width, lines: most = 1, align = 'middle', grows, isName, isBold, isMono, colour = INK } = options;
  const type = { size: typeSize(options.size), isBold, isMono };
  const linesOf = (): string[] =>
    most === 1 ? [shorten(content, type, width, isName)] : wrap(content, type, width, most);
  const isWhole = (lines: readonly string[]): boolean =>
    lines.join('').replace(/\s/g, '') === content.replace(/\s/g, '');
  let lines = linesOf();
  while (!isWhole(lines) && type.size > SMALL) {
    type.size = Math.max(SMALL, type.size - 1);
    lines = linesOf();
  }
  if (most > 1 && !isWhole(lines)) {
    const broken = wrap(content.replace(/\b-\b/g, '- '), type, width, most).map((one) => one.replace(/\b- /g, '-'));
    if (isWhole(broken)) lines = broken;
  }
  const shorter = isName && !isWhole(lines) ? withoutSharedPrefix(content) : content;
  if (shorter !== content) return fitted(at, shorter, options);
  const above = (lines.length - 1) * (grows === 'down' ? 0 : grows === 'up' ? 1 : 0.5);
  const whole = isName || isWhole(lines) ? undefined : content;
  const cut = isName && !isWhole(lines) && { wholeName: content };
  return lines
    .filter((one) => one !== '')
    .map((one, i) => {
      const own = textWidth(one, type);
      const x = at.x - (align === 'start' ? 0 : align === 'end' ? own : own / 2);
      const y = at.y + (i - above) * type.size * LEADING;
      return {
        type: 'text',
        x,
        y,
        text: one,
        width: own,
        ...type,
        colour,
        whole,
        ...cut,
        ...(align !== 'start' && { align }),
      };
    });
}

/** A kind and a name in one line, such as "Service **shop**". The kind is left out before the name is cut. */
export function named(
  at: Point,
  ownKind: string | AroundName,
  ownName: string,
  options: TextOptions & { readonly kindColour?: Colour },
): TextMark[] {
  const [kind = '', rest = ''] = [ownKind].flat().map((words) => reworded(words));
  const name = reworded(ownName);
  const { width, align = 'middle', kindColour = SOFT } = options;
  const size = typeSize(options.size ?? BODY);
  const [before = 0, after = 0] = [kind, rest].map((words) => (words ? textWidth(`${words} `, { size }) : 0));
  const own = textWidth(name, { size, isBold: true });
  const style = { ...options, size, isBold: true, isName: true };
  if (before + after === 0 || before + own + after > width) return fitted(at, name, style);
  const x = at.x - (before + own + after) * (align === 'start' ? 0 : align === 'end' ? 1 : 0.5);
  const beside = (left: number, words: string): TextMark[] =>
    words ? fitted({ x: left, y: at.y }, words, { width, size, colour: kindColour, align: 'start' }) : [];
  return [
    ...beside(x, kind),
    ...fitted({ x: x + before, y: at.y }, name, { ...style, align: 'start' }),
    ...beside(x + before + own + after - textWidth(rest, { size }), rest),
  ];
}

/** The meaning in bold, and below it the Kubernetes term or a remark. */
export function captioned(at: Point, meaning: string, term: string, options: TextOptions): TextMark[] {
  return [
    ...text({ x: at.x, y: at.y - 13 }, meaning, { size: BODY, isBold: true, ...options, isMono: false, grows: 'up' }),
    ...text({ x: at.x, y: at.y + 14 }, term, { ...options, size: SMALL, colour: SOFT, isBold: false, grows: 'down' }),
  ];
}
