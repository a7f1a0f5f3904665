/** What the conditions `ran` and `output` recognise in the lines that a command prints. */

/** The errors of kubectl, Helm and the shell. Released lessons rely on other programs' errors being left out. */
export const PLAIN_ERROR = /^(error|Unable to connect|The connection to the server)\b|: command not found$/im;

export const isDryRunLine = (line: string): boolean => / \((server )?dry run\)$/.test(line);

export interface PrintedLine {
  readonly text: string;
  readonly isCommand?: boolean;
}
