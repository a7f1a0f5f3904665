import { setProcesses } from '../../components/runtime/scripts.ts';
import type { Container, Running } from '../../components/runtime/state.ts';
import { type Effect, timer } from '../../kernel/types.ts';
import { isQuestion } from '../../os/shell/network.ts';
import type { ShellState, ShellWait } from '../../os/shell/state.ts';
import { type App, appAt, type Place, store } from './app.ts';
import { runningOf } from './drive.ts';

const AT_ONCE = { for: 'time', until: 0 } as const;

/** Ends the wait of the command `node`, which then reports what its process has done. `owner` is that of the process. */
export function wakeShell(place: Place, owner: string): Effect[] {
  const { state, id, key } = place;
  const row = state.containers.get(id) as Container;
  const exec = state.execs.get(owner);
  if (exec) {
    state.execs.set(owner, { ...exec, shell: woken(exec.shell, key) });
    // At a prompt, the shell runs its jobs with the next line.
    if (exec.wait.for !== 'line') return isAsking(exec.wait) ? [] : [timer(`exec/${owner}`, 0)];
  } else if (owner === '' && row.shell) {
    state.containers.set(id, { ...row, shell: woken(row.shell, key) });
    return row.wait && isAsking(row.wait) ? [] : [timer(`run/${id}`, 0)];
  }
  return withoutShell(place, row, exec !== undefined);
}

/** A script that waits for the network goes on when it is answered. */
const isAsking = (wait: ShellWait): boolean => isQuestion(wait) || wait.for === 'call';

function woken(shell: ShellState, key: string): ShellState {
  const { pending } = shell;
  const running = pending && 'running' in pending.wait ? (pending.wait.running as Running) : undefined;
  if (pending && running?.program.knows === key)
    return { ...shell, pending: { ...pending, wait: { ...pending.wait, ...AT_ONCE } } };
  const jobs = shell.jobs.map((job) => {
    const state = job.wait.for === 'exit' ? job.state : woken(job.state, key);
    return state === job.state ? job : { state, wait: AT_ONCE };
  });
  return jobs.some((job, at) => job !== shell.jobs[at]) ? { ...shell, jobs } : shell;
}

/** How many pieces of output are kept for a shell that is at its prompt. */
const PRINTED_MAX = 1000;

/** The job of an exec goes on when its shell does not run. Once that shell has ended, nobody reads the output. */
function withoutShell(place: Place, row: Container, keepsOutput: boolean): Effect[] {
  const app = appAt(place) as App;
  const isOver = app.status.exitCode !== undefined;
  const processes = (row.processes ?? []).flatMap((one) => {
    if (one.running?.program.knows !== place.key) return one;
    return isOver && !keepsOutput ? [] : { ...one, running: runningOf(row, place.key, app) };
  });
  const effects = setProcesses(place.state, row, processes, place.now);
  store(place, { ...app, hasNews: false, printed: keepsOutput ? app.printed.slice(-PRINTED_MAX) : [] });
  return effects;
}
