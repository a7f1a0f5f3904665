import type { Resource } from './resources.ts';

/** `/registry/pods/default/` for `/registry/pods/default/web-1`. */
export const folderOf = (key: string): string => foldersOf(key).at(-1) ?? key.slice(0, key.lastIndexOf('/') + 1);
/** `/registry/pods/` for `/registry/pods/default/web-1`. */
export const folderAbove = (key: string): string => foldersOf(key).at(-2) ?? '';

/** Only caches. Several indexes and lists of watches are asked for each write, and with the very same strings they are quick. */
const known = new Map<string, readonly string[]>();
const MAX_KNOWN = 4096;
let last: { readonly key: string; readonly folders: readonly string[] } = { key: '', folders: [] };

/** `/registry/`, `/registry/pods/` and `/registry/pods/default/` for `/registry/pods/default/web-1`. */
export function foldersOf(key: string): readonly string[] {
  if (key === last.key) return last.folders;
  const folder = key.slice(0, key.lastIndexOf('/') + 1);
  let folders = known.get(folder);
  if (folders === undefined) {
    const found: string[] = [];
    for (let end = folder.indexOf('/', 1); end > 0; end = folder.indexOf('/', end + 1))
      found.push(folder.slice(0, end + 1));
    if (known.size >= MAX_KNOWN) known.clear();
    known.set(folder, found);
    folders = found;
  }
  last = { key, folders };
  return folders;
}

/** `/registry/pods/default/web-1`: the etcd key of an object. */
export function storageKey(
  { storage, namespaced }: Pick<Resource, 'storage' | 'namespaced'>,
  namespace: string | null | undefined,
  name: string,
): string {
  return namespaced ? `${storage}${namespace}/${name}` : storage + name;
}
