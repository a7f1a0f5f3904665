/** What the conditions `ran` and `output` recognise in the lines that a command prints. */

import type { LineSummary } from '../protocol/ran-line.ts';
import type { Condition } from './conditions.ts';

/** The errors of kubectl, Helm and the shell. Released lessons rely on other programs' errors being left out. */
export const PLAIN_ERROR = /^(error|Unable to connect|The connection to the server)\b|: command not found$/im;

export const containsAll = (text: string, wanted: Condition['contains'] = []): boolean =>
  [wanted].flat().every((part) => text.includes(String(part)));

export const isDryRunLine = (line: string): boolean => / \((server )?dry run\)$/.test(line);

export interface PrintedLine {
  readonly text: string;
  readonly isCommand?: boolean;
  /** It is a command that has changed something. */
  readonly hasWritten?: true;
  /** It is what a failed command has written to standard error. */
  readonly isError?: true;
}

export const commandLine = (text: string, summary?: LineSummary): PrintedLine => ({
  text,
  isCommand: true,
  ...(summary?.hasWritten && { hasWritten: true }),
});

export const outputLine = (text: string, summary?: LineSummary): PrintedLine => ({
  text,
  ...(summary?.errors.includes(text) && { isError: true }),
});
