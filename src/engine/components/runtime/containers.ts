import { extended } from '../../api/share.ts';
import { part } from '../../kernel/parts.ts';
import { type Body, cancel, type Effect, type Env, type Message, send, timer } from '../../kernel/types.ts';
import type {
  ContainerEvent,
  ContainerStatus,
  CreateContainer,
  RemoveContainer,
  StartContainer,
  StopContainer,
} from '../../os/cri/messages.ts';
import { isAdministered } from '../../os/node/administration.ts';
import { removeTree } from '../../os/shell/disk.ts';
import { isInteractive, isInteractiveShell, startInteractive } from '../../os/shell/interactive.ts';
import { killedBy, signalNamed } from '../../os/shell/jobs.ts';
import { isQuestion } from '../../os/shell/network.ts';
import { startShell } from '../../os/shell/state.ts';
import { cutLine } from '../../os/shell/streams.ts';
import type { Answer } from '../../os/shell/world.ts';
import { failsForPodCIDR, retry, startOrWait, withoutToken } from './api-waits.ts';
import { componentOf, stopComponent, withoutForeignComponent } from './component-processes.ts';
import { asInRealCluster } from './copied-programs.ts';
import { reload } from './corefile-reload.ts';
import { withEnvFiles } from './env-files.ts';
import { filesOf, reportedUser } from './files.ts';
import { chosenId } from './ids.ts';
import { UNKNOWN_IMAGE } from './image.ts';
import { parseImageReference } from './image-reference.ts';
import { imageMountProblem } from './image-volumes.ts';
import { programOf } from './known-programs.ts';
import { appendLog, dropLog, filledIn, lastLines } from './logs.ts';
import { callMachine } from './machine-calls.ts';
import { account, leak, leakLater, oomVictim, outOfMemory, reportVictim } from './memory.ts';
import { askNetwork } from './network.ts';
import { standsInFor } from './network-config.ts';
import { layerOf } from './node-files.ts';
import { withOwnProcess } from './operators.ts';
import { chargedBytes } from './processes.ts';
import { environmentOf } from './programs.ts';
import { isReconfiguredProxy } from './proxy-start.ts';
import { hasInstaller, startInstaller } from './run-installers.ts';
import { cannotStart, refusalOfRunc } from './runc.ts';
import { runScript, waitTimer } from './scripts.ts';
import { deliver } from './signals.ts';
import { type Behaviour, exits } from './software/behaviour.ts';
import { writeData, writeLogFiles } from './software/startup.ts';
import { readInput } from './standard-input.ts';
import type { Container, ContainerdState } from './state.ts';
import { recordUse } from './use-record.ts';
import { prepareMounts, withSubPaths } from './volumes.ts';
import { followChange } from './work/shares.ts';
import { slowed } from './work/start.ts';
import type { Signal } from './world.ts';

/** The runtime's own work for a container, in ms. */
const CREATE_MS = 15;
const START_MS = 25;
/** First instructions of a script after the start of its process. */
const SCRIPT_START_MS = 10;
const REREAD_MS = 100;
const KILLED = 137;

export function createContainer(
  state: ContainerdState,
  request: CreateContainer,
  message: Message,
  env: Env,
): Effect[] {
  const { requestId, podSandboxId } = request;
  const answer = (more: object): Effect[] => [
    send(message.from, { type: 'createContainerResponse', reply: true, requestId, containerId: '', ...more } as Body, {
      delayMs: CREATE_MS,
    }),
  ];
  const sandbox = state.sandboxes.get(podSandboxId);
  if (sandbox?.state !== 'READY')
    return answer({ code: 'NotFound', error: `failed to find sandbox id "${podSandboxId}": not found` });
  const mounted = withSubPaths(state, request.config);
  const given = typeof mounted === 'string' ? mounted : withEnvFiles(state, mounted);
  if (typeof given === 'string') return answer({ code: 'InvalidArgument', error: given });
  const parsed = parseImageReference(given.image);
  const stored = parsed.ok && state.images.get(parsed.name);
  if (!stored) return answer({ code: 'NotFound', error: `image "${given.image}": not found` });
  const built = state.contents?.[stored.id];
  const config = built ? part('built-images').withImage(given, built) : given;
  if (typeof config === 'string') return answer({ error: config });
  const unmountable = imageMountProblem(config.mounts);
  if (unmountable) return answer({ error: unmountable });
  prepareMounts(state, config, env.wallNow, (path) =>
    state.containers
      .by('sandbox', sandbox.id)
      .every((one) => !one.config.mounts.some(({ hostPath }) => hostPath === path)),
  );
  const row: Container = {
    id: chosenId(env, sandbox.config, config.name),
    podSandboxId: sandbox.id,
    podUid: sandbox.config.uid,
    config,
    state: 'CREATED',
    createdAt: env.wallNow,
    startedAt: 0,
    upSince: 0,
    finishedAt: 0,
    exitCode: 0,
    reason: '',
    message: '',
    image: parsed.name,
    imageRef: stored.repoDigests[0] ?? parsed.name,
    program: NOT_STARTED,
    waits: 0,
  };
  state.containers.set(row.id, row);
  return answer({ containerId: row.id });
}

