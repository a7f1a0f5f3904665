import { bytes } from '../../../model/api/quantity.ts';
import type { Process } from '../../os/shell/world.ts';
import { imageFor } from './images.ts';
import type { Container, ContainerdState, ScriptProcess } from './state.ts';

/** A process as one container sees it, with the container that it is in and the id that it has there. */
export interface SeenProcess extends Process {
  readonly containerId: string;
  readonly ownPid: number;
}

/** Between the ids of containers that see each other. */
const PIDS_A_CONTAINER = 1000;
const ONE_CORE = 1000;
const PAUSE: SeenProcess = { pid: 1, uid: 65_535, argv: ['/pause'], containerId: '', ownPid: 1 };

/** `runAsUser` and `--user` come before the image's own user. */
export function uidOf({ config }: Container): number {
  const { user = '', accounts } = imageFor(config);
  return config.security?.uid ?? (Number(user) || accounts[user] || 0);
}

/** The processes that a container sees: its own, and those of the pod or of the container that it debugs. */
export function processTable(state: ContainerdState, container: Container): SeenProcess[] {
  const { seesProcessesOf } = container.config;
  if (seesProcessesOf === undefined) return processesIn(state, container, 0);
  const running = state.containers.by('sandbox', container.podSandboxId).filter((one) => one.state === 'RUNNING');
  if (seesProcessesOf === '*')
    return [
      PAUSE,
      ...running.sort((a, b) => a.upSince - b.upSince).flatMap((one, n) => processesIn(state, one, n + 1)),
    ];
  return [...running.filter(({ config }) => config.name === seesProcessesOf), container].flatMap((one, n) =>
    processesIn(state, one, n),
  );
}

/** The difference between the ids that a container sees for its processes and their `ownPid`. */
export function pidOffsetOf(state: ContainerdState, container: Container): number {
  if (container.config.seesProcessesOf === undefined) return 0;
  const own = processTable(state, container).find(({ containerId }) => containerId === container.id);
  return own === undefined ? 0 : own.pid - own.ownPid;
}

/** Names the processes that a real container would see, and that its table lacks. */
export function unlistedProcessesOf(state: ContainerdState, container: Container): string | undefined {
  if (state.sandboxes.get(container.podSandboxId)?.config.hostPID) return "the node's processes in a pod";
  const hasNginx = processTable(state, container).some(({ argv }) => argv[0]?.startsWith('nginx'));
  return hasNginx ? "nginx's worker processes" : undefined;
}

/** The shells of `kubectl exec -it`. */
function sessionShells(state: ContainerdState, { id, processes = [] }: Container): ScriptProcess[] {
  return [...state.execs.entries()].flatMap(([owner, { containerId, session, shell }]) => {
    const { pid, frames } = shell;
    if (containerId !== id || !session?.tty || processes.some((one) => one.pid === pid)) return [];
    return { owner, pid, argv: [frames[0]?.name ?? 'sh'], isJob: false, isBusy: false };
  });
}

/** nginx gives its first process a title. */
const titled = (argv: readonly string[]): readonly string[] =>
  argv[0] === 'nginx' ? ['nginx: master process', ...argv] : argv;

function processesIn(state: ContainerdState, container: Container, place: number): SeenProcess[] {
  const { id, program, processes = [], config, startedAt, upSince } = container;
  const argv = program.isUnknown && config.command.length === 0 ? [] : titled(program.argv);
  const own: ScriptProcess = { owner: '', pid: 1, argv, isJob: false, isBusy: false };
  const all = processes.some(({ pid }) => pid === 1) ? processes : [own, ...processes];
  const first = place * PIDS_A_CONTAINER;
  return [...all, ...sessionShells(state, container)].map(({ owner, pid, argv, isBusy, running }) => {
    const { cpuMillis = 0, memoryBytes = 0 } = running?.program ?? (pid === 1 ? program : {});
    return {
      pid: first + pid,
      argv,
      uid: uidOf(container),
      ...(owner === '' && pid !== 1 && { parent: first + 1 }),
      startedAt: startedAt + (running?.since ?? upSince) - upSince,
      cpuMillis: isBusy ? ONE_CORE : cpuMillis,
      memoryBytes,
      memoryShare: memoryBytes / bytes(state.config.memory),
      containerId: id,
      ownPid: pid,
    };
  });
}
