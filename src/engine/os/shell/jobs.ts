import { part } from '../../kernel/parts.ts';
import { Failure } from './failure.ts';
import type { Machine } from './machine.ts';
import { type Frame, IDLE, type Job, type Mutable, type ShellState, type ShellWait, signalShell } from './state.ts';
import type { JobStatus } from './world.ts';

/** Jobs of one script, those that have ended included. */
export const JOBS_MAX = 100;
const AT_ONCE: ShellWait = { for: 'time', until: 0 };
const NO_CHILD = 127;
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
  const outs = Object.entries(m.streams.outs).map(([fd, to]) => [
    fd,
    typeof to === 'number' ? part('shell-tools').jobPipes.open(m, to) : to,
  ]);
  const own = { pid: ++s.lastPid, frames: [frame], outs: [Object.fromEntries(outs)], traps: {}, jobs: [], partial: '' };
  const state = { ...s, ...IDLE, ...own, children: [], vars: { ...s.vars } };
  if (!m.world.jobs) s.jobs = [...s.jobs, { state, wait: AT_ONCE }];
  const pid = m.world.jobs?.detach(state) ?? String(state.pid);
  if (typeof m.streams.outs[1] === 'number') part('shell-tools').jobPipes.hold(m, pid);
  m.ownVars['!'] = pid;
  s.children = [...s.children.slice(-JOBS_MAX), pid];
  s.status = 0;
}

const statusesOf = (s: ShellState): JobStatus[] =>
  s.jobs.map(({ state, wait }) => ({
    pid: String(state.pid),
    number: s.children.indexOf(String(state.pid)) + 1,
    code: wait.for === 'exit' ? wait.code : undefined,
  }));

/** All jobs that are known, also those of other shells. */
export const jobsOf = ({ world, s }: Machine): readonly JobStatus[] => world.jobs?.list() ?? statusesOf(s);

/** By its process id, by `%number`, or with `%%`, `%+` and `%` the latest. */
export const jobNamed = (jobs: readonly JobStatus[], target: string): JobStatus | undefined =>
  jobs.findLast(
    ({ pid, number }) => pid === target || (number > 0 && [`%${number}`, '%', '%%', '%+'].includes(target)),
  );

/** Sends a signal to the job with this process id or `%number`; false if none runs. */
export function signalJob(s: Mutable<ShellState>, target: string, signal: string): boolean {
  const { pid } = jobNamed(statusesOf(s), target) ?? {};
  const job = s.jobs.find(({ state }) => String(state.pid) === pid);
  if (!job || !isRunning(job)) return false;
  if (signal === 'EXIT') return true;
  const { pending } = job.state;
  if (pending && 'catches' in pending.wait && signal !== 'KILL') {
    const told = { ...job.state, pending: { ...pending, signal, wait: { ...pending.wait, ...AT_ONCE } } };
    s.jobs = s.jobs.map((other) => (other === job ? { state: told, wait: AT_ONCE } : other));
    return true;
  }
  const state = signal === 'KILL' ? job.state : signalShell(job.state, signal);
  const wait: ShellWait = state === job.state ? { for: 'exit', code: killedBy(signal) } : job.wait;
  s.jobs = s.jobs.map((other) => (other === job ? { state, wait } : other));
  return true;
}

/** `wait`: for all jobs of this very shell, for some, or with `-n` for the next; a signal with a trap ends it. */
export function waitForJobs(m: Machine, args: readonly string[]): number | ShellWait {
  const { s } = m;
  const [signal] = s.signals;
  if (signal !== undefined && s.subs.length === 0) return killedBy(signal);
  const { children } = s;
  // A subshell numbers its own jobs from 1.
  const all = jobsOf(m).map((job) => (s.subs.length > 0 ? { ...job, number: children.indexOf(job.pid) + 1 } : job));
  const own = all.filter(({ pid }) => children.includes(pid));
  const isNext = args.includes('-n');
  const targets = args.filter((word) => !word.startsWith('-'));
  // The status of a job that `wait -n` has taken can still be asked for.
  const isOuter = (pid: string): boolean => s.subs.some(({ outer }) => outer.children.includes(pid));
  const known = isNext ? own : all.filter((job) => own.includes(job) || (job.code !== undefined && !isOuter(job.pid)));
  const named = targets.map((target) => jobNamed(known, target));
  const meant = targets.length > 0 ? named.filter((job) => job !== undefined) : own;
  const over = meant.filter(({ code }) => code !== undefined).slice(0, isNext ? 1 : undefined);
  if (over.length < meant.length && !(isNext && over.length > 0)) return { for: 'signal' };
  const taken = over.map(({ pid }) => pid);
  s.children = children.filter((pid) => !taken.includes(pid));
  if (isNext) return over[0]?.code ?? NO_CHILD;
  s.jobs = s.jobs.filter(({ state }) => !taken.includes(String(state.pid)));
  for (const target of targets.filter((_target, i) => !named[i] && m.isBash))
    m.complain(
      target.startsWith('%') ? `wait: ${target}: no such job` : `wait: pid ${target} is not a child of this shell`,
    );
  return targets.length === 0 ? 0 : (named.at(-1)?.code ?? NO_CHILD);
}
