import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { browserFilter, browserTests, CI, isListed, LONG, LONGEST, SUITES, unitTests } from '../scripts/test/suites.ts';

const ROOT = new URL('../', import.meta.url);

/** Everything that is named like a test, also where no runner looks. */
const TESTS = ['bin', 'docs', 'e2e', 'scripts', 'src']
  .flatMap((folder) =>
    readdirSync(new URL(folder, ROOT), { recursive: true, encoding: 'utf8' }).map(
      (file) => `${folder}/${file.replaceAll('\\', '/')}`,
    ),
  )
  .filter((file) => /\.(test|spec)\.[cm]?[jt]sx?$/.test(file));

it('every test file belongs to a suite, except the recipes', () => {
  const run = new Set([...SUITES.flatMap((suite) => unitTests(suite)), ...browserTests()]);
  // `npm run test:recipes` needs site generators from the network.
  const recipes = TESTS.filter((file) => /^e2e\/recipes\/[^/]+\.spec\.ts$/.test(file));
  expect([...run, ...recipes].sort()).toEqual(TESTS.toSorted());
});

it.each([
  ['a journey @quick', 'short'],
  ['a feature', 'ci'],
  ['a variant @long', 'long'],
])('the browser test "%s" runs only in the suite %s', (title, suite) => {
  const runsIn = SUITES.filter((one) => {
    const { grep, grepInvert } = browserFilter(one);
    return (grep?.test(title) ?? true) && !grepInvert?.test(title);
  });
  expect(runsIn).toEqual([suite]);
});

it('CI runs every test of a released format, and the comparison with the real kernel', () => {
  const inCI = [...unitTests('short'), ...unitTests('ci')];
  const readsSample = (file: string) =>
    /released\/testdata\/(?!load-runs|lessons)/.test(readFileSync(new URL(file, ROOT), 'utf8'));
  const needed = unitTests('').filter((file) => /\/released[^/]*$|real-network/.test(file) || readsSample(file));
  expect(needed.filter((file) => !inCI.includes(file))).toEqual([]);
  const released = browserTests().filter((file) => file.includes('released'));
  expect(released.filter((file) => readFileSync(new URL(file, ROOT), 'utf8').includes('@long'))).toEqual([]);
});

it('the lists name only tests that exist', () => {
  expect([...CI, ...LONG, ...LONGEST].filter((entry) => !TESTS.some((file) => isListed(file, entry)))).toEqual([]);
});

it('a misspelt suite is refused', () => {
  expect(() => unitTests('lnog')).toThrow('use "short", "ci" or "long"');
});

describe('the total of a CI run', () => {
  const unit = (...statuses: string[]) => ({
    testResults: [
      { name: 'src/a.test.ts', status: 'passed', assertionResults: statuses.map((status) => ({ status })) },
    ],
  });
  const e2e = {
    stats: { expected: 2, unexpected: 0, flaky: 0 },
    errors: [],
    suites: [{ suites: [{ specs: [{ file: 'webkit.spec.ts', tests: [{ status: 'skipped' }] }] }] }],
  };
  const short = { 'unit-short': unit('passed', 'skipped'), 'e2e-short': e2e };
  const all = { ...short, 'unit-ci': unit('passed'), 'e2e-ci': e2e };

  function sum(exitCode: number, reports: object) {
    const folder = mkdtempSync(join(tmpdir(), 'results-'));
    for (const [name, report] of Object.entries(reports))
      writeFileSync(join(folder, `${name}.json`), JSON.stringify(report));
    const { status, stdout } = spawnSync(process.execPath, ['scripts/test/sum-results.mjs', String(exitCode), folder]);
    rmSync(folder, { recursive: true });
    return [status, ...String(stdout).trim().split('\n').slice(-2)];
  }

  it('counts the skipped tests of both runners', () => {
    expect(sum(0, all)).toEqual([0, '3 skipped', '6 passed, 0 failed']);
  });

  it('counts a failed test once, and not the stages that it kept from running', () => {
    expect(sum(1, { 'unit-short': unit('passed', 'failed') })).toEqual([1, '0 skipped', '1 passed, 1 failed']);
  });

  it('fails for a stage without tests, and for a missing report', () => {
    expect(sum(1, all)).toEqual([1, '3 skipped', '6 passed, 1 failed']);
    expect(sum(0, short)).toEqual([1, '2 skipped', '3 passed, 1 failed']);
  });
});
