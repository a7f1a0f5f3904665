import type { Resource } from './resources.ts';

/** `/registry/pods/default/` for `/registry/pods/default/web-1`. */
export const folderOf = (key: string): string => placeOf(key).folder;
/** `/registry/pods/` for `/registry/pods/default/web-1`. */
export const folderAbove = (key: string): string => placeOf(key).above;
/** `/registry/`, `/registry/pods/` and `/registry/pods/default/` for `/registry/pods/default/web-1`. */
export const foldersOf = (key: string): readonly string[] => placeOf(key).folders;

interface KeyFolders {
  readonly folder: string;
  readonly above: string;
  readonly folders: readonly string[];
}

/** Only caches. Several indexes and lists of watches are asked for each write, and with the very same strings they are quick. */
const known = new Map<string, KeyFolders>();
const MAX_KNOWN = 4096;
let lastKey = '';
let last: KeyFolders = { folder: '', above: '', folders: [] };

function placeOf(key: string): KeyFolders {
  if (key === lastKey) return last;
  const folder = key.slice(0, key.lastIndexOf('/') + 1);
  if (folder !== last.folder) last = known.get(folder) ?? newPlace(folder);
  lastKey = key;
  return last;
}

function newPlace(folder: string): KeyFolders {
  const folders: string[] = [];
  for (let end = folder.indexOf('/', 1); end > 0; end = folder.indexOf('/', end + 1))
    folders.push(folder.slice(0, end + 1));
  const place = { folder: folders.at(-1) ?? folder, above: folders.at(-2) ?? '', folders };
  if (known.size >= MAX_KNOWN) known.clear();
  known.set(folder, place);
  return place;
}

/** `/registry/pods/default/web-1`: the etcd key of an object. */
export function storageKey(
  { storage, namespaced }: Pick<Resource, 'storage' | 'namespaced'>,
  namespace: string | null | undefined,
  name: string,
): string {
  return namespaced ? `${storage}${namespace}/${name}` : storage + name;
}
