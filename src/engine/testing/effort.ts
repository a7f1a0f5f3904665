/**
 * How much a sweep or a random test does. `npm test` and `.ci/run` take a sample with a fixed seed, so that they give
 * the same answer every time. `npm run test:long` does all of it, and takes another seed from the variable SEED.
 * A single test that is too slow for CI has the option `{ tags: 'long' }` instead.
 */

export const IS_LONG: boolean = process.env.SUITE === 'long';

/** False for a file that is run by hand. `npm test` and `npm run test:changed` shorten their tests as CI does. */
export const IS_CI: boolean = !IS_LONG && Boolean(process.env.SUITE);

export const SEED: number = Number(process.env.SEED ?? 1);
if (!Number.isInteger(SEED)) throw new Error(`SEED is "${process.env.SEED}", but it has to be a whole number.`);

/** Chooses by the suite that is running, usually a number of seeds. A file that is run by hand takes CI's choice. */
export const bySuite = <Choice>({ ci, long }: { ci: Choice; long: Choice }): Choice => (IS_LONG ? long : ci);

/** CI takes `count` of the cases, evenly spread from the first. The long suite takes all, and so does a run by hand. */
export function sampleInCi<Case>(cases: readonly Case[], count: number): Case[] {
  if (!IS_CI || cases.length <= count) return [...cases];
  return Array.from({ length: count }, (_, index) => cases[Math.floor((index * cases.length) / count)] as Case);
}
