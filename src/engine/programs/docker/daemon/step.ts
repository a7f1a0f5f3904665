/** dockerd on the laptop, which the first container or volume starts. Source: moby/moby daemon at v29 */
import type { ComponentDefinition, Step } from '../../../kernel/types.ts';
import { NotModelled } from '../../../os/shell/assumptions.ts';
import { Failure } from '../../../os/shell/failure.ts';
import type { KubectlState } from '../../api-client/state.ts';
import type { Laptop } from '../../laptop/state.ts';
import { carry, toPublishedPort } from './bridge.ts';
import { create, rename } from './create.ts';
import { activity, commit, copy, exec, logs } from './inside.ts';
import { inspect } from './inspect.ts';
import { exited, kill, RESTART_TIMER, remove, restartByPolicy, start, stop, wait } from './lifecycle.ts';
import type { DockerCalls, DockerRequest, Refusal } from './messages.ts';
import { createNetwork, join, leave, removeNetwork } from './networks.ts';
import { tell } from './runtime.ts';
import { CLIENT, createDockerd, type Daemon, type DockerdState, type Handler, respond } from './state.ts';
import { createVolume, removeVolume } from './volumes.ts';

const HANDLERS: { readonly [Verb in keyof DockerCalls]: Handler<Verb> } = {
  activity,
  commit,
  copy,
  create,
  createNetwork,
  createVolume,
  exec,
  http: toPublishedPort,
  inspect,
  join,
  kill,
  leave,
  logs,
  remove,
  removeNetwork,
  removeVolume,
  rename,
  start,
  stop,
  wait,
};

const step: Step<DockerdState> = (state, message, env) => {
  const client = env.localState?.('kubectl') as KubectlState;
  const laptop = client.laptop as Laptop;
  const daemon: Daemon = { state, laptop, message, env, effects: [], onExit: (status) => exited(daemon, status) };
  const spare = state.runtime.files;
  state.runtime.files = laptop.files;
  try {
    act(daemon);
  } finally {
    // A table must not be in the states of two processes.
    state.runtime.files = spare;
  }
  return daemon.effects;
};

function act(daemon: Daemon): void {
  const { state, message } = daemon;
  const { body } = message;
  switch (body.type) {
    case 'dockerRequest':
      serve(daemon, body);
      break;
    case 'dockerPacket':
      carry(daemon, body.connect);
      break;
    case 'timer':
      if (body.key.startsWith(RESTART_TIMER)) restartByPolicy(daemon, body.key.slice(RESTART_TIMER.length));
      else tell(daemon, body);
      break;
    case 'streamInput':
      tell(daemon, body, CLIENT);
      break;
    case 'stopWatch':
      state.waiters = state.waiters.filter(({ requestId }) => requestId !== body.watchId);
      tell(daemon, { type: 'streamInput', streamId: body.watchId, isOver: true }, CLIENT);
      break;
  }
}

function serve(daemon: Daemon, { requestId, call }: DockerRequest): void {
  try {
    const result = (HANDLERS[call.verb] as Handler<typeof call.verb>)(daemon, call, requestId);
    if (result) respond(daemon, requestId, result);
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    const refusal: Refusal =
      error instanceof NotModelled ? { refused: error.unknown, isNotModelled: true } : { refused: error.message };
    respond(daemon, requestId, refusal);
  }
}

export const definition: ComponentDefinition<DockerdState> = {
  component: 'dockerd',
  // The runtime's step changes its state in place.
  inPlace: true,
  create: createDockerd,
  step,
};
