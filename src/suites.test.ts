// @module-tag slow

import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { testsCovering } from '../scripts/test/covering.ts';
import { browserFilter, browserTests, SUITES, unitTests } from '../scripts/test/suites.ts';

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
  ['a journey @quick', ['short']],
  ['a feature', ['ci']],
  ['a tour @shortened', ['ci', 'long']],
  ['a variant @long', ['long']],
])('the browser test "%s" runs only in the suites %j', (title, suites) => {
  const runsIn = ['short', 'ci', 'long'].filter((one) => {
    const { grep, grepInvert } = browserFilter(one);
    return (grep?.test(title) ?? true) && !grepInvert?.test(title);
  });
  expect(runsIn).toEqual(suites);
});

it('CI runs every file of unit tests', () => {
  expect([...unitTests('short'), ...unitTests('ci')].sort()).toEqual(unitTests('').sort());
});

it('CI runs a test of every file of browser tests', () => {
  const { stdout } = spawnSync(
    process.execPath,
    ['node_modules/playwright/cli.js', 'test', '--list', '--reporter=list'],
    {
      cwd: ROOT,
      env: { ...process.env, SUITE: 'changed' },
      encoding: 'utf8',
    },
  );
  expect(browserTests().filter((file) => !stdout.includes(` ${basename(file)}:`))).toEqual([]);
});

it('CI shortens no test of a released format', () => {
  const sourceOf = (file: string) => readFileSync(new URL(file, ROOT), 'utf8');
  const released = [...unitTests(''), ...browserTests()].filter(
    (file) => /\/released[^/]*$/.test(file) || /released\/testdata\/(?!load-runs|lessons)/.test(sourceOf(file)),
  );
  expect(released.length).toBeGreaterThan(10);
  const shortened = unitTests('long');
  expect(released.filter((file) => shortened.includes(file) || /@long|@shortened/.test(sourceOf(file)))).toEqual([]);
});

it('a misspelt suite is refused', () => {
  expect(() => unitTests('lnog')).toThrow('use one of short, ci, long');
});

describe('the tests that cover a change', () => {
  const sources = new Map([
    ['src/low/sum.ts', ''],
    ['src/low/sum.test.ts', "import { sum } from './sum.ts';"],
    ['src/low/other.test.ts', ''],
    ['src/high/total.ts', "export const sum = () => import('../low/sum.ts');"],
    ['src/high/total.test.ts', "import { total } from './total.ts';"],
    ['src/high/typed.test.ts', "import type {\n  Sum,\n} from '../low/sum.ts';"],
    ['src/high/lessons.ts', "import.meta.glob('../course/*/*.yaml');"],
    ['src/high/lessons.test.ts', "import './lessons.ts';"],
    ['e2e/lesson.spec.ts', "readFileSync('src/course/basics/pod.yaml');"],
  ]);

  it.each([
    ['src/low/sum.ts', ['src/low/sum.test.ts'], ['src/high/total.test.ts']],
    ['src/low/other.test.ts', ['src/low/other.test.ts'], []],
    ['src/course/basics/pod.yaml', ['e2e/lesson.spec.ts'], ['src/high/lessons.test.ts']],
    ['src/course/basics/job.yaml', [], ['src/high/lessons.test.ts']],
    ['src/low/deleted.test.ts', [], []],
  ])('%s is covered by %j, and from further away by %j', (file, near, far) => {
    expect(testsCovering([file], sources)).toEqual({ near, far });
  });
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

  it('does not count what is left to the long suite, but fails for a file that leaves everything to it', () => {
    const long = { status: 'skipped', tags: ['slow', 'long'] };
    const file = (...assertionResults: object[]) => ({ testResults: [{ name: 'src/b.test.ts', assertionResults }] });
    expect(sum(0, { ...all, 'unit-ci': file({ status: 'passed' }, long) })).toEqual([
      0,
      '3 skipped',
      '6 passed, 0 failed',
    ]);
    expect(sum(0, { ...all, 'unit-ci': file(long) })).toEqual([1, '3 skipped', '5 passed, 1 failed']);
  });

  it('fails for a stage without tests, and for a missing report', () => {
    expect(sum(1, all)).toEqual([1, '3 skipped', '6 passed, 1 failed']);
    expect(sum(0, short)).toEqual([1, '2 skipped', '3 passed, 1 failed']);
  });
});
