import type { ContainerConfig } from '../../os/cri/messages.ts';
import { isRunning } from '../../os/shell/jobs.ts';
import type { Transport } from '../../os/shell/network.ts';
import { isLastCommand, type ShellState } from '../../os/shell/state.ts';
import { imageFor } from './images.ts';
import type { Container, ContainerdState, Running, ScriptProcess } from './state.ts';

const ONE_CORE = 1000;

/** The container's own program, and those that its scripts have started. */
export function programsOf({ program, upSince, processes = [] }: Container): Running[] {
  const programs: Running[] = [{ program, since: upSince }];
  // Each request comes here several times, and `flatMap` is slow.
  for (const { running } of processes) if (running) programs.push(running);
  return programs;
}

/** Where a program listens of which only its pod tells. A probe alone opens no port of an unknown image. */
export function statedPortsOf(config: ContainerConfig): readonly number[] {
  const { ports, onlyProbedPorts } = config;
  if (onlyProbedPorts === undefined) return ports;
  const { known, isAssumedHealthy } = imageFor(config);
  return known || isAssumedHealthy ? ports : ports.filter((port) => !onlyProbedPorts.includes(port));
}

/** The program of the container that listens on the port by now; from outside the pod, unless `isLoopback`. */
export function serving(
  container: Container,
  port: number,
  now: number,
  isLoopback = false,
  transport?: Transport,
): Running | undefined {
  if (container.state !== 'RUNNING') return undefined;
  return programsOf(container).find(({ program, since }) => {
    const isOver = program.kind !== 'serve' && (program.kind === 'shell' || program.ports.length === 0);
    if (isOver || now < since + program.startMs) return false;
    if (program.isUnknown) {
      const { envs } = container.config;
      const declared = statedPortsOf(container.config);
      return (
        declared.length === 0 ||
        declared.includes(port) ||
        program.ports.includes(port) ||
        envs.some(({ key, value }) => /^(HTTP_)?PORT$/.test(key) && value === String(port))
      );
    }
    // A name server has its port for UDP too.
    if (transport && !(transport === 'udp' && port === 53 && !program.answeredBy))
      return program[transport]?.includes(port);
    if (program.isProxy) return true;
    return program.ports.includes(port) && (isLoopback || !program.local?.includes(port));
  });
}

/** Which of the containers that share an address has the port: a program that is known before one that may have any. */
export function listenerOf(
  containers: readonly Container[],
  port: number,
  now: number,
  isLoopback = false,
  transport?: Transport,
): Container | undefined {
  const all = containers.filter((one) => serving(one, port, now, isLoopback, transport));
  return all.length > 1
    ? (all.find((one) => !serving(one, port, now, isLoopback, transport)?.program.isUnknown) ?? all[0])
    : all[0];
}

/** The running containers that have the same ports as this one: those of its pod, or all on the host's network. */
export function neighboursOf(state: ContainerdState, container: Container): Container[] {
  const isOnHost = ({ podSandboxId }: Container): boolean =>
    state.sandboxes.get(podSandboxId)?.config.hostNetwork === true;
  const all = isOnHost(container)
    ? state.containers.by('running', 'yes').filter(isOnHost)
    : state.containers.by('sandbox', container.podSandboxId);
  return all.map((one) => (one.id === container.id ? container : one)).filter((one) => one.state === 'RUNNING');
}

/** Bytes that the container's processes want. */
export const memoryOf = (container: Container): number =>
  (container.queuedBytes ?? 0) +
  (container.processes
    ? programsOf(container).reduce((sum, { program }) => sum + program.memoryBytes, 0)
    : container.program.memoryBytes);

/** Bytes that they have: the kernel never lets them exceed their limit. */
export const chargedBytes = (container: Container): number =>
  Math.min(memoryOf(container), container.config.linux.memoryLimitBytes || Infinity);

/** Thousandths of a core that its processes would use without a limit. */
export function cpuOf(container: Container): number {
  if (!container.processes) return container.program.cpuMillis;
  const busy = container.processes.filter(({ isBusy }) => isBusy).length;
  return programsOf(container).reduce((sum, { program }) => sum + program.cpuMillis, busy * ONE_CORE);
}

/** What a script and its jobs are running now. `owner` is the key of its exec, or '' for the container's own. */
export function processesOf(shell: ShellState, owner: string): ScriptProcess[] {
  const threads = [
    ...(shell.exitCode === undefined ? [shell] : []),
    ...shell.jobs.filter(isRunning).map(({ state }) => state),
  ];
  return threads.flatMap((thread) => {
    const { wait, argv = ['sh'] } = thread.pending ?? {};
    const running = wait && 'running' in wait ? (wait.running as Running) : undefined;
    const isBusy = thread.busy > 0 || (wait?.for === 'signal' && wait.isBusy === true);
    if (!isBusy && !running && (owner !== '' || !/^(?!wait$)[^%]/.test(argv[0] ?? ''))) return [];
    const pid = thread === shell && !isLastCommand(shell) ? shell.lastPid + 1 : thread.pid;
    return [{ owner, pid, argv, isJob: thread !== shell, isBusy, ...(running && { running }) }];
  });
}
