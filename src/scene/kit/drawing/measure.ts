/** Measures text without a browser, so that a scene is the same in the page and in Node. */

import { phrasesIn, unbreakable } from '../../../words/writing.ts';

export interface Type {
  readonly size: number;
  readonly isBold?: boolean;
  readonly isMono?: boolean;
}

/** Widths of the printable ASCII characters in Inter at weights 400 and 600, in hundredths of an em, rounded up. */
const REGULAR =
  '29,29,47,64,65,99,65,30,37,37,51,67,29,46,29,37,64,41,61,62,65,60,63,57,62,63,29,31,67,67,67,52,97,69,66,74,73,61,60,75,75,27,58,68,57,91,76,77,64,77,65,65,65,75,69,99,69,68,63,37,37,37,48,46,33,57,62,58,62,59,38,62,60,25,25,55,25,88,60,60,62,62,38,53,33,60,57,82,55,57,56,43,34,43,67';
const BOLD =
  '26,33,53,65,66,101,67,33,38,38,54,68,32,47,32,38,66,43,63,64,67,62,64,58,65,64,32,33,68,68,68,55,100,73,66,74,73,61,59,75,75,28,58,71,57,93,76,77,65,78,66,66,67,74,73,103,72,72,66,38,38,38,49,47,36,58,63,59,63,60,39,63,62,27,27,57,27,91,62,61,63,63,40,55,36,62,59,84,57,59,57,46,36,46,68';
const [regular, bold] = [REGULAR, BOLD].map((list) => list.split(',').map(Number)) as [number[], number[]];

/** In ems. JetBrains Mono is 0.6 wide, and is set a little tighter. */
export const MONO_SPACING = -0.02;
const MONO = 60 + 100 * MONO_SPACING;

/** Characters beyond the Latin alphabet, such as Chinese ones, are one em wide in either font. */
export function textWidth(text: string, { size, isBold, isMono }: Type): number {
  const widths = isBold ? bold : regular;
  let sum = 0;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    if (isMono && (code < 0x250 || code === 0x2026)) sum += MONO;
    else sum += widths[code - 32] ?? (code === 0xb7 || code === 0x2019 ? 32 : code < 0x250 ? 66 : 100);
  }
  return Math.ceil((sum * size) / 100);
}

/**
 * Shortens text to a width, with an ellipsis where it was cut. A name keeps its last part, which is what tells a pod or
 * a node from the others: `web-…-q7pnc`.
 */
export function shorten(text: string, type: Type, width: number, isName = false): string {
  if (textWidth(text, type) <= width) return text;
  const fits = (shorter: string): boolean => textWidth(shorter, type) <= width;
  const last = isName ? text.lastIndexOf('-') : -1;
  const tail =
    last > 0 && text.length - last <= 9 ? text.slice(last) : isName ? (/\d{1,3}$/.exec(text)?.[0] ?? '') : '';
  const before = text.lastIndexOf('-', last - 1);
  if (before > 0 && tail.startsWith('-') && fits(`${text.slice(0, before)}-…${tail}`))
    return `${text.slice(0, before)}-…${tail}`;
  const most = Math.min(text.length - tail.length - 1, Math.floor(width / (type.size * 0.25)));
  for (let kept = most; kept >= (isName ? 3 : 1); kept--) {
    const shorter = `${text.slice(0, kept).replace(/[\s\ud800-\udbff]+$/, '')}…${tail}`;
    if (fits(shorter)) return shorter;
  }
  const word = tail.slice(1);
  if (tail.startsWith('-') && fits(word) && !fits(`…${word}`)) return word;
  for (let kept = tail.replace(/^-/, '').length; kept > 0; kept--)
    if (fits(`…${text.slice(-kept)}`)) return `…${text.slice(-kept)}`;
  return '';
}

/** Breaks a sentence into at most `most` lines; the last one is shortened if the rest does not fit. */
export function wrap(text: string, type: Type, width: number, most: number): string[] {
  const spaced = text.replace(/\s+/g, ' ');
  const fits = (line: string): boolean => textWidth(line.trimEnd(), type) <= width;
  const tight = filled(unbreakable(spaced), fits, most);
  // Chinese may break inside a word, but reads better if it does not. That must not cost a line.
  const choices =
    tight.length > 1 && /[\u4e00-\u9fff]/.test(text)
      ? [phrasesIn(spaced).flatMap((phrase) => (fits(phrase) ? phrase : withoutOrphan(phrase))), withoutOrphan(spaced)]
      : [];
  const lines = choices.map((pieces) => filled(pieces, fits, tight.length)).find((all) => all.every(fits)) ?? tight;
  return lines.slice(0, Math.max(0, most)).map((line) => shorten(line.trimEnd(), type, width));
}

/** The pieces of a text, of which the last two stay together. */
function withoutOrphan(text: string): string[] {
  const pieces = unbreakable(text);
  return [...pieces.slice(0, -2), pieces.slice(-2).join('')];
}

/** The last of `most` lines takes all that is left. */
function filled(pieces: readonly string[], fits: (line: string) => boolean, most: number): string[] {
  const lines: string[] = [];
  for (const piece of pieces) {
    const longer = `${lines.at(-1)}${piece}`;
    if (lines.length > 0 && (lines.length >= most || fits(longer))) lines[lines.length - 1] = longer;
    else lines.push(piece);
  }
  return lines;
}
