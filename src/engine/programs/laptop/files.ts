import type { File, Laptop } from './state.ts';

type Files = Laptop['files'];

/** Where the table has a path of the laptop, or of a node: each node has a root of its own. */
export const pathOn = (host: string | undefined, path: string): string =>
  host === undefined ? path : `${host}:${path === '/' ? '' : path}`;

/** Writes files, and the directories that they need. */
export function install(files: Files, host: string | undefined, texts: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(texts)) {
    makeDirectory(files, folderOf(pathOn(host, path)));
    files.set(pathOn(host, path), { text });
  }
}

/** A node's kubelet does not read its configuration again, so nobody is led to think that they have changed it. */
export const READ_ONLY = /^[^/]+:\/(etc\/kubernetes|var\/lib\/kubelet)(\/|$)/;
const isRoot = (path: string): boolean => path === '/' || !path.includes('/');

/** Content of a file; undefined if there is none. */
export const readFile = (files: Files, path: string): string | undefined => files.get(path)?.text;

/** False if its directory does not exist. */
export function writeFile(files: Files, path: string, text: string, append: boolean): boolean {
  if (!isDirectory(files, folderOf(path)) || isDirectory(files, path) || READ_ONLY.test(path)) return false;
  files.set(path, { text: append ? (readFile(files, path) ?? '') + text : text });
  return true;
}

/** Removes a file or a directory with all in it; false if there was none. */
export function removePath(files: Files, path: string): boolean {
  if (READ_ONLY.test(path)) return false;
  let found = files.delete(path) !== undefined;
  for (const inner of [...files.keysBy('directory', path)]) found = removePath(files, inner) || found;
  return found;
}

/** Names in a directory; undefined if it is none. */
export function listDirectory(files: Files, path: string): readonly string[] | undefined {
  if (!isDirectory(files, path)) return undefined;
  return [...files.keysBy('directory', path)].map((inner) => inner.slice(inner.lastIndexOf('/') + 1)).sort();
}

/** With those above it. */
export function makeDirectory(files: Files, path: string): void {
  if (isRoot(path) || files.has(path)) return;
  makeDirectory(files, folderOf(path));
  files.set(path, DIRECTORY);
}

const DIRECTORY: File = {};

export function isDirectory(files: Files, path: string): boolean {
  const file = files.get(path);
  return isRoot(path) || (file !== undefined && file.text === undefined);
}

const folderOf = (path: string): string => path.slice(0, path.lastIndexOf('/')) || '/';
