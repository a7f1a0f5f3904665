/** Source: moby/moby daemon/start.go, stop.go, kill.go, monitor.go and delete.go */
import { layerOf } from '../../../components/runtime/node-files.ts';
import { deliver } from '../../../components/runtime/signals.ts';
import type { Container } from '../../../components/runtime/state.ts';
import { cancel, timer } from '../../../kernel/types.ts';
import type { ContainerStatus, StartContainerResponse } from '../../../os/cri/messages.ts';
import { bytesBelow, removeTree } from '../../../os/shell/disk.ts';
import { Failure } from '../../../os/shell/failure.ts';
import type { LaptopContainer } from '../laptop-containers.ts';
import { follow, keepLog } from './inside.ts';
import { plugIn, unplug } from './networks.ts';
import { publish } from './ports.ts';
import { tell } from './runtime.ts';
import {
  containerOf,
  containersOf,
  type Daemon,
  type Handler,
  keepContainers,
  respond,
  rowOf,
  update,
} from './state.ts';
import { asUser } from './users.ts';
import { emptyTmpfs, homeOf, isAnonymous, removeVolume, usersOfVolume } from './volumes.ts';

/** What a start takes beside the runtime's own work: the network, its rules and the proxy of each port. */
const START_MS = 350;
const STOP_SECONDS = 10;

export const start: Handler<'start'> = (daemon, { id, attaches }, requestId) => {
  const { state, spec } = containerOf(daemon, id);
  const isUp = state === 'running' || state === 'restarting';
  try {
    if (!isUp) {
      update(daemon, id, { restarts: 0, backoffMs: 0 });
      launch(daemon, id);
    }
  } catch (error) {
    if (spec.isRemovedAtExit) remove(daemon, { id, withVolumes: true }, 0);
    throw error;
  }
  if (attaches) follow(daemon, id, requestId, { isAttached: true, isFromStart: !isUp });
  else respond(daemon, requestId, {}, START_MS);
  return undefined;
};

function launch(daemon: Daemon, id: string): void {
  const { state, env } = daemon;
  try {
    const container = containerOf(daemon, id);
    const published = publish(daemon, container);
    const row = renewed(daemon, container);
    plugIn(daemon, id);
    state.runtime.containers.set(id, row);
    emptyTmpfs(daemon, row);
    const { error } = tell(daemon, { type: 'startContainer', requestId: 0, containerId: id }) as StartContainerResponse;
    if (error) throw new Failure(error.replace('containerd task', 'task for container'));
    const fresh = { exitCode: 0, isOomKilled: false, error: '', endedBy: undefined };
    update(daemon, id, { ...fresh, state: 'running', startedAt: env.wallNow, published });
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    const isNew = containerOf(daemon, id).state === 'created';
    unplug(daemon, id);
    update(daemon, id, {
      state: isNew ? 'created' : 'exited',
      error: error.message,
      exitCode: codeOf(error.message, 128),
    });
    throw error;
  }
}

/** The exit code for a container that could not start. The `docker` command takes its own from the same words. */
export function codeOf(error: string, usual: number): number {
  if (/executable file not found|no such file or directory/.test(error)) return 127;
  return /permission denied|is a directory/.test(error) ? 126 : usual;
}

/** CRI starts a container only once. Docker starts the same one again, with its files and its log. */
function renewed(daemon: Daemon, { id, spec }: LaptopContainer): Container {
  const row = rowOf(daemon, id);
  const { podSandboxId, podUid, createdAt, image, imageRef, program } = row;
  const config = spec.user ? asUser(daemon, row, spec.user) : row.config;
  keepLog(daemon, row);
  const unstarted = { state: 'CREATED', startedAt: 0, upSince: 0, finishedAt: 0, exitCode: 0, waits: 0 } as const;
  return {
    ...unstarted,
    id,
    podSandboxId,
    podUid,
    config,
    createdAt,
    image,
    imageRef,
    program,
    reason: '',
    message: '',
  };
}

export const wait: Handler<'wait'> = (daemon, { id }, requestId) => {
  const { state, exitCode } = containerOf(daemon, id);
  if (state === 'created' || state === 'exited') return { exitCode };
  daemon.state.waiters = [...daemon.state.waiters, { requestId, containerId: id }];
  return undefined;
};

export const stop: Handler<'stop'> = (daemon, { id, by, seconds, signal }, requestId) => {
  const { state, spec } = containerOf(daemon, id);
  if (state === 'restarting') giveUpRestart(daemon, id);
  if (state !== 'running') return {};
  update(daemon, id, { endedBy: by });
  wait(daemon, { id }, requestId);
  const timeoutSeconds = seconds ?? spec.stopSeconds ?? STOP_SECONDS;
  const isUsual = timeoutSeconds === 0 || (timeoutSeconds > 0 && signal === undefined);
  if (isUsual) tell(daemon, { type: 'stopContainer', requestId: 0, containerId: id, timeoutSeconds });
  else {
    // CRI has no call for these. This is the runtime's timer for the end of a grace period, and a negative one never ends.
    if (timeoutSeconds > 0) daemon.effects.push(timer(`kill/${id}`, timeoutSeconds * 1000, { periodic: false }));
    sendSignal(daemon, id, signal ?? (rowOf(daemon, id).config.stopSignal || 'TERM'));
  }
  return undefined;
};

