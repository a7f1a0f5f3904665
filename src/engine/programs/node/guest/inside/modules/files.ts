/** The synchronous functions of fs, without `Sync` in their names. Source: Node's lib/fs.js. */
import { dirname, join, resolve } from 'node:path';
import type { PATH_MAX as MODEL_PATH_MAX, NodeStat } from '../../../protocol.ts';
import { errnoOf, meaningOf, wrongType } from '../core/errors.ts';
import { system } from '../core/host.ts';
import { print, stopIfEnded } from '../core/output.ts';
import { URL } from '../web/url.ts';
import { Buffer, bytesOf, isUtf8, readable, written } from './buffer.ts';
import { fileURLToPath } from './url.ts';

/** This code takes only types from the engine, and the type keeps the two numbers equal. */
const PATH_MAX: typeof MODEL_PATH_MAX = 4096;

export type Options =
  | string
  | null
  | undefined
  | {
      encoding?: string;
      flag?: string;
      recursive?: boolean;
      force?: boolean;
      withFileTypes?: boolean;
      throwIfNoEntry?: boolean;
    };

export const optionsOf = (options: Options): Exclude<Options, string | null | undefined> =>
  typeof options === 'string' ? { encoding: options } : (options ?? {});

function nameOf(path: unknown): string {
  if (path instanceof URL) return fileURLToPath(path);
  if (typeof path === 'string' || Buffer.isBuffer(path)) return path.toString();
  throw wrongType('path', 'of type string or an instance of Buffer or URL', path);
}

const absolute = (path: unknown): string => resolve(nameOf(path));

function fail(cause: string, syscall: string, path?: unknown): never {
  const name = path === undefined ? undefined : nameOf(path);
  const code = cause === 'ENOENT' && (name?.length ?? 0) > PATH_MAX ? 'ENAMETOOLONG' : cause;
  const error = new Error(`${code}: ${meaningOf(code)}, ${syscall}${name === undefined ? '' : ` '${name}'`}`);
  throw Object.assign(error, { errno: errnoOf(code), code, syscall }, name !== undefined && { path: name });
}

function change(syscall: string, path: unknown, work: (path: string) => string | undefined): void {
  stopIfEnded();
  const code = work(absolute(path));
  if (code !== undefined) fail(code, syscall, path);
}

const found = (path: unknown, syscall: string): NodeStat =>
  system.stat(absolute(path)) ?? fail('ENOENT', syscall, path);

class Entry {
  readonly #isDirectory: boolean;

  constructor(isDirectory: boolean) {
    this.#isDirectory = isDirectory;
  }

  isDirectory(): boolean {
    return this.#isDirectory;
  }

  isFile(): boolean {
    return !this.#isDirectory;
  }

  isSymbolicLink(): boolean {
    return false;
  }
}

export class Dirent extends Entry {}
export class Stats extends Entry {}

function stat(path: unknown, options?: Options): Stats | undefined {
  if (optionsOf(options).throwIfNoEntry === false && !files.exists(path)) return undefined;
  const { isDirectory, size, mode, modifiedAt } = found(path, 'stat');
  const stats = Object.assign(new Stats(isDirectory), {
    mode: mode | (isDirectory ? 0o40000 : 0o100000),
    nlink: 1,
    ino: 0,
    size,
  });
  for (const time of ['atime', 'mtime', 'ctime', 'birthtime'])
    Object.assign(stats, { [`${time}Ms`]: modifiedAt, [time]: new Date(modifiedAt) });
  return stats;
}

/** A file as a text of the model. */
export function contentOf(path: unknown): string {
  if (path === 0) return '';
  const text = system.readFile(absolute(path));
  if (text !== undefined) return text;
  return found(path, 'open').isDirectory ? fail('EISDIR', 'read') : fail('EACCES', 'open', path);
}

function write(path: unknown, text: string, flag: string): void {
  const stream = [0, '/dev/stdout', '/dev/stderr'].findIndex((name, fd) => fd > 0 && (path === name || path === fd));
  if (stream > 0) print(text, stream === 2);
  else if (flag.includes('x') && files.exists(path)) fail('EEXIST', 'open', path);
  else if (!files.exists(dirname(absolute(path)))) fail('ENOENT', 'open', path);
  else change('open', path, (file) => system.writeFile(file, text, flag.includes('a')));
}

