/** Reads the folders and files that a command is to import. */

import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, isAbsolute, join, relative, resolve, sep } from 'node:path';
import { PictureError } from '../../headless/picture-error.ts';
import { ANSWERS_FILES, answersOfFlags } from '../../model/import/answers.ts';
import type { Omission, Repository } from '../../model/import/protocol.ts';
import { fromUtf8 } from '../../model/text/utf8.ts';
import { beginsAsList, HEAD_BYTES } from '../../own-app/shared/dump-files.ts';
import { codeToRead, MOST_CODE_BYTES } from '../../own-app/shared/repository-code.ts';
import {
  ARCHIVE_NAME,
  isLitter,
  KUSTOMIZATION_NAME,
  MOST_FILE_BYTES,
  MOST_REPOSITORY_BYTES,
  pathsToRead,
} from '../../own-app/shared/repository-files.ts';
import { bytesAt, EMPTY, headAt, reportOf, textIn } from './files.ts';
import type { WantedImport } from './reading/import.ts';

export interface ImportArguments {
  /** Folders, files, packed charts, or `-` for the standard input. */
  readonly files: readonly string[];
  readonly source?: readonly string[];
  readonly component?: readonly string[];
  readonly values?: readonly string[];
  readonly set?: readonly string[];
  readonly release?: string;
  readonly var?: readonly string[];
  readonly namespace?: string;
  readonly seed?: number;
  readonly assume?: 'all' | 'none';
  readonly entrance?: readonly string[];
  /** Each as `FROM=TO`, with commas between several of either. */
  readonly call?: readonly string[];
  readonly 'hide-call'?: readonly string[];
  /** Each as `WORKLOAD=ROLE`, with commas between several workloads. */
  readonly role?: readonly string[];
  /** The file that has further answers. */
  readonly answers?: string;
}

/** These files stand for their folder. */
const isIndex = (path: string): boolean => KUSTOMIZATION_NAME.test(basename(path)) || basename(path) === 'Chart.yaml';

export const isFolder = (path: string): boolean => existsSync(path) && (statSync(path).isDirectory() || isIndex(path));

/** Throws a `PictureError` for a file that was named and cannot be read. */
export function importOf(given: ImportArguments): WantedImport {
  const folders = given.files.filter(isFolder).map((path) => resolve(isIndex(path) ? dirname(path) : path));
  const { root, files, code, unread } = readFolders(folders);
  const names = new Map<string, string>();
  const add = (path: string): string => {
    const bytes = bytesAt(path, mostBytesAt(path));
    if ('what' in bytes) throw new PictureError(reportOf(path, bytes));
    const text = ARCHIVE_NAME.test(path) ? undefined : textIn(bytes);
    if (typeof text === 'object') throw new PictureError(reportOf(path, text));
    // Among others, an empty file is only left out.
    if (text?.trim() === '' && given.files.every((one) => one === path)) throw new PictureError(reportOf(path, EMPTY));
    let name = path === '-' ? 'STDIN' : basename(path);
    if (folders.length > 0 && isInside(root, resolve(path))) name = pathFrom(root, resolve(path));
    else for (let n = 2; Object.hasOwn(files, name); n++) name = `${n}-${basename(path)}`;
    files[name] = fromUtf8(bytes);
    names.set(name, path);
    return name;
  };
  // In `k8s/*.yaml`, the kustomization decides about the files beside it.
  const indexed = given.files.filter(isIndex).map((path) => dirname(path));
  const named = given.files
    .filter((path) => !isFolder(path) && !indexed.includes(dirname(path)) && !ANSWERS_FILES.includes(basename(path)))
    .map(add);
  const within = folders.map((folder) => pathFrom(root, folder));
  // A path may be given as the notes name it, or as the shell completes it.
  const own = (path: string): string => {
    const plain = path.replace(/^\.\/(?=.)|(?<=.)\/$/g, '');
    return existsSync(join(root, plain)) || !existsSync(path) ? plain : pathFrom(root, resolve(path));
  };
  const variables = (given.var ?? []).map((pair) => {
    if (!pair.includes('=')) throw new PictureError(`--var has to be NAME=VALUE, not ${pair}.`);
    return pair.split(/=(.*)/s, 2);
  });
  // In a folder, the import looks for the file itself.
  const beside = given.files
    .filter((path) => folders.length === 0 && path !== '-')
    .flatMap((path) => ANSWERS_FILES.map((name) => join(dirname(path), name)));
  const answersFile = given.answers ?? beside.find((path) => existsSync(path));
  return {
    seed: given.seed,
    choice: {
      sources: given.source?.map(own),
      components: given.component?.map(own),
      values: given.values?.map((path) => add(existsSync(path) ? path : join(root, path))),
      set: given.set,
      release: given.release,
      variables: Object.fromEntries(variables),
      namespace: given.namespace,
      redeploys: Object.entries(given).some(([flag, value]) => SHAPING_FLAGS.includes(flag) && value !== undefined),
      answers: answersOfFlags(given),
      answersFile: answersFile === undefined ? undefined : add(answersFile),
      declined: given.assume === 'none' ? 'all' : [],
    },
    renamed: new Map([...names].filter(([name, path]) => basename(name) !== basename(path) && path !== '-')),
    repository: { name: folders.length > 0 ? basename(root) : '', files, code, named, within, unread },
    shown: (path) =>
      names.get(path) ?? (isInside('.', root) ? relative('.', join(root, path)) || '.' : join(root, path)),
  };
}

