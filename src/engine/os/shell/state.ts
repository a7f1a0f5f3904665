import { extended } from '../../api/share.ts';
import { compile } from './compile.ts';
import type { Question } from './network.ts';

/** Something that a program wants of its computer beside files and the network. The laptop has such calls. */
export interface SystemCall {
  readonly ask: string;
}

/** What a script waits for when its slice ends. */
export type ShellWait =
  /** `running` is what the world wants to remember of a program of its own that runs meanwhile. */
  | { readonly for: 'time'; readonly until: number; readonly running?: object }
  /** Until a signal. `isBusy`: it computes meanwhile. `catches`: as a job too, it is told of a signal and decides for itself. */
  | { readonly for: 'signal'; readonly running?: object; readonly isBusy?: true; readonly catches?: true }
  | Question
  | { readonly for: 'call'; readonly call: SystemCall }
  /** For the next line of its input, or with `isWhole` for all of it. */
  /** With `isQuestion`, a terminal takes no command for the answer, and ends the input instead. */
  | { readonly for: 'line'; readonly prompt?: string; readonly isWhole?: true; readonly isQuestion?: true }
  /** `lacksLineEnd`: the last line of its output has none. */
  | { readonly for: 'exit'; readonly code: number; readonly isOutOfMemory?: true; readonly lacksLineEnd?: true };

export interface Frame {
  readonly source: string;
  readonly pc: number;
  readonly args: readonly string[];
  readonly kind: 'main' | 'function' | 'eval' | 'file' | 'trap';
  /** `$0`. */
  readonly name?: string;
  /** Of the command that called it. */
  readonly cleanup?: Cleanup;
}

/** For the one who makes the next state, before it is anybody's. */
export type Mutable<T> = { -readonly [K in keyof T]: T[K] };

/** What a subshell has for itself. */
export interface Settings {
  readonly vars: Readonly<Record<string, string>>;
  readonly exported: readonly string[];
  readonly functions: Readonly<Record<string, { readonly source: string; readonly pc: number }>>;
  /** The letters of `set`, and P for `pipefail`. */
  readonly options: string;
  readonly traps: Readonly<Record<string, string>>;
  readonly cwd: string;
  /** The process ids of the jobs that it has started and not yet waited for. */
  readonly children: readonly string[];
}

/** A script in the middle of its work: plain data, replaced and never changed in place. */
export interface ShellState extends Settings {
  readonly pid: number;
  readonly frames: readonly Frame[];
  readonly status: number;
  /** Output that is being collected, and what has been for the next command. */
  readonly captures: readonly Captured[];
  readonly values: readonly Captured[];
  readonly outs: readonly Outs[];
  readonly inputs: readonly string[];
  readonly fors: readonly { readonly items: readonly string[]; readonly next: number }[];
  readonly subs: readonly Sub[];
  readonly signals: readonly string[];
  readonly pending: Pending | undefined;
  /** Output after the last line end. */
  readonly partial: string;
  /** What runs in the background. */
  readonly jobs: readonly Job[];
  /** The last process id that was given to a job. */
  readonly lastPid: number;
  /** Who of the script and its jobs asked the network last. */
  readonly asker: number;
  readonly exitCode: number | undefined;
  /** Slices in a row that ended because they were long enough, and not with a wait. */
  readonly busy: number;
  /** Each `time` that is still measuring. */
  readonly timers?: readonly { readonly since: number; readonly format: 'bash' | 'busybox' | 'posix' }[];
  /** The last things that it has wanted to read and that the model cannot know. */
  readonly missed?: readonly string[];
}

export interface Job {
  readonly state: ShellState;
  readonly wait: ShellWait;
}

export interface Captured {
  readonly text: string;
  /** `$?` before it was made. */
  readonly before: number;
  /** The rest of the pipeline, if it can take lines as they come; and its status once it has. */
  readonly filters?: readonly (readonly string[])[];
  readonly status?: number;
  /** The file through which jobs write to it, and those that have to end before it is complete. */
  readonly jobs?: { readonly file: `/${string}`; readonly pids: readonly string[] };
}

/** Where text goes: the log, the log marked as an error, a file by its path, or a capture by its number. */
export type Target = 'log' | 'error' | `/${string}` | number;
/** By file descriptor. */
export type Outs = Readonly<Record<string, Target>>;

export const STACKS = ['frames', 'captures', 'values', 'outs', 'inputs', 'fors'] as const;
export type Depths = Readonly<Record<(typeof STACKS)[number], number>>;

export interface Sub {
  readonly outer: Settings;
  readonly depths: Depths;
  /** Where the script goes on after `( )`, or the cleanup of the command that is another shell. */
  readonly next: number | Cleanup;
  /** When `timeout` ends it. */
  readonly deadline?: number;
}

