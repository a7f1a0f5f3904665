import type { Io } from './world.ts';

/**
 * Stands for what a program prints that nobody has described. It cannot be seen, and a script that looks into it finds what
 * it hopes for: `nodetool status | grep UN` and `[ "$(check)" = ok ]` hold, `check | grep ERROR` does not.
 */
export const UNTOLD = '\u2060';

export const isUntold = (text: string): boolean => text.includes(UNTOLD);
export const withoutUntold = (text: string): string => text.replace(/^\u2060\n|\u2060/gm, '');

/** Whether a program that does its work may be taken to print this. */
export const isHopedFor = (text: string): boolean => !/^$|err|fail|fatal|down|dead|false|not |unhealthy/i.test(text);

/** Prints it, if the script is listening. */
export function printUntold(io: Io): void {
  if (io.isCaptured) io.out(`${UNTOLD}\n`);
}
