import type { Act } from './protocol/act.ts';
/** What the page, the worker and the engine all know of the user's computer. */
import type { TerminalView } from './protocol/terminal.ts';
import { sh, withInput } from './text/shell-word.ts';

export const LAPTOP_HOME = '/home/user';

/** Files are written here. Terminals whose names begin with `lesson` are not shown. */
export const HIDDEN_TERMINAL = 'lesson-files';

/** A text that the editor saves. Paths begin in the home directory, unless they are absolute. */
export interface SavedFile {
  readonly path: string;
  readonly text: string;
  /** The file is renamed, and had this path before. */
  readonly from?: string;
}

/** A file of the laptop, as the editor needs to know it. */
export interface LaptopFile {
  /** Absent if there is no such file. */
  readonly text?: string;
  /** What the editor has last saved there. A command may have changed the file since. */
  readonly saved?: string;
}

/** Whether a path is written in the one way that the editor uses, without `.`, `..` or empty names. */
export const isPlainPath = (path: string): boolean =>
  path
    .replace(/^\//, '')
    .split('/')
    .every((name) => name.length <= 255 && !/^\.{0,2}$|\p{Cc}/u.test(name));

/** Whether a command that is typed there now runs at once, on the user's computer. */
export const isAtLaptopPrompt = ({ isClosed, waitsFor, host, hasUnread }: TerminalView): boolean =>
  !hasUnread && (isClosed || (waitsFor === 'command' && host === undefined));

/** The lines that write a file when they are typed. */
export function linesToWrite(path: string, text: string): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: a terminal would take these for Ctrl-C and Ctrl-D.
  const lines = text.replace(/[\x03\x04]/g, '').trimEnd();
  return `${withInput(sh`cat > ${path}`, lines, 'END_OF_FILE')}\n`;
}

/** Writes a file into the laptop's home directory, at a terminal that is not shown. */
export const writeFileAct = (name: string, text: string): Act => ({
  act: 'type',
  terminal: HIDDEN_TERMINAL,
  text: linesToWrite(name, text),
});

/** The User-Agent of the page's Browser. */
export const BROWSER_AGENT = 'Mozilla/5.0';
