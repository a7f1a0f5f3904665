// `npm run build`. Vite builds the page while the gallery, the library and the manual are built beside it.
// `--no-types` goes to build-library.mjs. `--no-manual` leaves out the manual and its gallery of figures, and `--manual`
// adds them to an earlier build. With `--sample-gallery` the gallery has only three figures, which saves minutes.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import { runnerImport } from 'vite';
import { LESS_BACKGROUND_WORK, LESS_OPTIMISING } from '../run/v8-flags.mjs';

/** The manual and the recordings of its figures wait here, because Vite empties dist/. */
const STAGED = 'node_modules/.cache/site';
/** Keeps the films of figures between builds. */
const FILMS = 'node_modules/.cache/films';
const flags = process.argv.slice(2);
const isOnlyManual = flags.includes('--manual');
const hasManual = !flags.includes('--no-manual');

/** Loading a module with Vite sets NODE_ENV to `development`, which the builds must not inherit. */
const env = { ...process.env };
const load = async (name) => (await runnerImport(`./scripts/${name}.ts`, { configFile: false })).module;

async function run(script, ...args) {
  const child = spawn(process.execPath, [...LESS_BACKGROUND_WORK, script, ...args], { stdio: 'inherit', env });
  const [status] = await once(child, 'close');
  if (status !== 0) throw new Error(`${script} has failed.`);
}

async function buildLibraryAndManual() {
  if (!isOnlyManual) await run('scripts/build/build-library.mjs', ...flags);
  if (!hasManual) return;
  const [{ writeManual }, figures] = await Promise.all([load('manual/manual'), import('kube-orrery/markdown-it')]);
  rmSync(STAGED, { recursive: true, force: true });
  await writeManual(`${STAGED}/manual`, (md) => figures.default(md, { folder: STAGED, cache: `${FILMS}/manual` }));
}

for (const flag of LESS_OPTIMISING) setFlagsFromString(flag);
process.chdir(fileURLToPath(new URL('../..', import.meta.url)));
try {
  const { siteAddress, announcePages } = await load('manual/previews');
  const address = siteAddress();
  if (isOnlyManual && !['dist/index.html', 'lib/markdown-it.js'].every((path) => existsSync(path)))
    throw new Error('The manual needs the page and the library: run `npm run build` first.');
  const gallery = hasManual
    ? load('build/gallery-page').then(({ galleryPage }) =>
        galleryPage(`${FILMS}/gallery`, flags.includes('--sample-gallery')),
      )
    : {};
  const ends = await Promise.allSettled([
    gallery,
    isOnlyManual || run('node_modules/vite/bin/vite.js', 'build'),
    buildLibraryAndManual(),
  ]);
  for (const { status, reason } of ends) if (status === 'rejected') throw reason;
  for (const [path, text] of Object.entries(await gallery)) {
    mkdirSync(dirname(`dist/${path}`), { recursive: true });
    writeFileSync(`dist/${path}`, text);
  }
  rmSync('dist/manual', { recursive: true, force: true });
  if (hasManual) cpSync(STAGED, 'dist', { recursive: true });
  announcePages('dist', address);
} catch (error) {
  // Eleventy wraps the mistake of a figure.
  console.error((error.originalError ?? error).message);
  process.exitCode = 1;
}
