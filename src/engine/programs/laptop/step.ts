import type { ClientState } from '../../api/client/state.ts';
import type { Effect, Env } from '../../kernel/types.ts';
import type { Answer, Programs } from '../../os/shell/world.ts';
import type { TerminalWorld } from './program.ts';
import type { Laptop } from './state.ts';

/** What is still to be done: a shell or a process that can go on, with what it waited for. */
export type Task =
  | { readonly shell: string; readonly answer?: Answer }
  | { readonly process: string; readonly reply?: unknown };

/** The programs of the laptop, and those of a node that somebody has logged in to. */
export type Installed = Readonly<Record<'laptop' | 'node', Programs<TerminalWorld>>>;

/** The laptop while somebody works at it: one step of the engine. */
export interface LaptopStep {
  readonly laptop: Laptop;
  readonly client: ClientState;
  readonly programs: Installed;
  readonly env: Env;
  readonly tasks: Task[];
  readonly effects: Effect[];
  /** How many programs and pasted lines this step may still begin: the rest waits, so that Ctrl-C is heard. */
  allowance: number;
}

/** Prefixes of the laptop's timers. */
export const SHELL_TIMER = 'laptop/shell/';
export const PROCESS_TIMER = 'laptop/process/';

export const ALLOWANCE = 8;
/** How long what has to wait does so. */
export const HOLD_MS = 100;
