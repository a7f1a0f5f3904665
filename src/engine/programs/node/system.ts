import { EPOCH_SECONDS } from '../../api/time.ts';
import { OWN_PREFIX } from '../../os/shell/assumptions.ts';
import { sizeOf } from '../../os/shell/bulk.ts';
import { above, type FileSystem } from '../../os/shell/file-system.ts';
import type { NodeSystem } from './protocol.ts';

/** The time as a Node.js process reads it. */
export const unixMs = (wallNow: number): number => Math.floor(wallNow) + EPOCH_SECONDS * 1000;

/** What the log says when a process has ended at a limit of Orrery's. */
export const noteOfLimit = (limit: string): string => `${OWN_PREFIX}${limit}\n`;

/** By the words of a `refusal`. */
const CODES: Readonly<Record<string, string>> = {
  'Read-only file system': 'EROFS',
  'Permission denied': 'EACCES',
  'No space left on device': 'ENOSPC',
};

/** The files as a Node.js process sees them. Most requests read none, so `files` is called only when one does. */
export function filesForNode(files: () => FileSystem): Omit<NodeSystem, 'now' | 'random' | 'isPortTaken'> {
  const isDirectory = (path: string): boolean => files().list(path) !== undefined;
  const exists = (path: string): boolean => files().peekFile(path) !== undefined || isDirectory(path);
  const refusal = (path: string): string | undefined => CODES[files().refusal(path) ?? ''];
  return {
    readFile: (path) => (files().isReadable(path) ? files().readFile(path) : undefined),
    list: (path) => files().list(path),
    stat: (path) => {
      const text = files().peekFile(path);
      if (text === undefined && !isDirectory(path)) return undefined;
      const { mode, at } = files().stat(path);
      const size = text === undefined ? 4096 : sizeOf(text);
      return { isDirectory: text === undefined, size, mode, modifiedAt: unixMs(at) };
    },
    writeFile: (path, text, append) => {
      if (path === '/dev/null' || files().writeFile(path, text, append)) return undefined;
      if (isDirectory(path)) return 'EISDIR';
      if (!isDirectory(above(path))) return exists(above(path)) ? 'ENOTDIR' : 'ENOENT';
      return refusal(path) ?? 'ENOSPC';
    },
    makeDirectory: (path) => {
      if (exists(path)) return 'EEXIST';
      files().makeDirectory(path);
      return isDirectory(path) ? undefined : (refusal(path) ?? 'ENOTDIR');
    },
    remove: (path) => {
      if (!exists(path)) return 'ENOENT';
      return files().remove(path) ? undefined : (refusal(path) ?? 'EACCES');
    },
  };
}
