import { isAssumed, NotModelled, warn } from '../assumptions.ts';
import { bulk, ENDLESS_BYTES, hasBulk, sizeOf, withoutBulk } from '../bulk.ts';
import { Failure, OutOfMemory } from '../failure.ts';
import type { Io, ShellWorld } from '../world.ts';

export const NO_SUCH_FILE = 'No such file or directory';

/** Prints lines; the status of a command that ends with that. */
export function print(io: Io, lines: readonly (string | number)[]): number {
  if (lines.length > 0) io.out(`${lines.join('\n')}\n`);
  return 0;
}

export const linesOf = (text: string): string[] => (text === '' ? [] : text.replace(/\n$/, '').split('\n'));
export const wordsOf = (text: string): string[] => text.match(/\S+/g) ?? [];
export const baseName = (path: string): string => path.slice(path.lastIndexOf('/') + 1);

/** Characters of /dev/urandom that are really drawn. */
const DRAWN = 1024;

/** Content of a file or a device. */
export function contentOf(world: ShellWorld, path: string): string | undefined {
  if (path === '/dev/null') return '';
  if (path === '/dev/zero') return bulk(ENDLESS_BYTES);
  if (path !== '/dev/urandom' && path !== '/dev/random') return world.readFile(path);
  return String.fromCharCode(...Array.from({ length: DRAWN }, () => 1 + world.random() * 127)) + bulk(ENDLESS_BYTES);
}

/** Content of a file, or all that is left of standard input for `-`. */
export function read(io: Io, path = '-'): string {
  if (path === '-' || path === '/dev/stdin') {
    const text = io.input();
    io.setInput('');
    return text;
  }
  const text = contentOf(io.world, io.path(path));
  const what = io.world.isBusybox ? `can't open '${path}'` : path;
  if (text !== undefined && !io.world.isReadable(io.path(path))) throw new Failure(`${what}: Permission denied`);
  if (text === '' && io.world.isPlaceholder(io.path(path)))
    warn(io, `the content of ${io.path(path)}`, 'it is assumed to be empty');
  if (text !== undefined) return text;
  if (isAssumed(io, path)) {
    io.missOutput(path);
    return '';
  }
  if (io.world.list(io.path(path))) throw new Failure(`${io.world.isBusybox ? 'read error' : path}: Is a directory`);
  throw new Failure(`${what}: ${NO_SUCH_FILE}`);
}

export const orInput = (paths: readonly string[]): readonly string[] => (paths.length > 0 ? paths : ['-']);

/** The lines of these files, or of standard input. */
export const readLines = (io: Io, paths: readonly string[]): string[] =>
  orInput(paths).flatMap((path) => linesOf(readWhole(io, path)));

/** A file for a tool that looks at every line of it. */
export function readWhole(io: Io, path?: string): string {
  const text = held(io.world, read(io, path));
  warnOfBulk(io, text);
  return text;
}

/** Of a very large file or pipe only the size is kept. */
export function warnOfBulk(io: Io, text: string): void {
  if (hasBulk(text) && withoutBulk(text) !== '') warn(io, 'all of a text this large', 'a part of it is left out');
}

/** A text that a process keeps in its memory. */
export function held(world: ShellWorld, text: string): string {
  if (sizeOf(text) >= (world.memoryMax ?? ENDLESS_BYTES)) throw new OutOfMemory();
  return text;
}

/** Writes a file, or fails with the reason after `what`. */
export function write(io: Io, path: string, text: string, append = false, what = path): void {
  if (path === '/dev/stdout') io.out(text);
  else if (path === '/dev/stderr') io.err(text.replace(/\n$/, ''));
  else if (path !== '/dev/null' && !io.world.writeFile(io.path(path), text, append))
    throw new Failure(`${what}: ${io.world.refusal(io.path(path)) ?? NO_SUCH_FILE}`);
}

/** Does something with each operand, and goes on after those that fail. */
export function each(io: Io, name: string, operands: readonly string[], run: (operand: string) => unknown): number {
  let status = 0;
  for (const operand of operands) {
    try {
      run(operand);
    } catch (error) {
      if (!(error instanceof Failure) || error instanceof NotModelled) throw error;
      io.err(`${name}: ${error.message}`);
      status = error.code;
    }
  }
  return status;
}

/** A path, and all below it. Links on the way down are listed, and followed only if `follows`. */
export function tree(io: Io, path: string, depth = Infinity, follows = false): string[] {
  const names = depth > 0 ? (io.world.list(io.path(path)) ?? []) : [];
  const isEntered = (inner: string): boolean =>
    linkOf(io, inner) === undefined ||
    // A link to a directory above it would never end.
    (follows &&
      !`${io.world.realPath(io.path(path))}/`.startsWith(io.world.realPath(io.path(inner)).replace(/\/?$/, '/')));
  const below = names.toSorted().map((name) => `${path.replace(/\/$/, '')}/${name}`);
  return [
    path,
    ...below.flatMap((inner) =>
      isEntered(inner) ? tree(io, inner, Math.min(depth, follows ? DEPTH_MAX : Infinity) - 1, follows) : inner,
    ),
  ];
}

/** Links can also lead to each other's directories. */
const DEPTH_MAX = 12;

/** Where a symbolic link points. With a slash at its end a path means the link's target. */
export const linkOf = (io: Io, path: string): string | undefined =>
  /\/\.?$/.test(path) ? undefined : io.world.readLink(io.path(path));

export const isDirectory = (io: Io, path: string): boolean => io.world.list(io.path(path)) !== undefined;
export const exists = (io: Io, path: string): boolean =>
  path !== '' && (isDirectory(io, path) || isFile(io.world, io.path(path)));
const isFile = (world: ShellWorld, path: string): boolean =>
  (path.startsWith('/dev/') ? contentOf(world, path) : world.peekFile(path)) !== undefined;

/** How the image's tools begin a complaint. */
export const cannot = (io: Io, verb: string, path: string): string =>
  `${io.world.isBusybox ? "can't" : 'cannot'} ${verb} '${path}'`;

/** When a file was written. */
export const writtenAt = (io: Io, path: string): number => io.world.stat(io.path(path)).at;
