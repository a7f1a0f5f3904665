/** The grid of the cards on a shelf. */
import { type Rect, rect, type Size } from '../../kit/geometry.ts';
import { membersOf, type Part } from '../reading/parts.ts';

const GAP = 10;
/** A card grows at most this much to be as high as the others of its row. */
export const MOST_GROWN = 24;

interface Shelf extends Size {
  readonly cells: ReadonlyMap<Part, Rect>;
}

const lengthOf = ({ rows, images = [] }: Part): number => rows.length + images.length;

/** The rows are equally full, and the cards of a column equally wide. */
export function shelfOf(shelf: Part, sizeOf: (part: Part) => Size, widest: number): Shelf {
  const members = membersOf(shelf).toSorted((one, other) => lengthOf(one) - lengthOf(other));
  const sizes = members.map(sizeOf);
  const widthsOf = (count: number): number[] =>
    Array.from({ length: count }, (_, column) =>
      Math.max(...sizes.map(({ width }, i) => (i % count === column ? width : 0))),
    );
  const total = (widths: readonly number[]): number => widths.reduce((sum, width) => sum + width + GAP, GAP);
  const counts = members.map((_, i) => Math.ceil(members.length / (i + 1)));
  const widths = widthsOf(counts.find((count) => total(widthsOf(count)) <= widest) ?? 1);
  const cells = new Map<Part, Rect>();
  let top = sizeOf(shelf).height;
  for (let first = 0; first < members.length; first += widths.length) {
    const inRow = members.slice(first, first + widths.length);
    const highest = Math.max(...inRow.map((part) => sizeOf(part).height));
    for (const [i, part] of inRow.entries()) {
      const { height } = sizeOf(part);
      cells.set(
        part,
        rect(total(widths.slice(0, i)), top, widths[i] ?? 0, highest - height > MOST_GROWN ? height : highest),
      );
    }
    top += highest + GAP;
  }
  return { width: Math.max(total(widths), sizeOf(shelf).width), height: top, cells };
}
