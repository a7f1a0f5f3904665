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

const sizes = new WeakMap<RunInput, number>();

/** How many characters the inputs of all these branches take in a file, which has each shared input once. */
export function sizeOfAll(branches: readonly { readonly inputs: readonly RunInput[] }[]): number {
  const counted = new Set<RunInput>();
  let all = 0;
  for (const { inputs } of branches)
    for (const entered of inputs.slice(inputs.findLastIndex((one) => counted.has(one)) + 1)) {
      const size = sizes.get(entered) ?? sizeOf(entered.input);
      sizes.set(entered, size);
      counted.add(entered);
      all += size;
    }
  return all;
}
