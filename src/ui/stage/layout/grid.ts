import { type Column, equal, share, span } from './columns.ts';
import type { Elastic, Measures } from './measures.ts';
import type { CardLook } from './types.ts';

/** Where the nodes are from left to right, and which columns all other rows keep to. */
export interface Grid {
  readonly look: CardLook;
  /** The column of the cluster's own things. */
  readonly first: Column;
  /** The others; at least three, so that every row finds its place in them. */
  readonly rest: readonly Column[];
  /** One for each node, in order; nodes that have no place of their own are a fleet. */
  readonly cells: readonly (Column & { readonly row: number })[];
  readonly rows: number;
  /** The height of one row. */
  readonly row: Elastic;
}

interface Wanted {
  /** Nodes, the control plane's one first. */
  readonly count: number;
  /** Whether the first of them is the control plane's: else its column stays free in a single row. */
  readonly hasFirst: boolean;
  /** The width between the margins, and the height that is left for all nodes. */
  readonly width: number;
  readonly height: number;
}

/** Sizes of a node's card: what it needs to say something, and what it is happy with. */
const CARDS = {
  large: { oneRow: 170, least: 160, happy: { width: 248, height: 150 } },
  small: { oneRow: 138, least: 150, happy: { width: 200, height: 110 } },
} as const;

const ROWS: Readonly<Record<Measures['type'], Readonly<Record<'one' | 'many' | 'line', Elastic>>>> = {
  large: {
    one: { least: 132, wanted: 172, most: 320 },
    many: { least: 76, wanted: 112, most: 172 },
    line: { least: 36, wanted: 36, most: 44 },
  },
  small: {
    one: { least: 92, wanted: 150, most: 240 },
    many: { least: 61, wanted: 72, most: 120 },
    line: { least: 32, wanted: 32, most: 40 },
  },
};

/** More nodes than these have no cards when even one line for each does not fit. */
const MOST_MOUNTED = 60;

/** The grid in which nodes can say most. */
export function gridFor(wanted: Wanted, measures: Measures): Grid {
  const { count, hasFirst, width } = wanted;
  const { margin, gap, type } = measures;
  const inRow = Math.max(1, hasFirst ? count : count + 1);
  const each = (width - (inRow - 1) * gap) / inRow;
  if (each >= CARDS[type].oneRow) return oneRow(wanted, Math.min(each, measures.firstColumn), measures);
  const columns = bestColumns(wanted, measures);
  const rows = Math.ceil(count / columns);
  const all = equal(margin, width, columns, gap);
  const place = { ...columnsOf(all, gap), rows };
  const cells = Array.from({ length: count }, (_, i) => ({ ...all[i % columns]!, row: Math.floor(i / columns) }));
  const fits = (row: Elastic): boolean => rows * (row.least + measures.nodeGap) - measures.nodeGap <= wanted.height;
  const { many, line } = ROWS[type];
  if (fits(many)) return { ...place, look: 'small', cells, row: many };
  if (fits(line) || count <= MOST_MOUNTED) return { ...place, look: 'line', cells, row: line };
  const left = Math.max(wanted.height, many.least);
  return { ...place, look: 'tile', cells: [], rows: 1, row: { least: left, wanted: left, most: left + many.most } };
}

function oneRow({ count, hasFirst, width }: Wanted, firstWidth: number, measures: Measures): Grid {
  const { margin, gap, type } = measures;
  const first = { x: margin, width: firstWidth };
  const others = count - (hasFirst ? 1 : 0);
  const x = margin + firstWidth + gap;
  // One or two nodes are wider than a column: the rows above and below need three or four.
  const rest = equal(x, width - firstWidth - gap, others === 2 ? 4 : Math.max(3, others), gap);
  const cells = others === 0 ? [] : share(rest, others);
  return {
    look: 'full',
    first,
    rest,
    cells: [...(hasFirst ? [first] : []), ...cells].map((cell) => ({ ...cell, row: 0 })),
    rows: 1,
    row: ROWS[type].one,
  };
}

/** What the other rows keep to: the first column, and of the others at least three; of a single one, its halves. */
function columnsOf(all: readonly Column[], gap: number): Pick<Grid, 'first' | 'rest'> {
  const first = all[0]!;
  if (all.length === 1) {
    const [left, right] = equal(first.x, first.width, 2, gap);
    return { first: left!, rest: [right!] };
  }
  if (all.length > 3) return { first, rest: all.slice(1) };
  const { x, width } = span(all, 1, all.length - 1);
  return { first, rest: equal(x, width, all.length === 3 ? 4 : 3, gap) };
}

/** As many columns as make cards that are neither too narrow nor too low for what they have to say. */
function bestColumns({ count, width, height }: Wanted, { gap, nodeGap, type }: Measures): number {
  const { least, happy } = CARDS[type];
  const most = Math.max(1, Math.min(count, Math.floor((width + gap) / (least + gap))));
  let best = most;
  let bestScore = 0;
  for (let columns = Math.min(2, most); columns <= most; columns += 1) {
    const rows = Math.ceil(count / columns);
    const cardWidth = (width - (columns - 1) * gap) / columns;
    const cardHeight = (height - (rows - 1) * nodeGap) / rows;
    const score = Math.min(cardWidth / happy.width, cardHeight / happy.height);
    if (score <= bestScore) continue;
    best = columns;
    bestScore = score;
  }
  return best;
}
