/** `kube-orrery copy`. */
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { basename, dirname, join, resolve, sep } from 'node:path';
import { RECORDINGS_FOLDER } from '../../model/figures/recordings.ts';
import { isInside } from '../figures/site-files.ts';
import { builtSite } from './built-site.ts';
import { LeanCopy } from './lean.ts';
import { filesIn, isCopyOfOrrery } from './site-folders.ts';

export interface CopyArguments {
  readonly files: readonly string[];
  readonly lean?: boolean;
  /** For `lean`: the folder of the site's pages and configuration. */
  readonly source?: string;
}

/** Pages, templates, scripts and configuration. */
const SITE_TEXT = /\.(html?|mdx?|markdown|rst|adoc|[cm]?[jt]sx?|vue|astro|svelte|njk|liquid|ya?ml|toml|json)$/i;

function engineIn(folder: string): string | undefined {
  const path = join(folder, 'figures/engine.js');
  return existsSync(path) ? readFileSync(path, 'utf8') : undefined;
}

function removeFiles(folder: string, pattern: RegExp): void {
  if (!existsSync(folder)) return;
  for (const name of readdirSync(folder)) if (pattern.test(name)) rmSync(join(folder, name));
}

/**
 * Puts Orrery's pages and scripts into a folder; with `leanFor`, only what the site in that folder uses. Returns why it
 * did not, if it did not.
 */
export function copySite(folder: string, leanFor?: string, from: string = builtSite()): string | undefined {
  if (!existsSync(join(from, 'kube-orrery.js'))) return 'This has not been built yet: run `npm run build` first.';
  if (isInside(from, resolve(folder))) return `${folder} is Orrery's own folder. Name one in your site.`;
  try {
    const isEarlierCopy = isCopyOfOrrery(folder);
    if (!isEarlierCopy && existsSync(folder) && readdirSync(folder).length > 0)
      return `${folder} has other files, which would be overwritten. Name a new folder, such as ${join(folder, 'orrery')}.`;
    const lean = leanFor === undefined ? undefined : leanCopyFor(leanFor, folder);
    if (isEarlierCopy) removeOutdated(folder, from);
    const paths = readdirSync(from, { recursive: true, encoding: 'utf8' }).map((path) => path.replaceAll(sep, '/'));
    for (const path of paths.filter((one) => statSync(join(from, one)).isFile())) {
      const target = join(folder, path);
      if (lean?.has(path) ?? true) {
        mkdirSync(dirname(target), { recursive: true });
        if (lean) writeFileSync(target, lean.adapted(path, readFileSync(join(from, path))));
        else copyFileSync(join(from, path), target);
        // A figure of the site may have the same recording as one of the gallery.
      } else if (!path.includes(`/${RECORDINGS_FOLDER}/`)) rmSync(target, { force: true });
    }
    return undefined;
  } catch (error) {
    return `${folder} cannot be written: ${(error as Error).message}`;
  }
}

function leanCopyFor(site: string, folder: string): LeanCopy {
  const lean = new LeanCopy(basename(resolve(folder)));
  // The names that matter are ASCII, which this finds in UTF-16 too.
  for (const path of filesIn(site, SITE_TEXT)) lean.read(readFileSync(path, 'latin1').replaceAll('\0', ''));
  return lean;
}

function removeOutdated(folder: string, from: string): void {
  // The scripts of an earlier version have other names, and would pile up.
  removeFiles(join(folder, 'assets'), /(-[\w-]{7,8}|^s\.[\w-]{7})\.(js|css|woff2)$/);
  for (const own of ['assets/lessons', 'embed-lessons']) removeFiles(join(folder, own), /\.js$/);
  removeFiles(join(folder, 'figures'), /\.worker-[\w-]{8}\.js$/);
  // What another version has recorded may no longer be what the engine does.
  if (engineIn(folder) !== engineIn(from))
    rmSync(join(folder, 'figures', RECORDINGS_FOLDER), { recursive: true, force: true });
}

export function run({ files: [folder = ''], lean, source }: CopyArguments): number {
  const site = source ?? '.';
  const problem = mistakeIn(site, lean, source) ?? copySite(folder, lean ? site : undefined);
  if (problem !== undefined) {
    console.error(problem);
    return 1;
  }
  const labs = existsSync(join(folder, 'lab.js')) ? ', and labs load lab.js beside it' : '';
  console.log(`Orrery is in ${folder}. Pages with figures load ${join(folder, 'kube-orrery.js')}${labs}.`);
  if (lean) console.log('The copy has only what the site uses now, so copy it again before each build.');
  return 0;
}

function mistakeIn(site: string, lean: boolean | undefined, source: string | undefined): string | undefined {
  if (source !== undefined && !lean) return '--source says what a lean copy is for. Add --lean, or leave it out.';
  return statSync(site, { throwIfNoEntry: false })?.isDirectory() ? undefined : `There is no folder ${site}.`;
}