function mkdir(path: unknown, options?: Options): string | undefined {
  const parent = dirname(absolute(path));
  const { recursive } = optionsOf(options);
  const existing = system.stat(absolute(path));
  if (existing) return recursive && existing.isDirectory ? undefined : fail('EEXIST', 'mkdir', path);
  if (!recursive && !files.exists(parent)) fail('ENOENT', 'mkdir', path);
  const first = recursive ? mkdir(parent, options) : undefined;
  change('mkdir', path, system.makeDirectory);
  return recursive ? (first ?? absolute(path)) : undefined;
}

function namesIn(path: unknown): string[] {
  if (!found(path, 'scandir').isDirectory) fail('ENOTDIR', 'scandir', path);
  return [...(system.list(absolute(path)) ?? fail('EACCES', 'scandir', path))].sort();
}

function readdir(path: unknown, options?: Options): (string | Dirent)[] {
  const { withFileTypes, recursive } = optionsOf(options);
  const isDirectory = (name: string): boolean => system.stat(join(absolute(path), name))?.isDirectory === true;
  const names = namesIn(path);
  // The list may grow while it is walked.
  for (const name of recursive ? names : [])
    if (isDirectory(name)) names.push(...namesIn(join(absolute(path), name)).map((inner) => join(name, inner)));
  if (!withFileTypes) return names;
  return names.map((name) =>
    Object.assign(new Dirent(isDirectory(name)), {
      name: name.replace(/.*\//, ''),
      parentPath: join(nameOf(path), dirname(name)),
    }),
  );
}

function rm(path: unknown, options?: Options): void {
  const { force, recursive } = optionsOf(options);
  if (force && !files.exists(path)) return;
  if (found(path, 'lstat').isDirectory) {
    if (!recursive) fail('EISDIR', 'rm', path);
    for (const name of namesIn(path)) rm(join(absolute(path), name), options);
  }
  change('unlink', path, system.remove);
}

function cp(from: unknown, to: unknown): void {
  if (!found(from, 'copyfile').isDirectory) write(to, contentOf(from), 'w');
  else {
    mkdir(to, { recursive: true });
    for (const name of namesIn(from)) cp(join(absolute(from), name), join(absolute(to), name));
  }
}

export const files = {
  stat,
  lstat: stat,
  mkdir,
  readdir,
  rm,
  cp,
  copyFile: cp,
  exists: (path: unknown): boolean =>
    (typeof path === 'string' || path instanceof URL) && path !== '' && system.stat(absolute(path)) !== undefined,
  access(path: unknown): void {
    found(path, 'access');
  },
  realpath(path: unknown): string {
    found(path, 'lstat');
    return absolute(path);
  },
  readFile(path: unknown, options?: Options): string | Buffer {
    const { encoding } = optionsOf(options);
    const text = contentOf(path);
    if (!encoding) return bytesOf(text);
    return isUtf8(encoding) ? readable(text) : bytesOf(text).toString(encoding as BufferEncoding);
  },
  writeFile(path: unknown, data: unknown, options?: Options): void {
    const { encoding, flag = 'w' } = optionsOf(options);
    write(path, written(data, encoding, 'data'), flag);
  },
  appendFile(path: unknown, data: unknown, options?: Options): void {
    files.writeFile(path, data, { flag: 'a', ...optionsOf(options) });
  },
  unlink(path: unknown): void {
    if (found(path, 'unlink').isDirectory) fail('EISDIR', 'unlink', path);
    change('unlink', path, system.remove);
  },
  rmdir(path: unknown, options?: Options): void {
    found(path, 'rmdir');
    if (!optionsOf(options).recursive && namesIn(path).length > 0) fail('ENOTEMPTY', 'rmdir', path);
    rm(path, { recursive: true });
  },
  rename(from: unknown, to: unknown): void {
    found(from, 'rename');
    if (absolute(from) === absolute(to)) return;
    cp(from, to);
    rm(from, { recursive: true });
  },
  mkdtemp(prefix: string): string {
    const path = prefix + system.random().toString(36).slice(2, 8).padEnd(6, '0');
    mkdir(path);
    return path;
  },
};
