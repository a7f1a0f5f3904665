import { type Effect, timer } from '../../kernel/types.ts';
import { killedBy, signalJob } from '../../os/shell/jobs.ts';
import { isQuestion } from '../../os/shell/network.ts';
import { endForeground, isLastCommand, type ShellState, signalForeground, signalShell } from '../../os/shell/state.ts';
import { NODE } from './image-programs.ts';
import { afterEntrypoint, launchOf } from './programs.ts';
import { setProcesses } from './scripts.ts';
import { lameDuckMs } from './software/coredns.ts';
import { nginx } from './software/nginx.ts';
import type { Container, ContainerdState } from './state.ts';
import type { Signal } from './world.ts';

/** From the signal until a program that handles it is gone. */
const STOP_MS = 60;
const ENDING = /^(TERM|INT|QUIT)$/;

/** A process of a running container gets a signal. The first of a namespace ignores all that it has no handler for. */
export function deliver(state: ContainerdState, given: Signal, now: number): Effect[] {
  const { containerId: id, pid } = given;
  const row = state.containers.get(id);
  const sent = row && endsApache(row, given) ? { ...given, signal: 'TERM' } : given;
  const { signal } = sent;
  if (row?.state !== 'RUNNING' || signal === 'EXIT') return [];
  const isFirst = row.config.seesProcessesOf === undefined;
  if (pid === 1 && signal === 'KILL') return isFirst ? [] : [timer(`kill/${id}`, 0, { periodic: false })];
  const stops = ENDING.test(signal)
    ? [timer(`stop/${id}`, STOP_MS + lameDuckMs(row.program), { periodic: false })]
    : [];
  const { shell, program, processes = [] } = row;
  const target = processes.find((one) => one.pid === pid);
  const running = target?.running?.program;
  const reloads = signal === 'HUP' && running?.sites !== undefined && !target?.owner;
  if (
    running &&
    running.answeredBy !== NODE &&
    !ENDING.test(signal) &&
    signal !== 'KILL' &&
    !(reloads && !target?.isJob && row.wait?.for === 'signal')
  )
    return [];
  if (target?.owner) return endBeside(state, row, target.owner, sent, now);
  if (!shell) {
    if (signal === 'HUP') reload(state, row);
    return isFirst && program.onTerm === undefined ? [] : stops;
  }
  const next =
    (running?.catchesSignals || reloads) && !target?.isJob && signal !== 'KILL'
      ? signalForeground(shell, signal)
      : pid === 1
        ? atFirstProcess(shell, signal, running?.onTerm)
        : atChild(shell, sent, running?.onTerm);
  if (next === shell) return isFirst ? [] : stops;
  state.containers.set(id, { ...row, shell: next });
  // A script that waits for the network goes on when it is answered.
  return row.wait && isQuestion(row.wait) ? [] : [timer(`run/${id}`, 0, { periodic: false })];
}

/** Apache takes SIGWINCH for a graceful stop. Source: the STOPSIGNAL in docker-library/httpd 2.4/Dockerfile */
function endsApache({ program, processes }: Container, { pid, signal }: Signal): boolean {
  if (signal !== 'WINCH') return false;
  const { http, docRoot } = processes?.find((one) => one.pid === pid)?.running?.program ?? program;
  return http !== undefined && docRoot.includes('apache');
}

const atFirstProcess = (shell: ShellState, signal: string, onTerm: number | undefined): ShellState =>
  onTerm !== undefined && isLastCommand(shell) ? endForeground(shell, onTerm) : signalShell(shell, signal);

function atChild(shell: ShellState, { pid, signal }: Signal, onTerm?: number): ShellState {
  const next = { ...shell };
  return signalJob(next, String(pid), signal)
    ? next
    : endForeground(shell, (signal === 'KILL' ? undefined : onTerm) ?? killedBy(signal));
}

/** Ends a process of an exec, or one that an exec has left behind. */
function endBeside(state: ContainerdState, row: Container, key: string, sent: Signal, now: number): Effect[] {
  const exec = state.execs.get(key);
  const effects = setProcesses(state, row, row.processes?.filter(({ pid }) => pid !== sent.pid) ?? [], now);
  if (exec === undefined) return effects;
  state.execs.set(key, { ...exec, shell: atChild(exec.shell, sent) });
  return exec.wait.for === 'signal' || exec.wait.for === 'time' ? [...effects, timer(`exec/${key}`, 0)] : effects;
}

/** nginx reads its configuration anew, and keeps the old one if the new one is wrong. */
function reload(state: ContainerdState, row: Container): void {
  const program = row.program.sites && nginx(afterEntrypoint(launchOf(state, row)));
  if (program?.sites) state.containers.set(row.id, { ...row, program });
}
