import { foregroundOf } from './foreground.ts';
import { show } from './screen.ts';
import type { Laptop, Terminal } from './state.ts';

/** Ctrl-D: nobody will type any more. */
const END = '\x04';
const LINE_END = new RegExp(`[\n${END}]`);

/** What was typed; without text it was the end. */
export interface Line {
  readonly text?: string;
}

/** The next line that was typed for a process. */
export function takeLine(laptop: Laptop, process: string, isHidden = false): Line | undefined {
  const shell = laptop.processes.get(process)?.shell ?? '';
  const terminal = laptop.shells.get(shell)?.terminal ?? '';
  return foregroundOf(laptop, terminal) === process ? nextLine(laptop, terminal, isHidden) : undefined;
}

/** Takes a line off what was typed, and shows it. */
export function nextLine(laptop: Laptop, id: string, isHidden = false): Line | undefined {
  const { typed } = laptop.terminals.get(id) as Terminal;
  const end = typed.search(LINE_END);
  if (end < 0) return undefined;
  const isEnd = typed.charAt(end) === END;
  // Behind a text the key only sends that text.
  const text = typed.slice(0, end);
  show(laptop, id, `${isHidden ? '' : text}${isEnd ? '' : '\n'}`);
  laptop.terminals.set(id, { ...(laptop.terminals.get(id) as Terminal), typed: typed.slice(end + 1) });
  return isEnd && text === '' ? {} : { text };
}