export const kill: Handler<'kill'> = (daemon, { id, signal }) => {
  const { state, name } = containerOf(daemon, id);
  if (state === 'restarting') giveUpRestart(daemon, id);
  else if (state !== 'running') throw new Failure(`cannot kill container: ${name}: container ${id} is not running`);
  else if (signal === 'KILL') {
    update(daemon, id, { endedBy: 'stop' });
    killNow(daemon, id);
  } else sendSignal(daemon, id, signal);
  return {};
};

function killNow(daemon: Daemon, containerId: string): void {
  tell(daemon, { type: 'stopContainer', requestId: 0, containerId, timeoutSeconds: 0 });
}

function sendSignal(daemon: Daemon, containerId: string, signal: string): void {
  const name = signal.replace(/^SIG/, '');
  if (name === 'KILL') killNow(daemon, containerId);
  else daemon.effects.push(...deliver(daemon.state.runtime, { containerId, pid: 1, signal: name }, daemon.env.now));
}

export const remove: Handler<'remove'> = (daemon, { id, isForced, withVolumes }) => {
  const { state, name, spec, mounts } = containerOf(daemon, id);
  const { files } = daemon.laptop;
  if ((state === 'running' || state === 'restarting') && !isForced)
    throw new Failure(
      `cannot remove container "${name}": container is ${state}: stop the container before removing or force remove`,
    );
  if (state === 'restarting') giveUpRestart(daemon, id);
  if (state === 'running') {
    // As in a restart, its end must not remove it.
    update(daemon, id, { endedBy: 'restart' });
    killNow(daemon, id);
  }
  const bytes = bytesBelow(files, layerOf(id));
  tell(daemon, { type: 'removePodSandbox', requestId: 0, podSandboxId: rowOf(daemon, id).podSandboxId });
  removeTree(files, homeOf(id));
  keepContainers(
    daemon,
    containersOf(daemon).filter((one) => one.id !== id),
  );
  for (const { type, source } of withVolumes || spec.isRemovedAtExit ? mounts : [])
    if (type === 'volume' && isAnonymous(source) && usersOfVolume(daemon, source).length === 0)
      removeVolume(daemon, { name: source }, 0);
  return { bytes };
};

export const RESTART_TIMER = 'restart/';
/** Source: moby/moby daemon/internal/restartmanager/restartmanager.go */
const FIRST_BACKOFF_MS = 100;
const LONGEST_BACKOFF_MS = 60_000;
const HEALTHY_RUN_MS = 10_000;

/** The main process of a container has ended. */
export function exited(daemon: Daemon, { id, exitCode, reason, startedAt, finishedAt }: ContainerStatus): void {
  const container = containerOf(daemon, id);
  const again = restartsAfter(container, exitCode);
  const isOomKilled = reason === 'OOMKilled';
  endQuestions(daemon, id);
  unplug(daemon, id);
  update(daemon, id, { state: again ? 'restarting' : 'exited', exitCode, finishedAt, isOomKilled, published: [] });
  answerWaiters(daemon, id);
  if (again) {
    const doubled = finishedAt - startedAt >= HEALTHY_RUN_MS ? 0 : container.backoffMs * 2;
    const backoffMs = Math.min(doubled || FIRST_BACKOFF_MS, LONGEST_BACKOFF_MS);
    update(daemon, id, { backoffMs, restarts: container.restarts + 1 });
    daemon.effects.push(timer(RESTART_TIMER + id, backoffMs, { periodic: true }));
  } else if (container.spec.isRemovedAtExit && container.endedBy !== 'restart') remove(daemon, { id }, 0);
}

/** What the process has waited for must not reach the next one in the same container. Its clients are cut off. */
function endQuestions(daemon: Daemon, id: string): void {
  for (const [key, { asker }] of [...daemon.state.runtime.asks.entries()])
    if (asker.key === id) tell(daemon, { type: 'timer', key: `net/${key}` });
}

function restartsAfter({ spec, endedBy, restarts }: LaptopContainer, exitCode: number): boolean {
  const { policy, retries } = spec.restart;
  if (endedBy !== undefined || policy === 'no') return false;
  return policy !== 'on-failure' || (exitCode !== 0 && (retries === 0 || restarts < retries));
}

function answerWaiters(daemon: Daemon, id: string): void {
  const { state } = daemon;
  const { exitCode } = containerOf(daemon, id);
  for (const { containerId, requestId } of state.waiters)
    if (containerId === id) respond(daemon, requestId, { exitCode });
  state.waiters = state.waiters.filter(({ containerId }) => containerId !== id);
}

function giveUpRestart(daemon: Daemon, id: string): void {
  daemon.effects.push(cancel(RESTART_TIMER + id));
  update(daemon, id, { state: 'exited' });
  answerWaiters(daemon, id);
}

export function restartByPolicy(daemon: Daemon, id: string): void {
  try {
    launch(daemon, id);
  } catch (error) {
    // Nobody waits for this start, and the container's state has the error.
    if (!(error instanceof Failure)) throw error;
    answerWaiters(daemon, id);
  }
}
