/** What a figure needs to know of a command line. */
import type { Step } from '../model/lessons/lesson.ts';

/** How long it sleeps, if that is all that it does. */
export function sleepMsOf(step: Step | undefined): number | undefined {
  const [, amount, unit] = (typeof step === 'string' && /^sleep (\d+(?:\.\d+)?)([sm]?)$/.exec(step.trim())) || [];
  return amount === undefined ? undefined : Number(amount) * (unit === 'm' ? 60_000 : 1_000);
}

/** The line that says why it has failed. */
export const errorAmong = (printed: readonly string[]): string | undefined =>
  printed.find((line) => /error/i.test(line)) ?? printed[0];
