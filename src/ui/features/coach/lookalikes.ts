/** Finds the punctuation that an input method or a phone has typed where a shell or YAML needs its ASCII twin. */

import { TEXT } from './text.ts';

export interface Lookalike {
  /** Its index in its line. */
  readonly at: number;
  readonly typed: string;
  readonly plain: string;
}

const SIGNS = /[–—]+|－+|[“”‘’。\u3000！-／：-＠［-＿｛-～]/g;
/** Unicode knows the twins of the others. */
const TWINS: Readonly<Record<string, string>> = { '“': '"', '”': '"', '‘': "'", '’': "'", '。': '.' };
/** Text in ASCII quotes, and a comment. */
const FREE_TEXT = /"(\\.|[^"\\])*"|'[^']*'|(^|\s)#.*/g;
const ENDS_IN_CHINESE = /[\u3040-\u9fff][^ -~]*$/;

function twinOf(typed: string, before: string, after: string): string {
  if (!/^[–—]/.test(typed)) return TWINS[typed] ?? typed.normalize('NFKC');
  // A phone makes one long dash of two hyphens.
  return /\w$/.test(before) || /^([a-zA-Z]|it)\b/.test(after) ? '-' : '--';
}

/** The first one in a command, unless it is the punctuation of a sentence. */
export function lookalikeInCommand(line: string): Lookalike | undefined {
  const bare = line.replace(FREE_TEXT, (text) => '_'.repeat(text.length));
  for (const { 0: typed, index: at } of bare.matchAll(SIGNS)) {
    const [before, after] = [bare.slice(0, at), bare.slice(at + typed.length)];
    const isApostrophe = typed === '’' && /\w$/.test(before) && /^\w/.test(after);
    const isProse = ENDS_IN_CHINESE.test(before) && !(typed === '\u3000' && /^[!-~]/.test(after));
    if (!isApostrophe && !isProse) return { at, typed, plain: twinOf(typed, before, after) };
  }
  return undefined;
}

/** Each ends with the sign: in the indentation, as a list's dash, as a key's colon, after that, and around a number. */
const IN_YAML = [
  /^ *(- *)?\u3000/,
  /^ *[－–—]/,
  /^ *(- +)?[\w./-]+ *：/,
  /^ *(- +)?[\w./-]+: *\u3000/,
  /^ *(- +)?[\w./-]+: +([“‘](?=[\d.]+[”’"'] *$)|["'][\d.]+[”’](?= *$)|"[^"]*”(?= *$)|'[^']*’(?= *$))/,
];

function lookalikeInLine(line: string): Lookalike | undefined {
  const [start] = IN_YAML.flatMap((pattern) => pattern.exec(line)?.[0] ?? []);
  if (start === undefined) return /^ *(- +)?([\w./-]+: +)?[[{［｛]/.test(line) ? lookalikeInCommand(line) : undefined;
  const typed = start.slice(-1);
  return { at: start.length - 1, typed, plain: /[–—]/.test(typed) ? '-' : twinOf(typed, '', '') };
}

/** The first one that YAML would need as syntax. Values and blocks of text may have any punctuation. */
export function lookalikeInYaml(lines: readonly string[]): (Lookalike & { readonly line: number }) | undefined {
  let blockAt = Number.POSITIVE_INFINITY;
  for (const [line, text] of lines.entries()) {
    const indent = text.search(/[^ ]/);
    if (indent < 0 || indent > blockAt) continue;
    blockAt = /[:-] +[|>][+-]?\d? *(#.*)?$/.test(text) ? indent : Number.POSITIVE_INFINITY;
    const found = lookalikeInLine(text);
    if (found) return { ...found, line };
  }
  return undefined;
}

export const textOfLookalike = ({ typed, plain }: Lookalike): string =>
  plain === ' ' ? TEXT.wideSpace : TEXT.lookalike(typed, plain);

/** For a command that has failed. */
export function punctuationSlipOf(line: string): string | undefined {
  const found = lookalikeInCommand(line);
  return found && textOfLookalike(found);
}
