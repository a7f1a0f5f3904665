/**
 * Virtual time is a whole number of ticks, and is written in milliseconds everywhere. A tick is 1/1024 ms: a binary
 * fraction, with which sums and differences of times are exact. Whoever waits until `since + 1000` and whoever asks
 * whether `now - since` is 1000 yet find the same.
 */
const TICKS_PER_MS = 1024;
export const TICK_MS = 1 / TICKS_PER_MS;

/** The time that is nearest: for what comes from outside, and for chance. */
export const nearestTick = (ms: number): number => Math.round(ms * TICKS_PER_MS) / TICKS_PER_MS;

/** A wait of at least so long: who asks again when it is over finds it over, and time has passed. */
export const wholeTicks = (ms: number): number => Math.ceil(ms * TICKS_PER_MS) / TICKS_PER_MS;
