import { type Access, joinAccess, writing } from '../../../model/protocol/access.ts';
import { type StreamInput, sendData } from '../../api/client/kubelet-api.ts';
import { type Body, cancel, type Effect, type Env, type Message, send, timer } from '../../kernel/types.ts';
import type { ExecSync } from '../../os/cri/messages.ts';
import { OWN_PREFIX } from '../../os/shell/assumptions.ts';
import { interruptShell, isInteractive, isInteractiveShell, startInteractive } from '../../os/shell/interactive.ts';
import { accessOfQuestion, isQuestion } from '../../os/shell/network.ts';
import type { ShellResult } from '../../os/shell/run.ts';
import { DEFAULT_PATH, type ShellState, type ShellWait, startShell } from '../../os/shell/state.ts';
import { APART, absolute, ERROR_MARK } from '../../os/shell/streams.ts';
import type { Answer } from '../../os/shell/world.ts';
import { finish } from './containers.ts';
import { filesOf } from './files.ts';
import { newId } from './ids.ts';
import { imageFor } from './images.ts';
import { callMachine } from './machine-calls.ts';
import { askNetwork, dropQuestions } from './network.ts';
import { isFaulty } from './probes.ts';
import { programFileIn } from './program-files.ts';
import { cannotExecute, environmentOf, launchOf, startProblem } from './programs.ts';
import { runScript, setProcesses, waitTimer } from './scripts.ts';
import { deliver } from './signals.ts';
import type { Container, ContainerdState, Exec, Session } from './state.ts';
import { INTERRUPT, promptOf, readTyped, withSize } from './streams.ts';
import { PROBE, waitFor } from './work/take.ts';
import type { Signal } from './world.ts';

/** Starting a process beside the main one, in ms. */
const EXEC_MS = 20;
/** Between its process id and the highest one before it. */
const PID_GAP = 20;
/** Lines that are kept of a command that nobody watches. */
const LINES_MAX = 10_000;
/** Lines of standard error that follow each other. */
const ERRORS = new RegExp(`((?:${ERROR_MARK}[^\\n]*\\n?)+)`);

/** Source: containerd internal/cri/server/container_execsync.go. */
export function execSync(state: ContainerdState, request: ExecSync, message: Message, env: Env): Effect[] {
  const { requestId, containerId, command, timeoutSeconds, probe, session, isTyped } = request;
  const answer = (more: object): Effect[] => [
    send(
      message.from,
      { type: 'execSyncResponse', reply: true, requestId, exitCode: 0, stdout: '', stderr: '', ...more } as Body,
      { delayMs: EXEC_MS },
    ),
  ];
  const row = state.containers.get(containerId);
  if (row?.state !== 'RUNNING')
    return answer({ code: 'NotFound', error: `failed to exec in container: container is not running` });
  if (isFaulty(state, row, probe)) return answer({ exitCode: 1, stdout: 'the application does not answer\n' });
  if (probe && imageFor(row.config).isAssumedHealthy) return answer({});
  const missing = missingProgram(state, row, command, env);
  if (missing) return answer({ error: missing, exitCode: 126 });
  const environment = Object.assign(environmentOf(state, row), request.env);

  const shell = withSize(shellOf(request, environment), session?.size);
  const key = String(state.nextId++);
  const pid = Math.max(row.shell?.lastPid ?? 0, ...(row.processes ?? []).map((one) => one.pid)) + PID_GAP;
  const outs = session && !session.tty ? [APART] : [];
  const exec: Exec = {
    containerId,
    from: message.from,
    requestId,
    shell: { ...shell, outs, cwd: request.cwd ?? (row.config.workingDir || '/'), pid, lastPid: pid, asker: pid },
    wait: { for: 'time', until: env.now },
    lines: [],
    ...(isTyped && { isTyped }),
    ...(session && { session: { ...session, typed: [], unfinished: '' } }),
  };
  // A probe's command needs the container's CPU, but none of its server's workers.
  const wait = probe && waitFor(state, row, PROBE, env.now);
  const waitMs = wait && wait.slowedBy !== 'workers' ? wait.waitMs : 0;
  if (waitMs > 0) state.execs.set(key, exec);
  const effects = waitMs > 0 ? [timer(`exec/${key}`, waitMs)] : runExec(state, key, exec, row, env, undefined);
  if (state.execs.has(key) && timeoutSeconds > 0) effects.push(timer(`exec-timeout/${key}`, timeoutSeconds * 1000));
  return effects;
}

