/** How output is fitted to a screen that is narrower than its lines. */

import { cellsIn, unbreakable } from '../../../words/writing.ts';

/** A table that is wider still wraps. */
const WIDEST_TABLE = 240;

/** With less room than this beside the other columns, or less than two fifths of the screen, a message gets rows of its own. */
const LEAST_FOR_MESSAGE = 28;
const INDENT = 4;

/** Columns are set apart by several spaces. What was typed, and what draws on the screen by itself, has none. */
const hasColumns = (line: string): boolean => /\S {3,}\S/.test(line) && !line.includes('\x1b') && !line.includes('$ ');

/** Helm sets its columns apart with tabs, which take more room than they seem to. */
const withoutTabs = (line: string): string =>
  line.includes('\t') && !line.includes('\x1b')
    ? line.split('\t').reduce((before, cell) => before + ' '.repeat(8 - (cellsIn(before) % 8)) + cell)
    : line;

/** Where the last column begins, if it is a sentence, as an event's message is. That must not be out of sight. */
function messageIn(line: string): number | undefined {
  const from = line.trimEnd().lastIndexOf('  ') + 2;
  // A table that was squeezed may have a single space before the event's reason.
  const isEvent = / (Normal|Warning)( {2}| [A-Z]\w+ )/.test(line);
  return isEvent || line.slice(from).trim().split(' ', 4).length === 4 ? from : undefined;
}

/** Where a last column of labels begins. They are often the evidence, so they must not be out of sight either. */
function labelsIn(line: string): number | undefined {
  const from = line.search(/(?<= {3})(LABELS|SELECTOR|\S+=\S*)$/);
  return from > 0 ? from : undefined;
}

/** The columns that the tables in a text need, so that none of their rows wraps. */
export function tableWidth(text: string): number {
  const widthOf = (line: string): number => (hasColumns(line) ? (messageIn(line) ?? cellsIn(line) + 1) : 0);
  return Math.min(
    WIDEST_TABLE,
    text
      .split('\n')
      .map(withoutTabs)
      .reduce((most, line) => Math.max(most, widthOf(line)), 0),
  );
}

/** kubectl leaves so many spaces between two columns. */
const GAP = 3;

/** Two commands in one line print their tables without a gap. */
const BEFORE_HEADINGS = /^(?=NAME(?:SPACE)? {3})/m;

/** A screen with no more columns than this is a phone's, where most of a wide table would be out of sight. */
const NARROW = 58;

/** Moves the columns of each table closer together, if that makes it fit. Otherwise a narrow screen splits it. */
export const squeezed = (text: string, columns: number): string =>
  text.replace(/(^(?!.*\$ ).*\S {3,}\S.*\n)+/gm, (tables) =>
    tables
      .split(BEFORE_HEADINGS)
      .map((table) => squeezedTable(table, columns))
      .join(''),
  );

function squeezedTable(table: string, columns: number): string {
  const excess = tableWidth(table) - 1 - columns;
  if (excess <= 0 || table.includes('\t') || table.includes('\x1b')) return table;
  const rows = table.split('\n');
  const [first = ''] = rows;
  const isFreeBefore = (start: number): boolean => rows.every((row) => row.slice(start - GAP, start).trim() === '');
  const starts = [...first.matchAll(/(?<= {3})\S/g)].map(({ index }) => index).filter(isFreeBefore);
  const less = Math.ceil(excess / starts.length);
  if (less >= GAP) return columns <= NARROW ? splitTable(table, [0, ...starts], columns) : table;
  const closer = (row: string): string =>
    starts.reduceRight((rest, start) => rest.slice(0, start - less) + rest.slice(start), row);
  return rows.map(closer).join('\n');
}

/** The columns that do not fit go on in further tables below, each of which repeats the names. */
function splitTable(table: string, starts: readonly number[], columns: number): string {
  const rows = table.trimEnd().split('\n');
  const all = starts.map((start, i) => rows.map((row) => row.slice(start, starts[i + 1]).trimEnd()));
  const names = all.find(([heading]) => heading === 'NAME');
  if (names === undefined) return table;
  const written = (part: readonly string[][], gap: number): string[] => {
    const widths = part.map((cells) => Math.max(...cells.map(({ length }) => length)) + gap);
    return rows.map((_, y) =>
      part
        .map((cells, x) => (cells[y] ?? '').padEnd(widths[x] ?? 0))
        .join('')
        .trimEnd(),
    );
  };
  const fits = (part: readonly string[][]): boolean => written(part, GAP - 1).every((row) => cellsIn(row) <= columns);
  const parts = [all.splice(0, all.indexOf(names) + 1)];
  for (const cells of all) {
    const last = parts.at(-1) ?? [];
    if (last.length === 1 || fits([...last, cells])) last.push(cells);
    else parts.push([names, cells]);
  }
  // The full gap tells `folded` that a row which is still too long belongs to a table.
  return parts.map((part) => `${written(part, fits(part) ? GAP - 1 : GAP).join('\n')}\n`).join('\n');
}

/** Breaks long lines between their words. The columns of a table stay in one row, and are reached by scrolling sideways. */
export function folded(printed: string, columns: number): string {
  const line = withoutTabs(printed);
  if (cellsIn(line) <= columns || line.includes('\x1b')) return line;
  if (!hasColumns(line)) return rowsOf(line, columns).join('\n');
  const from = messageIn(line) ?? labelsIn(line);
  if (from === undefined) return line;
  const indent = columns - from >= Math.max(LEAST_FOR_MESSAGE, 0.4 * columns) ? from : INDENT;
  const lineBreak = `\n${' '.repeat(indent)}`;
  const head = indent === from ? line.slice(0, from) : line.slice(0, from).trimEnd() + lineBreak;
  return head + rowsOf(line.slice(from), Math.max(1, columns - indent)).join(lineBreak);
}

/** Breaks a text between its words, and a long word wherever a row is full. */
export function rowsOf(text: string, columns: number): string[] {
  const rows: string[] = [];
  let rest = text;
  for (let full = startOf(rest, columns); full !== rest; full = startOf(rest, columns)) {
    // The character after a full row decides whether that row ends between two words.
    const words = unbreakable(rest.slice(0, full.length + 1));
    const whole = rest[full.length] === ' ' ? `${full} ` : words.slice(0, -1).join('');
    const row = whole.replace(/ $/, '');
    const isBetweenWords = cellsIn(row) > columns / 4;
    rows.push(isBetweenWords ? row : full);
    rest = rest.slice((isBetweenWords ? whole : full).length);
  }
  return rest === '' && rows.length > 0 ? rows : [...rows, rest];
}

/** As much of a text as fits into so many cells, and at least one character. */
export function startOf(text: string, cells: number): string {
  let start = '';
  let left = cells;
  for (const character of text) {
    left -= cellsIn(character);
    if (left < 0 && start !== '') break;
    start += character;
  }
  return start;
}

/** Breaks what is being typed wherever a row is full. Its first row has `used` columns in use already. */
export function broken(text: string, used: number, columns: number): string {
  let column = used % columns;
  return text.replace(/./gsu, (character) => {
    const cells = cellsIn(character);
    const isTooWide = column + cells > columns;
    column = ((isTooWide ? 0 : column) + cells) % columns;
    return `${isTooWide ? '\n' : ''}${character}${column === 0 ? '\n' : ''}`;
  });
}
