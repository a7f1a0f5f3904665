import { EPOCH_SECONDS } from '../../api/time.ts';
import { OWN_PREFIX } from '../../os/shell/assumptions.ts';
import { sizeOf } from '../../os/shell/bulk.ts';
import { above, type FileSystem } from '../../os/shell/file-system.ts';
import { absolute } from '../../os/shell/paths.ts';
import { LIMITS } from './machine/limits.ts';
import { type NodeSystem, PATH_MAX } from './protocol.ts';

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

export type Files = Omit<NodeSystem, 'now' | 'random' | 'isPortTaken'>;

/** The account of the real bytes that an app keeps in files. */
export interface Quota {
  used(): number;
  setUsed(bytes: number): void;
  /** Is called for each change that would exceed the limit. */
  refuse(): void;
}

/** The files as a Node.js process sees them. */
export function filesForNode(files: FileSystem, quota: Quota): Files {
  const { readFile, list, stat, writeFile, makeDirectory, remove } = withQuota(unlimited(files), files, quota);
  const short =
    <Rest extends unknown[], Result>(call: (path: string, ...rest: Rest) => Result, otherwise: Result) =>
    (path: string, ...rest: Rest): Result =>
      path.length > PATH_MAX ? otherwise : call(path, ...rest);
  return {
    readFile: short(readFile, undefined),
    list: short(list, undefined),
    stat: short(stat, undefined),
    writeFile: short(writeFile, 'ENAMETOOLONG'),
    makeDirectory: short(makeDirectory, 'ENAMETOOLONG'),
    remove: short(remove, 'ENAMETOOLONG'),
  };
}

/** What a file or a directory takes beside its path and its text. */
const ENTRY_BYTES = 1024;

/** The simulated disk is far larger than the real memory that holds its files. */
function withQuota(inner: Files, files: FileSystem, quota: Quota): Files {
  const entryBytes = (path: string): number => ENTRY_BYTES + path.length;
  const bytesAt = (path: string): number => {
    const text = files.peekFile(path);
    if (text !== undefined) return entryBytes(path) + text.length;
    const names = files.readLink(path) === undefined ? files.list(path) : undefined;
    return names?.reduce((sum, name) => sum + bytesAt(absolute(path, name)), entryBytes(path)) ?? 0;
  };
  const missingBytes = (path: string): number =>
    path === '/' || files.peekFile(path) !== undefined || files.list(path)
      ? 0
      : entryBytes(path) + missingBytes(above(path));
  const isRefused = (growth: number): boolean => {
    const isOver = growth > 0 && quota.used() + growth > LIMITS.filesMiB * 2 ** 20;
    if (isOver) quota.refuse();
    return isOver;
  };
  const counted = (measure: () => number, change: () => string | undefined): string | undefined => {
    const before = measure();
    const code = change();
    const growth = measure() - before;
    if (growth !== 0) quota.setUsed(Math.max(0, quota.used() + growth));
    return code;
  };
  return {
    ...inner,
    writeFile: (path, text, append) => {
      const length = (): number => files.peekFile(path)?.length ?? 0;
      if (path !== '/dev/null' && isRefused(missingBytes(path) + text.length - (append ? 0 : length())))
        return 'ENOSPC';
      return counted(
        () => length() - missingBytes(path),
        () => inner.writeFile(path, text, append),
      );
    },
    makeDirectory: (path) =>
      isRefused(missingBytes(path))
        ? 'ENOSPC'
        : counted(
            () => -missingBytes(path),
            () => inner.makeDirectory(path),
          ),
    remove: (path) =>
      counted(
        () => bytesAt(path),
        () => inner.remove(path),
      ),
  };
}

function unlimited(files: FileSystem): Files {
  const isDirectory = (path: string): boolean => files.list(path) !== undefined;
  const exists = (path: string): boolean => files.peekFile(path) !== undefined || isDirectory(path);
  const refusal = (path: string): string | undefined => CODES[files.refusal(path) ?? ''];
  return {
    readFile: (path) => (files.isReadable(path) ? files.readFile(path) : undefined),
    list: (path) => files.list(path),
    stat: (path) => {
      const text = files.peekFile(path);
      if (text === undefined && !isDirectory(path)) return undefined;
      const { mode, at } = files.stat(path);
      const size = text === undefined ? 4096 : sizeOf(text);
      return { isDirectory: text === undefined, size, mode, modifiedAt: unixMs(at) };
    },
    writeFile: (path, text, append) => {
      if (path === '/dev/null' || files.writeFile(path, text, append)) return undefined;
      if (isDirectory(path)) return 'EISDIR';
      if (!isDirectory(above(path))) return exists(above(path)) ? 'ENOTDIR' : 'ENOENT';
      return refusal(path) ?? 'ENOSPC';
    },
    makeDirectory: (path) => {
      if (exists(path)) return 'EEXIST';
      files.makeDirectory(path);
      return isDirectory(path) ? undefined : (refusal(path) ?? 'ENOTDIR');
    },
    remove: (path) => {
      if (!exists(path)) return 'ENOENT';
      return files.remove(path) ? undefined : (refusal(path) ?? 'EACCES');
    },
  };
}
