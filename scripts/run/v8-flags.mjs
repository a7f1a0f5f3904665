// The tests and the build keep every core busy, so V8's compiler and garbage collector take their time from them.
import { OPTIMISE_LATER } from '../../bin/v8-flags.mjs';

/** Both run much code briefly: it pays to optimise later, and to inline less. A running process can set these too. */
export const LESS_OPTIMISING = ['--max-inlined-bytecode-size-cumulative=200', ...OPTIMISE_LATER];

/** For a new process. Most of what the engine allocates is short-lived, and with more room it dies before it is copied. */
export const LESS_BACKGROUND_WORK = [
  ...LESS_OPTIMISING,
  '--min-semi-space-size=64',
  '--max-semi-space-size=64',
  '--single-threaded-gc',
  '--no-flush-bytecode',
];
