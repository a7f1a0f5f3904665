// `npm run test:changed [-- COMMIT] [--list]` runs the short form of the tests that cover what has changed since a
// commit, which is HEAD by default. The nearest tests come first, and it stops at the first stage that fails.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { testsCovering } from './covering.ts';

/** No browser test imports the page, so a change to what the build takes in gets the main journeys. */
const IS_BUILT = /^(src\/(?!.*\.test\.tsx?$)|scripts\/build\/|public\/|bin\/|vite\.config\.ts$|.*\.html$)/;

try {
  const { values, positionals } = parseArgs({ options: { list: { type: 'boolean' } }, allowPositionals: true });
  process.exitCode = testChanges(positionals[0] ?? 'HEAD', values.list === true) ? 0 : 1;
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 2;
}

function testChanges(commit: string, onlyLists: boolean): boolean {
  const untracked = filesFrom('ls-files', '--others', '--exclude-standard');
  const changed = [...filesFrom('diff', '--name-only', '--no-renames', commit), ...untracked];
  const code = [...filesFrom('ls-files'), ...untracked].filter(
    (file) => /\.(tsx?|mjs)$/.test(file) && !file.startsWith('e2e/recipes/') && existsSync(file),
  );
  const { near, far } = testsCovering(changed, new Map(code.map((file) => [file, readFileSync(file, 'utf8')])));
  const tests = [...near, ...far];
  const hasJourneys = changed.some((file) => IS_BUILT.test(file));
  console.log(`Files changed since ${commit}: ${changed.length}. Test files that cover them: ${tests.length}.`);
  if (onlyLists) {
    console.log(tests.join('\n'));
    return true;
  }

  const specs = tests.filter((file) => file.startsWith('e2e/'));
  // The tests of the command and the plugins run what the build has made.
  const ofServer = tests.filter((file) => file.startsWith('src/server/'));
  const needsNoBuild = (file: string): boolean => !specs.includes(file) && !ofServer.includes(file);
  const needsBuild = hasJourneys || specs.length + ofServer.length > 0;
  return (
    runOn('test:unit', near.filter(needsNoBuild)) &&
    runOn('test:unit', far.filter(needsNoBuild)) &&
    (!needsBuild || run('build', [specs.length > 0 ? '--sample-gallery' : '--no-manual'])) &&
    runOn('test:unit', ofServer) &&
    runOn('test:e2e', specs) &&
    (!hasJourneys || run('test:e2e', [], 'short'))
  );
}

function filesFrom(command: string, ...args: string[]): string[] {
  const printed = execFileSync('git', [command, '-z', ...args, '--'], { encoding: 'utf8', stdio: 'pipe' });
  return printed.split('\0').filter((file) => file !== '');
}

function runOn(script: string, files: readonly string[]): boolean {
  return files.length === 0 || run(script, files);
}

function run(script: string, args: readonly string[], suite = 'changed'): boolean {
  const { status } = spawnSync('npm', ['run', '--silent', script, '--', ...args], {
    stdio: 'inherit',
    // Bundling this script has set NODE_ENV, and libraries skip their checks in production.
    env: { ...process.env, NODE_ENV: undefined, SUITE: suite },
    shell: process.platform === 'win32',
  });
  return status === 0;
}
