import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { browserTests, isListed, LONG, LONGEST, unitTests } from '../scripts/suites.ts';

const ROOT = new URL('../', import.meta.url);

/** Everything that is named like a test, also where no runner looks. */
const TESTS = ['bin', 'docs', 'e2e', 'scripts', 'src']
  .flatMap((folder) =>
    readdirSync(new URL(folder, ROOT), { recursive: true, encoding: 'utf8' }).map(
      (file) => `${folder}/${file.replaceAll('\\', '/')}`,
    ),
  )
  .filter((file) => /\.(test|spec)\.[cm]?[jt]sx?$/.test(file));

it('every test file belongs to exactly one of `npm test` and `npm run test:long`, except the recipes', () => {
  const run = ['short', 'long'].flatMap((suite) => [...unitTests(suite), ...browserTests(suite)]);
  // `npm run test:recipes` needs site generators from the network.
  expect([...run, 'e2e/recipes/figures.spec.ts', 'e2e/recipes/recipes.spec.ts'].sort()).toEqual(TESTS.toSorted());
});

it('the list of long suites names only tests that exist', () => {
  expect([...LONG, ...LONGEST].filter((entry) => !TESTS.some((file) => isListed(file, entry)))).toEqual([]);
});

it('a misspelt suite is refused', () => {
  expect(() => unitTests('lnog')).toThrow('use "short" or "long"');
});
