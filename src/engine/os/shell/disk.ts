import { defineTable, type Table } from '../../kernel/table.ts';

/** A file that a process has written; a directory has no text. What is left out is as usual in that place. */
export interface FileRow {
  readonly text?: string;
  readonly bytes?: number;
  readonly mode?: number;
  readonly uid?: number;
  readonly gid?: number;
  /** When it was written. */
  readonly at?: number;
  /** It is a symbolic link to this path. */
  readonly link?: string;
  /** It hides what the image or the operating system has there. */
  readonly isRemoved?: true;
}

/** All that was written on one computer, by path. */
export type Disk = Table<FileRow>;

/** The row that holds the sum of all sizes. */
const USED = 'used';

/** The row that says that a symbolic link was written. Without it no path has to be resolved. */
export const HAS_LINKS = 'links';

export const defineDisk = (name: string) =>
  defineTable<FileRow>(name, {
    directory: (_row, path) => (path === USED ? undefined : path.slice(0, path.lastIndexOf('/'))),
  });

export const usedBytes = (disk: Disk): number => disk.get(USED)?.bytes ?? 0;

function count(disk: Disk, more: number): void {
  if (more !== 0) disk.set(USED, { bytes: Math.max(0, usedBytes(disk) + more) });
}

/** Stores a file or a directory, with the directories above it. */
export function putFile(disk: Disk, path: string, row: FileRow): void {
  count(disk, (row.bytes ?? 0) - (disk.get(path)?.bytes ?? 0));
  disk.set(path, row);
  if (row.link) disk.set(HAS_LINKS, {});
  const directory = path.slice(0, Math.max(0, path.lastIndexOf('/')));
  if (directory !== '' && !disk.has(directory)) putFile(disk, directory, {});
}

/** Removes all that was written below a path. */
export function removeTree(disk: Disk, path: string): void {
  count(disk, -(disk.delete(path)?.bytes ?? 0));
  for (const key of [...disk.keysBy('directory', path)]) removeTree(disk, key);
}

/** The size of all that was written below a path. */
export function bytesBelow(disk: Disk, path: string): number {
  let sum = disk.get(path)?.bytes ?? 0;
  for (const key of disk.keysBy('directory', path)) sum += bytesBelow(disk, key);
  return sum;
}

/** The text of a file, or the names in a directory. */
export type Content = string | readonly string[];

/** Files that are there before anything is written. */
export type Tree = ReadonlyMap<string, Content>;

/** A path with a slash at its end is a directory. */
export function treeOf(files: Readonly<Record<string, string>>): Tree {
  const tree = new Map<string, Content>([['/', []]]);
  for (const [path, text] of Object.entries(files)) {
    const names = path.split('/');
    for (let depth = 1; depth < names.length; depth++) {
      const directory = names.slice(0, depth).join('/') || '/';
      const [before = [], name] = [tree.get(directory), names[depth] as string];
      if (typeof before !== 'string')
        tree.set(directory, name === '' || before.includes(name) ? before : [...before, name]);
    }
    if (!path.endsWith('/')) tree.set(path, text);
  }
  return tree;
}

/** Empty directories for `treeOf`, from their paths with blanks between them. */
export const directories = (paths: string): Record<string, string> =>
  Object.fromEntries((paths.match(/\S+/g) ?? []).map((path) => [`/${path}/`, '']));
