import type { ContainerdView } from '../../../model/views/node.ts';
import { part } from '../../kernel/parts.ts';
import {
  type Address,
  type Body,
  type Effect,
  type Env,
  type Message,
  type ProcessExitedBody,
  type Step,
  send,
  timer,
} from '../../kernel/types.ts';
import type { RuntimeFault } from '../../os/cri/faults.ts';
import { givenImage } from '../../os/cri/image-description.ts';
import type { RuntimeImage } from '../../os/cri/images.ts';
import { isAdministered, reportChanges } from '../../os/node/administration.ts';
import type { HttpReply } from '../../os/shell/network.ts';
import { configureProxy } from './add-ons.ts';
import { isRangeRefused, retryLater } from './api-waits.ts';
import {
  advance,
  containerTimer,
  createContainer,
  finish,
  nodeOutOfMemory,
  removeContainer,
  startContainer,
  statusOf,
  stopContainer,
} from './containers.ts';
import { reloadLater } from './corefile-reload.ts';
import { flushDisks, takeDiskMessage } from './disks.ts';
import { execSync, execTimeout, noteToolAccess, resumeExec } from './exec.ts';
import { takeHeldMemory } from './held-memory.ts';
import { parseImageReference } from './image-reference.ts';
import { needsOpenRegistry } from './images.ts';
import { answerKubelet } from './kubelet-requests.ts';
import { machineAnswered } from './machine-calls.ts';
import { housekeeping, leakLater, listPodStats, watchMemory } from './memory.ts';
import { apiAnswered, type NetworkStep, networkAnswered } from './network.ts';
import { measure, measureTimer } from './node-files.ts';
import { watchCode } from './operators.ts';
import { endProbes, networkProbe, probeAnswered } from './probes.ts';
import { answerStatus, imageStatus, pullImage, pullTimer, statusEffects } from './pulls.ts';
import { updateResources } from './resize.ts';
import { installerAnswered, startInstaller } from './run-installers.ts';
import {
  abandonSandboxes,
  cniResult,
  podSandboxStatus,
  removePodSandbox,
  runPodSandbox,
  sandboxStatus,
  stopPodSandbox,
} from './sandboxes.ts';
import { forgetProcesses } from './saved-state.ts';
import { waitTimer, wakeApps } from './scripts.ts';
import { endSessions, readLogs, takeInput, tellFollowers } from './sessions.ts';
import { withSteadyProbes } from './shortcuts/steady-probes.ts';
import type { ContainerdBody, ContainerdState } from './state.ts';
import { listUsage } from './usage.ts';
import { writeVolume } from './volumes.ts';
import { watch, watchLater } from './work/watch.ts';

/** containerd: answers the kubelet's CRI calls, and runs the containers' processes. */
export const step: Step<ContainerdState, ContainerdBody> = (state, message, env) => {
  const done = withSteadyProbes(act, state, message, env);
  done.push(...reportChanges(state.files, env.host), ...watchLater(state));
  const effects = state.disks ? [...done, ...flushDisks(state)] : done;
  return state.followers.size === 0 ? effects : [...effects, ...tellFollowers(state)];
};

