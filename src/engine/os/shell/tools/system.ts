import { Failure } from '../failure.ts';
import { signalNamed } from '../jobs.ts';
import { regex } from '../regex.ts';
import type { Io, Process, Programs } from '../world.ts';
import { baseName, each, print } from './io.ts';
import { type Options, optionsOf, readOptions } from './options.ts';
import { nameOf } from './owners.ts';
import { processesOf, processName, ps } from './ps.ts';
import { MANY, readCommandLine, type Usage } from './usage.ts';

const KERNEL = '6.8.0-52-generic';

/** The tools that tell of the machine and its processes. */
export const systemTools: Programs = {
  ps,
  kill,
  pkill: kill,
  killall: kill,
  pgrep,
  pidof,
  hostname: (argv, io) => {
    const { has } = readOptions(argv);
    const { hostname } = io.world;
    const entries = (io.world.readFile('/etc/hosts') ?? '').split('\n').map((line) => line.split(/\s+/));
    const [address = '127.0.0.1', full = hostname] = entries.find((entry) => entry.includes(hostname)) ?? [];
    if (has('i', 'I')) return print(io, [address]);
    return print(io, [has('f', 'fqdn') ? full : has('d') ? full.slice(hostname.length + 1) : hostname]);
  },
  uname: (argv, io) => {
    const { has } = readOptions(argv);
    const parts = Object.entries({ s: 'Linux', n: io.world.hostname, r: KERNEL, m: 'x86_64', o: 'GNU/Linux' });
    return print(io, [parts.flatMap(([letter, text]) => (has(letter, 'a') ? [text] : [])).join(' ') || 'Linux']);
  },
};

/** The processes that `pgrep` or `pkill` finds by a pattern, or `pidof` or `killall` by their name. */
function found(tool: string, pattern: string, { has, values }: Options, io: Io): Process[] {
  const isSearch = tool === 'pgrep' || tool === 'pkill';
  const fits = (one: Process): boolean =>
    isSearch
      ? regex(has('x') ? `^(${pattern})$` : pattern).test(has('f') ? one.argv.join(' ') : processName(one))
      : processName(one) === baseName(pattern);
  const isAmong = (option: string, ...names: unknown[]): boolean =>
    values(option).every((list) => list.split(',').some((one) => names.map(String).includes(one)));
  const all = processesOf(io)
    .filter((one) => one.argv.length === 0 || fits(one))
    .filter(({ uid, parent = 0 }) => isAmong('u', uid, nameOf(io, 'passwd', uid)) && isAmong('P', parent));
  return has('n') ? all.slice(-1) : has('o') ? all.slice(0, 1) : all;
}

const SEARCH = 'f|full x|exact n|newest o|oldest u|U|euid|uid= P|parent=';
export const PGREP: Usage = { options: `${SEARCH} c|count l|list-name a|list-full d|delimiter=`, operands: 1 };

function pgrep(argv: readonly string[], io: Io): number {
  const options = readCommandLine(argv, io, PGREP);
  const { operands, has, value } = options;
  const all = found('pgrep', operands[0] ?? '', options, io);
  const lines = all.map((one) => [one.pid, ...(has('a') ? one.argv : has('l') ? [processName(one)] : [])].join(' '));
  if (has('count')) print(io, [all.length]);
  else if (all.length > 0) print(io, [lines.join(value('delimiter') ?? '\n')]);
  return Number(all.length === 0);
}

function pidof(argv: readonly string[], io: Io): number {
  const { operands, has } = readCommandLine(argv, io, { options: 's q', implied: 'x', operands: MANY });
  const pids = operands.flatMap((name) => found('pidof', name, optionsOf([], []), io).map(({ pid }) => pid));
  if (pids.length > 0 && !has('q')) print(io, [pids.slice(0, has('s') ? 1 : undefined).join(' ')]);
  return Number(pids.length === 0);
}

function kill([tool = '', ...words]: readonly string[], io: Io): number {
  const given = /^-(\d|[A-Z]{2})/.test(words[0] ?? '') ? words.shift()?.slice(1) : undefined;
  const usage = { options: `s|signal= ${tool === 'pkill' ? SEARCH : ''}`, ignored: 'q w', operands: MANY };
  const options = readCommandLine([tool, ...words], io, usage);
  const { operands, value } = options;
  const signal = signalNamed(given ?? value('s') ?? 'TERM');
  const send = (target: string | number): boolean =>
    io.signalJob(String(target), signal) || io.world.signal?.(Number(target), signal) === true;
  const reachesNone = (name: string): boolean =>
    found(tool, name, options, io).filter(({ pid }) => send(pid)).length === 0;
  if (tool === 'pkill') return Number(operands.filter(reachesNone).length > 0);
  return each(io, tool, operands, (target) => {
    if (tool === 'kill' && !send(target)) throw new Failure(`can't kill pid ${target}: No such process`);
    if (tool !== 'kill' && reachesNone(target)) throw new Failure(`${target}: no process killed`);
  });
}
