import type { TerminalSize } from '../../../model/cluster.ts';
import type { Applied } from '../../../model/protocol/applied.ts';
import type { RanLine } from '../../../model/protocol/ran-line.ts';
import type { ForwardedTo, Opened } from '../../../model/protocol/terminal.ts';
import { defineTable, type Table } from '../../kernel/table.ts';
import type { Address } from '../../kernel/types.ts';
import { type Disk, defineDisk } from '../../os/shell/disk.ts';
import type { ShellState } from '../../os/shell/state.ts';
import type { LaptopCall, ProcessEvent } from './program.ts';

/** The user's own computer: its files, its terminals and what runs in them. */
export interface Laptop {
  readonly files: Disk;
  readonly terminals: Table<Terminal>;
  /** The shell of each terminal has its name; others run a command line for a program. */
  readonly shells: Table<Shell>;
  readonly processes: Table<Process>;

  /** What terminals show, in pieces, by `<terminal> <number>`. */
  readonly shown: Table<Piece>;
  /** What programs keep for the next time. */
  readonly notes: Table<{ readonly value: unknown }>;
  /** Streams that are open, by the id of their request. */
  readonly streams: Table<Stream>;
  nextProcess: number;
  forDisplay?: {
    /** The last manifests that programs here have applied or deleted. */
    readonly applies?: readonly Applied[];
    /** The last address that a command has handed to the Browser. */
    readonly opened?: Opened & { readonly terminal: string };
    readonly failures?: readonly FailedCommand[];
    /** The last command lines of each terminal. */
    readonly lines?: Readonly<Record<string, readonly RanLine[]>>;
    /** When a command last changed more than its own shell, or may have. */
    readonly wroteAt?: number;
    /** How many commands have had `isChange`, also in lines that are no longer kept. */
    readonly changes?: number;
  };
}

interface Stream {
  readonly process: string;
  /** The API server or load balancer at its other end. A request to a machine has none. */
  readonly server?: Address;
  /** It is a session with a command in a container. */
  readonly forDisplay?: 'session';
}

export interface FailedCommand {
  readonly terminal: string;
  /** How much the terminal had shown by then. */
  readonly shown: number;
  readonly command: string;
  readonly error: string;
}

export interface Terminal {
  /** What was typed and nobody has read yet. */
  readonly typed: string;
  /** Nobody will type any more, once that is read. */
  readonly isClosed?: true;
  /** The lines of a command that is not complete. */
  readonly unfinished: string;
  readonly waitsFor: Waits;
  /** The word that ends the here-document in `unfinished`: no other line can complete the command. */
  readonly endMark?: string;
  /** The last commands, oldest first. */
  readonly history: readonly string[];
  readonly size: TerminalSize;
  /** How many characters it has shown. */
  readonly length: number;
  readonly firstPiece: number;
  readonly lastPiece: number;
}

/** What the shell of a terminal waits for: a command, more of one, or nothing while something runs. */
export type Waits = 'command' | 'more' | 'nothing';

export interface Piece {
  /** How many characters came before. */
  readonly from: number;
  readonly text: string;
}

export interface Shell {
  readonly state: ShellState;
  readonly terminal: string;
  /** The process that it runs a command line for, which gets what it says. */
  readonly owner?: string;
  readonly said: string;
  /** The program in its foreground. */
  readonly process?: string;
  /** The shell whose job it is. */
  readonly parent?: string;
  /** Shells in the background, oldest first. */
  readonly jobs: readonly Job[];
  /** The latest jobs whose end has been shown. `wait` can still tell their exit codes. */
  readonly reported?: readonly Job[];
  /** The node on which it runs. */
  readonly host?: string;
  /** The shell that had the terminal before `ssh`, and gets it back. */
  readonly outer?: Shell;
  /** The `outputFrom` of the line that has started it, unless it is the terminal's own shell. */
  readonly forDisplay?: number | undefined;
}

export interface Job {
  readonly number: number;
  /** Also the name of its shell. */
  readonly pid: string;
  readonly line: string;
  /** `Done`, `Exit 1`, `Terminated`: it is over, and nobody has been told yet. */
  readonly end?: string;
}

/** A program that has made a system call, and is not over yet. How far it has come is in the state of its shell. */
export interface Process {
  readonly shell: string;
  readonly host?: string;
  /** Ports of its computer that it listens on. */
  readonly ports?: readonly number[];
  /** The pod that they lead to. */
  readonly forDisplay?: ForwardedTo;
  /** What it waits for. */
  readonly ask: LaptopCall;
  /** That call has not been made yet: too many programs were begun at once. */
  readonly isHeld?: boolean;
  /** What happened and it has not looked at yet. */
  readonly inbox: readonly ProcessEvent[];
}

const newFiles = defineDisk('laptop/files');
const newTerminals = defineTable<Terminal>('laptop/terminals');
const newShells = defineTable<Shell>('laptop/shells');
const newProcesses = defineTable<Process>('laptop/processes');

const newShown = defineTable<Piece>('laptop/shown');
const newNotes = defineTable<{ readonly value: unknown }>('laptop/notes');
const newStreams = defineTable<Stream>('laptop/streams');

export function newLaptop(): Laptop {
  return {
    files: newFiles(),
    terminals: newTerminals(),
    shells: newShells(),
    processes: newProcesses(),

    shown: newShown(),
    notes: newNotes(),
    streams: newStreams(),
    nextProcess: 1,
  };
}
