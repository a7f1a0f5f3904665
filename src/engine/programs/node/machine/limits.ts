/**
 * What one Node.js process may use, and what its user reads when it has used more.
 * @translate notes
 */

export const LIMITS = {
  /** For one input. Express loads in 19 million steps, and the first page of Pug takes 82 million. */
  steps: 150_000_000,
  memoryMiB: 64,
  /** More than the calls that scripts/run/quickjs.mjs allows ordinarily need. */
  stackKiB: 256,
  /** All that a process prints and sends for one input, counted in characters. */
  outputMiB: 8,
} as const;

export const TOO_LONG = `Orrery stopped the app after ${LIMITS.steps / 1e6} million steps without a pause. Look for a loop or a chain of promises that never ends.`;
export const TOO_DEEP =
  "Orrery stopped the app because its calls are nested too deeply for the model's stack. Look for a function that calls itself without end.";
export const TOO_MUCH = `Orrery stopped the app because it needs more than the ${LIMITS.memoryMiB} MiB of memory that the model gives a Node.js process.`;
export const TOO_LARGE = `Orrery stopped the app because it printed or sent more than ${LIMITS.outputMiB} MiB at once.`;
export const BROKEN = "Orrery stopped the app because the model's Node.js could not continue.";
