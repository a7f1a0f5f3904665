/** Sizes of a table: the least width of a column, and the space after its widest cell. */
export interface Tabs {
  readonly minWidth: number;
  readonly padding: number;
}

/** Of `kubectl get`, and of `kubectl describe`. */
export const GET_TABS: Tabs = { minWidth: 6, padding: 3 };
export const DESCRIBE_TABS: Tabs = { minWidth: 0, padding: 2 };

/**
 * Aligns cells that end with a tab, in columns of lines that follow each other; the last cell of a line is in none.
 * `widths` are those that columns had before and are kept, when they are wider. Source: text/tabwriter
 */
export function align(text: string, { minWidth, padding }: Tabs, widths?: number[]): string {
  const lines = text.split('\n').map((line) => line.split('\t'));
  const out = lines.map(() => '');
  const format = (from: number, to: number, column: number): void => {
    for (let line = from; line < to; line++) {
      if (column >= (lines[line] as string[]).length - 1) continue;
      const start = line;
      let width = minWidth;
      while (line < to && column < (lines[line] as string[]).length - 1)
        width = Math.max(width, lengthOf(lines[line++]?.[column] as string) + padding);
      if (widths !== undefined) {
        width = Math.max(width, widths[column] ?? 0);
        widths[column] = width;
      }
      for (let n = start; n < line; n++) {
        const cell = lines[n]?.[column] as string;
        out[n] += cell + ' '.repeat(width - lengthOf(cell));
      }
      format(start, line, column + 1);
    }
  };
  format(0, lines.length, 0);
  return lines.map((cells, n) => out[n] + (cells.at(-1) as string)).join('\n');
}

/** Characters, not code units. */
const lengthOf = (text: string): number => (/[\ud800-\udbff]/.test(text) ? [...text].length : text.length);
