/** The cards of the nodes in their frame, with the gaps in which wires and requests run. */
import { bottom, type Rect, rect } from '../../kit/geometry.ts';

export interface Grid {
  readonly cards: readonly Card[];
  readonly columns: number;
  readonly rows: number;
  readonly gap: number;
  /** The upright wire that reaches the lower rows. */
  readonly spineX: number;
  /** The middle of the frame's heading. */
  readonly headingY: number;
}

export interface Card extends Rect {
  readonly name: string;
  readonly row: number;
  readonly column: number;
  /** The levels of the control wire above it, and of the requests below it. */
  readonly aboveY: number;
  readonly belowY: number;
}

const WIDEST = 420;
const NARROWEST = 92;
/** Up to this width, the nodes stay in one row. */
const NARROWEST_IN_ROW = 150;
const LOWEST = 44;
const ROW_GAP = 18;

const isSingleRow = (count: number, width: number): boolean =>
  count === 1 || (width - 20) / count - 12 >= NARROWEST_IN_ROW;
const mostColumns = (width: number): number => Math.max(1, Math.floor((width - 18) / (NARROWEST + 10)));

const stackHeightOf = (count: number): number => 30 + count * (84 + ROW_GAP);

/** On a phone a few nodes stand below each other if they fit, so that each shows its pods by name. */
const isStacked = (count: number, room: number): boolean => count <= 2 || (count === 3 && stackHeightOf(3) <= room);

/** The height that a frame needs for its nodes to be readable. */
export function leastHeightOf(count: number, width: number, room: number): number {
  if (isSingleRow(count, width)) return 46 + 112;
  if (isStacked(count, room)) return stackHeightOf(count);
  return 36 + Math.ceil(count / mostColumns(width)) * (LOWEST + ROW_GAP);
}

export function gridOf(names: readonly string[], frame: Rect): Grid {
  const isRow = isSingleRow(names.length, frame.width);
  const isRoomy = isRow && frame.height >= 300 && frame.width / names.length >= 240;
  const [pad, gap, heading] = isRoomy ? [16, 20, 52] : isRow ? [10, 12, 42] : [14, 10, 36];
  const inner = rect(
    frame.x + pad,
    frame.y + heading,
    frame.width - 2 * pad,
    frame.height - heading - (isRoomy ? 14 : 12),
  );
  const sizeWith = (columns: number): [number, number] => {
    const rows = Math.ceil(names.length / columns);
    const width = Math.min(WIDEST, (inner.width - gap * (columns - 1)) / columns);
    return [Math.floor(width), Math.min(400, Math.floor((inner.height - ROW_GAP * (rows - 1)) / rows))];
  };
  const merit = (columns: number): number => {
    const [width, height] = sizeWith(columns);
    const filled = names.length / (columns * Math.ceil(names.length / columns));
    return height < LOWEST ? height / 1000 : Math.min(width / 1.9, height) * filled;
  };
  const choices = Array.from({ length: Math.min(names.length, mostColumns(frame.width)) }, (_, i) => i + 1);
  const best = choices.reduce((one, other) => (merit(other) > merit(one) ? other : one));
  const columns = isRow ? names.length : isStacked(names.length, frame.height) ? 1 : best;
  const [width, height] = sizeWith(columns);
  const left = inner.x + Math.round((inner.width - columns * (width + gap) + gap) / 2);
  const cards = names.map((name, i): Card => {
    const [row, column] = [Math.floor(i / columns), i % columns];
    const area = rect(left + column * (width + gap), inner.y + row * (height + ROW_GAP), width, height);
    const aboveY = area.y - (isRoomy ? 20 : isRow ? 12 : 7);
    return { ...area, name, row, column, aboveY, belowY: bottom(area) + 5 };
  });
  const rows = Math.ceil(names.length / columns);
  return { cards, columns, rows, gap, spineX: left - 10, headingY: frame.y + (isRoomy ? 20 : 16) };
}
