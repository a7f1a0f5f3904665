/** The list of a story's steps: in a strip below the map if the reader has asked for it, and otherwise in the corner. */

import type { ChainLink } from '../../kit/focus.ts';
import { type Rect, rect, right, type Size } from '../../kit/geometry.ts';
import { GAP, LINE, type Placed, TARGET, widthOf } from '../measures.ts';

/** How much the list says of each step. */
type Says = 'all' | 'actor';

export interface ChainList {
  readonly links: readonly Placed<ChainLink>[];
  readonly says: Says;
  readonly height: number;
}

export const INDENT = 36;
const TWO_LINES = 2 * LINE + 7;
/** A longer title is cut. */
const WIDEST_TEXT = 290;
const BETWEEN = 2 * GAP;
const MARGIN = 12;
/** The strip takes at most this share of the sheet, unless even its lowest form needs more. */
const MOST_OF_SHEET = 0.25;

/** The forms that the strip can take, from the fullest to the lowest, with their upper edges at 0. */
export function stripsFor(links: readonly ChainLink[], { width, height }: Size): ChainList[] {
  const margin = width > 1300 ? 2 * MARGIN : MARGIN;
  const room = rect(margin, 0, width - 2 * margin, MOST_OF_SHEET * height);
  const lists = listsIn(links, room).filter((list) => list.links.length === links.length);
  return lists.length > 0 ? lists : [inLines(briefly(links), room)];
}

/** Only forms in which all actors fit: with one left out, the rest would tell another story. */
export function listsIn(links: readonly ChainLink[], room: Rect): ChainList[] {
  const brief = briefly(links);
  const turns = links.filter(({ who }, i) => who === undefined || who !== links[i - 1]?.who);
  return [
    inColumns(links, room, 'all'),
    inColumns(brief, room, 'actor'),
    inLines(brief, room),
    inLines(turns, room),
  ].filter((list) => list.height <= room.height && list.links.every(({ area }) => area.width <= room.width));
}

/** An actor who goes on is not named again, so that the step's title takes the place. */
const briefly = (links: readonly ChainLink[]): ChainLink[] =>
  links.map((link, i) => (link.who === links[i - 1]?.who ? { ...link, who: undefined } : link));

function widthFor({ who, what }: ChainLink, says: Says): number {
  const words = Math.max(widthOf(who ?? what, who !== undefined), says === 'all' ? widthOf(what) : 0);
  return INDENT + Math.min(words, WIDEST_TEXT) + 4;
}

/** Like the words of a text. */
function inLines(links: readonly ChainLink[], room: Rect): ChainList {
  let { x, y } = room;
  const placed = links.map((link) => {
    const width = widthFor(link, 'actor');
    if (x > room.x && x + width > right(room)) {
      x = room.x;
      y += TARGET;
    }
    const area = rect(x, y, width, TARGET);
    x += width + GAP;
    return { ...link, area };
  });
  return { links: placed, says: 'actor', height: y + TARGET - room.y };
}

/** Column by column, in the fewest lines that the room's width allows. */
function inColumns(links: readonly ChainLink[], room: Rect, says: Says): ChainList {
  const pitch = says === 'all' ? TWO_LINES : TARGET;
  const needs = links.map((link) => widthFor(link, says));
  const widthsIn = (lines: number): number[] =>
    Array.from({ length: Math.ceil(needs.length / lines) }, (_, i) =>
      Math.max(...needs.slice(i * lines, (i + 1) * lines)),
    );
  const spareOf = (widths: readonly number[]): number =>
    widths.reduce((left, width) => left - width - BETWEEN, room.width + BETWEEN);
  const lines = links.findIndex((_, i) => spareOf(widthsIn(i + 1)) >= 0) + 1 || links.length;
  const widths = widthsIn(lines);
  const gap = BETWEEN + Math.min(5 * BETWEEN, Math.max(0, spareOf(widths)) / widths.length);
  const placed = links.map((link, i) => {
    const column = Math.floor(i / lines);
    const x = widths.slice(0, column).reduce((sum, width) => sum + width + gap, room.x);
    return { ...link, area: rect(x, room.y + (i % lines) * pitch, widths[column] as number, pitch) };
  });
  return { links: placed, says, height: lines * pitch };
}
