/** A column, or several of them with the gaps between. */
export interface Column {
  readonly x: number;
  readonly width: number;
}

/** Columns of one width. */
export function equal(x: number, width: number, count: number, gap: number): Column[] {
  const each = (width - (count - 1) * gap) / count;
  // Whole pixels keep lines sharp.
  const start = (i: number): number => Math.round(x + i * (each + gap));
  return Array.from({ length: count }, (_, i) => ({ x: start(i), width: start(i + 1) - gap - start(i) }));
}

/** `count` columns from the one at `from` on, as one. */
export function span(columns: readonly Column[], from: number, count: number): Column {
  const first = columns[from]!;
  const last = columns[from + count - 1]!;
  return { x: first.x, width: last.x + last.width - first.x };
}

/** Gives columns to so many things, the first ones more when they do not come out even: 7 to 3 are 3, 2 and 2. */
export function share(columns: readonly Column[], things: number): Column[] {
  const all: Column[] = [];
  let from = 0;
  for (let i = 0; i < things; i += 1) {
    const count = Math.ceil((columns.length - from) / (things - i));
    all.push(span(columns, from, count));
    from += count;
  }
  return all;
}
