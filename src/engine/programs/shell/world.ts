import type { FileSystem, User } from './file-system.ts';
import type { ShellState, ShellWait } from './state.ts';

/** The computer or container around a script. Nothing here takes time. */
export interface ShellWorld extends FileSystem {
  readonly now: number;
  /** For what prints the time. */
  readonly wallNow: number;
  readonly hostname: string;
  /** In [0, 1). */
  random(): number;
  /**
   * Runs a program of the world's own, before all tools; undefined: it has none of that name. `isLast`: the script has
   * nothing to do after it.
   */
  readonly start?: (argv: readonly string[], io: Io, isLast: () => boolean) => Outcome | undefined;
  /** Runs the copy of the shell that `&` has made, and gives its process id. */
  readonly detach?: (job: ShellState) => string;
  /** How much a pipe or a `$(...)` takes. */
  readonly captureMax?: number;
  /** After how many slices in a row a loop is slowed down further. */
  readonly slicesPerPause?: number;
  /** Whether there is a program of this name; without it there are all tools. */
  readonly has?: (program: string) => boolean;
  /** Its tools speak as those of BusyBox, not of GNU. */
  readonly isBusybox?: boolean;
  /** Its `nslookup` tries the search list only for names without a dot, as that of BusyBox since 1.29. */
  readonly searchesShortNamesOnly?: boolean;
  /** Its image is not described: it may have any program and set any variable. */
  readonly isUnknownImage?: boolean;
  /** Records what the model takes for granted; absent where a person types, who gets an error instead. */
  readonly assume?: (assumption: Assumption) => void;
  /** Somebody may type: who reads waits. */
  readonly hasOpenInput?: boolean;
  /** Bytes at which the kernel kills the script. */
  readonly memoryMax?: number;
  readonly pid?: number;
  readonly startedAt?: number;
  readonly user: User;
  readonly processes?: () => readonly Process[];
  /** False if there is no such process. */
  readonly signal?: (pid: number, signal: string) => boolean;
}

/** Something that the model cannot run or does not know, and the outcome that it takes instead. */
export interface Assumption {
  /** For example `the program nodetool`. */
  readonly unknown: string;
  /** For example `it is assumed to succeed`. */
  readonly outcome: string;
}

export interface Process {
  readonly pid: number;
  readonly uid: number;
  /** Empty when nobody knows what an image runs: it may have any name. */
  readonly argv: readonly string[];
}

/** The headers of an HTTP answer, spelled as they are sent. */
export type Headers = Readonly<Record<string, string>>;

/** What a name or a web address was answered with. */
export type Answer =
  /** `isLost`: no server has answered. */
  | {
      readonly for: 'lookup';
      readonly addresses: readonly string[];
      readonly name?: string;
      readonly ttl?: number;
      readonly isLost?: true;
    }
  /** Without `status` the connection failed, and `body` says why. */
  | { readonly for: 'http'; readonly status?: number; readonly body: string; readonly headers?: Headers }
  /** With `code` the program has ended. */
  | { readonly for: 'program'; readonly said: readonly Said[]; readonly code?: number }
  /** Without `text` nobody will type any more. */
  | { readonly for: 'line'; readonly text?: string };

/** What a program wrote at once, to standard output or standard error. */
export interface Said {
  readonly to: 'out' | 'err';
  readonly text: string;
}

export interface Io {
  readonly world: ShellWorld;
  /** Called again after the wait that it asked for. */
  readonly resumed: boolean;
  readonly answer: Answer | undefined;
  readonly status: number;
  readonly cwd: string;
  env(): string[];
  get(name: string): string | undefined;
  set(name: string, value: string): void;
  out(text: string): void;
  err(line: string): void;
  path(path: string): string;
  /** Whether a pipe or file is its input, or takes its output. */
  readonly isPiped: boolean;
  readonly isCaptured: boolean;
  readonly isDiscarded: boolean;
  /** Counts work beside its output, in instructions of the shell. */
  spend(steps: number): void;
  /** The script has wanted to read something that the model cannot know. */
  missOutput(unknown: string): void;
  /** False if the shell has no such job. */
  signalJob(target: string, signal: string): boolean;
  input(): string;
  setInput(text: string): void;
}

/** A script that runs as a process of its own in the place of a command. */
export interface Child {
  readonly script: string;
  readonly name?: string;
  readonly args?: readonly string[];
  readonly options?: string;
  readonly timeoutMs?: number;
}

/** What a command comes to: its exit code, something to wait for, or another script. */
export type Outcome = number | ShellWait | Child;
export type Builtin = (argv: readonly string[], io: Io) => Outcome;
export type Tools = Readonly<Record<string, Builtin>>;