function act(state: ContainerdState, message: Message<ContainerdBody>, env: Env): Effect[] {
  const { body } = message;
  switch (body.type) {
    case 'start':
      return start(state, env);
    case 'timer':
      return fire(state, body.key, env);
    case 'runPodSandbox':
      // A sandbox takes a while. The end of the kubelet cancels its call, and the next kubelet would not know the result.
      return message.id < (state.kubeletLostWith ?? 0) ? [] : runPodSandbox(state, body, message, env);
    case 'podSandboxStatus':
      return podSandboxStatus(state, body, message);
    case 'stopPodSandbox':
      return stopPodSandbox(state, body, message, env);
    case 'removePodSandbox':
      return removePodSandbox(state, body, message);
    case 'imageStatus':
      return imageStatus(state, body, message);
    case 'pullImage':
      return pullImage(state, body, message);
    case 'changeImages':
      part('built-images').changeImages(state, body, env.wallNow);
      return statusEffects(state);
    case 'createContainer':
      return createContainer(state, body, message, env);
    case 'startContainer':
      return startContainer(state, body, message, env);
    case 'stopContainer':
      return stopContainer(state, body, message, env);
    case 'removeContainer':
      return removeContainer(state, body, message);
    case 'listPods':
      return listPods(state, body.requestId, message.from);
    case 'getContainerEvents':
      state.subscriber = message.from;
      if (body.kubeletVersion && body.kubeletVersion !== (state.kubeletVersion ?? state.config.kubeletVersion))
        state.kubeletVersion = body.kubeletVersion;
      return [
        send(message.from, reply('getContainerEventsResponse', body.requestId)),
        ...watchMemory(state, body.memoryThresholdBytes),
      ];
    case 'runtimeStatus':
      return answerStatus(state, body.requestId, message.from);
    case 'listUsage':
      return listUsage(state, message, env);
    case 'listPodStats':
      return listPodStats(state, body, message);
    case 'execSync':
      return execSync(state, body, message, env);
    case 'machineResponse': {
      const done = machineAnswered(body);
      if (body.forDisplay && done.answered) noteToolAccess(state, done.answered.asker.key, body.forDisplay);
      return network(state, done, env);
    }
    case 'portForward':
      return part('port-forward').portForward(state, body, message.from, env);
    case 'updateContainerResources':
      return updateResources(state, body, message.from, env.now);
    case 'networkProbe':
      return networkProbe(state, body, message, env);
    case 'readLogs':
      return readLogs(state, body, message.from, env.now);
    case 'streamInput':
      return takeInput(state, body, env);
    case 'writeVolume': {
      // A container brings the files with it when it mounts the volume, and a token is made when it is read.
      if (!state.volumes.has(body.hostPath)) return [];
      const changedCode = watchCode(state, env);
      writeVolume(state, body.hostPath, body.files, env.wallNow);
      return [...reloadLater(state, env), ...changedCode()];
    }
    case 'memoryHeld':
      return takeHeldMemory(state, body, env.now);
    case 'configureProxy':
      configureProxy(state, body);
      return [];
    case 'mountDisk':
    case 'unmountDisk':
    case 'diskRead':
      return takeDiskMessage(state, body, env);
    case 'cniConfig':
      if (!body.isFromFile && isRangeRefused(state, body.subnet)) return [];
      if (body.isFromFile || !isAdministered(state.config, state.files)) return cniConfig(state, body.subnet);
      part('administration').writeNetworkConfig(state, body.subnet, env);
      return [];
    case 'cniResult': {
      const asked = state.asked.delete(String(body.requestId));
      return asked ? cniResult(state, asked, body) : [];
    }
    case 'connectAnswer':
      return network(state, networkAnswered(state, body.requestId, body), env);
    case 'watchEvents':
      return network(state, apiAnswered(state, body.watchId, body), env);
    case 'watchClosed':
      return network(state, apiAnswered(state, body.watchId), env);
    case 'apiResponse': {
      if (state.asks.has(String(body.requestId))) return network(state, apiAnswered(state, body.requestId, body), env);
      const asked = state.asked.delete(String(body.requestId));
      if (asked?.for === 'installer') return installerAnswered(state, asked.id, body, env);
      return asked?.for === 'probe' ? probeAnswered(asked, body.status, body.body) : [];
    }
    case 'connectionRefused':
      return refused(state, body.requestId);
    case 'connectionLost':
      if (body.peer === `kubelet@${env.host}`) state.kubeletLostWith = message.id;
      return [
        ...endProbes(state, body.peer as string),
        ...abandonSandboxes(state, body.peer as string, env),
        ...endSessions(state, body.peer as string, env),
      ];
    case 'resumeProbes':
      return [];
    case 'processExited':
      return exited(state, body, env);
    case 'faultContainer':
    case 'faultRegistry':
    case 'faultProbe':
      return fault(state, body, env);
  }
}

function reply(type: string, requestId: number, more: object = {}): Body {
  return { type, reply: true, requestId, ...more } as Body;
}

function start(state: ContainerdState, env: Env): Effect[] {
  const effects: Effect[] = [
    { effect: 'stopProcess', component: 'cni' },
    { effect: 'startProcess', component: 'cni', config: { boots: state.boots }, tag: 'cni' },
  ];
  if (state.rebooted) forgetProcesses(state, env.wallNow);
  // The shims kept the processes running while containerd was away; its timers are gone.
  for (const row of state.containers.by('running', 'yes')) {
    effects.push(...leakLater(row));
    if (row.apps) effects.push(wakeApps(row));
    if (row.awaits) effects.push(retryLater(row));
    if (row.wait?.for === 'time') effects.push(waitTimer(`run/${row.id}`, row.wait, row.waits, env));
    else if (row.installer) effects.push(...startInstaller(state, row, env));
    else if (row.program.kind === 'shell') effects.push(...containerTimer(state, 'run', row.id, env));
    else if (row.program.kind === 'exit')
      effects.push(timer(`end/${row.id}`, Math.max(0, row.upSince + row.program.afterMs - env.now)));
  }
  for (const sandbox of state.sandboxes.by('ready', 'yes')) if (sandbox.isMeasured) effects.push(measureTimer(sandbox));
  return effects;
}

function fire(state: ContainerdState, key: string, env: Env): Effect[] {
  const slash = key.indexOf('/');
  const kind = key.slice(0, slash);
  const id = key.slice(slash + 1);
  switch (kind) {
    case 'pull':
      return pullTimer(state, id, env);
    case 'measure':
      return measure(state, id);
    case 'work':
      return watch(state, env.now);
    case 'housekeeping':
      return housekeeping(state);
    case 'system-oom':
      return nodeOutOfMemory(state, id, env);
    case 'app':
      return part('node').wake(state, id, env);
    case 'exec':
      return resumeExec(state, id, env);
    case 'exec-timeout':
      return execTimeout(state, id, env);
    case 'net':
      return network(state, networkAnswered(state, Number(id)), env);
    default:
      return containerTimer(state, kind, id, env);
  }
}