const NOT_STARTED = exits({ image: UNKNOWN_IMAGE, argv: [] }, 128);

export function startContainer(state: ContainerdState, request: StartContainer, message: Message, env: Env): Effect[] {
  const { requestId, containerId } = request;
  const answer = (more: object): Effect =>
    send(message.from, { type: 'startContainerResponse', reply: true, requestId, startedAt: 0, ...more } as Body, {
      delayMs: START_MS,
    });
  const row = state.containers.get(containerId);
  if (row?.state !== 'CREATED')
    return [
      answer({ code: 'NotFound', error: `an error occurred when try to find container "${containerId}": not found` }),
    ];
  const found = refusalOfRunc(state, row) ?? programOf(state, row);
  if (typeof found === 'string') {
    const error = cannotStart(found);
    const failed: Container = {
      ...row,
      state: 'EXITED',
      exitCode: 128,
      reason: 'StartError',
      message: error,
      finishedAt: env.wallNow,
    };
    state.containers.set(containerId, failed);
    return [answer({ error })];
  }
  return [answer({ startedAt: env.wallNow, ...reportedUser(row) }), ...run(state, row, found, env)];
}

function run(state: ContainerdState, row: Container, found: Behaviour, env: Env): Effect[] {
  const sandbox = state.sandboxes.get(row.podSandboxId);
  const own = state.config.copied ? asInRealCluster(found, row, sandbox) : found;
  const program = withOwnProcess(
    withoutForeignComponent(state, slowed(state, own, row, env.now), sandbox),
    row,
    sandbox,
  );
  if (program.data) writeData(filesOf(state, row, env.wallNow), program);
  if (program.logFiles)
    writeLogFiles(filesOf(state, row, env.wallNow), program, (lines) =>
      filledIn(state, { ...row, program }, lines, env.wallNow),
    );
  const usual: Container = { ...row, program, state: 'RUNNING', startedAt: env.wallNow, upSince: env.now };
  // Where kindnet runs as a service of the machine, no other network plugin takes its place.
  const isNetworkPlugin = state.config.agents === undefined && standsInFor(row.image) !== undefined;
  const readsFiles = isAdministered(state.config, state.files) || isReconfiguredProxy(state, usual) || isNetworkPlugin;
  const read = readsFiles ? part('administration').launch(state, usual, env) : undefined;
  const launched = read ? { ...usual, program: read.program } : usual;
  const failure = withoutToken(state, launched);
  const started = failure ? { ...usual, program: failure } : launched;
  const effects = startProcess(state, started, env, read?.config);
  if (read?.effects) effects.unshift(...read.effects);
  effects.push(...account(state, started, chargedBytes(started), env.now));
  followChange(state, row, started, env.now);
  return effects;
}

function startProcess(state: ContainerdState, row: Container, env: Env, flags?: object): Effect[] {
  const { id, program, config } = row;
  const effects = outOfMemory(row);
  if (program.kind === 'shell') {
    const environment = environmentOf(state, row);
    const isTypedIn = config.stdin !== undefined && isInteractive(program.argv);
    const shell = isTypedIn ? startInteractive(environment, program.argv[0]) : startShell(program.argv, environment);
    state.containers.set(
      id,
      extended(row, { shell: config.workingDir ? { ...shell, cwd: config.workingDir } : shell }),
    );
    effects.push(timer(`run/${id}`, SCRIPT_START_MS, { periodic: false }));
    return effects;
  }
  state.containers.set(id, row);
  if (hasInstaller(row)) effects.push(timer(`installer/${id}`, SCRIPT_START_MS, { periodic: false }));
  else if (program.kind === 'exit') effects.push(timer(`end/${id}`, program.afterMs, { periodic: false }));
  effects.push(...leakLater(row), ...startOrWait(state, row, env, flags));
  return effects;
}

