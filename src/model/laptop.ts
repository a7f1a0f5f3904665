/** What the page, the worker and the engine all know of the user's computer. */
import type { TerminalView } from './protocol/terminal.ts';

export const LAPTOP_HOME = '/home/user';

/** Files are written here. Terminals whose names begin with `lesson` are not shown. */
export const HIDDEN_TERMINAL = 'lesson-files';

/** Whether a command that is typed there now runs at once, on the user's computer. */
export const isAtLaptopPrompt = ({ isClosed, waitsFor, host, hasUnread }: TerminalView): boolean =>
  !hasUnread && (isClosed || (waitsFor === 'command' && host === undefined));
