import { bytes } from '../../../model/api/quantity.ts';
import type { Process } from '../../os/shell/world.ts';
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

/** nginx gives its first process a title. */
const titled = (argv: readonly string[]): readonly string[] =>
  argv[0] === 'nginx' ? ['nginx: master process', ...argv] : argv;

function processesIn(state: ContainerdState, container: Container, place: number): SeenProcess[] {
  const { id, program, processes = [], config, startedAt, upSince } = container;
  const argv = program.isUnknown && config.command.length === 0 ? [] : titled(program.argv);
  const own: ScriptProcess = { owner: '', pid: 1, argv, isJob: false, isBusy: false };
  const all = processes.some(({ pid }) => pid === 1) ? processes : [own, ...processes];
  const first = place * PIDS_A_CONTAINER;
  return all.map(({ owner, pid, argv, isBusy, running }) => {
    const { cpuMillis = 0, memoryBytes = 0 } = running?.program ?? (pid === 1 ? program : {});
    return {
      pid: first + pid,
      argv,
      uid: config.security?.uid ?? 0,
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