/** Timers of containers: a script goes on, a program ends, memory runs out, grace is over. */
export function containerTimer(state: ContainerdState, kind: string, id: string, env: Env): Effect[] {
  const row = state.containers.get(id);
  if (row?.state !== 'RUNNING') return [];
  switch (kind) {
    case 'run':
      return advance(state, row, env);
    case 'end':
      appendLog(state, id, env.wallNow, filledIn(state, row, row.program.lastWords ?? [], env.wallNow));
      return finish(state, row, row.program.exitCode, env, row.config.observedExit?.reason);
    case 'installer':
      return startInstaller(state, row, env);
    case 'api':
      return retry(state, row, env) ?? finish(state, row, 1, env);
    case 'pod-cidr':
      return failsForPodCIDR(state, row, env) ? finish(state, row, 1, env) : [];
    case 'reload':
      return reload(state, row, env);
    case 'proxy-file':
      return part('administration').checkProxyFile(state, row, env);
    case 'leak':
      return leak(state, row, env.now);
    case 'oom':
      return finish(state, row, KILLED, env, 'OOMKilled');
    case 'stop':
      return finish(state, row, (row.shell ? undefined : row.program.onTerm) ?? killedBy('TERM'), env);
    default:
      return finish(state, row, KILLED, env);
  }
}

/** The node has run out of memory while a container was growing: the kernel kills containers until the rest fit. */
export function nodeOutOfMemory(state: ContainerdState, grower: string, env: Env): Effect[] {
  const effects: Effect[] = [];
  for (let row = oomVictim(state, grower); row; row = oomVictim(state, grower))
    effects.push(...finish(state, row, KILLED, env, 'OOMKilled'), ...reportVictim(state, row, env.wallNow));
  return effects;
}

/** Lets the container's script run on, with the answer that it waited for if it did. */
export function advance(state: ContainerdState, row: Container, env: Env, answer?: Answer): Effect[] {
  const effects = runUntilWait(state, row, env, answer);
  return row.input ? [...effects, ...passInput(state, row.id, env)] : effects;
}

/** Gives the container's script its unread input, for as long as it asks for more. */
export function passInput(state: ContainerdState, id: string, env: Env): Effect[] {
  const effects: Effect[] = [];
  for (let row = state.containers.get(id); row; row = state.containers.get(id)) {
    const read = readInput(row);
    if (read === undefined) break;
    const reading = { ...row, input: read.rest };
    state.containers.set(id, reading);
    effects.push(...runUntilWait(state, reading, env, read.answer));
    // A script that goes on reading after the end of its input would never come to another wait.
    if (read.answer.reply === undefined && state.containers.get(id)?.wait?.for === 'line' && read.rest.isEnded)
      return [...effects, timer(`run/${id}`, REREAD_MS, { periodic: true })];
  }
  return effects;
}

function runUntilWait(state: ContainerdState, row: Container, env: Env, answer?: Answer): Effect[] {
  const { id, shell, config } = row;
  if (!shell) return [];
  const signals: Signal[] = [];
  const context = {
    state,
    container: row,
    pid: 1,
    hasOpenInput: config.stdin !== undefined,
    isTyped: isInteractiveShell(shell),
    signals,
  };
  const { state: next, wait, lines, effects } = runScript(context, '', shell, env, answer);
  // An app can print megabytes in one line, also through a pipe.
  if (lines.length > 0) appendLog(state, id, env.wallNow, state.containers.get(id)?.apps ? lines.map(cutLine) : lines);
  const after: Container = extended(state.containers.get(id) as Container, { shell: next, wait, waits: row.waits + 1 });
  if (wait.for === 'exit') effects.push(...finish(state, after, wait.code, env, wait.isOutOfMemory && 'OOMKilled'));
  else state.containers.set(id, after);
  if (wait.for === 'time') effects.push(waitTimer(`run/${id}`, wait, after.waits, env));
  if (isQuestion(wait)) effects.push(...askNetwork(state, after, wait, { for: 'script', key: id }, env));
  if (wait.for === 'call') effects.push(callMachine(wait.call, id, { for: 'script', key: id }, env));
  return [...effects, ...signals.flatMap((signal) => deliver(state, signal, env.now))];
}

/** The main process is gone: status, answers to those who stopped it, and the event. */
export function finish(state: ContainerdState, row: Container, exitCode: number, env: Env, reason?: string): Effect[] {
  const { shell, wait, input: _input, processes: _processes, apps, stopping = [], ...rest } = row;
  if (shell?.partial) appendLog(state, row.id, env.wallNow, [shell.partial]);
  if (shell?.partial || (wait?.for === 'exit' && wait.lacksLineEnd)) rest.lacksLineEnd = true;
  const done: Container = {
    ...rest,
    state: 'EXITED',
    finishedAt: env.wallNow,
    exitCode,
    reason: reason ?? (exitCode === 0 ? 'Completed' : 'Error'),
    message: terminationMessage(state, { ...row, ...rest }, exitCode, env.now),
  };
  state.containers.set(row.id, done);
  if (stopping.length === 0 || state.forDisplay) recordUse(state, row, done, env.now);
  const effects: Effect[] = ['run', 'end', 'leak', 'oom', 'stop', 'kill'].map((kind) => cancel(`${kind}/${row.id}`));
  effects.push(...stopComponent(state, row), ...endExecs(state, row.id));
  if (apps) effects.push(...part('node').hangUp(state, row, env));
  // The event first: who stopped it knows how it ended when the call returns.
  effects.push(
    ...containerEvent(state, done, 'CONTAINER_STOPPED_EVENT'),
    ...account(state, row, -chargedBytes(row), env.now),
  );
  followChange(state, row, done, env.now);
  for (const { from, requestId } of stopping)
    effects.push(send(from, { type: 'stopContainerResponse', reply: true, requestId } as Body, { periodic: false }));
  return effects;
}

