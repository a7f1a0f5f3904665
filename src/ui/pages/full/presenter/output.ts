/** Makes what commands have printed fit the wall, and finds the lines that matter. */
import type { LineSummary } from '../../../../model/protocol/ran-line.ts';
import { commandLine, outputLine, type PrintedLine } from '../../../../model/steps/printed-lines.ts';
import { translatedOutput } from '../../../../words/output.ts';
import { rowsOfLine } from '../../../lessons/player/printed-rows.ts';

export interface Row {
  /** `later` has the seconds of a `sleep` as its text, and `more` the number of lines that are left out. */
  readonly kind: 'command' | 'output' | 'later' | 'more';
  readonly text: string;
  readonly isMarked?: boolean;
  /** It is a command that has changed something. */
  readonly hasWritten?: boolean | undefined;
}

/** So many rows fit the wall in the smallest type, and so many fit below a stop's sentence. */
const MOST_ROWS = 18;
const MOST_BRIEF = 3;
const PAGE_WIDTH = 100;
const BRIEF_WIDTH = 82;
const LARGE_WIDTH = 66;
const GAP = / {3,}/;
const CONFIRMATION =
  /^(evicting pod |Warning: ignoring DaemonSet|\S+ "\S+" deleted|\S+\/\S+ (already |image )?[a-z]+ed$)/;
const TROUBLE =
  /\b(Warning(?!: ignoring DaemonSet)|Pending|Terminating|NotReady|SchedulingDisabled|Unknown|Error|Evicted|OOMKilled|\w+BackOff|ErrImagePull)\b|<pending>/;

/** Without `mark`, the lines that tell of trouble are marked. */
export const rowsOf = (lines: readonly PrintedLine[], mark?: string): Row[] => shortened(allRowsOf(lines, mark));

export function allRowsOf(lines: readonly PrintedLine[], mark?: string): Row[] {
  const rows: Row[] = [];
  let output: PrintedLine[] = [];
  const isMarked = ({ text, isError }: PrintedLine): boolean =>
    mark === undefined ? isError === true || TROUBLE.test(text) : text.includes(mark);
  const endOutput = (): void => {
    const texts = narrowed(output.map(({ text }) => translatedOutput(text)));
    rows.push(...output.map((line, i): Row => ({ kind: 'output', text: texts[i] ?? '', isMarked: isMarked(line) })));
    output = [];
  };
  for (const line of lines) {
    if (line.isCommand) {
      endOutput();
      rows.push(...rowsOfLine(line).map((row) => ({ ...row, hasWritten: line.hasWritten })));
    } else output.push(line);
  }
  endOutput();
  return rows.slice(0, rows.findLastIndex(({ kind }) => kind !== 'later') + 1);
}

/** One command's whole output, on as many pages as it takes. Each begins with the command, and says what is left. */
export function inPages(rows: readonly Row[]): (readonly Row[])[] {
  const [command, ...output] = rows;
  const heightOf = (some: readonly Row[]): number => linesOf(some, PAGE_WIDTH);
  if (command === undefined || heightOf(rows) <= MOST_ROWS) return [rows];
  const pages: Row[][] = [];
  for (const [i, row] of output.entries()) {
    const page = pages.at(-1);
    if (page !== undefined && heightOf([...page, row]) < MOST_ROWS) page.push(row);
    else {
      page?.push({ kind: 'more', text: String(output.length - i) });
      pages.push([command, row]);
    }
  }
  return pages.length > 0 ? pages : [rows];
}

const linesOf = (rows: readonly Row[], width: number): number =>
  rows.reduce((sum, { text }) => sum + Math.ceil(text.length / width), 0);

