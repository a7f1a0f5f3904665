import { Failure } from './failure.ts';
import type { Machine } from './machine.ts';
import { type Frame, IDLE, type Job, type Mutable, type ShellState, type ShellWait, signalShell } from './state.ts';
import { NOWHERE } from './streams.ts';

/** Jobs of one script, those that have ended included. */
export const JOBS_MAX = 100;
const AT_ONCE: ShellWait = { for: 'time', until: 0 };
const SIGNALS: Readonly<Record<string, number>> = {
  EXIT: 0,
  HUP: 1,
  INT: 2,
  QUIT: 3,
  KILL: 9,
  USR1: 10,
  SEGV: 11,
  USR2: 12,
  TERM: 15,
};

/** `TERM` for `SIGTERM`, `term` and `15`. */
export const signalNamed = (text: string): string =>
  Object.keys(SIGNALS).find((name) => String(SIGNALS[name]) === text) ?? text.toUpperCase().replace(/^SIG/, '');

/** The exit code of a process that this signal has ended. */
export const killedBy = (signal: string): number => 128 + (SIGNALS[signal] ?? 15);

export const isRunning = ({ wait }: Job): boolean => wait.for !== 'exit';

/** `&`: a copy of the shell goes on from here, beside it. */
export function fork(m: Machine): void {
  const { s } = m;
  if (s.jobs.length >= JOBS_MAX) s.jobs = s.jobs.filter(isRunning);
  if (s.jobs.length >= JOBS_MAX) throw new Failure("can't fork: Resource temporarily unavailable", 2);
  const { source, pc } = m.frame as Frame;
  const frame: Frame = { source, pc, kind: 'main', args: m.list('@'), name: m.get('0') ?? 'sh' };
  const outs = Object.entries(m.streams.outs).map(([fd, to]) => [fd, typeof to === 'number' ? NOWHERE : to]);
  const own = { pid: ++s.lastPid, frames: [frame], outs: [Object.fromEntries(outs)], traps: {}, jobs: [], partial: '' };
  s.jobs = [...s.jobs, { state: { ...s, ...IDLE, ...own, vars: { ...s.vars } }, wait: AT_ONCE }];
  s.status = 0;
}

const jobNamed = ({ jobs }: ShellState, target: string): Job | undefined =>
  target.startsWith('%')
    ? jobs.at((Number(target.slice(1)) || 0) - 1)
    : jobs.find(({ state }) => String(state.pid) === target);

/** Sends a signal to the job with this process id or `%number`; false if none runs. */
export function signalJob(s: Mutable<ShellState>, target: string, signal: string): boolean {
  const job = jobNamed(s, target);
  if (!job || !isRunning(job)) return false;
  if (signal === 'EXIT') return true;
  const state = signal === 'KILL' ? job.state : signalShell(job.state, signal);
  const wait: ShellWait = state === job.state ? { for: 'exit', code: killedBy(signal) } : job.wait;
  s.jobs = s.jobs.map((other) => (other === job ? { state, wait } : other));
  return true;
}

/** `wait`: for all jobs, for some, or with `-n` for the next; a signal with a trap ends it. */
export function waitForJobs({ s }: Machine, args: readonly string[]): number | ShellWait {
  const [signal] = s.signals;
  if (signal !== undefined && s.subs.length === 0) return killedBy(signal);
  const targets = args.filter((word) => word !== '-n');
  const meant = targets.length > 0 ? targets.flatMap((target) => jobNamed(s, target) ?? []) : s.jobs;
  const over = meant.filter((job) => !isRunning(job));
  if (over.length < meant.length && !(args.includes('-n') && over.length > 0)) return { for: 'signal' };
  s.jobs = s.jobs.filter((job) => !over.includes(job));
  const last = over.at(-1)?.wait;
  return args.length > 0 && last?.for === 'exit' ? last.code : 0;
}