// Commands beside the main process die with it: they share its process namespace.
function endExecs(state: ContainerdState, containerId: string): Effect[] {
  const effects: Effect[] = [];
  for (const key of [...state.execs.keysBy('container', containerId)]) {
    const exec = state.execs.delete(key);
    if (!exec) continue;
    const { from, requestId, lines } = exec;
    const stdout = lines.map((line) => `${line}\n`).join('');
    const body = { type: 'execSyncResponse', reply: true, requestId, exitCode: KILLED, stdout, stderr: '' };
    effects.push(cancel(`exec/${key}`), cancel(`exec-timeout/${key}`), send(from, body as Body, { periodic: false }));
  }
  return effects;
}

function terminationMessage(state: ContainerdState, row: Container, exitCode: number, now: number): string {
  const written =
    row.config.terminationMessagePath === '' ? '' : filesOf(state, row).readFile(row.config.terminationMessagePath);
  if (written) return written.slice(0, MESSAGE_MAX);
  if (exitCode !== 0 && row.config.terminationMessagePolicy === 'FallbackToLogsOnError')
    return lastLines(state, row, now);
  return '';
}

/** Bytes of a termination message. Source: kubernetes/pkg/kubelet/kuberuntime (MaxContainerTerminationMessageLength). */
const MESSAGE_MAX = 4096;

function containerEvent(state: ContainerdState, row: Container, event: ContainerEvent['event']): Effect[] {
  if (state.subscriber === '') return [];
  const body: ContainerEvent = {
    type: 'containerEvent',
    reply: true,
    event,
    podUid: row.podUid,
    podSandboxId: row.podSandboxId,
    container: statusOf(row),
  };
  // An exit is news, whatever made the process exit.
  return [send(state.subscriber, body, { periodic: false })];
}

export function stopContainer(state: ContainerdState, request: StopContainer, message: Message, env: Env): Effect[] {
  const { requestId, containerId, timeoutSeconds } = request;
  const row = state.containers.get(containerId);
  if (row?.state !== 'RUNNING')
    return [send(message.from, { type: 'stopContainerResponse', reply: true, requestId } as Body)];
  const stopping: Container = { ...row, stopping: [...(row.stopping ?? []), { from: message.from, requestId }] };
  state.containers.set(containerId, stopping);
  if (timeoutSeconds <= 0) return finish(state, stopping, KILLED, env);
  const kill = timer(`kill/${containerId}`, timeoutSeconds * 1000, { periodic: false });
  // The cluster's own processes get the signal as a message; the scheduler gives its Lease back.
  const component = componentOf(state, row)?.component;
  const signal = component ? [send(`${component}@${env.host}`, { type: 'terminate' } as Body)] : [];
  return [
    kill,
    ...signal,
    ...deliver(state, { containerId, pid: 1, signal: signalNamed(row.config.stopSignal || 'TERM') }, env.now),
  ];
}

export function removeContainer(state: ContainerdState, request: RemoveContainer, message: Message): Effect[] {
  const { requestId, containerId } = request;
  const row = state.containers.get(containerId);
  const effects = row && row.state !== 'RUNNING' ? forget(state, row) : [];
  return [...effects, send(message.from, { type: 'removeContainerResponse', reply: true, requestId } as Body)];
}

/** Removes a dead container with its log and its own layer. */
export function forget(state: ContainerdState, row: Container): Effect[] {
  state.containers.delete(row.id);
  state.recentLoad?.backlogs.delete(row.id);
  state.recentLoad?.burns.delete(row.id);
  dropLog(state, row.id);
  removeTree(state.files, layerOf(row.id));
  return [];
}

export function statusOf(row: Container): ContainerStatus {
  const { id, podSandboxId, podUid, config, state, createdAt, startedAt, finishedAt, exitCode, reason, message } = row;
  const { name, attempt, hash } = config;
  const times = { createdAt, startedAt, finishedAt };
  const shown = state === 'EXITED' ? message : '';
  const { image, imageRef } = row;
  return {
    id,
    podSandboxId,
    podUid,
    name,
    attempt,
    state,
    ...times,
    exitCode,
    reason,
    message: shown,
    image,
    imageRef,
    hash,
    ...(state === 'RUNNING' && reportedUser(row)),
  };
}
