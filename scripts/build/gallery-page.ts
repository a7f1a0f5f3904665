import { readdirSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join, resolve } from 'node:path';
import { versionOf } from '../../src/server/figures/cache.ts';
import { codeOf, inThreads } from './bundled.ts';
import { CONTENT_SECURITY_POLICY } from './policy.ts';

const SOURCES = resolve(import.meta.dirname, '../../src');
const read = (path: string): string => readFileSync(join(SOURCES, path), 'utf8');

/** The files of the gallery, by their names. */
export const galleryFiles = (): Record<string, string> =>
  Object.fromEntries(
    readdirSync(join(SOURCES, 'figures/gallery')).map((name) => [name, read(`figures/gallery/${name}`)]),
  );

type Gallery = typeof import('../../src/server/figures/gallery.ts');

/** Each thread holds an engine of its own. */
const THREADS = Math.min(availableParallelism(), 4);

/** The figures that CI records. e2e/figures.spec.ts and scripts/test/size-journeys.mjs play the last two. */
const SAMPLE = ['the-components', 'statefulset', 'rolling-updates'];

/** The files of the gallery's page, by their paths in the site. The engine records each figure that `folder` lacks. */
export async function galleryPage(folder: string, isSample: boolean): Promise<Record<string, string>> {
  const code = await codeOf(join(SOURCES, 'server/figures/gallery.ts'));
  const call = inThreads<Gallery>(code);
  const files = galleryFiles();
  const cache = { folder, version: versionOf([code]) };
  const taken = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  const shares = await Promise.all(
    Array.from({ length: isSample ? 1 : THREADS }, () =>
      call('drawShare', files, taken, cache, isSample ? SAMPLE : undefined),
    ),
  );
  const { html, css, scripts } = await call('galleryPage', files, shares.flat(), CONTENT_SECURITY_POLICY);
  const styles =
    ['scene/kit/tokens.css', 'ui/kit/styles/site-menu.css', 'ui/pages/gallery/gallery.css'].map(read).join('') + css;
  return { ...scripts, 'figures/gallery.css': styles.replace(/\/\*.*?\*\/|^ +/gms, ''), 'figures/index.html': html };
}
