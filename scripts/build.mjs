// `npm run build`. Vite builds the page while the library and then the manual, which needs it, are built beside it.
// `--no-types` goes to build-library.mjs. `--no-manual` leaves out the manual, and `--manual` adds it to an earlier build.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, rmSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { runnerImport } from 'vite';

/** Vite empties dist/. */
const MANUAL = 'node_modules/.cache/manual';
const flags = process.argv.slice(2);
const isOnlyManual = flags.includes('--manual');
const hasManual = !flags.includes('--no-manual');

/** Loading a module with Vite sets NODE_ENV to `development`, which the builds must not inherit. */
const env = { ...process.env };
const load = async (name) => (await runnerImport(`./scripts/site/${name}.ts`, { configFile: false })).module;

async function run(script, ...args) {
  const [status] = await once(spawn(process.execPath, [script, ...args], { stdio: 'inherit', env }), 'close');
  if (status !== 0) throw new Error(`${script} has failed.`);
}

async function buildLibraryAndManual() {
  if (!isOnlyManual) await run('scripts/build-library.mjs', ...flags);
  if (!hasManual) return;
  const [{ writeManual }, figures] = await Promise.all([load('manual'), import('kube-orrery/markdown-it')]);
  await writeManual(MANUAL, figures.default);
}

process.chdir(fileURLToPath(new URL('..', import.meta.url)));
try {
  const { siteAddress, announcePages } = await load('previews');
  const address = siteAddress();
  if (isOnlyManual && !['dist/index.html', 'lib/markdown-it.js'].every((path) => existsSync(path)))
    throw new Error('The manual needs the page and the library: run `npm run build` first.');
  const ends = await Promise.allSettled([
    isOnlyManual || run('node_modules/vite/bin/vite.js', 'build'),
    buildLibraryAndManual(),
  ]);
  for (const { status, reason } of ends) if (status === 'rejected') throw reason;
  rmSync('dist/manual', { recursive: true, force: true });
  if (hasManual) cpSync(MANUAL, 'dist/manual', { recursive: true });
  announcePages('dist', address);
} catch (error) {
  // Eleventy wraps the mistake of a figure.
  console.error((error.originalError ?? error).message);
  process.exitCode = 1;
}
