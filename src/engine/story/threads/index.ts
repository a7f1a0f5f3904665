import { ROLLOUTS } from './rollouts.ts';
import type { Thread } from './thread.ts';

/** The beats that kinds tell themselves; the first that takes something has it. */
export const THREADS: readonly Thread[] = [
  // One module a line.
  ...ROLLOUTS,
];
