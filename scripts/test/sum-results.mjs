// Adds up what the suites of `.ci/run` reported, names the skipped tests, and ends with the line `N passed, N failed`.
// Its argument is the exit code of those suites. One that no failed test explains (types, formatting, the build, a
// download over its budget) counts as a failure, and so does a missing report of a run that claims to have passed,
// or a file that leaves all of its tests to the long suite.
import { existsSync, readFileSync } from 'node:fs';
import { basename, join } from 'node:path';

const [exitCode = '0', folder = 'node_modules/.cache/results'] = process.argv.slice(2);
const COUNTERS = { unit: countUnitTests, e2e: countBrowserTests };

const total = { passed: 0, failed: 0, skipped: 0 };
let isComplete = true;
for (const suite of ['short', 'ci']) {
  for (const [runner, count] of Object.entries(COUNTERS)) {
    const file = join(folder, `${runner}-${suite}.json`);
    if (!existsSync(file)) {
      console.log(`${runner}, ${suite}: not run`);
      isComplete = false;
      continue;
    }
    const { passed, failed, skippedIn } = count(JSON.parse(readFileSync(file, 'utf8')));
    console.log(`${runner}, ${suite}: ${passed} passed, ${failed} failed, ${skippedIn.length} skipped`);
    for (const name of new Set(skippedIn))
      console.log(`  ${skippedIn.filter((one) => one === name).length} skipped in ${name}`);
    total.passed += passed;
    total.failed += failed;
    total.skipped += skippedIn.length;
  }
}
if (total.failed === 0 && (exitCode !== '0' || !isComplete || total.passed === 0)) total.failed = 1;
console.log(`${total.skipped} skipped`);
console.log(`${total.passed} passed, ${total.failed} failed`);
process.exitCode = total.failed > 0 ? 1 : 0;

function countUnitTests({ testResults }) {
  const tests = testResults.flatMap(({ name, assertionResults }) =>
    assertionResults.filter((test) => !isLong(test)).map(({ status }) => ({ file: basename(name), status })),
  );
  const leftOut = testResults.filter(({ assertionResults: all }) => all.length > 0 && all.every(isLong));
  for (const { name } of leftOut) console.log(`CI runs none of ${name}: take the tag "long" off one of its tests.`);
  // A file that cannot be loaded has no tests to fail.
  const broken = testResults.filter(
    ({ status, assertionResults }) => status === 'failed' && !assertionResults.some((test) => test.status === 'failed'),
  );
  return {
    passed: tests.filter(({ status }) => status === 'passed').length,
    failed: tests.filter(({ status }) => status === 'failed').length + broken.length + leftOut.length,
    skippedIn: tests.filter(({ status }) => status !== 'passed' && status !== 'failed').map(({ file }) => file),
  };
}

function isLong({ tags = [] }) {
  return tags.includes('long');
}

function countBrowserTests({ stats, errors, suites }) {
  const specsIn = ({ specs = [], suites = [] }) => [...specs, ...suites.flatMap(specsIn)];
  const skipped = specsIn({ suites }).filter(({ tests }) => tests.some(({ status }) => status === 'skipped'));
  return {
    passed: stats.expected,
    failed: stats.unexpected + stats.flaky + errors.length,
    skippedIn: skipped.map(({ file }) => file),
  };
}
