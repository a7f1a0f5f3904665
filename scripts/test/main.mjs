// The stages of a suite (scripts/test/suites.ts), in the order of what fails fastest. It stops at the first that fails.
// Without an argument this is `npm test`. With `ci` it continues from the build that `npm test` has made, and so does
// `long` with `--built`.
import { spawn } from 'node:child_process';
import { once } from 'node:events';

const suite = process.argv[2] ?? 'short';

/** The npm scripts of one stage run side by side. */
const STAGES = {
  short: [['check:types', 'check:style'], ['test:unit', 'build -- --no-manual'], ['test:e2e']],
  ci: [
    ['test:unit', 'manual -- --sample-gallery'],
    ['test:e2e', 'size'],
  ],
  long: [[process.argv.includes('--built') ? 'manual' : 'build'], ['test:unit'], ['test:e2e', 'size']],
};

if (!Object.hasOwn(STAGES, suite)) {
  console.error(`There is no suite "${suite}": use "short", "ci" or "long".`);
  process.exit(2);
}

for (const [first, ...others] of STAGES[suite]) {
  const shown = run(first);
  const results = await Promise.all([shown, ...others.map((script) => run(script, shown))]);
  const failed = results.filter(({ hasPassed }) => !hasPassed).map(({ script }) => script);
  if (failed.length > 0) {
    console.error(`Failed: ${failed.join(', ')}. The later stages were not run.`);
    process.exitCode = 1;
    break;
  }
}

/** A script that runs beside `another` keeps its output until that has ended. */
async function run(script, another) {
  const started = performance.now();
  const child = spawn('npm', ['run', '--silent', ...script.split(' ')], {
    stdio: another ? 'pipe' : 'inherit',
    env: { ...process.env, SUITE: suite },
    shell: process.platform === 'win32',
  });
  const kept = [];
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (chunk) => kept.push(chunk));
  const [status] = await once(child, 'close');
  const seconds = ((performance.now() - started) / 1000).toFixed(1);
  await another;
  console.log(`${Buffer.concat(kept)}\n[${script}] ${status === 0 ? 'passed' : 'FAILED'} in ${seconds} s\n`);
  return { script, hasPassed: status === 0 };
}
