/** What containerd begins with, and what it keeps over a restart and a reboot. */
import { namespacedKey } from '../../api/client/informer.ts';
import { defineTable, type Table } from '../../kernel/table.ts';
import type { RuntimeImage } from '../../os/cri/messages.ts';
import { NETFILTER } from '../../os/network/conntrack.ts';
import type { MachineConfig } from '../../os/node/config.ts';
import { type Disk, defineDisk, removeTree } from '../../os/shell/disk.ts';
import { preloadedImages } from './image-store.ts';
import type {
  Ask,
  Asked,
  Container,
  ContainerdState,
  Exec,
  Follower,
  LogChunk,
  Pull,
  RepeatedLine,
  Sandbox,
  SteadyProbe,
} from './state.ts';
import type { NodeWork } from './work/state.ts';

const newSandboxes = defineTable<Sandbox>('containerd/sandboxes', {
  pod: ({ config }) => namespacedKey(config.namespace, config.name),
  ip: ({ ip, state }) => (state === 'READY' && ip !== '' ? ip : undefined),
  ready: ({ state }) => (state === 'READY' ? 'yes' : undefined),
  hostPort: ({ config, state }) =>
    state === 'READY' && config.portMappings.length > 0
      ? config.portMappings.map(({ hostPort }) => String(hostPort))
      : undefined,
});
const newContainers = defineTable<Container>('containerd/containers', {
  sandbox: ({ podSandboxId }) => podSandboxId,
  running: ({ state }) => (state === 'RUNNING' ? 'yes' : undefined),
  component: ({ state, program }) => (state === 'RUNNING' ? program.component : undefined),
});
const newExecs = defineTable<Exec>('containerd/execs', { container: ({ containerId }) => containerId });
const newFollowers = defineTable<Follower>('containerd/followers');
const newPulls = defineTable<Pull>('containerd/pulls');
const newFiles = defineDisk('containerd/files');
const newVolumes = defineTable<Readonly<Record<string, string>>>('containerd/volumes');
const newLogs = defineTable<LogChunk>('containerd/logs');
const newLogLengths = defineTable<number>('containerd/log-lengths');
const newProbeLines = defineTable<readonly RepeatedLine[]>('containerd/probe-lines');
const newSteady = defineTable<SteadyProbe>('containerd/steady-probes', { pod: ({ podUid }) => podUid });
const newAsked = defineTable<Asked>('containerd/asked');
const newAsks = defineTable<Ask>('containerd/asks');

/** What is on the machine's disk: everything, as the shims keep running when containerd is stopped. */
export interface ContainerdDisk {
  readonly disks?: ContainerdState['disks'];
  readonly contents?: ContainerdState['contents'];
  readonly boots: number;
  readonly nextId: number;
  readonly images: Table<RuntimeImage>;
  readonly sandboxes: Table<Sandbox>;
  readonly containers: Table<Container>;
  readonly files: Disk;
  readonly volumes: Table<Readonly<Record<string, string>>>;
  readonly logs: Table<LogChunk>;
  readonly logLengths: Table<number>;
  readonly probeLines?: Table<readonly RepeatedLine[]>;
  /** For those who read the logs of a running runtime. It is empty once that has ended. */
  readonly steady?: Table<SteadyProbe>;
  readonly connectionTable?: Table<number> | undefined;
  readonly podSubnet: string;
  readonly memoryUsedBytes: number;
  readonly recentLoad?: NodeWork;
}

/** What a node uses without any container. */
const SYSTEM_MEMORY_BYTES = 400 * 1_048_576;

export function createContainerd(config: MachineConfig, disk: ContainerdDisk | undefined): ContainerdState {
  const boots = config.boots ?? 1;
  const rebooted = disk !== undefined && disk.boots !== boots;
  const images = disk?.images ?? preloadedImages(config);
  return {
    config,
    boots,
    rebooted,
    nextId: disk?.nextId ?? 1,
    images,
    sandboxes: disk?.sandboxes ?? newSandboxes(),
    containers: disk?.containers ?? newContainers(),
    execs: newExecs(),
    followers: newFollowers(),
    pulls: newPulls(),
    ...(disk?.contents && { contents: disk.contents }),
    ...(disk?.disks && { disks: disk.disks }),
    files: disk?.files ?? newFiles(),
    volumes: disk?.volumes ?? newVolumes(),
    logs: disk?.logs ?? newLogs(),
    logLengths: disk?.logLengths ?? newLogLengths(),
    probeLines: disk?.probeLines ?? newProbeLines(),
    steady: newSteady(),
    asked: newAsked(),
    asks: newAsks(),
    podSubnet: disk?.podSubnet ?? '',
    subscriber: '',
    memoryUsedBytes: disk && !rebooted ? disk.memoryUsedBytes : SYSTEM_MEMORY_BYTES,
    memoryPressure: false,
    ...(disk?.recentLoad && !rebooted && { recentLoad: { ...disk.recentLoad, watch: 'wanted' } }),
    ...(disk?.connectionTable && !rebooted && { connectionTable: disk.connectionTable }),
    registryFaults: [],
    probeFaults: [],
  };
}

export function saveContainerd(state: ContainerdState): ContainerdDisk {
  const { boots, nextId, images, sandboxes, containers, files, volumes, logs, logLengths, podSubnet } = state;
  const { memoryUsedBytes, disks, probeLines, steady, recentLoad } = state;
  return {
    boots,
    nextId,
    images,
    sandboxes,
    containers,
    files,
    volumes,
    logs,
    logLengths,
    probeLines,
    steady,
    podSubnet,
    memoryUsedBytes,
    ...(disks && { disks }),
    ...(state.contents && { contents: state.contents }),
    ...(recentLoad && { recentLoad }),
    ...(state.connectionTable && { connectionTable: state.connectionTable }),
  };
}

/**
 * Nothing runs after a reboot: containerd finds its containers without a process, and reports exit code 255.
 * Source: containerd internal/cri/server/restart.go (loadContainer, unknown exit status).
 */
export function forgetProcesses(state: ContainerdState, now: number): void {
  for (const [key, row] of [...state.containers.entries()]) {
    if (row.state === 'EXITED') continue;
    const { shell: _shell, wait: _wait, processes: _processes, apps: _apps, stopping: _stopping, ...rest } = row;
    state.containers.set(key, { ...rest, state: 'EXITED', exitCode: 255, reason: 'Unknown', finishedAt: now });
  }
  for (const [key, row] of [...state.sandboxes.entries()])
    if (row.state === 'READY') state.sandboxes.set(key, { ...row, state: 'NOTREADY' });
  removeTree(state.files, NETFILTER);
  state.rebooted = false;
}
