/** `ps` of procps and of BusyBox. Source: ps(1) */
import { NotModelled, warn } from '../assumptions.ts';
import { formatDate } from '../date.ts';
import type { Io, Process } from '../world.ts';
import { baseName, print, wordsOf } from './io.ts';
import { nameOf } from './owners.ts';
import { readCommandLine, type Usage } from './usage.ts';

export const PS: Usage = {
  options: 'e|A a f l u|U|user= o|format= p|pid= C= sort= no-headers|no-heading',
  implied: 'w x',
};

interface Row extends Process {
  readonly user: string;
  readonly isOwn: boolean;
}

/** A negative width aligns a column on the left. */
type Column = readonly [title: string, width: number, cell: (row: Row, io: Io) => string | number];

const commandLineOf = ({ argv }: Row): string => argv.join(' ').replaceAll('\n', ' ') || '[not modelled]';
export const processName = ({ argv }: Process): string => baseName(argv[0] ?? '').replace(/:.*/, '');
const kibibytes = ({ memoryBytes = 0 }: Row): number => Math.ceil(memoryBytes / 1024);
const started = ({ startedAt }: Row, io: Io): string => formatDate(startedAt ?? io.world.wallNow, '%H:%M');
const stateOf = ({ isOwn, cpuMillis = 0 }: Row): string => (isOwn || cpuMillis >= 1000 ? 'R' : 'S');
const cpuMsOf = ({ startedAt, cpuMillis = 0 }: Row, io: Io): number =>
  startedAt === undefined ? 0 : ((io.world.wallNow - startedAt) * cpuMillis) / 1000;
const minutesOf = (ms: number): string => `${Math.floor(ms / 60_000)}:${formatDate(ms, '%S')}`;

const COLUMNS = {
  user: ['USER', -8, ({ user }) => (user.length > 8 ? `${user.slice(0, 7)}+` : user)],
  uid: ['UID', 5, ({ uid }) => uid],
  pid: ['PID', 7, ({ pid }) => pid],
  ppid: ['PPID', 7, ({ parent = 0 }) => parent],
  '%cpu': ['%CPU', 4, ({ cpuMillis = 0 }) => (cpuMillis / 10).toFixed(1)],
  '%mem': ['%MEM', 4, ({ memoryShare = 0 }) => (100 * memoryShare).toFixed(1)],
  c: ['C', 2, ({ cpuMillis = 0 }) => Math.min(99, Math.floor(cpuMillis / 10))],
  // The model has no virtual memory beside the resident one.
  vsz: ['VSZ', 6, kibibytes],
  rss: ['RSS', 5, kibibytes],
  sz: ['SZ', 5, (row) => Math.ceil(kibibytes(row) / 4)],
  tty: ['TTY', -8, () => '?'],
  stat: ['STAT', -4, stateOf],
  s: ['S', -1, stateOf],
  f: ['F', 1, () => 4],
  pri: ['PRI', 3, () => 80],
  ni: ['NI', 3, () => 0],
  addr: ['ADDR', -1, () => '-'],
  wchan: ['WCHAN', -6, () => '-'],
  start: ['START', 5, started],
  stime: ['STIME', 5, started],
  etime: [
    'ELAPSED',
    11,
    ({ startedAt }, { world }) => minutesOf(world.wallNow - (startedAt ?? world.wallNow)).padStart(5, '0'),
  ],
  time: ['TIME', 8, (row, io) => formatDate(cpuMsOf(row, io), '%H:%M:%S')],
  bsdtime: ['TIME', 6, (row, io) => minutesOf(cpuMsOf(row, io))],
  comm: ['COMMAND', -15, (row) => processName(row).slice(0, 15) || '[not modelled]'],
  args: ['COMMAND', -27, commandLineOf],
  cmd: ['CMD', -27, commandLineOf],
} satisfies Record<string, Column>;

const OTHER_NAMES: Readonly<Record<string, string>> = { command: 'args', pcpu: '%cpu', pmem: '%mem', state: 's' };

/** `NAME=TITLE` gives a column another title. */
function columnOf(word: string): Column {
  const [given = '', title] = word.split('=');
  const name = Object.hasOwn(OTHER_NAMES, given) ? (OTHER_NAMES[given] as string) : given;
  if (!Object.hasOwn(COLUMNS, name)) throw new NotModelled(`the column ${given} of ps`);
  const [usual, width, cell]: Column = COLUMNS[name as keyof typeof COLUMNS];
  return [title ?? usual, width, cell];
}

