/**
 * Inputs that have ended their process after much work, as an endless loop does. Every restart, and every copy of the
 * cluster that runs ahead, would repeat that work. This is only a cache: the same memory, input and answers end alike.
 */
import { digestOf } from './digest.ts';
import type { Journal } from './journal.ts';
import { type Answer, lastPointOf, type NodeMemory, sizeOf } from './memory.ts';
import type { Ran } from './runner.ts';

/** Fewer steps take less than a tenth of a second. */
const LEAST_STEPS = 2_000_000;
const MOST_ENDINGS = 256;
const MOST_CHARACTERS = 2 ** 25;

interface Ending {
  readonly key: string;
  readonly answers: readonly Answer[];
  readonly ran: Ran;
  readonly characters: number;
}

const keyOf = (memory: NodeMemory, input: string): string => digestOf(lastPointOf(memory).id, input);

export class Endings {
  /** The oldest first. */
  private readonly all: Ending[] = [];

  /** `input` is JSON, and nothing has run with the journal yet. */
  find(memory: NodeMemory, input: string, journal: Journal): Ran | undefined {
    if (this.all.length === 0) return undefined;
    const key = keyOf(memory, input);
    return this.all.find((one) => one.key === key && journal.wouldGet(one.answers))?.ran;
  }

  /** Keeps what an input has done, if it has ended the process at great cost. Writes would have to be repeated. */
  note(memory: NodeMemory, input: string, { answers, hasWritten }: Journal, ran: Ran): void {
    const { all } = this;
    const { output, steps } = ran;
    if (output.exitCode === undefined || steps < LEAST_STEPS || hasWritten) return;
    const characters = sizeOf({ input, answers }) + JSON.stringify(output).length;
    all.push({ key: keyOf(memory, input), answers, ran, characters });
    while (all.length > MOST_ENDINGS || all.reduce((sum, one) => sum + one.characters, 0) > MOST_CHARACTERS)
      all.shift();
  }
}
