// The sizes on disk that scripts/test/sizes.mjs checks: the unpacked package, and a site with one figure and a lean copy.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { LIVE_FIGURE } from './size-journeys.mjs';

const ROOT = fileURLToPath(new URL('../..', import.meta.url));
const read = (path) => readFileSync(join(ROOT, path), 'utf8');

/** What npm would pack. */
export function filesOfPackage() {
  const printed = execFileSync('npm', ['pack', '--dry-run', '--json', '--ignore-scripts'], {
    cwd: ROOT,
    encoding: 'utf8',
    maxBuffer: 2 ** 26,
    shell: process.platform === 'win32',
  });
  const files = JSON.parse(printed)[0].files.map(({ path, size }) => ({ path, bytes: size }));
  if (!files.some(({ path }) => path.startsWith('lib/types/')))
    throw new Error('This build has no types, so it is not the package: run `npm run build` first.');
  return [...files, ...restOfGallery(files)];
}

/** A build with the sample gallery is charged its average for each figure that it lacks. The long suite lacks none. */
function restOfGallery(files) {
  const page = read('dist/figures/index.html');
  const built = page.match(/<kube-orrery data-figure/g).length;
  const lacking = read('src/figures/gallery/gallery.md').match(/^## /gm).length - built;
  const bytes = files
    .filter(({ path }) => {
      const id = /^dist\/figures\/recordings\/(\w+)/.exec(path)?.[1];
      return id === undefined ? path === 'dist/figures/index.html' : page.includes(id);
    })
    .reduce((sum, file) => sum + file.bytes, 0);
  const path = `an estimate for ${lacking} figures of the gallery that this build lacks`;
  return lacking > 0 ? [{ path, bytes: Math.ceil((bytes / built) * lacking), isEstimate: true }] : [];
}

export function filesOfLeanSite() {
  const site = mkdtempSync(join(tmpdir(), 'orrery-lean-'));
  try {
    writeFileSync(
      join(site, 'index.html'),
      `<!doctype html><title>Docs</title><pre class="orrery">${LIVE_FIGURE}</pre>`,
    );
    execFileSync(process.execPath, ['bin/kube-orrery.mjs', 'figures', site, '--lean'], { cwd: ROOT });
    return readdirSync(site, { recursive: true })
      .filter((path) => statSync(join(site, path)).isFile())
      .map((path) => ({ path, bytes: statSync(join(site, path)).size }));
  } finally {
    rmSync(site, { recursive: true });
  }
}
