import { isRunning } from './jobs.ts';
import { isQuestion } from './network.ts';
import { runSlice } from './slice.ts';
import { type Job, type ShellState, type ShellWait, waitsForJobs } from './state.ts';
import type { Answer, ShellWorld } from './world.ts';

export interface ShellResult {
  readonly state: ShellState;
  readonly wait: ShellWait;
  /** Complete lines written to standard output and standard error. */
  readonly lines: readonly string[];
}

/** Between the end of a job that has only begun and the moment when its shell hears of it. */
const JOB_END_MS = 10;

/**
 * Runs a script and its jobs until all wait, or the script ends. `answer` is what a look-up or request that it waited
 * for brought; time that has come and signals are found out from the world and the state.
 */
export function runShell(before: ShellState, world: ShellWorld, answer?: Answer): ShellResult {
  let lines: readonly string[] = [];
  let { lastPid } = before;
  const run = (state: ShellState): Job => {
    const isMeant = state.pid === (answer?.for === 'line' ? before.pid : before.asker);
    const result = runSlice({ ...state, lastPid }, world, isMeant ? answer : undefined);
    lines = lines.concat(result.lines);
    lastPid = result.state.lastPid;
    return { state: result.state, wait: result.wait };
  };
  // The jobs of jobs are in the same list, so each can wait for its own and signal any.
  let { jobs } = before;
  const runJob = ({ state: { pid } }: Job): void => {
    const job = jobs.find(({ state }) => state.pid === pid);
    if (!job || !isRunning(job) || (job.wait.for === 'time' && job.wait.until > world.now)) return;
    const { state, wait } = run({ ...job.state, jobs });
    jobs = state.jobs.map((one) =>
      one.state.pid === pid && isRunning(one) ? { state: { ...state, jobs: [] }, wait } : one,
    );
  };
  for (const job of jobs) runJob(job);
  const main = run({ ...before, jobs });
  jobs = main.state.jobs;
  for (const job of jobs) if (job.state.pid > before.lastPid) runJob(job);
  // Whoever waits for jobs looks again if one has ended since it last ran.
  const woken = (job: Job, seen: readonly Job[]): Job =>
    waitsForJobs(job.state) && isRunning(job) && jobs.some((one) => !isRunning(one) && !seen.includes(one))
      ? { ...job, wait: { for: 'time', until: 0 } }
      : job;
  const first = woken(main, main.state.jobs);
  jobs = jobs.map((job) => woken(job, before.jobs));
  const next = firstOf(first, jobs, before.asker);
  const isLate = next.wait.for === 'time' && next.wait.until <= world.now;
  const wait: ShellWait = isLate ? { for: 'time', until: world.now + JOB_END_MS } : next.wait;
  return {
    state: { ...main.state, jobs, lastPid, asker: isAsking(wait) ? next.state.pid : before.pid },
    wait,
    lines,
  };
}

const isAsking = (wait: ShellWait): boolean => isQuestion(wait) || wait.for === 'call';

/** Whose wait is that of all: they ask the network in turns, and else wake with the first. */
function firstOf(main: Job, jobs: readonly Job[], lastAsker: number): Job {
  const killed = jobs.find(({ wait }) => wait.for === 'exit' && wait.isOutOfMemory);
  if (killed || jobs.length === 0 || main.wait.for === 'exit' || main.wait.for === 'line') return killed ?? main;
  const asking = [main, ...jobs].filter(({ wait }) => isAsking(wait));
  const dueAt = ({ wait }: Job): number => (wait.for === 'time' ? wait.until : Infinity);
  const earliest = jobs.reduce((first, job) => (dueAt(job) < dueAt(first) ? job : first), main);
  return asking.find(({ state }) => state.pid > lastAsker) ?? asking[0] ?? earliest;
}
