import { isAssumed, NotModelled, warn } from '../assumptions.ts';
import { Failure } from '../failure.ts';
import type { Stat } from '../file-system.ts';
import type { Io, Programs } from '../world.ts';
import { each, exists, linesOf, linkOf, NO_SUCH_FILE, print, tree } from './io.ts';
import { readOptions } from './options.ts';

/** The tools for users, owners and permissions. */
export const ownerTools: Programs = {
  chmod,
  chown,
  id,
  chgrp: chown,
  groups: (argv, io) => id(['id', '-Gn', ...readOptions(argv).operands], io),
  whoami: (argv, io) => {
    const [extra] = readOptions(argv).operands;
    if (extra !== undefined) throw new Failure(`extra operand '${extra}'`);
    const name = nameOf(io, 'passwd', io.world.user.uid);
    if (name === undefined) throw new Failure(`unknown uid ${io.world.user.uid}`);
    return print(io, [name]);
  },
};

type Database = 'passwd' | 'group';

const entriesOf = (io: Io, database: Database): string[][] =>
  linesOf(io.world.readFile(`/etc/${database}`) ?? '').map((line) => line.split(':'));

/** The name of a user or a group. */
export const nameOf = (io: Io, database: Database, id: number): string | undefined =>
  entriesOf(io, database).find((entry) => entry[2] === String(id))?.[0];

function numberOf(io: Io, database: Database, name: string): number {
  const found = /^\d+$/.test(name) ? name : entriesOf(io, database).find(([first]) => first === name)?.[2];
  if (found !== undefined) return Number(found);
  const isUser = database === 'passwd';
  throw io.world.isBusybox && !io.world.isUnknownImage
    ? new Failure(`unknown ${isUser ? 'user' : 'group'} ${name}`)
    : new NotModelled(isUser ? `the user ${name}` : `the group ${name}`);
}

function id(argv: readonly string[], io: Io): number {
  const { has, operands } = readOptions(argv);
  if (operands.length > 0) throw new NotModelled('id for another user');
  const { uid, gid, groups, isAssumed: isGuess } = io.world.user;
  if (isGuess) warn(io, 'the user of this image', `it is assumed to be ${uid}`);
  const all = [...new Set([gid, ...groups])].sort((a, b) => a - b);
  const shown = (database: Database) => (number: number) => {
    const name = nameOf(io, database, number);
    if (has('u', 'g', 'G')) return (has('n') && name) || number;
    return name === undefined ? number : `${number}(${name})`;
  };
  const user = shown('passwd');
  const group = shown('group');
  if (has('u', 'g', 'G'))
    return print(io, [has('u') ? user(uid) : has('g') ? group(gid) : [...new Set([gid, ...all])].map(group).join(' ')]);
  return print(io, [`uid=${user(uid)} gid=${group(gid)} groups=${all.map(group).join(',')}`]);
}

/** Reads `[-R] SETTING PATH...` and changes each path. */
function changeEach(
  [name = '', ...words]: readonly string[],
  io: Io,
  to: (setting: string, before: Stat) => Partial<Stat>,
): number {
  const [setting, ...tops] = words.filter((word) => !/^-[Rvfh]+$|^--(recursive|verbose)$/.test(word));
  if (setting === undefined || tops.length === 0) throw new Failure('missing operand');
  if (/^--./.test(setting)) throw new NotModelled(`the option ${setting} of ${name}`);
  const paths = tops.flatMap((top) =>
    words.some((word) => /^-\w*R|^--recursive/.test(word))
      ? tree(io, top).filter((path) => path === top || !linkOf(io, path))
      : top,
  );
  return each(io, name, paths, (path) => {
    if (isAssumed(io, path)) return;
    const why = exists(io, path)
      ? io.world.change(io.path(path), to(setting, io.world.stat(io.path(path))))
      : NO_SUCH_FILE;
    if (why) throw new Failure(`${path}: ${why}`);
  });
}

function chown(argv: readonly string[], io: Io): number {
  return changeEach(argv, io, (setting) => {
    const [user, group] = argv[0] === 'chgrp' ? ['', setting] : setting.split(/[:.]/);
    return { ...(user && { uid: numberOf(io, 'passwd', user) }), ...(group && { gid: numberOf(io, 'group', group) }) };
  });
}

function chmod(argv: readonly string[], io: Io): number {
  return changeEach(argv, io, (setting, { mode }) => ({ mode: changedMode(mode, setting) }));
}

const BITS: Readonly<Record<string, number>> = {
  u: 0o4700,
  g: 0o2070,
  o: 0o1007,
  a: 0o7777,
  r: 0o444,
  w: 0o222,
  x: 0o111,
  s: 0o6000,
  t: 0o1000,
};

/** The permissions after `755` or `u+x,go-w`. */
export function changedMode(mode: number, setting: string): number {
  if (/^[0-7]{1,5}$/.test(setting)) return Number.parseInt(setting, 8);
  return setting.split(',').reduce((old, clause) => {
    const [, who, sign, what = ''] = /^([ugoa]*)([-+=])([rwxXst]*)$/.exec(clause) ?? [];
    if (sign === undefined) throw new Failure(`invalid mode '${setting}'`);
    const bitsOf = (letters: string): number => [...letters].reduce((sum, letter) => sum | (BITS[letter] ?? 0), 0);
    const bits = bitsOf(who || 'a') & bitsOf(what.replace('X', old & 0o111 ? 'x' : ''));
    return sign === '-' ? old & ~bits : (sign === '=' ? old & ~bitsOf(who || 'a') : old) | bits;
  }, mode);
}