/** What is to be done when a command is over. */
export interface Cleanup {
  readonly depths: Depths;
  /** Its failure is looked at, so `set -e` does not apply. */
  readonly tested: boolean;
  /** It has taken the shell's place. */
  readonly exits: boolean;
  /** Variables that were the command's own, with what they were before. */
  readonly lent: readonly (readonly [name: string, before: string | null, wasExported: boolean])[];
}

/** A program that waits, as plain data: all that it has been told since it began, in one list for each turn. */
export interface Progress {
  readonly turns: readonly (readonly Recorded[])[];
  /** What it has left for itself when it began again. */
  readonly carried?: unknown;
}

/** One value that a program has got, or the failure that it got instead. */
export interface Recorded {
  readonly value?: unknown;
  readonly failure?: readonly [message: string, code: number];
}

export interface Pending {
  readonly argv: readonly string[];
  readonly wait: ShellWait;
  readonly cleanup: Cleanup;
  /** The variables that were set in front of the command. They hold whenever it runs, and not while it waits. */
  readonly assigned?: readonly (readonly [name: string, value: string])[];
  /** How far a program has come; absent for the shell's own commands, which are simply called again. */
  readonly progress?: Progress;
  /** The signal that has ended the wait of a program that catches it. */
  readonly signal?: string;
}

export const DEFAULT_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** A process from its argument list. Nothing runs yet. */
export function startShell(argv: readonly string[], env: Readonly<Record<string, string>>): ShellState {
  const names = Object.keys(env);
  const vars = names[0] === 'PATH' ? env : { PATH: DEFAULT_PATH, ...env };
  return extended(IDLE, {
    pid: 1,
    frames: [{ source: quoted(argv), pc: 0, args: [], kind: 'main', name: 'sh' }],
    vars,
    exported: vars === env ? names : Object.keys(vars),
    functions: {},
    options: '',
    traps: {},
    cwd: '/',
    children: [],
    status: 0,
    partial: '',
    jobs: [],
    lastPid: 6,
    asker: 1,
    exitCode: undefined,
  } satisfies Partial<ShellState>);
}

/** A shell that is in the middle of nothing. */
export const IDLE = {
  captures: [],
  values: [],
  outs: [],
  inputs: [],
  fors: [],
  subs: [],
  signals: [],
  pending: undefined,
  busy: 0,
} as const satisfies Partial<ShellState>;

/** Whether it waits for jobs: in `wait`, or without a command for those that write to its pipe. */
export const waitsForJobs = ({ pending, captures }: ShellState): boolean =>
  pending ? pending.argv[0] === 'wait' : captures.at(-1)?.jobs !== undefined;

/** Delivers a signal: a trap runs once the command in the foreground is over; without a trap nothing happens. */
export function signalShell(state: ShellState, signal: string): ShellState {
  if ((state.subs[0]?.outer ?? state).traps[signal] === undefined) return state;
  return { ...state, signals: [...state.signals, signal] };
}

/** The command that does nothing but end with the status that it is given. */
export const END_WITH = '%end-with';

/** Ends the program that the script runs in the foreground, with its exit code. */
export function endForeground(state: ShellState, code: number): ShellState {
  if (!state.pending) return state;
  return {
    ...state,
    pending: { cleanup: state.pending.cleanup, argv: [END_WITH, String(code)], wait: { for: 'time', until: 0 } },
  };
}

/** Resumes the program in the foreground with the name of a signal. */
export const signalForeground = (state: ShellState, signal: string): ShellState =>
  state.pending ? { ...state, pending: { ...state.pending, signal, wait: { for: 'time', until: 0 } } } : state;

/** Whether the command in the foreground runs in the shell's own place: after `exec`, or as the last of `sh -c`. */
export function isLastCommand({ frames, subs, traps, pending }: ShellState, cleanup = pending?.cleanup): boolean {
  if (subs.length > 0) return false;
  if (cleanup?.exits) return true;
  const [frame] = frames;
  if (frames.length !== 1 || !frame || Object.keys(traps).length > 0) return false;
  const program = compile(frame.source);
  return 'error' in program || frame.pc >= program.length;
}

/** Whether no other command follows the one that runs now, if that ends well. */
export function nothingFollows({ frames }: ShellState): boolean {
  return frames.every(({ source, pc }) => {
    const program = compile(source);
    if ('error' in program) return true;
    for (let at = pc, op = program[at]; op && op.op !== 'return' && op.op !== 'endjob'; op = program[at]) {
      const next = op.op === 'jump' || op.op === 'ifOk' ? op.to : at + 1;
      if (op.op === 'run' || next <= at) return false;
      at = next;
    }
    return true;
  });
}

/** The command line that has these words. */
export const quoted = (argv: readonly string[]): string =>
  argv.map((word) => `'${word.replaceAll("'", "'\\''")}'`).join(' ');
