import { hash32 } from '../../../kernel/random.ts';
import { isAssumed, warn } from '../assumptions.ts';
import { sizeOf } from '../bulk.ts';
import { formatDate } from '../date.ts';
import { Failure } from '../failure.ts';
import type { Io } from '../world.ts';
import { format } from './format.ts';
import { cannot, each, exists, isDirectory, linkOf, NO_SUCH_FILE, print, tree, writtenAt } from './io.ts';
import { readOptions } from './options.ts';
import { nameOf } from './owners.ts';

const BLOCK = 4096;

export const modeOf = (io: Io, path: string): number => io.world.stat(io.path(path)).mode;

const bytesOf = (io: Io, path: string): number =>
  isDirectory(io, path) ? BLOCK : sizeOf(io.world.peekFile(io.path(path)) ?? '');
const spaceOf = (io: Io, paths: readonly string[]): number =>
  paths.reduce((sum, path) => sum + (linkOf(io, path) ? 0 : Math.ceil(bytesOf(io, path) / BLOCK) * BLOCK), 0);

const LINK_PERMISSIONS = 'lrwxrwxrwx';

function permissionsOf(io: Io, path: string): string {
  const mode = modeOf(io, path);
  const letters = [...`rwxrw${mode & 0o2000 ? 's' : 'x'}rw${mode & 0o1000 ? 't' : 'x'}`];
  return (isDirectory(io, path) ? 'd' : '-') + letters.map((c, n) => (mode & (0o400 >> n) ? c : '-')).join('');
}

/** Bytes as `-h` prints them. */
export function forHumans(bytes: number): string {
  const power = Math.min(4, Math.floor(Math.log2(bytes || 1) / 10));
  return power === 0 ? String(bytes) : (bytes / 1024 ** power).toFixed(1) + ' KMGT'.charAt(power);
}

/** Lists files and directories. */
export function ls(argv: readonly string[], io: Io): number {
  const { operands, has } = readOptions(argv);
  const given = operands.length > 0 ? operands : ['.'];
  const paths = has('R')
    ? given.flatMap((top) =>
        tree(io, top).filter(
          (path) =>
            path === top ||
            (isDirectory(io, path) && !linkOf(io, path) && (has('a', 'A') || !path.slice(top.length).includes('/.'))),
        ),
      )
    : given;
  const shownLink = (path: string): string | undefined => (has('L') ? undefined : linkOf(io, path));
  // The model has no inodes, so a file's number follows from its path.
  const lineOf = (path: string, name: string): string =>
    (has('i') ? `${hash32(io.path(path)) % 10_000_000} ` : '') + entryOf(path, name);
  const entryOf = (path: string, name: string): string => {
    if (!has('l', 'n')) return name;
    const link = shownLink(path);
    const size = link?.length ?? (has('h') ? forHumans(bytesOf(io, path)) : bytesOf(io, path));
    const { uid, gid, at } = io.world.stat(io.path(path));
    const owners = has('n') ? [uid, gid] : [nameOf(io, 'passwd', uid) ?? uid, nameOf(io, 'group', gid) ?? gid];
    const columns = io.world.isBusybox ? '%s    1 %-8s %-8s %9s %s %s' : '%s 1 %s %s %5s %s %s';
    return format(columns, [
      link ? LINK_PERMISSIONS : permissionsOf(io, path),
      ...owners,
      size,
      formatDate(at, '%b %e %R'),
      link ? `${name} -> ${link}` : name,
    ]);
  };
  return each(io, 'ls', paths, (path) => {
    if (!exists(io, path) && !shownLink(path) && !isAssumed(io, path))
      throw io.world.isBusybox
        ? new Failure(`${path}: ${NO_SUCH_FILE}`)
        : new Failure(`cannot access '${path}': ${NO_SUCH_FILE}`, 2);
    const all = has('d') || (has('l', 'n') && shownLink(path)) ? undefined : io.world.list(io.path(path));
    if (all === undefined) return print(io, [lineOf(path, path)]);
    if (io.world.mayHave(io.path(`${path}/?`)))
      warn(io, `all that is in ${io.path(path)}`, 'only the files that the model knows are listed');
    const names = [
      ...(has('a') ? ['.', '..'] : []),
      ...all.filter((name) => has('a', 'A') || !name.startsWith('.')),
    ].sort();
    if (has('t')) names.sort((a, b) => writtenAt(io, `${path}/${b}`) - writtenAt(io, `${path}/${a}`));
    if (has('r')) names.reverse();
    if (paths.length > 1) print(io, [`${path === paths[0] ? '' : '\n'}${path}:`]);
    const width = io.isCaptured || has('l', 'n', '1') ? 0 : Number(io.get('COLUMNS'));
    if (width > 0) return print(io, inColumns(names, width));
    if (has('l', 'n'))
      print(io, [
        `total ${
          spaceOf(
            io,
            names.map((name) => `${path}/${name}`),
          ) / 1024
        }`,
      ]);
    return print(
      io,
      names.map((name) => lineOf(`${path}/${name}`, name)),
    );
  });
}