/** A shell without a script takes its commands from a pipe, or from whoever types. */
function shellOf({ command, session, input }: ExecSync, environment: Record<string, string>): ShellState {
  if (isInteractive(command)) {
    const name = command[0] as string;
    if (input !== undefined) return startShell([name, '-c', input], environment);
    if (session) return startInteractive(environment, name);
  }
  const shell = startShell(command, environment);
  return input === undefined ? shell : { ...shell, inputs: [input] };
}

function missingProgram(state: ContainerdState, row: Container, argv: readonly string[], env: Env): string | undefined {
  const [name = ''] = argv;
  const files = filesOf(state, row);
  const launch = { ...launchOf(state, row, files), argv };
  const command = name.includes('/') ? absolute(launch.cwd, name) : name;
  const file = programFileIn(state, row, files, command, launch.env('PATH') ?? DEFAULT_PATH);
  if (file?.is === 'program' || file?.is === 'script') return undefined;
  const why = file ? cannotExecute(name, file.is) : startProblem(files, launch);
  return (
    why &&
    `failed to exec in container: failed to start exec "${newId(env)}": OCI runtime exec failed: exec failed: unable to start container process: ${why}`
  );
}

/** Ends a command before its time; its jobs go on. */
function abort(state: ContainerdState, key: string, now: number): Effect[] {
  const row = state.containers.get(state.execs.delete(key)?.containerId ?? '');
  const left = row?.processes?.filter(({ owner, isJob }) => owner !== key || isJob);
  return [
    cancel(`exec/${key}`),
    ...dropQuestions(state, key),
    ...(row && left ? setProcesses(state, row, left, now) : []),
  ];
}

/** A command goes on: its sleep is over, or what it asked for has come. */
export function resumeExec(state: ContainerdState, key: string, env: Env, answer?: Answer): Effect[] {
  const exec = state.execs.get(key);
  const row = exec && state.containers.get(exec.containerId);
  return exec && row ? runExec(state, key, exec, row, env, answer) : [];
}

export function execTimeout(state: ContainerdState, key: string, env: Env): Effect[] {
  const exec = state.execs.get(key);
  if (!exec) return [];
  return [...abort(state, key, env.now), reply(exec, { exitCode: 137, timedOut: true, stdout: text(exec.lines) })];
}

function runExec(
  state: ContainerdState,
  key: string,
  exec: Exec,
  row: Container,
  env: Env,
  answer: Answer | undefined,
): Effect[] {
  const signals: Signal[] = [];
  const context = {
    state,
    container: row,
    pid: exec.shell.pid,
    hasOpenInput: exec.session?.tty === true,
    isTyped: exec.isTyped === true,
    signals,
  };
  const filesBefore = state.files.changes;
  const result = runScript(context, key, exec.shell, env, answer);
  const { wait, effects } = result;
  const hasChanged = state.files.changes !== filesBefore || signals.length > 0;
  const next = exec.session
    ? { ...tell(exec, result, effects), forDisplay: joinAccess(exec.forDisplay, accessOf(result, hasChanged)) }
    : { ...exec, shell: result.state, wait, lines: lastOf(exec.lines.concat(result.lines)) };
  if (wait.for === 'exit') {
    state.execs.delete(key);
    effects.push(reply(next, { exitCode: wait.code, stdout: text(next.lines, wait) }), cancel(`exec-timeout/${key}`));
  } else {
    state.execs.set(key, next);
    if (wait.for === 'time') effects.push(waitTimer(`exec/${key}`, wait, 0, env));
    if (isQuestion(wait)) effects.push(...askNetwork(state, row, wait, { for: 'exec', key }, env));
    if (wait.for === 'call') effects.push(callMachine(wait.call, row.id, { for: 'exec', key }, env));
    if (wait.for === 'line') {
      if (next.session?.tty) effects.push(sendData(exec.from, exec.requestId, promptOf(state, row, next.shell)));
      effects.push(...listen(state, key, env));
    }
  }
  const main = state.containers.get(row.id);
  // The kernel kills all processes of a container together.
  if (wait.for === 'exit' && wait.isOutOfMemory && main)
    effects.push(...finish(state, main, wait.code, env, 'OOMKilled'));
  return [...effects, ...signals.flatMap((signal) => deliver(state, signal, env.now))];
}

