import type { FileSystem, User } from './file-system.ts';
import type { Question, ReplyTo } from './network.ts';
import type { ShellState, ShellWait, SystemCall } from './state.ts';

/** The computer or container around a script. Nothing here takes time. */
export interface ShellWorld extends FileSystem {
  readonly now: number;
  /** For what prints the time. */
  readonly wallNow: number;
  readonly hostname: string;
  /** In [0, 1). */
  random(): number;
  /** The version of the kubectl that is installed here; undefined for the default version. */
  readonly kubectlVersion?: () => string | undefined;
  /** A program of the world's own, which comes before the tools of the same name. */
  readonly find?: (argv: readonly string[]) => Program<never> | undefined;
  /** A world that keeps the jobs itself: `detach` runs the copy of the shell that `&` has made, and gives its process id. */
  readonly jobs?: { detach(job: ShellState): string; list(): readonly JobStatus[] };
  /** How much a pipe or a `$(...)` takes. */
  readonly captureMax?: number;
  /** After how many slices in a row a loop is slowed down further. */
  readonly slicesPerPause?: number;
  /** Whether there is a program of this name; without it there are all tools. */
  readonly has?: (program: string) => boolean;
  /** What has become of a program's file, by its name or its absolute path. */
  readonly programFile?: (command: string, searchPath: string) => ProgramFile | undefined;
  /** Its tools speak as those of BusyBox, not of GNU. */
  readonly isBusybox?: boolean;
  /** Its `nslookup` tries the search list only for names without a dot, as that of BusyBox since 1.29. */
  readonly searchesShortNamesOnly?: boolean;
  /** As on Linux, the line end of Windows leaves a character in the last word of a script's line. */
  readonly keepsCarriageReturns?: boolean;
  /** Its image is not described: it may have any program and set any variable. */
  readonly isUnknownImage?: boolean;
  /** Records what the model takes for granted; absent where a person types, who gets an error instead. */
  readonly assume?: (assumption: Assumption) => void;
  /** Hears of every command that the shell runs. */
  readonly noteCommand?: (event: CommandEvent) => void;
  /** Somebody may type: who reads waits. */
  readonly hasOpenInput?: boolean;
  /** That input is a pipe and no terminal, so programs do not prompt, and may read it to its end. */
  readonly hasOpenPipe?: boolean;
  /** Bytes at which the kernel kills the script. */
  readonly memoryMax?: number;
  readonly pid?: number;
  readonly startedAt?: number;
  readonly user: User;
  /** Whether its processes have a capability, such as `NET_ADMIN`; without it nothing is known of that. */
  readonly can?: (capability: string) => boolean;
  /** What is added to `pid` where several containers share their processes. */
  readonly pidOffset?: () => number;
  /** Names the processes that a real `ps` would list in addition to `processes`. */
  readonly unlistedProcesses?: () => string | undefined;
  readonly processes?: () => readonly Process[];
  readonly devices?: () => readonly Device[];
  /** As `ip route` prints them. */
  readonly routes?: () => readonly string[];
  /** Its TCP ports on which something listens. */
  readonly listeners?: () => readonly Listener[];
  /** What a person can do instead of running a program that is not there. */
  readonly adviceFor?: (program: string) => string | undefined;
  /** False if there is no such process. */
  readonly signal?: (pid: number, signal: string) => boolean;
}

/** A command begins, writes to standard error, or ends. One that starts a script ends with that. */
export type CommandEvent =
  | { readonly argv: readonly string[] }
  | { readonly error: string }
  | { readonly status: number; readonly isScript?: true };

/** What the name of a command leads to, where that is not simply the installed program of that name. */
export type ProgramFile =
  | { readonly is: 'missing' | 'denied' }
  /** The file is a copy of this program, or a link to it. */
  | { readonly is: 'program'; readonly name: string }
  | { readonly is: 'script'; readonly path: string };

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
  /** Absent for a process whose parent is outside the container. */
  readonly parent?: number;
  /** By the clock on the wall. */
  readonly startedAt?: number;
  readonly cpuMillis?: number;
  readonly memoryBytes?: number;
  /** Of the machine's memory, from 0 to 1. */
  readonly memoryShare?: number;
}

/** A network device. */
export interface Device {
  readonly name: string;
  /** With the length of its prefix. */
  readonly address: string;
  readonly mac: string;
  /** The network namespace at its other end. */
  readonly peer?: string;
}

export interface Listener {
  readonly port: number;
  /** It takes connections only on the loopback address. */
  readonly isLocal: boolean;
  /** Of its program. */
  readonly name: string;
  /** Absent for a process that cannot be seen from here. */
  readonly pid?: number | undefined;
}

/** The result of a wait. For a line of input that is its text, or nothing at the end of the input. */
export interface Answer {
  readonly for: ShellWait['for'];
  readonly reply?: unknown;
}

/** All that a program knows and can do at once. */
export interface Io<World extends ShellWorld = ShellWorld> {
  readonly world: World;
  /** What the program has left for itself when it began again; true for a filter that has had lines before. */
  readonly carried: unknown;
  /** Whether the script has nothing to do after it. */
  isLast(): boolean;
  /** Its process id, and that of the shell or the job that runs it. */
  pids(): { readonly own: number; readonly shell: number };
  /** Whether neither of its outputs is redirected. */
  isLogged(): boolean;
  readonly status: number;
  readonly cwd: string;
  env(): string[];
  get(name: string): string | undefined;
  set(name: string, value: string): void;
  out(text: string): void;
  err(line: string): void;
  /** To standard error, without a line end. */
  errText(text: string): void;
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

/** How a program ends: with an exit code, by becoming a script, or by beginning again with nothing but that value. */
export type Outcome = number | Child | { readonly again: unknown };

/** A program, or a part of one, that waits: it yields what for, and is resumed with what has come of it. */
export type Run<Result = Outcome> = Generator<ShellWait | SystemCall, Result, unknown>;

/**
 * Every command of the laptop, a node or a container. One that waits is a generator function. That may use nothing but
 * its arguments and `io`, because it is replayed from what those have told it (process.ts).
 */
export type Program<World extends ShellWorld = ShellWorld> = (argv: readonly string[], io: Io<World>) => Outcome | Run;
export type Programs<World extends ShellWorld = ShellWorld> = Readonly<Record<string, Program<World>>>;

/** A world's way to the network. */
export type Network = <Q extends Question>(io: Io, question: Q) => Run<ReplyTo<Q>>;

/** A job as `wait` sees it. It has a `code` once it has ended. */
export interface JobStatus {
  readonly pid: string;
  /** What `%1` means. */
  readonly number: number;
  readonly code?: number | undefined;
}