/** A file's beginning tells whether it is a list from kubectl. One that cannot be opened is reported when it is read. */
export const isList = (path: string): boolean => beginsAsList(headAt(path, HEAD_BYTES));

const mostBytesAt = (path: string): number => (isList(path) ? MOST_REPOSITORY_BYTES : MOST_FILE_BYTES);

/** These ask for another cluster than the one in a dump. */
const SHAPING_FLAGS = ['workers', 'cpu', 'memory', 'zones', 'cloud', 'profile'];

/** An import can do without any source file. */
function codeAt(path: string): string {
  const bytes = bytesAt(path, MOST_CODE_BYTES);
  return 'what' in bytes ? '' : new TextDecoder().decode(bytes);
}

const pathFrom = (root: string, path: string): string => relative(root, path).replaceAll(sep, '/') || '.';

const isInside = (folder: string, path: string): boolean =>
  !/^\.\.(\/|$)/.test(pathFrom(folder, path)) && !isAbsolute(relative(folder, path));

/** With the bases and dependencies outside them that they name. `root` is the folder that has them all. */
function readFolders(
  given: readonly string[],
): Pick<Repository, 'code' | 'unread'> & { root: string; files: Record<string, string> } {
  const places = new Set(given);
  const listed = new Set<string>();
  const texts = new Map<string, string>();
  const problems = new Map<string, Omit<Omission, 'path'>>();
  const seen = new Set<string>();
  const list = (path: string, isLink = true): void => {
    try {
      if (!statSync(path).isDirectory()) return void (statSync(path).isFile() && listed.add(path));
      const real = realpathSync(path);
      if (isLink && seen.has(real)) return;
      seen.add(real);
      for (const entry of readdirSync(path, { withFileTypes: true }))
        if (isLitter(entry.name)) continue;
        else if (entry.isFile()) listed.add(join(path, entry.name));
        else list(join(path, entry.name), entry.isSymbolicLink());
    } catch (error) {
      problems.set(path, { why: 'unreadable', detail: (error as NodeJS.ErrnoException).code });
    }
  };
  for (const folder of given) list(folder);
  let [root = resolve(), room] = [given[0], MOST_REPOSITORY_BYTES];
  for (;;) {
    while ([...places].some((place) => !isInside(root, place)) && root !== dirname(root)) root = dirname(root);
    const files = Object.fromEntries([...texts].map(([path, text]) => [pathFrom(root, path), text]));
    const open = [...listed].filter((path) => !problems.has(path)).map((path) => pathFrom(root, path));
    const wanted = pathsToRead(open, files).map((path) => join(root, path));
    if (wanted.length === 0) {
      const unread = [...problems].map(([path, why]) => ({ ...why, path: pathFrom(root, path) }));
      const code = Object.fromEntries(codeToRead(open).map((path) => [path, codeAt(join(root, path))]));
      return { root, files, code, unread };
    }
    for (const path of wanted) {
      const isTooLarge = statSync(path).size > Math.min(mostBytesAt(path), room);
      const bytes = isTooLarge ? undefined : bytesAt(path, room);
      if (bytes === undefined || 'what' in bytes) {
        problems.set(path, bytes ? { why: 'unreadable', detail: bytes.what } : { why: 'too-large' });
        continue;
      }
      room -= bytes.length;
      texts.set(path, fromUtf8(bytes));
      const above = isIndex(path)
        ? texts
            .get(path)
            ?.replace(/#.*/g, '')
            .match(/(?<![\w./])(file:\/\/)?\.\.[\w./-]*/g)
        : [];
      // A dependency that names a registry may be published from the folder beside the chart.
      const beside =
        (basename(path) === 'Chart.yaml' && texts.get(path)?.match(/(?<=[-\s] name: *["']?)\w[\w.-]*/g)) || [];
      const charts = beside
        .map((name) => `../${name}`)
        .filter((one) => existsSync(resolve(dirname(path), one, 'Chart.yaml')));
      for (const place of [...(above ?? []), ...charts].map((one) =>
        resolve(dirname(path), one.replace('file://', '')),
      ))
        if (existsSync(place) && ![...places].some((known) => isInside(known, place))) {
          places.add(place);
          list(place);
        }
    }
  }
}
