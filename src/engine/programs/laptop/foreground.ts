import type { LaptopCall } from './program.ts';
import type { Laptop } from './state.ts';

/** The process to which what is typed in its terminal goes: the one in the foreground of the terminal's own shell. */
export const foregroundOf = (laptop: Laptop, terminal: string): string | undefined =>
  laptop.shells.get(terminal)?.process;

/** What only somebody outside the engine can answer. */
export type Outside = 'edit' | 'download';

/** The process that waits for that at a terminal, itself or for another one that runs there. */
export function waitingAt<What extends Outside>(
  laptop: Laptop,
  terminal: string,
  what: What,
): { readonly id: string; readonly ask: Extract<LaptopCall, { ask: What }> } | undefined {
  for (const [id, { ask, shell }] of laptop.processes.entries())
    if (ask?.ask === what && laptop.shells.get(shell)?.terminal === terminal)
      return { id, ask: ask as Extract<LaptopCall, { ask: What }> };
  return undefined;
}
