import { isAssumed, warn } from '../assumptions.ts';
import { bulk, ENDLESS_BYTES, firstBytes, sizeOf } from '../bulk.ts';
import { Failure } from '../failure.ts';
import { binaryText } from '../program-files.ts';
import type { Io, Programs, Run } from '../world.ts';
import { find } from './find.ts';
import {
  baseName,
  cannot,
  each,
  exists,
  held,
  isDirectory,
  linkOf,
  NO_SUCH_FILE,
  print,
  read,
  tree,
  write,
} from './io.ts';
import { du, ls, modeOf, stat } from './listing.ts';
import { amountOf, announceIgnored, readLeniently, readOptions } from './options.ts';
import { changedMode } from './owners.ts';

/** The tools for files and directories. A hard link is a copy. */
export const fileTools: Programs = {
  dd,
  du,
  find,
  ls,
  mkdir,
  mktemp,
  rm,
  stat,
  cp: copy,
  mv: copy,
  ln: copy,
  readlink: realpath,
  realpath,
  fallocate: resize,
  truncate: resize,
  unlink: rm,
  install: (argv, io) => (argv.includes('-d') ? mkdir([...argv, '-p'], io) : copy(argv, io)),
  touch: (argv, io) =>
    each(io, 'touch', readOptions(argv, 'd t r').operands, (path) => {
      if (!isDirectory(io, path)) write(io, path, '', true, io.world.isBusybox ? path : cannot(io, 'touch', path));
    }),
  rmdir: (argv, io) =>
    each(io, 'rmdir', readLeniently(argv, io, '', '', false).operands, (path) => {
      if (tree(io, path, 1).length > 1) throw new Failure(`'${path}': Directory not empty`);
      remove(io, path);
    }),
};

const refused = (io: Io, verb: string, path: string, why = NO_SUCH_FILE): Failure =>
  new Failure(`${cannot(io, verb, path)}: ${io.world.refusal(io.path(path)) ?? why}`);

function realpath(argv: readonly string[], io: Io): number {
  const { operands, has } = readOptions(argv);
  const isWhole = argv[0] === 'realpath' || has('f', 'e', 'm');
  const found = operands.flatMap((path) => (isWhole ? io.world.realPath(io.path(path)) : (linkOf(io, path) ?? [])));
  return print(io, found) || Number(found.length < operands.length);
}

function makeLink(io: Io, path: string, target: string, replaces: boolean): void {
  if (replaces && (linkOf(io, path) || !isDirectory(io, path))) io.world.remove(io.path(path));
  if (!io.world.makeLink(io.path(path), target))
    throw refused(
      io,
      'create symbolic link',
      path,
      exists(io, path) || linkOf(io, path) ? 'File exists' : NO_SUCH_FILE,
    );
}

function remove(io: Io, path: string): void {
  if (!io.world.remove(io.path(path)))
    throw refused(io, 'remove', path, exists(io, path) ? 'Permission denied' : NO_SUCH_FILE);
}

function rm(argv: readonly string[], io: Io): number {
  const { operands, has } = readOptions(argv);
  return each(io, 'rm', operands, (path) => {
    const isLink = linkOf(io, path) !== undefined;
    if (!isLink && isDirectory(io, path) && !has('r', 'R', 'recursive')) throw new Failure(`'${path}' is a directory`);
    if (isLink || exists(io, path) || !(has('f', 'force') || isAssumed(io, path))) remove(io, path);
  });
}

function makeDirectory(io: Io, path: string): void {
  io.world.makeDirectory(io.path(path));
  if (!isDirectory(io, path)) throw refused(io, 'create directory', path, 'File exists');
}

function mkdir(argv: readonly string[], io: Io): number {
  const { operands, has, value } = readOptions(argv, 'm o g');
  const mode = value('m');
  return each(io, 'mkdir', operands, (path) => {
    const hasPlace = isDirectory(io, `${path}/..`) || io.world.mayHave(io.path(`${path}/..`));
    const why = exists(io, path) ? 'File exists' : hasPlace ? undefined : NO_SUCH_FILE;
    if (why && !has('p', 'parents')) throw new Failure(`${cannot(io, 'create directory', path)}: ${why}`);
    makeDirectory(io, path);
    if (mode && why !== 'File exists') io.world.change(io.path(path), { mode: changedMode(0o777, mode) });
  });
}

function mktemp(argv: readonly string[], io: Io): number {
  const { operands, has } = readOptions(argv);
  const letter = (): string => Math.floor(io.world.random() * 36).toString(36);
  const path = (operands[0] ?? '/tmp/tmp.XXXXXX').replaceAll('X', letter);
  if (has('d')) makeDirectory(io, path);
  else write(io, path, '');
  return print(io, [path]);
}

