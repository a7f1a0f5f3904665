import { Failure } from '../failure.ts';
import { signalNamed } from '../jobs.ts';
import { regex } from '../regex.ts';
import type { Io, Process, Programs } from '../world.ts';
import { format } from './format.ts';
import { baseName, each, print } from './io.ts';
import { readOptions } from './options.ts';
import { nameOf } from './owners.ts';

const KERNEL = '6.8.0-52-generic';

/** The tools that tell of the machine and its processes. */
export const systemTools: Programs = {
  ...{ ps, kill, pkill: kill, killall: kill, pgrep, pidof: pgrep },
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

const processesOf = (io: Io): readonly Process[] =>
  io.world.processes?.() ?? [{ pid: 1, uid: 0, argv: [io.get('0') ?? 'sh'] }];

function ps(argv: readonly string[], io: Io): number {
  const others = processesOf(io);
  const own = { pid: Math.max(0, ...others.map(({ pid }) => pid)) + 6, uid: io.world.user.uid, argv };
  const isListed = others.some((one) => one.argv.join() === argv.join());
  const all = (isListed ? others : [...others, own]).map(({ pid, uid, argv: words }) => ({
    pid,
    user: nameOf(io, 'passwd', uid) ?? uid,
    command: words.join(' ').replaceAll('\n', ' ') || '[not modelled]',
  }));
  if (io.world.isBusybox)
    return print(io, [
      'PID   USER     TIME  COMMAND',
      ...all.map(({ pid, user, command }) => format('%5d %-8s  0:00 %s', [pid, user, command])),
    ]);
  return print(io, [
    'USER         PID COMMAND',
    ...all.map(({ pid, user, command }) => format('%-8s %7d %s', [user, pid, command])),
  ]);
}

function pidsOf(tool: string, pattern: string, isWholeLine: boolean, io: Io): number[] {
  const fits = ({ argv }: Process): boolean => {
    const name = baseName(argv[0] ?? '').replace(/:.*/, '');
    return tool === 'pgrep' || tool === 'pkill'
      ? regex(pattern).test(isWholeLine ? argv.join(' ') : name)
      : name === pattern;
  };
  return processesOf(io)
    .filter((one) => one.argv.length === 0 || fits(one))
    .map(({ pid }) => pid);
}

function pgrep(argv: readonly string[], io: Io): number {
  const { operands, has } = readOptions(argv, 'u P');
  const pids = pidsOf(argv[0] ?? '', operands[0] ?? '', has('f'), io);
  return pids.length === 0 ? 1 : print(io, [pids.join(argv[0] === 'pidof' ? ' ' : '\n')]);
}

function kill([tool = '', ...words]: readonly string[], io: Io): number {
  const given = /^-[A-Z\d]/.test(words[0] ?? '') ? words.shift()?.slice(1) : undefined;
  const { operands, has, value } = readOptions([tool, ...words], 's');
  const signal = signalNamed(given ?? value('s') ?? 'TERM');
  const send = (target: string | number): boolean =>
    io.signalJob(String(target), signal) || io.world.signal?.(Number(target), signal) === true;
  return each(tool === 'pkill' ? { ...io, err: () => {} } : io, tool, operands, (target) => {
    if (tool === 'kill' && !send(target)) throw new Failure(`can't kill pid ${target}: No such process`);
    if (tool !== 'kill' && pidsOf(tool, target, has('f'), io).filter(send).length === 0)
      throw new Failure(`${target}: no process killed`);
  });
}
