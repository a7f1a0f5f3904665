/** A Node.js process as a value. Nothing in it is ever changed, so forks share it. */
import type { Fields } from './fields.ts';
import type { Pages } from './pages.ts';

export interface NodeMemory {
  /** A hash of the interpreter and the layer. Pages fit no other. */
  readonly build: string;
  /** By `NodeSystem.now`. The interpreter learns it only if the app asks. */
  readonly startedAt: number;
  /** The packages in the base, which is the memory before a process starts. */
  readonly packages: readonly string[];
  /** The memory before the tail. Without pages, that is the base. */
  readonly origin: Point & { readonly pages?: Pages };
  /** The inputs since then. */
  readonly tail: readonly Entry[];
  readonly known: readonly KnownAnswer[];
  /** What the process may still spend on looking for known answers. See known.ts. */
  readonly credit: number;
  /** Once it has ended, nothing else is kept. */
  readonly exitCode?: number;
}

/** The interpreter's memory between two inputs. */
export interface Point {
  /** A hash of all that has led here. The caches know a memory by it. */
  readonly id: string;
  readonly bytes: number;
  /** Where there is one, garbage has been collected to take it. */
  readonly fingerprint?: string;
}

export type Entry = Recording & Point;

/** An input with all that is needed to repeat it without a system, and what it has left behind. */
export interface Recording extends Omit<Point, 'id'> {
  /** As JSON. */
  readonly input: string;
  readonly answers: readonly Answer[];
  readonly steps: number;
}

/** What the system has answered to a call. Only a call that changes nothing keeps its arguments, so that it can be repeated. */
export interface Answer {
  readonly name: string;
  readonly args?: readonly Argument[];
  readonly text?: string;
}

export type Argument = string | number;

/** What an input does in one state of the process, as long as the system gives the same answers. */
export interface KnownAnswer {
  /** The fingerprint before it. */
  readonly from: string;
  readonly key: string;
  /** Those that matter. */
  readonly fields: Fields;
  readonly entry: Recording;
  /** As JSON. */
  readonly output: string;
}

export const lastPointOf = (memory: NodeMemory): Point => memory.tail.at(-1) ?? memory.origin;

/** Roughly its length in a snapshot. */
export const sizeOf = ({ input, answers }: Pick<Recording, 'input' | 'answers'>): number =>
  answers.reduce((sum, { text = '' }) => sum + text.length + 50, input.length);
