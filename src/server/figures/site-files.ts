/** Reads the files that a figure names, and none outside the site's folder. */
import { existsSync, realpathSync, statSync } from 'node:fs';
import { isAbsolute, join, relative, resolve, sep } from 'node:path';
import { filesOf } from '../../figures/files.ts';
import { type ReadFigure, readFigure } from '../../figures/read.ts';
import { type FigureMistake, MAX_FIGURE_FILE_BYTES } from '../../model/figures/figure.ts';
import type { Files } from '../../model/steps/steps.ts';
import { type Finding, textAt } from '../commands/files.ts';

export interface SearchFolders {
  /** Where a relative path begins. With several, the first that has the file counts. */
  readonly folders: readonly string[];
  /** The site's folder. A path that begins with a slash begins here. */
  readonly root: string;
}

export function isInside(root: string, path: string): boolean {
  const way = relative(root, path);
  return !isAbsolute(way) && way.split(sep)[0] !== '..';
}

/** The file's text and its real path, or why it may not or cannot be read. */
export function siteFile(
  path: string,
  { folders, root }: SearchFolders,
): { readonly text: string; readonly at: string } | Finding {
  if (/^[a-z][a-z\d+.-]*:\/\//i.test(path))
    return { what: `"${path}" is an address. Save the file beside the page, and name it by its path.` };
  const outside = { what: `"${path}" is outside the site's folder, ${root}. Move the file into it.` };
  const candidates = path.startsWith('/') ? [join(root, path)] : folders.map((folder) => resolve(folder, path));
  const found = candidates.find((one) => isInside(root, one) && existsSync(one));
  if (found === undefined)
    return isInside(root, candidates[0] ?? '')
      ? { what: `There is no file "${path}". It was looked for at ${candidates[0]}.` }
      : outside;
  // A symbolic link may lead out of the folder.
  const at = realpathSync(found);
  if (!isInside(realpathSync(root), at)) return outside;
  if (!statSync(at).isFile()) return { what: `"${path}" is not a file.` };
  const text = textAt(at, MAX_FIGURE_FILE_BYTES);
  return typeof text === 'string' ? { text, at } : { what: `"${path}": ${text.what}` };
}

/** A figure with the texts of its files by their paths, and where they are on the disk. */
export function readFigureAt(
  text: string,
  place: SearchFolders,
): ReadFigure & { readonly files: Files; readonly paths: readonly string[] } {
  const mistakes: FigureMistake[] = [];
  const found = filesOf(text).flatMap(({ path, line }) => {
    const file = siteFile(path, place);
    if ('what' in file) mistakes.push({ line, what: file.what });
    return 'what' in file ? [] : { path, ...file };
  });
  const files = Object.fromEntries(found.map((file) => [file.path, file.text]));
  return { ...(mistakes.length > 0 ? { mistakes } : readFigure(text, files)), files, paths: found.map(({ at }) => at) };
}
