/** The users and groups of an image: who a name stands for, and the tools with which Dockerfiles add some. */
import { Failure } from '../../../os/shell/failure.ts';
import type { FileSystem, User } from '../../../os/shell/file-system.ts';
import { linesOf } from '../../../os/shell/tools/io.ts';
import { type Options, optionsOf, splitWords } from '../../../os/shell/tools/options.ts';
import type { Io, Programs } from '../../../os/shell/world.ts';
import { type Refusals, refusalsOf } from './account-refusals.ts';

type Database = 'passwd' | 'group';
type Files = Pick<FileSystem, 'readFile'>;

const entriesOf = (files: Files, database: Database): string[][] =>
  linesOf(files.readFile(`/etc/${database}`) ?? '').map((line) => line.split(':'));

const isNumber = (word: string): boolean => /^\d+$/.test(word);

const entryOf = (files: Files, database: Database, word: string): string[] | undefined =>
  entriesOf(files, database).find((entry) => entry[isNumber(word) ? 2 : 0] === word);

function idOf(files: Files, database: Database, word: string): number | undefined {
  const id = isNumber(word) ? word : entryOf(files, database, word)?.[2];
  return id === undefined ? undefined : Number(id);
}

/** Who `USER name[:group]` is, or why that is nobody. Source: moby/sys user/user.go (GetExecUser) */
export function userNamed(files: Files, setting = ''): (User & { readonly home: string }) | string {
  const [given, group] = setting.split(':');
  const user = given || '0';
  const uid = idOf(files, 'passwd', user);
  if (uid === undefined) return `unable to find user ${user}: no matching entries in passwd file`;
  const [name, , , ownGroup = 0, , home = '/'] = entryOf(files, 'passwd', user) ?? [];
  const gid = group ? idOf(files, 'group', group) : Number(ownGroup);
  if (gid === undefined) return `unable to find group ${group}: no matching entries in group file`;
  const joined = entriesOf(files, 'group').filter((entry) => name && entry[3]?.split(',').includes(name));
  return { uid, gid, groups: group ? [] : joined.map((entry) => Number(entry[2])), home };
}

export type Owner = Partial<Pick<User, 'uid' | 'gid'>>;

/** Who `--chown` means. A name that the image lacks counts as root. Source: moby/buildkit solver/llbsolver/ops/user_linux.go */
export function ownerOf(files: Files, setting: string): Owner {
  const [user = '', group] = setting.split(':');
  const uid = idOf(files, 'passwd', user) ?? 0;
  if (group) return { uid, gid: idOf(files, 'group', group) ?? 0 };
  return { uid, gid: isNumber(user) ? uid : Number(entryOf(files, 'passwd', user)?.[3] ?? 0) };
}

export const accountTools: Programs = {
  addgroup,
  groupadd: addgroup,
  adduser(argv, io) {
    const options = read(argv, io, 'h home g gecos comment c s shell G ingroup u uid gid k');
    const [name = '', group] = options.operands;
    if (group !== undefined) return join(io, name, [group]);
    const isSystem = options.has('S', 'system');
    const isWithoutOwnGroup = isSystem && !options.has('group');
    return addUser(io, refusalsOf(argv, io), name, {
      uid: options.value('u', 'uid'),
      group: options.value('G', 'ingroup', 'gid') ?? (isWithoutOwnGroup ? NO_GROUP : undefined),
      firstId: isSystem ? 100 : 1000,
      home: options.value('h', 'home'),
      makesHome: !options.has('H', 'no-create-home'),
      shell: options.value('s', 'shell'),
    });
  },
  useradd(argv, io) {
    const options = read(argv, io, 'b c comment d home-dir home e f g gid G groups k K p password s shell u uid');
    const [name = ''] = options.operands;
    addUser(io, refusalsOf(argv, io), name, {
      uid: options.value('u', 'uid'),
      group: options.value('g', 'gid'),
      firstId: options.has('r', 'system') ? LAST_SYSTEM_ID : 1000,
      home: options.value('d', 'home-dir', 'home'),
      makesHome: options.has('m', 'create-home'),
      shell: options.value('s', 'shell'),
    });
    return join(io, name, options.value('G', 'groups')?.split(',') ?? []);
  },
};

