/**
 * How much a sweep or a random test does. `npm test` and `.ci/run` take a sample with a fixed seed, so that they give
 * the same answer every time. `npm run test:long` does all of it, and takes another seed from the variable SEED.
 */

export const IS_LONG: boolean = process.env.SUITE === 'long';

export const SEED: number = Number(process.env.SEED ?? 1);
if (!Number.isInteger(SEED)) throw new Error(`SEED is "${process.env.SEED}", but it has to be a whole number.`);

/** Chooses by the suite that is running. A file that calls this runs in `npm run test:long` too. */
export const bySuite = <Choice>({ ci, long }: { ci: Choice; long: Choice }): Choice => (IS_LONG ? long : ci);

/** For a costly sweep. All of its cases run in `npm run test:long`, and when its file is run by hand. */
export const everyThirdInCi = <Case>(cases: readonly Case[]): Case[] =>
  cases.filter((_, index) => process.env.SUITE !== 'ci' || index % 3 === 0);
