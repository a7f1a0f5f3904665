import { compile } from './compile.ts';
import { lex } from './lex.ts';
import { isShell } from './shells.ts';
import { IDLE, type ShellState, startShell } from './state.ts';

/** The command that an interactive shell consists of: it waits for a line, runs it, and is run again. */
export const INTERACT = '%interact';

/** A shell in which somebody types. */
export function startInteractive(env: Readonly<Record<string, string>>, name = 'bash'): ShellState {
  const state = startShell([INTERACT], env);
  const [frame] = state.frames;
  return { ...state, frames: [{ ...(frame as ShellState['frames'][0]), source: INTERACT, name }] };
}

export const isInteractiveShell = ({ frames }: ShellState): boolean => frames[0]?.source === INTERACT;

/** Whether a command is a shell that takes its commands from whoever types, or from a pipe. */
export const isInteractive = (command: readonly string[]): boolean =>
  isShell(command[0] ?? '') && command.slice(1).every((word) => /^-[il]+$|^--login$/.test(word));

/** Ctrl-C: whatever the shell was in the middle of is over, and it waits for the next line. */
export function interruptShell(state: ShellState, status = 130): ShellState {
  const [base] = state.frames;
  const [outermost] = state.subs;
  if (base === undefined) return state;
  return { ...state, ...outermost?.outer, ...IDLE, frames: [{ ...base, pc: 0 }], status };
}

const END = '%end-of-what-was-typed';

/** Whether the shell asks for more: an open quote, here-document, pipe, loop or the like. */
export function isUnfinished(source: string): boolean {
  if (/(^|[^\\])(\\\\)*\\\n?$/.test(source)) return true;
  try {
    // A here-document without its end swallows whatever follows.
    const last = lex(`${source}\n${END}`).at(-1)?.word;
    if (last?.length !== 1 || !('t' in last[0]!) || last[0].t !== END) return true;
  } catch {
    return true;
  }
  const program = compile(source);
  return 'error' in program && program.error.includes('unexpected end of file');
}
