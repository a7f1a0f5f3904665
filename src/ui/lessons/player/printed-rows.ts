import type { PrintedLine } from '../../../model/steps/printed-lines.ts';
import { TEXT } from './text.ts';

export interface PrintedRow {
  /** `later` has the seconds of a `sleep` as its text. */
  readonly kind: 'command' | 'output' | 'later';
  readonly text: string;
}

/** A `sleep` at the beginning of a command gets a row of its own. */
export function rowsOfLine({ text, isCommand }: PrintedLine): PrintedRow[] {
  if (!isCommand) return [{ kind: 'output', text }];
  const [, seconds, command] = /^(?:sleep (\d+)(?:; |$))?(.*)/.exec(text) ?? [];
  const rows: PrintedRow[] = seconds ? [{ kind: 'later', text: seconds }] : [];
  return command ? [...rows, { kind: 'command', text: command }] : rows;
}

export const textOfRow = ({ kind, text }: PrintedRow): string =>
  kind === 'later' ? TEXT.later(TEXT.seconds(Number(text))) : text;