/** A table of kubectl loses its empty columns, and some of the space between the others. */
function narrowed(lines: readonly string[]): readonly string[] {
  const table = lines.map((line) => line.trimEnd().split(GAP));
  const [head = [], ...body] = table;
  const isTable = /^[A-Z]+ {3}/.test(lines[0] ?? '') && body.length > 0;
  if (!isTable || body.some((cells) => cells.length !== head.length)) return lines;
  const isEmpty = (i: number): boolean => head.length > 7 && i > 6 && body.every((cells) => cells[i] === '<none>');
  const widths = head.map((_, i) => Math.max(...table.map((cells) => cells[i]?.length ?? 0)));
  return table.map((cells) =>
    cells
      .flatMap((cell, i) => (isEmpty(i) ? [] : cell.padEnd(widths[i] ?? 0)))
      .join('  ')
      .trimEnd(),
  );
}

/** Keeps the commands, the first line after each, and what stands nearest to a marked line. */
function shortened(rows: readonly Row[]): Row[] {
  if (rows.length <= MOST_ROWS) return [...rows];
  const marked = rows.flatMap(({ isMarked }, i) => (isMarked ? i : []));
  const distanceOf = (i: number): number => {
    if (rows[i]?.kind !== 'output' || rows[i - 1]?.kind === 'command') return -1;
    return marked.length === 0 ? i : Math.min(...marked.slice(0, MOST_ROWS).map((place) => Math.abs(place - i)));
  };
  const nearest = rows.map((_, i) => [i, distanceOf(i)] as const).sort((one, other) => one[1] - other[1]);
  for (let count = MOST_ROWS; ; count--) {
    const kept = new Set(nearest.slice(0, count).map(([i]) => i));
    const shown: Row[] = [];
    for (const [i, row] of rows.entries()) {
      if (kept.has(i)) shown.push(row);
      else
        shown.push({ kind: 'more', text: String(1 + Number(shown.at(-1)?.kind === 'more' ? shown.pop()?.text : 0)) });
    }
    if (shown.length <= MOST_ROWS) return shown;
  }
}

/** Whether the rows can stand below the sentence. Otherwise they need the picture's place. */
export const isBrief = (rows: readonly Row[]): boolean => linesOf(rows, BRIEF_WIDTH) <= MOST_BRIEF;

/** Below a sentence, a reply that only confirms its command is left out before it makes the type small. */
export function withoutEcho(rows: readonly Row[]): readonly Row[] {
  const [command, reply, ...others] = rows;
  if (command?.kind !== 'command' || reply === undefined || reply.isMarked || others.length > 0) return rows;
  const isEcho = /^\S+\/\S+ (created|configured|scaled|image updated)$/.test(reply.text);
  return isEcho && command.text.length + reply.text.length > LARGE_WIDTH ? [command] : rows;
}

/** The first command that has changed something, with its first line. Empty if all have only looked, or were refused. */
export function changeIn(rows: readonly Row[]): readonly Row[] {
  const first = rows.findIndex(({ kind, hasWritten }) => kind === 'command' && hasWritten);
  const pair = first < 0 ? [] : rows.slice(first, first + (rows[first + 1]?.kind === 'output' ? 2 : 1));
  return isBrief(pair) ? pair : pair.slice(0, 1);
}

/** Whether the output only lists what a command has changed, which the picture shows better. */
export const onlyConfirms = (rows: readonly Row[]): boolean =>
  changeIn(rows).length > 0 && rows.every(({ kind, text }) => kind !== 'output' || CONFIRMATION.test(text));

/** A command, and what a terminal has printed since if it is the last one that was typed there. */
export function typedLines(command: string, terminal: string, summary?: LineSummary): PrintedLine[] {
  const start = Math.max(terminal.lastIndexOf(`$ ${command}\n`), terminal.lastIndexOf(`# ${command}\n`));
  const after = start < 0 ? [] : terminal.slice(start).split('\n').slice(1);
  const isPrompt = (line: string): boolean => /^(\$|root@\S+#) /.test(line);
  const output = after.slice(0, -1).some(isPrompt) ? [] : after.map((line) => line.replace(/(\$|root@\S+#) $/, ''));
  const shown = output.filter((text) => text.trim() !== '');
  return [commandLine(command, summary), ...shown.map((text) => outputLine(text, summary))];
}
