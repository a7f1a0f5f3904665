import type { Act, Outcome } from '../../model/protocol/act.ts';
import type { RunInput } from '../../model/runs/run.ts';
import { MAX_FILE_CHARS } from '../file/run-file.ts';

/** The rest of a file is for the run's options, its choices, and a lesson that was open. */
export const MAX_INPUT_CHARS = MAX_FILE_CHARS * 0.9;
/** What a file has around each input: its time, its place and its result. */
const FRAME_CHARS = 80;

export const FULL: Outcome = {
  error: { message: 'this run is as large as a file that can be opened again; save it, and start a new cluster' },
};

export const sizeOf = (input: Act): number => JSON.stringify(input).length + FRAME_CHARS;

/** For an input, the size of all inputs up to it. Branches that share an input share those before it too. */
const sizes = new WeakMap<RunInput, number>();

/** How many characters the first so many inputs take in a file. */
export function sizeUpTo(inputs: readonly RunInput[], count: number): number {
  let known = count;
  while (known > 0 && !sizes.has(inputs[known - 1] as RunInput)) known--;
  let size = known === 0 ? 0 : (sizes.get(inputs[known - 1] as RunInput) as number);
  for (const entered of inputs.slice(known, count)) {
    size += sizeOf(entered.input);
    sizes.set(entered, size);
  }
  return size;
}