// Hands an answer of the network to the script that waits for it.
function network(state: ContainerdState, { effects, answered }: NetworkStep, env: Env): Effect[] {
  if (!answered) return effects;
  const { asker, answer } = answered;
  if (asker.for === 'exec') return [...effects, ...resumeExec(state, asker.key, env, answer)];
  if (asker.for === 'app') return [...effects, ...part('node').hear(state, asker, answer.reply as HttpReply, env)];
  const row = state.containers.get(asker.key);
  if ('request' in asker) return [...effects, ...answerKubelet(state, row, asker, env, answer.reply as HttpReply)];
  return row?.state === 'RUNNING' ? [...effects, ...advance(state, row, env, answer)] : effects;
}

function refused(state: ContainerdState, requestId: number): Effect[] {
  const asked = state.asked.delete(String(requestId));
  if (asked?.for === 'probe') return probeAnswered(asked, undefined, '');
  if (asked && asked.for !== 'installer')
    return cniResult(state, asked, { error: 'plugin type="ptp" failed: no such file or directory' });
  return [];
}

function cniConfig(state: ContainerdState, subnet: string): Effect[] {
  if (state.podSubnet === subnet) return [];
  state.podSubnet = subnet;
  return statusEffects(state);
}

function listPods(state: ContainerdState, requestId: number, to: Address): Effect[] {
  const sandboxes = [...state.sandboxes.values()].map(sandboxStatus);
  const containers = [...state.containers.values()].map(statusOf);
  return [send(to, reply('listPodsResponse', requestId, { sandboxes, containers }))];
}

// A component's process ended: so did its container (and that of its other replica here).
function exited(state: ContainerdState, { tag, exitCode }: ProcessExitedBody, env: Env): Effect[] {
  const component = state.containers.get(tag)?.program.component;
  if (component === undefined) return [];
  return state.containers.by('component', component).flatMap((row) => finish(state, row, exitCode, env));
}

function fault(state: ContainerdState, body: RuntimeFault, env: Env): Effect[] {
  switch (body.type) {
    case 'faultRegistry': {
      const image = body.image === undefined ? '*' : fullName(body.image);
      const others = state.registryFaults.filter((known) => known !== image);
      state.registryFaults = body.active ? [...others, image] : others;
      return [];
    }
    case 'faultProbe': {
      const { namespace, pod, container = '', probe = '', active } = body;
      const same = (f: ContainerdState['probeFaults'][number]): boolean =>
        f.namespace === namespace && f.pod === pod && f.container === container && f.probe === probe;
      const others = state.probeFaults.filter((known) => !same(known)).map((known) => ({ ...known }));
      state.probeFaults = active ? [...others, { namespace, pod, container, probe }] : others;
      return [];
    }
    case 'faultContainer': {
      for (const sandbox of state.sandboxes.by('pod', `${body.namespace}/${body.pod}`)) {
        const row = state.containers
          .by('sandbox', sandbox.id)
          .find(({ state, config }) => state === 'RUNNING' && (!body.container || config.name === body.container));
        if (row) return finish(state, row, body.exitCode, env, body.reason);
      }
      return [];
    }
  }
}

function fullName(image: string): string {
  const parsed = parseImageReference(image);
  return parsed.ok ? parsed.name : image;
}

/** What the inspector shows. */
export function view(state: ContainerdState): ContainerdView {
  const running = state.containers.keysBy('running', 'yes').size;
  // An image that has come from the laptop is there under its digests too.
  const isShown = ([name, { id }]: [string, RuntimeImage]): boolean => !(state.contents?.[id] && name.includes('@'));
  const images = [...state.images.entries()]
    .filter(isShown)
    .map(([name]) => name)
    .slice(0, VIEW_MAX);
  const assumedImages = images.filter(
    (name) =>
      needsOpenRegistry(name) && !givenImage(state.config, name) && !state.contents?.[state.images.get(name)?.id ?? ''],
  );
  return {
    images,
    ...(assumedImages.length > 0 && { assumedImages }),
    sandboxes: state.sandboxes.size,
    containers: state.containers.size,
    running,
    pulls: [...state.pulls.values()]
      .slice(0, VIEW_MAX)
      .map(({ image, quarter, forDisplay }) => ({ image, quarter, ...forDisplay })),
    network: state.podSubnet === '' ? 'not ready' : state.podSubnet,
    memoryUsedBytes: state.memoryUsedBytes,
  };
}

const VIEW_MAX = 50;

declare module '../../kernel/parts.ts' {
  interface Parts {
    'built-images': Pick<typeof import('./built/image.ts'), 'imageOfBuilt'> &
      Pick<typeof import('./built/container.ts'), 'withImage'> &
      Pick<typeof import('./built/pulls.ts'), 'planPull' | 'addPulled'> &
      Pick<typeof import('./built/store.ts'), 'changeImages'>;
    'port-forward': Pick<typeof import('./port-forward.ts'), 'portForward'>;
  }
}
