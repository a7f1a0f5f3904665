import { cancel } from '../kernel/types.ts';
import type { Io } from '../shell/world.ts';
import { release } from './asks.ts';
import { type Desk, SHELL_TIMER } from './desk.ts';
import { forget } from './process.ts';
import type { Job, Laptop, Shell } from './state.ts';

/** Process ids look like those of a computer that has been on for a while. */
const pidOf = (process: string): string => String(16_000 + Number(process));

/** Ends a process, and the shells that run for it with all that runs in them. */
export function stop(desk: Desk, id: string): void {
  const { laptop } = desk;
  for (const [name, shell] of [...laptop.shells.entries()]) {
    if (shell.owner !== id) continue;
    laptop.shells.delete(name);
    desk.effects.push(cancel(SHELL_TIMER + name));
    for (const [other, process] of [...laptop.processes.entries()]) if (process.shell === name) stop(desk, other);
  }
  release(desk, id);
  forget(laptop, id);
}

/** `&`: the process goes on, and the shell does not wait for it. */
export function addJob(laptop: Laptop, id: string, process: string, io: Io): void {
  const shell = laptop.shells.get(id) as Shell;
  const number = 1 + (shell.jobs.at(-1)?.number ?? 0);
  const line = laptop.processes.get(process)?.argv.join(' ') ?? '';
  laptop.shells.set(id, { ...shell, jobs: [...shell.jobs, { number, process, line }] });
  io.set('!', pidOf(process));
  io.err(`[${number}] ${pidOf(process)}`);
}

/** Notes how a process in the background has ended. */
export function endJob(laptop: Laptop, id: string, process: string, end: string): void {
  const ended = (shell: Shell): Shell => ({
    ...shell,
    jobs: shell.jobs.map((job) => (job.process === process ? { ...job, end } : job)),
    ...(shell.outer && { outer: ended(shell.outer) }),
  });
  laptop.shells.set(id, ended(laptop.shells.get(id) as Shell));
}

/** The lines of `jobs`, for all or for those that have ended; these are forgotten then. */
export function reportJobs(laptop: Laptop, id: string, which: 'all' | 'ended'): string {
  const shell = laptop.shells.get(id) as Shell;
  const { jobs } = shell;
  const lineOf = ({ number, line, end }: Job, i: number): string =>
    end === undefined && which === 'ended'
      ? ''
      : `[${number}]${'+-'[jobs.length - 1 - i] ?? ' '}  ${(end ?? 'Running').padEnd(24)}${line}${end ? '' : ' &'}\n`;
  laptop.shells.set(id, { ...shell, jobs: jobs.filter(({ end }) => end === undefined) });
  return jobs.map(lineOf).join('');
}

type Command = (desk: Desk, shell: string, args: readonly string[], io: Io) => number;

const runningIn = ({ laptop }: Desk, id: string): readonly Job[] =>
  (laptop.shells.get(id) as Shell).jobs.filter(({ end }) => end === undefined);

function terminate(desk: Desk, id: string, { process }: Job): void {
  stop(desk, process);
  endJob(desk.laptop, id, process, 'Terminated');
}

const kill: Command = (desk, id, args, io) => {
  const codes = args
    .filter((arg) => !arg.startsWith('-'))
    .map((arg) => {
      const job = runningIn(desk, id).findLast((one) =>
        [`%${one.number}`, '%', '%%', pidOf(one.process)].includes(arg),
      );
      if (job === undefined && io.signalJob(arg, 'TERM')) return 0;
      if (job !== undefined) terminate(desk, id, job);
      else io.err(`bash: kill: ${arg.startsWith('%') ? `${arg}: no such job` : `(${arg}) - No such process`}`);
      return job === undefined ? 1 : 0;
    });
  if (codes.length > 0) return Math.max(...codes);
  io.err('kill: usage: kill [-s sigspec | -n signum | -sigspec] pid | jobspec ... or kill -l [sigspec]');
  return 2;
};

const killByName: Command = (desk, id, args) => {
  const found = runningIn(desk, id).filter(({ line }) => args.length > 0 && line.includes(args.at(-1) as string));
  for (const job of found) terminate(desk, id, job);
  return found.length > 0 ? 0 : 1;
};

/** Commands that only a shell at a terminal has. */
export const JOB_COMMANDS: Readonly<Record<string, Command>> = {
  kill,
  killall: killByName,
  pkill: killByName,
  jobs: (desk, id, args, io) => {
    const pids = runningIn(desk, id).map(({ process }) => `${pidOf(process)}\n`);
    io.out(args.includes('-p') ? pids.join('') : reportJobs(desk.laptop, id, 'all'));
    return 0;
  },
  history: ({ laptop }, id, _args, io) => {
    const { history = [] } = laptop.terminals.get(id) ?? {};
    io.out(history.map((line, i) => `${String(i + 1).padStart(5)}  ${line}\n`).join(''));
    return 0;
  },
};