function formatOf(has: (option: string) => boolean, bsd: string): string {
  if (bsd.includes('u')) return 'user pid %cpu %mem vsz rss tty stat start bsdtime args';
  if (bsd !== '') return 'pid tty stat bsdtime args';
  if (has('l') && has('f')) return 'f s user=UID pid ppid c pri ni addr sz wchan stime tty time cmd';
  if (has('l')) return 'f s uid pid ppid c pri ni addr sz wchan tty time comm=CMD';
  return has('f') ? 'user=UID pid ppid c stime tty time cmd' : 'pid tty time comm=CMD';
}

export const processesOf = (io: Io): readonly Process[] =>
  io.world.processes?.() ?? [{ pid: 1, uid: 0, argv: [io.get('0') ?? 'sh'] }];

export function ps(argv: readonly string[], io: Io): number {
  // The options of BSD have no dash, although people write `-aux` too. `f` would draw the tree of processes.
  const [, bsd = ''] = /^(?:-(?=aux))?([auxwf]+)$/.exec(argv[1] ?? '') ?? [];
  const { has, values } = readCommandLine(bsd ? argv.toSpliced(1, 1) : argv, io, PS);
  if (bsd.includes('f')) warn(io, 'the tree of processes', 'they are listed by their ids');
  const unlisted = !io.world.assume && io.world.unlistedProcesses?.();
  if (unlisted) warn(io, `the list of ${unlisted}`, 'they are left out');
  const listed = (option: string): string[] => values(option).flatMap((list) => list.split(/[ ,]/));
  const isChosen = (row: Row): boolean =>
    listed('pid').includes(String(row.pid)) ||
    listed('user').some((one) => one === row.user || one === String(row.uid)) ||
    listed('C').includes(processName(row));
  const showsAll = has('e', 'a') || bsd.includes('a') || io.world.isBusybox;
  const rows = rowsOf(argv, io).filter(
    (row) => showsAll || (has('pid', 'user', 'C') ? isChosen(row) : row.uid === io.world.user.uid),
  );
  for (const key of listed('sort').toReversed()) {
    const [, , cell] = columnOf(key.replace(/^[-+]/, ''));
    const compare = (a: Row, b: Row): number => compareCells(cell(a, io), cell(b, io));
    rows.sort((a, b) => (key.startsWith('-') ? compare(b, a) : compare(a, b)));
  }
  if (io.world.isBusybox && !has('format'))
    return print(io, [
      'PID   USER     TIME  COMMAND',
      ...rows.map((row) => `${String(row.pid).padStart(5)} ${row.user.padEnd(8)}  0:00 ${commandLineOf(row)}`),
    ]);
  const columns = (has('format') ? listed('format') : wordsOf(formatOf(has, bsd))).map(columnOf);
  const titles = has('no-headers') || columns.every(([title]) => title === '') ? [] : [columns.map(([title]) => title)];
  const cells = rows.map((row) => columns.map(([, , cell]) => String(cell(row, io))));
  print(
    io,
    [...titles, ...cells].map((line) => aligned(line, columns)),
  );
  return Number(rows.length === 0);
}

function compareCells(a: string | number, b: string | number): number {
  const difference = Number(a) - Number(b);
  return Number.isNaN(difference) ? Number(a > b) - Number(a < b) : difference;
}

/** A cell that is too wide pushes the next ones aside, until they find their places again. */
function aligned(cells: readonly string[], columns: readonly Column[]): string {
  let line = '';
  let start = 0;
  for (const [at, [, width]] of columns.entries()) {
    const cell = cells[at] ?? '';
    line = (at === 0 ? '' : `${line} `).padEnd(width < 0 ? start : start + width - cell.length) + cell;
    start += Math.abs(width) + 1;
  }
  return line;
}

function rowsOf(argv: readonly string[], io: Io): Row[] {
  const others = processesOf(io);
  const isIt = (one: Process): boolean => one.argv.join() === argv.join();
  const own = { pid: Math.max(0, ...others.map(({ pid }) => pid)) + 6, uid: io.world.user.uid, argv };
  return (others.some(isIt) ? others : [...others, own]).map((one) => ({
    ...one,
    user: nameOf(io, 'passwd', one.uid) ?? String(one.uid),
    isOwn: isIt(one),
  }));
}