function copy(argv: readonly string[], io: Io): number {
  const [name = ''] = argv;
  const { operands, has, value } = readOptions(argv, 'm o g');
  const target = name === 'ln' && operands.length === 1 ? '.' : operands.pop();
  if (target === undefined || operands.length === 0) throw new Failure('missing file operand');
  const isSymbolic = name === 'ln' && has('s');
  if (name === 'ln' && !isSymbolic) warn(io, 'a hard link', 'a copy is made');
  const keepsLinks =
    name === 'mv' || (has('r', 'R', 'a', 'd', 'P', 'recursive', 'archive') && !has('L', 'dereference'));
  const isInto = isDirectory(io, target) && !has('T') && !(name === 'ln' && has('n') && linkOf(io, target));
  return each(io, name, operands, (from) => {
    const to = isInto ? `${target}/${baseName(from.replace(/\/$/, ''))}` : target;
    const link = isSymbolic ? from : keepsLinks && !has('H') && linkOf(io, from);
    if (link) {
      makeLink(io, to, link, !isSymbolic || has('f'));
      if (name === 'mv') remove(io, from);
      return;
    }
    if (!exists(io, from)) {
      if (name !== 'ln' && !isAssumed(io, from)) throw new Failure(`${cannot(io, 'stat', from)}: ${NO_SUCH_FILE}`);
      // What nobody knows of an image is copied as an empty file, if it is one file.
      if (!has('r', 'R', 'a') && !from.includes('*')) write(io, to, '', false, cannot(io, 'create', to));
      return;
    }
    if (name === 'cp' && isDirectory(io, from) && !has('r', 'R', 'a', 'recursive'))
      throw new Failure(`omitting directory '${from}'`);
    if (`${io.path(to)}/`.startsWith(io.path(from).replace(/\/?$/, '/')))
      throw new Failure(`'${from}' cannot be put into itself`);
    if (has('n') && exists(io, to)) return;
    if (has('D')) makeDirectory(io, `${to}/..`);
    copyTree(io, io.path(from), io.path(to), keepsLinks);
    if (name === 'install') io.world.change(io.path(to), { mode: changedMode(0, value('m') ?? '755') });
    if (name === 'mv') remove(io, from);
  });
}

function copyTree(io: Io, from: string, to: string, keepsLinks: boolean): void {
  for (const path of tree(io, from, Infinity, !keepsLinks)) {
    const into = to + path.slice(from.length);
    const link = keepsLinks && path !== from && linkOf(io, path);
    if (link) makeLink(io, into, link, true);
    else if (isDirectory(io, path)) makeDirectory(io, into);
    else {
      const isProgram = io.world.isPlaceholder(path) && (io.world.stat(path).mode & 0o111) !== 0;
      write(io, into, isProgram ? binaryText(baseName(path)) : read(io, path), false, cannot(io, 'create', into));
      io.world.change(into, { mode: modeOf(io, path) });
    }
  }
}

function resize(argv: readonly string[], io: Io): number {
  const { operands, value } = readOptions(argv, 'l s length size');
  const bytes = amountOf(value('l', 's', 'length', 'size') ?? '');
  return each(io, argv[0] ?? '', operands, (path) =>
    write(io, path, firstBytes((exists(io, path) ? read(io, path) : '') + bulk(bytes), bytes)),
  );
}

const DD_OPERAND = /^((if|of|bs|count|status)=|[io]flag=(append|direct|d?sync|fullblock)$|conv=f(data)?sync$)/;

function* dd([, ...words]: readonly string[], io: Io): Run {
  announceIgnored(
    io,
    'dd',
    words.filter((word) => !DD_OPERAND.test(word)),
  );
  const given = new Map(words.map((word) => word.split('=', 2) as [string, string]));
  const block = amountOf(given.get('bs') ?? '512') || 1;
  held(io.world, bulk(block));
  const count = given.get('count');
  const text = firstBytes(read(io, given.get('if')), count === undefined ? Infinity : block * amountOf(count));
  const to = given.get('of') ?? '/dev/stdout';
  if (to === '/dev/null' && sizeOf(text) >= ENDLESS_BYTES) yield { for: 'signal', isBusy: true };
  write(io, to, text, given.get('oflag') === 'append', `error writing '${to}'`);
  const records = `${Math.floor(sizeOf(text) / block)}+${Math.sign(sizeOf(text) % block)} records`;
  if (given.get('status') !== 'none') io.err(`${records} in\n${records} out`);
  return 0;
}
