/** `kube-orrery copy`. */
import { cpSync, existsSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { RECORDINGS_FOLDER } from '../../model/figures/recordings.ts';
import { isInside } from '../figures/site-files.ts';
import { builtSite } from './built-site.ts';

function engineIn(folder: string): string | undefined {
  const path = join(folder, 'figures/engine.js');
  return existsSync(path) ? readFileSync(path, 'utf8') : undefined;
}

function removeFiles(folder: string, pattern: RegExp): void {
  if (!existsSync(folder)) return;
  for (const name of readdirSync(folder)) if (pattern.test(name)) rmSync(join(folder, name));
}

/** Puts Orrery's pages and scripts into a folder. Returns why it did not, if it did not. */
export function copySite(folder: string, from: string = builtSite()): string | undefined {
  if (!existsSync(join(from, 'kube-orrery.js'))) return 'This has not been built yet: run `npm run build` first.';
  if (isInside(from, resolve(folder))) return `${folder} is Orrery's own folder. Name one in your site.`;
  try {
    const isEarlierCopy = ['kube-orrery.js', 'embed.html'].every((file) => existsSync(join(folder, file)));
    if (!isEarlierCopy && existsSync(folder) && readdirSync(folder).length > 0)
      return `${folder} has other files, which would be overwritten. Name a new folder, such as ${join(folder, 'orrery')}.`;
    // The scripts of an earlier version have other names, and would pile up.
    if (isEarlierCopy) {
      removeFiles(join(folder, 'assets'), /(-[\w-]{7,8}|^s\.[\w-]{7})\.(js|css|woff2)$/);
      for (const own of ['assets/lessons', 'embed-lessons']) removeFiles(join(folder, own), /\.js$/);
      removeFiles(join(folder, 'figures'), /\.worker-[\w-]{8}\.js$/);
    }
    // What another version has recorded may no longer be what the engine does.
    if (isEarlierCopy && engineIn(folder) !== engineIn(from))
      rmSync(join(folder, 'figures', RECORDINGS_FOLDER), { recursive: true, force: true });
    cpSync(from, folder, { recursive: true });
    return undefined;
  } catch (error) {
    return `${folder} cannot be written: ${(error as Error).message}`;
  }
}

export function run({ files: [folder = ''] }: { readonly files: readonly string[] }): number {
  const problem = copySite(folder);
  if (problem === undefined)
    console.log(
      `Orrery is in ${folder}. Pages with figures load ${join(folder, 'kube-orrery.js')}, and labs load lab.js beside it.`,
    );
  else console.error(problem);
  return problem === undefined ? 0 : 1;
}
