/**
 * Which tests belong to which command. The commands say in the variable SUITE which they are; without it Vitest and
 * Playwright run every test. Each test file says itself where it belongs, and how it is shortened (CONTRIBUTING.md).
 *
 * - `short` is `npm test`: the unit tests of files without the tag `slow`, and the browser tests with `@quick`.
 * - `ci` is what `.ci/run` runs after that: the files with the tag `slow`, and the other browser tests without `@long`.
 * - `long` is `npm run test:long`: all of each file that the other two shorten, and the browser tests with `@long`
 *   or `@shortened`.
 * - `changed` is `npm run test:changed`, which names its files, and shortens them as CI does.
 */
import { readdirSync, readFileSync } from 'node:fs';

export const SUITES = ['short', 'ci', 'long', 'changed'] as const;
export type Suite = (typeof SUITES)[number];

/** Vitest's tags. A file gets one from a comment such as `// @module-tag slow`, and a test from its options. */
export const unitTags = (suite = process.env.SUITE) => [
  { name: 'slow', description: 'This file takes seconds or needs the build, so `npm test` leaves it to `.ci/run`.' },
  { name: 'first', description: 'In full this file takes minutes, so it starts before the others.' },
  { name: 'long', description: 'Only the long suite runs this test.', skip: Boolean(suite) && suite !== 'long' },
];

export const hasTag = (file: string, tag: 'slow' | 'first'): boolean => sourceOf(file).includes(`@module-tag ${tag}\n`);

/** The ways in which a file does less in CI than it could: see src/engine/testing/effort.ts. */
const IS_SHORTENED = /\b(bySuite|sampleInCi|playSeeds)[(<]|\bIS_LONG\b|\btags: 'long'|from 'fast-check'/;

/** The files that Vitest runs. */
export function unitTests(suite = process.env.SUITE): string[] {
  const files = filesIn('src').filter((file) => /\.test\.tsx?$/.test(file));
  if (!suite) return files;
  const belongs = {
    short: (file: string): boolean => !hasTag(file, 'slow'),
    ci: (file: string): boolean => hasTag(file, 'slow'),
    long: (file: string): boolean => IS_SHORTENED.test(sourceOf(file)),
    changed: (): boolean => true,
  };
  return files.filter(belongs[checked(suite)]);
}

/** The files that Playwright runs. The folder e2e/recipes/ builds whole sites, and has a configuration of its own. */
export const browserTests = (): string[] => filesIn('e2e').filter((file) => /^e2e\/[^/]+\.spec\.ts$/.test(file));

/** The tests in those files that Playwright runs, as its options. */
export function browserFilter(suite = process.env.SUITE): { grep?: RegExp; grepInvert?: RegExp } {
  if (!suite) return {};
  const filters = {
    short: { grep: /@quick/ },
    ci: { grepInvert: /@quick|@long/ },
    long: { grep: /@long|@shortened/ },
    changed: { grepInvert: /@long/ },
  };
  return filters[checked(suite)];
}

/** Where a run leaves its results, for scripts/test/sum-results.mjs. */
export const resultsOf = (runner: 'unit' | 'e2e'): string =>
  `node_modules/.cache/results/${runner}-${process.env.SUITE || 'all'}.json`;

const ROOT = new URL('../../', import.meta.url);

const sourceOf = (file: string): string => readFileSync(new URL(file, ROOT), 'utf8').replaceAll('\r\n', '\n');

function checked(suite: string): Suite {
  const known = SUITES.find((name) => name === suite);
  if (known === undefined) throw new Error(`SUITE is "${suite}": use one of ${SUITES.join(', ')}.`);
  return known;
}

function filesIn(folder: string): string[] {
  const files = readdirSync(new URL(folder, ROOT), { recursive: true, encoding: 'utf8' });
  return files.map((file) => `${folder}/${file.replaceAll('\\', '/')}`);
}
