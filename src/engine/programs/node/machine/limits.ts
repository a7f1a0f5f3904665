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
  /** For one file, which is parsed outside the interpreter. */
  sourceMiB: 2,
  /** For all inputs together, where timers take no time. */
  stepsInAll: 300_000_000,
  /** For what the processes of one container keep in files. */
  filesMiB: 32,
} as const;

export const TOO_LONG = `Orrery stopped the app after ${LIMITS.steps / 1e6} million steps without a pause. Look for a loop or a chain of promises that never ends.`;
export const TOO_DEEP =
  "Orrery stopped the app because its calls are nested too deeply for the model's stack. Look for a function that calls itself without end.";
export const TOO_MUCH = `Orrery stopped the app because it needs more than the ${LIMITS.memoryMiB} MiB of memory that the model gives a Node.js process.`;
export const TOO_LARGE = `Orrery stopped the app because it printed or sent more than ${LIMITS.outputMiB} MiB at once.`;
export const TOO_MUCH_SOURCE = `Orrery stopped the app because one of its source files is larger than ${LIMITS.sourceMiB} MiB.`;
export const TOO_LONG_IN_ALL = `Orrery stopped the app after ${LIMITS.stepsInAll / 1e6} million steps in all. Look for a timer that never ends.`;
export const FILES_FULL = `Orrery keeps at most ${LIMITS.filesMiB} MiB of an app's files, so it reports that the disk is full.`;
export const BROKEN = "Orrery stopped the app because the model's Node.js could not continue.";
