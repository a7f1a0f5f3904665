import { bottom, type Point, type Rect, rect, right } from './geometry.ts';
import type { Measures } from './layout/measures.ts';
import type { Layout } from './layout/types.ts';
import { crosses } from './messages/ways.ts';
import { partIn, placesOf } from './parts.ts';

/** How the told sentence is set: see Sentence.module.css. */
interface Type {
  readonly size: number;
  readonly line: number;
  /** From the upper edge of the gutter to the first line, and from the last line over the keys to their lower edge. */
  readonly above: number;
  readonly keys: number;
  readonly widest: number;
}

const TYPES: Readonly<Record<Measures['type'], Type>> = {
  large: { size: 26, line: 34, above: 26, keys: 40, widest: 640 },
  small: { size: 22, line: 28, above: 12, keys: 30, widest: 720 },
};

/** Between the words and a line beside them. */
const CLEAR = 22;
/** Between its keys and the lines above the nodes. */
const BELOW = 6;
/** In a narrower sentence the counts have a line of their own, so high. */
const KEYS_AND_COUNTS = 460;
const COUNTS = 24;
/** Narrower than this, a sentence is a column of single words. */
const LEAST_WIDTH = 230;

/** Width of a text in the type of the sentence; `isStrong` for its first half. */
export type MeasureText = (text: string, size: number, isStrong: boolean) => number;

export interface Line {
  readonly points: readonly Point[];
}

/** A sentence in two halves, and who does what it says: it stands beside one of them. */
export interface Said {
  readonly lead: string;
  readonly rest: string;
  /** Below its keys it is said what became of requests meanwhile. */
  readonly hasCounts?: boolean;
  readonly beside: readonly string[];
}

/**
 * Where the told sentence stands: in the gutter, its left edge on the text edge of whoever acts, or of the column that is
 * nearest, with none of these lines through it. As wide as it needs to be for the height that there is, or undefined.
 */
export function placeBetween(
  layout: Layout,
  said: Said,
  lines: readonly Line[],
  measure: MeasureText,
): Rect | undefined {
  const { gutter, measures } = layout;
  const { widest } = TYPES[measures.type];
  // Down to single nodes, lines are below the words.
  const area = { ...gutter, height: gutter.height - measures.rail - 1 };
  const uprights = lines.flatMap(({ points }) => uprightsIn(points, area));
  const own = said.beside.map((address) => textEdgeOf(layout, address));
  const from = own[0] ?? gutter.x;
  const others = columnEdges(layout).toSorted((a, b) => Math.abs(a - from) - Math.abs(b - from));
  for (const x of [...own.toSorted((a, b) => a - b), ...others]) {
    const ends = uprights.filter((at) => at > x).map((at) => at - CLEAR - x);
    const room = Math.min(right(gutter) - x, widest, ...ends);
    const words = room < LEAST_WIDTH ? undefined : set(layout, said, x, room, measure);
    if (words !== undefined && fits(layout, words)) return words;
  }
  return undefined;
}

/** The same where lines are everywhere: they pass behind it. As narrow as the height allows. */
export function placeOver(layout: Layout, said: Said, measure: MeasureText): Rect {
  const { gutter, measures } = layout;
  const widest = Math.min(TYPES[measures.type].widest, gutter.width);
  const beside = textEdgeOf(layout, said.beside[0]);
  for (let width = LEAST_WIDTH; width < widest; width += 40) {
    const words = set(layout, said, Math.min(beside, right(gutter) - width), width, measure);
    if (fits(layout, words)) return words;
  }
  const x = Math.max(gutter.x, Math.min(beside, right(gutter) - widest));
  return set(layout, said, x, widest, measure);
}

function set(
  { gutter, measures }: Layout,
  { lead, rest, hasCounts }: Said,
  x: number,
  most: number,
  measure: MeasureText,
): Rect {
  const { size, line, above, keys } = TYPES[measures.type];
  const one = setIn(lead, most, (text) => measure(text, size, true));
  const other = setIn(rest, most, (text) => measure(text, size, false));
  const width = Math.max(one.width, other.width) + 4;
  return rect(
    x,
    gutter.y + above,
    width,
    (one.lines + other.lines) * line + keys + (hasCounts && width < KEYS_AND_COUNTS ? COUNTS : 0),
  );
}

/** Below it is room for lines to the nodes. */
const fits = ({ gutter, measures }: Layout, words: Rect): boolean =>
  bottom(words) + BELOW + measures.rail <= bottom(gutter);

/** Right of the wire that runs in the part's column; on its text edge where none runs. */
function textEdgeOf(layout: Layout, address: string | undefined): number {
  const { machines, gutter, measures } = layout;
  const places = placesOf(layout);
  const part = address === undefined ? undefined : partIn(places, address);
  const place = part === undefined ? undefined : places.get(part);
  const machine = machines.find(({ rect: { x, y, width, height } }) => {
    const { x: left, y: top } = place ?? { x: -1, y: -1 };
    return left >= x && left < x + width && top >= y && top < y + height;
  });
  const x = machine?.rect.x ?? place?.x ?? gutter.x;
  const hasWire = machines.some(
    ({ rect: one }) => one.x === x && one.y <= gutter.y + gutter.height + 1 && one.y > gutter.y,
  );
  const isBelow = machine !== undefined && machine.rect.y > gutter.y + gutter.height + 1;
  return x + (hasWire && !isBelow ? measures.text : measures.name);
}

const columnEdges = ({ machines, measures }: Layout): number[] =>
  [...new Set(machines.map(({ rect: { x } }) => x + measures.text))].toSorted((a, b) => a - b);

function uprightsIn(points: readonly Point[], area: Rect): number[] {
  return points.flatMap((to, i) => {
    const from = points[i - 1] ?? to;
    return from.x === to.x && from.y !== to.y && crosses({ points: [from, to] }, area) ? [to.x] : [];
  });
}

/** A text broken between words: how many lines it takes, and how wide the widest is. */
export function setIn(
  text: string,
  width: number,
  measure: (text: string) => number,
): { readonly lines: number; readonly width: number } {
  if (text === '') return { lines: 0, width: 0 };
  let [lines, widest, line] = [1, 0, ''];
  for (const word of text.split(' ')) {
    const longer = line === '' ? word : `${line} ${word}`;
    if (line !== '' && measure(longer) > width) {
      lines += 1;
      line = word;
    } else line = longer;
    widest = Math.max(widest, measure(line));
  }
  return { lines, width: widest };
}
