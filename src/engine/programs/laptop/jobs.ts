import { cancel, timer } from '../../kernel/types.ts';
import { Failure } from '../../os/shell/failure.ts';
import type { ShellWait } from '../../os/shell/state.ts';
import type { Io } from '../../os/shell/world.ts';
import { show } from './screen.ts';
import type { Job, Laptop, Shell } from './state.ts';
import { type LaptopStep, SHELL_TIMER } from './step.ts';
import { release } from './system-calls.ts';

/** Process ids look like those of a computer that has been on for a while. */
const FIRST_PID = 16_000;
const MOST_SHELLS = 100;

/** Ends a process, and the shells that run for it. */
export function stop(step: LaptopStep, id: string): void {
  for (const [name, { owner }] of [...step.laptop.shells.entries()]) if (owner === id) stopShell(step, name);
  release(step, id);
  step.laptop.processes.delete(id);
}

/** Ends a shell with what it waits for, and its jobs. */
export function stopShell(step: LaptopStep, id: string): void {
  const { process, jobs = [] } = step.laptop.shells.delete(id) ?? {};
  step.effects.push(cancel(SHELL_TIMER + id));
  if (process !== undefined) stop(step, process);
  for (const { pid } of jobs) stopShell(step, pid);
}

/** `&`: a copy of the shell goes on beside it. */
export function addJob({ laptop, effects }: LaptopStep, parent: string, state: Shell['state']): string {
  if (laptop.shells.size >= MOST_SHELLS) throw new Failure('fork: Resource temporarily unavailable');
  const shell = laptop.shells.get(parent) as Shell;
  const { terminal, host } = shell;
  const pid = String(FIRST_PID + laptop.nextProcess++);
  const number = 1 + (shell.jobs.at(-1)?.number ?? 0);
  const source = state.frames[0]?.source ?? '';
  const line = source.slice(0, source.lastIndexOf('&')).trim();
  laptop.shells.set(parent, { ...shell, jobs: [...shell.jobs, { number, pid, line }] });
  laptop.shells.set(pid, { state, terminal, parent, said: '', jobs: [], ...(host && { host }) });
  if (parent === terminal) show(laptop, terminal, `[${number}] ${pid}\n`);
  effects.push(timer(SHELL_TIMER + pid, 1));
  return pid;
}

/** Notes how a shell in the background has ended. */
export function endJob(laptop: Laptop, id: string, pid: string, end: string): void {
  const ended = (shell: Shell): Shell => ({
    ...shell,
    jobs: shell.jobs.map((job) => (job.pid === pid ? { ...job, end } : job)),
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

type Command = (step: LaptopStep, shell: string, args: readonly string[], io: Io) => number;

const runningIn = ({ laptop }: LaptopStep, id: string): readonly Job[] =>
  (laptop.shells.get(id) as Shell).jobs.filter(({ end }) => end === undefined);

const isCalled = ({ number, pid }: Job, name: string): boolean => [`%${number}`, '%', '%%', pid].includes(name);

function terminate(step: LaptopStep, id: string, { pid }: Job): void {
  stopShell(step, pid);
  endJob(step.laptop, id, pid, 'Terminated');
}

const kill: Command = (step, id, args, io) => {
  const codes = args
    .filter((arg) => !arg.startsWith('-'))
    .map((arg) => {
      const job = runningIn(step, id).findLast((one) => isCalled(one, arg));
      if (job !== undefined) terminate(step, id, job);
      else io.err(`bash: kill: ${arg.startsWith('%') ? `${arg}: no such job` : `(${arg}) - No such process`}`);
      return job === undefined ? 1 : 0;
    });
  if (codes.length > 0) return Math.max(...codes);
  io.err('kill: usage: kill [-s sigspec | -n signum | -sigspec] pid | jobspec ... or kill -l [sigspec]');
  return 2;
};

const killByName: Command = (step, id, args) => {
  const found = runningIn(step, id).filter(({ line }) => args.length > 0 && line.includes(args.at(-1) as string));
  for (const job of found) terminate(step, id, job);
  return found.length > 0 ? 0 : 1;
};

/** `wait`: the shell is woken when one of its jobs ends. */
export function waitForJobs(laptop: Laptop, id: string, args: readonly string[]): number | ShellWait {
  const meant = (laptop.shells.get(id) as Shell).jobs.filter(
    (job) => args.length === 0 || args.some((arg) => isCalled(job, arg)),
  );
  if (meant.some(({ end }) => end === undefined)) return { for: 'signal' };
  return args.length === 0 ? 0 : Number(meant.at(-1)?.end?.match(/\d+/) ?? 0);
}

/** Commands that only a shell at a terminal has. */
export const JOB_COMMANDS: Readonly<Record<string, Command>> = {
  kill,
  killall: killByName,
  pkill: killByName,
  jobs: (step, id, args, io) => {
    const pids = runningIn(step, id).map(({ pid }) => `${pid}\n`);
    io.out(args.includes('-p') ? pids.join('') : reportJobs(step.laptop, id, 'all'));
    return 0;
  },
  history: ({ laptop }, id, _args, io) => {
    const { history = [] } = laptop.terminals.get(id) ?? {};
    io.out(history.map((line, i) => `${String(i + 1).padStart(5)}  ${line}\n`).join(''));
    return 0;
  },
};