/** In as few rows as fit, down each column first; gaps are filled with tabs, as by GNU's ls. */
function inColumns(names: readonly string[], width: number): readonly string[] {
  for (let rows = 1; rows < names.length; rows++) {
    const columns = Array.from({ length: Math.ceil(names.length / rows) }, (_, n) =>
      names.slice(n * rows, (n + 1) * rows),
    );
    const widths = columns.map((column) => Math.max(...column.map(({ length }) => length)) + 2);
    if (widths.reduce((a, b) => a + b) - 2 >= width) continue;
    const lineOf = (row: number): string =>
      columns
        .map((column, n) => (column[row] ?? '').padEnd(widths[n] ?? 0))
        .join('')
        .trimEnd();
    return Array.from({ length: rows }, (_, row) =>
      lineOf(row).replace(/.{8}/g, (stop) => stop.replace(/ {2,}$/, '\t')),
    );
  }
  return names;
}

/** Prints what is known of files. */
export function stat(argv: readonly string[], io: Io): number {
  const { operands, value, has } = readOptions(argv, 'c format');
  return each(io, 'stat', operands, (path) => {
    const link = !has('L') && linkOf(io, path);
    if (!link && !exists(io, path) && !isAssumed(io, path))
      throw new Failure(`${cannot(io, 'stat', path)}: ${NO_SUCH_FILE}`);
    const { uid, gid } = io.world.stat(io.path(path));
    const fields: Readonly<Record<string, string | number>> = {
      n: path,
      s: bytesOf(io, path),
      a: modeOf(io, path).toString(8),
      A: permissionsOf(io, path),
      u: uid,
      g: gid,
      U: nameOf(io, 'passwd', uid) ?? 'UNKNOWN',
      G: nameOf(io, 'group', gid) ?? 'UNKNOWN',
      F: isDirectory(io, path) ? 'directory' : 'regular file',
      Y: formatDate(writtenAt(io, path), '%s'),
      y: formatDate(writtenAt(io, path), '%F %T.%N %z'),
      ...(link && { s: link.length, a: 777, A: LINK_PERMISSIONS, F: 'symbolic link' }),
    };
    const template = value('c', 'format') ?? '  File: %n\n  Size: %s\t%F\nAccess: (0%a/%A)\nModify: %y';
    print(io, [template.replace(/%(\w)/g, (_all, letter: string) => String(fields[letter] ?? '?'))]);
  });
}

/** Prints how much space directories take. */
export function du(argv: readonly string[], io: Io): number {
  const { operands, has, value } = readOptions(argv, 'd max-depth');
  return each(io, 'du', operands.length > 0 ? operands : ['.'], (top) => {
    if (!exists(io, top)) throw new Failure(`${top}: ${NO_SUCH_FILE}`);
    for (const path of tree(io, top, has('s') ? 0 : Number(value('d', 'max-depth') ?? Infinity)).reverse()) {
      const bytes = spaceOf(io, tree(io, path));
      const size = has('h') ? forHumans(bytes) : Math.ceil(bytes / 1024 ** (has('m') ? 2 : 1));
      if (path === top || has('a') || isDirectory(io, path)) print(io, [`${size}\t${path}`]);
    }
  });
}
