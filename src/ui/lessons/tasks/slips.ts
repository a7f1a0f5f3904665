/** Says in plain words why a text is not YAML, and in which line. The parser often notices a line too late. */

import { COMMAND } from '../../features/editor/command-line.ts';
import type { Remark } from '../../features/editor/editor-store.ts';
import { blocksIn } from '../../features/editor/js-blocks.ts';
import { TEXT } from './text.ts';

/** It is neither a key nor an entry of a list. */
const isBare = (line: string): boolean => !/:( |$)|^\s*(-( |$)|#|---)/.test(line);

/** `error` is the parser's. One that is none of the usual slips is returned as it is. */
export function slipIn(text: string, error: Remark): Remark {
  const lines = text.split('\n');
  const at = Math.min(error.line, lines.length) - 1;
  const above = lines.findLastIndex((line, i) => i < at && line.trim() !== '');
  const remark = (i: number, slip: keyof typeof TEXT.slips): Remark => ({
    line: i + 1,
    severity: 'error',
    message: TEXT.slips[slip],
  });
  if (/^ *\t/.test(lines[at] ?? '')) return remark(at, 'tab');
  // Code ends at the first line that is indented too little.
  const ends = blocksIn(text).map(({ line, code }) => line - 1 + code.split('\n').length);
  const outside = ends.find((i) => i >= above && i <= at && !/^(---|\s*[\w./-]+:( [^,]*)?$)/.test(lines[i] ?? '---'));
  if (outside !== undefined) return remark(outside, 'code');
  const unclosed = lines.findIndex((line, i) => i <= at && /(:|-) +("[^"]*|'[^']*)$/.test(line));
  if (unclosed >= 0) return remark(unclosed, 'quote');
  const bare = [above, at].find((i) => lines[i]?.trim() && isBare(lines[i]));
  if (bare !== undefined) {
    const line = lines[bare] as string;
    return remark(bare, COMMAND.test(line) ? 'command' : /^\s*[\w./-]+:\S/.test(line) ? 'space' : 'colon');
  }
  return error.message.includes('indentation') ? remark(at, 'indentation') : error;
}
