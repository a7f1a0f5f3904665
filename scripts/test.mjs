// `npm test`, and with the argument `long` `npm run test:long`: their checks, in the order of what fails fastest.
// A failed stage does not hide what the later ones would say, except that what needs a build is not run without one.
// `long --built` adds the manual to the build that `npm test` has just made, and tests that.
import { spawn } from 'node:child_process';
import { once } from 'node:events';

const suite = process.argv[2] === 'long' ? 'long' : 'short';

const SHORT = [
  { name: 'check:types', beside: 'check:style' },
  { name: 'test:unit', beside: 'build' },
  { name: 'size', needs: 'build' },
  { name: 'test:e2e', needs: 'build' },
];
const BUILD = process.argv.includes('--built') ? 'manual' : 'build';
const LONG = [
  { name: BUILD },
  { name: 'size', needs: BUILD },
  { name: 'test:unit' },
  { name: 'test:e2e', needs: BUILD },
];
/** Recording the figures of the manual and its gallery takes longer than the rest of the build. */
const flagsOf = (name) => (suite === 'short' && ['build', 'size'].includes(name) ? ['--', '--no-manual'] : []);

const failed = [];

/** A stage that runs beside `another` keeps its output until that has ended. */
async function run(name, another) {
  const started = performance.now();
  const child = spawn('npm', ['run', '--silent', name, ...flagsOf(name)], {
    stdio: another ? 'pipe' : 'inherit',
    env: { ...process.env, SUITE: suite },
    shell: process.platform === 'win32',
  });
  const kept = [];
  for (const stream of [child.stdout, child.stderr]) stream?.on('data', (chunk) => kept.push(chunk));
  const [status] = await once(child, 'close');
  const seconds = ((performance.now() - started) / 1000).toFixed(1);
  await another;
  console.log(`${Buffer.concat(kept)}\n[${name}] ${status === 0 ? 'passed' : 'FAILED'} in ${seconds} s\n`);
  if (status !== 0) failed.push(name);
}

for (const { name, needs, beside } of suite === 'long' ? LONG : SHORT) {
  if (failed.includes(needs)) continue;
  const stage = run(name);
  await (beside ? run(beside, stage) : stage);
}
if (failed.length > 0) {
  console.error(`Failed: ${failed.join(', ')}`);
  process.exitCode = 1;
}