/** shadow's tools count the numbers of system accounts down from here. */
const LAST_SYSTEM_ID = 999;
const NO_GROUP = '65534';

function read(argv: readonly string[], io: Io, valued: string): Options {
  const { given, operands } = splitWords(argv.slice(1), (name) => valued.split(' ').includes(name), false);
  if (io.world.user.uid !== 0) throw new Failure(refusalsOf(argv, io).notRoot);
  if (operands.length === 0) throw new Failure('a name is required', 2);
  return optionsOf(given, operands);
}

function addgroup(argv: readonly string[], io: Io): number {
  const { operands, has, value } = read(argv, io, 'g gid K p');
  const [name = '', group] = operands;
  if (group !== undefined) return join(io, name, [group]);
  if (has('f', 'force') && entryOf(io.world, 'group', name)) return 0;
  const firstSystemId = argv[0] === 'groupadd' ? LAST_SYSTEM_ID : 101;
  const first = has('S', 'r', 'system') ? firstSystemId : 1000;
  const id = newId(io, refusalsOf(argv, io), 'group', name, value('g', 'gid'), first);
  io.world.writeFile('/etc/group', `${name}:x:${id}:\n`, true);
  return 0;
}

function newId(
  { world }: Io,
  refusals: Refusals,
  database: Database,
  name: string,
  wanted: string | undefined,
  first: number,
): number {
  const kind = database === 'passwd' ? 'user' : 'group';
  if (entryOf(world, database, name)) throw refusals.nameTaken(kind, name);
  if (wanted !== undefined && !isNumber(wanted)) throw new Failure(`invalid number '${wanted}'`);
  if (wanted !== undefined && entryOf(world, database, wanted)) throw refusals.idTaken(kind, wanted);
  let id = Number(wanted ?? first);
  while (entryOf(world, database, String(id))) id += first === LAST_SYSTEM_ID ? -1 : 1;
  return id;
}

interface NewUser {
  readonly uid: string | undefined;
  /** Without one, it gets a group of its own name. */
  readonly group: string | undefined;
  readonly firstId: number;
  readonly home: string | undefined;
  readonly makesHome: boolean;
  readonly shell: string | undefined;
}

function addUser(io: Io, refusals: Refusals, name: string, user: NewUser): number {
  const { world } = io;
  const { group, home = `/home/${name}`, shell = '/bin/sh' } = user;
  const uid = newId(io, refusals, 'passwd', name, user.uid, user.firstId);
  const gid = group === undefined ? newId(io, refusals, 'group', name, undefined, uid) : idOf(world, 'group', group);
  if (gid === undefined) throw refusals.noGroup(group ?? name);
  if (group === undefined) world.writeFile('/etc/group', `${name}:x:${gid}:\n`, true);
  world.writeFile('/etc/passwd', `${name}:x:${uid}:${gid}::${home}:${shell}\n`, true);
  if (user.makesHome && world.list(home) === undefined) {
    world.makeDirectory(home);
    world.change(home, { uid, gid });
  }
  return 0;
}

/** The model knows only some of an image's groups, so one that it lacks is no mistake. */
function join({ world }: Io, name: string, groups: readonly string[]): number {
  const lines = entriesOf(world, 'group').map(([group = '', mark, id = '', members]) => {
    const joins = groups.includes(group) || groups.includes(id);
    return `${group}:${mark}:${id}:${[members, joins && name].filter(Boolean).join(',')}\n`;
  });
  if (groups.length > 0) world.writeFile('/etc/group', lines.join(''), false);
  return 0;
}
