import { isRunning, JOBS_MAX } from './jobs.ts';
import { isQuestion } from './network.ts';
import { runSlice } from './slice.ts';
import type { Job, ShellState, ShellWait } from './state.ts';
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
    const isMeant = state.pid === (answer?.for === 'line' || answer?.for === 'call' ? before.pid : before.asker);
    const result = runSlice({ ...state, lastPid }, world, isMeant ? answer : undefined);
    lines = lines.concat(result.lines);
    lastPid = result.state.lastPid;
    return { state: result.state, wait: result.wait };
  };
  // Jobs of jobs become the script's own.
  const runJob = (job: Job): Job[] => {
    if (!isRunning(job) || (job.wait.for === 'time' && job.wait.until > world.now)) return [job];
    const { state, wait } = run(job.state);
    return [{ state: { ...state, jobs: [] }, wait }, ...state.jobs];
  };
  const main = run({ ...before, jobs: before.jobs.flatMap(runJob).slice(0, JOBS_MAX) });
  const isNew = ({ state }: Job): boolean => state.pid > before.lastPid;
  const jobs = main.state.jobs.flatMap((job) => (isNew(job) ? runJob(job) : [job])).slice(0, JOBS_MAX);
  const hasNews = main.state.pending?.argv[0] === 'wait' && jobs.some((job) => isNew(job) && !isRunning(job));
  const next = firstOf(hasNews ? { ...main, wait: { for: 'time', until: 0 } } : main, jobs, before.asker);
  const isLate = next.wait.for === 'time' && next.wait.until <= world.now;
  const wait: ShellWait = isLate ? { for: 'time', until: world.now + JOB_END_MS } : next.wait;
  return {
    state: { ...main.state, jobs, lastPid, asker: isQuestion(wait) ? next.state.pid : before.pid },
    wait,
    lines,
  };
}

/** Whose wait is that of all: they ask the network in turns, and else wake with the first. */
function firstOf(main: Job, jobs: readonly Job[], lastAsker: number): Job {
  const killed = jobs.find(({ wait }) => wait.for === 'exit' && wait.isOutOfMemory);
  if (killed || jobs.length === 0 || main.wait.for === 'exit' || main.wait.for === 'line') return killed ?? main;
  const asking = [main, ...jobs].filter(({ wait }) => isQuestion(wait));
  const dueAt = ({ wait }: Job): number => (wait.for === 'time' ? wait.until : Infinity);
  const earliest = jobs.reduce((first, job) => (dueAt(job) < dueAt(first) ? job : first), main);
  return asking.find(({ state }) => state.pid > lastAsker) ?? asking[0] ?? earliest;
}