/** What a command has done since it last waited. A job that it leaves behind may do anything later. */
function accessOf({ state, wait }: ShellResult, hasChanged: boolean): Access {
  const own = hasChanged || state.jobs.length > 0 ? writing('containers') : undefined;
  return joinAccess(own, isQuestion(wait) ? accessOfQuestion(wait) : undefined);
}

/** Adds what a tool of the machine has changed for a command. */
export function noteToolAccess(state: ContainerdState, key: string, access: Access): void {
  const exec = state.execs.get(key);
  if (exec?.session) state.execs.set(key, { ...exec, forDisplay: joinAccess(exec.forDisplay, access) });
}

const lastOf = (lines: readonly string[]): readonly string[] =>
  lines.length > LINES_MAX
    ? [`${OWN_PREFIX}only the last ${LINES_MAX} lines are kept`, ...lines.slice(-LINES_MAX)]
    : lines;

/** What a session says is told at once, and not kept. */
function tell(exec: Exec, { state: shell, wait, lines }: ShellResult, effects: Effect[]): Exec {
  const said = text(lines, wait) + shell.partial;
  for (const piece of said.split(ERRORS).filter(Boolean))
    effects.push(sendData(exec.from, exec.requestId, piece.replaceAll(ERROR_MARK, ''), piece.startsWith(ERROR_MARK)));
  return { ...exec, shell: { ...shell, partial: '' }, wait };
}

/** A shell is ready for a command: perhaps one was typed already. */
function listen(state: ContainerdState, key: string, env: Env): Effect[] {
  const exec = state.execs.get(key);
  if (!exec?.session) return [];
  const { session, shown, answer } = readTyped(exec.session);
  state.execs.set(key, { ...exec, session });
  const effects = shown === '' ? [] : [sendData(exec.from, exec.requestId, shown)];
  return answer === undefined ? effects : [...effects, ...resumeExec(state, key, env, answer)];
}

/** Somebody types in the session, or hangs up. */
export function typeInto(state: ContainerdState, key: string, { text, isOver }: StreamInput, env: Env): Effect[] {
  const exec = state.execs.get(key);
  if (!exec?.session) return [];
  if (isOver) return abort(state, key, env.now);
  if (text === INTERRUPT) return interrupt(state, key, exec, exec.session, env);
  const line = text === undefined ? {} : { text };
  state.execs.set(key, { ...exec, session: { ...exec.session, typed: [...exec.session.typed, line] } });
  return exec.wait.for === 'line' ? listen(state, key, env) : [];
}

/** Ctrl-C ends the command that a shell runs; a command without a shell is over. */
function interrupt(state: ContainerdState, key: string, exec: Exec, session: Session, env: Env): Effect[] {
  const stopped = cancel(`exec/${key}`);
  if (!isInteractiveShell(exec.shell)) {
    return [...abort(state, key, env.now), reply(exec, { exitCode: 130 })];
  }
  const shell = interruptShell(exec.shell);
  state.execs.set(key, { ...exec, shell, session: { ...session, typed: [], unfinished: '' } });
  return [stopped, ...dropQuestions(state, key), ...resumeExec(state, key, env)];
}

function reply({ from, requestId, forDisplay }: Exec, more: object): Effect {
  const body = { type: 'execSyncResponse', reply: true, requestId, exitCode: 0, stdout: '', stderr: '', ...more };
  return send(from, { ...body, ...(forDisplay && { forDisplay }) } as Body, { delayMs: EXEC_MS });
}

function text(lines: readonly string[], wait?: ShellWait): string {
  return lines.join('\n') + (lines.length === 0 || (wait?.for === 'exit' && wait.lacksLineEnd) ? '' : '\n');
}
