import type { ContainerConfig } from '../../../os/cri/messages.ts';
import { memoryOf } from '../processes.ts';
import type { Container, ContainerdState, Sandbox } from '../state.ts';

// The files of cgroup v2. Source: pkg/kubelet/cm/helpers_linux.go, and opencontainers/cgroups for a container's weight.

export const CGROUP_ROOT = '/sys/fs/cgroup';
const PERIOD = 100_000;
const [MIN_SHARES, MAX_SHARES] = [2, 262_144];
const PAGE = 4096;

type Resources = Omit<ContainerConfig['linux'], 'oomScoreAdj'>;

const sharesOf = ({ cpuRequestMillis, cpuLimitMillis }: Resources): number =>
  Math.min(MAX_SHARES, Math.max(MIN_SHARES, Math.floor(((cpuRequestMillis || cpuLimitMillis) * 1024) / 1000)));

/** runc converts shares to a weight along a curve that maps their defaults to each other. */
function weightByRunc(shares: number): number {
  const log = Math.log2(shares);
  return shares === MIN_SHARES ? 1 : Math.min(10_000, Math.ceil(10 ** ((log * log + 125 * log) / 612 - 7 / 34)));
}

/** The kubelet converts them along a line. */
const weightByKubelet = (shares: number): number =>
  1 + Math.floor(((shares - MIN_SHARES) * 9999) / (MAX_SHARES - MIN_SHARES));

function filesIn(directory: string, resources: Resources, weight: number, usedBytes: number): Record<string, string> {
  const { cpuLimitMillis, memoryLimitBytes } = resources;
  const values = {
    'cgroup.controllers': 'cpuset cpu io memory hugetlb pids',
    'cpu.max': `${cpuLimitMillis ? Math.max(1000, cpuLimitMillis * 100) : 'max'} ${PERIOD}`,
    'cpu.weight': weight,
    'memory.current': usedBytes,
    'memory.max': memoryLimitBytes ? memoryLimitBytes - (memoryLimitBytes % PAGE) : 'max',
    'memory.swap.max': 0,
  };
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [`${directory}/${name}`, `${value}\n`]));
}

/** A container has a cgroup namespace of its own, so it sees its cgroup as the root. */
export function containerCgroup(container: Container, directory = CGROUP_ROOT): Record<string, string> {
  const { linux } = container.config;
  return filesIn(directory, linux, weightByRunc(sharesOf(linux)), memoryOf(container));
}

/** The cgroups of all pods, as the node has them. */
export const nodeCgroups = (state: ContainerdState): Record<string, string> =>
  Object.assign({}, ...state.sandboxes.by('ready', 'yes').map((sandbox) => podCgroup(state, sandbox)));

function podCgroup(state: ContainerdState, { id, config }: Sandbox): Record<string, string> {
  const all = state.containers.by('sandbox', id).sort((a, b) => a.config.attempt - b.config.attempt);
  const newest = [...new Map(all.map((one) => [one.config.name, one])).values()];
  const running = all.filter((one) => one.state === 'RUNNING');
  const sum = (field: keyof Resources): number => {
    const of = (isInit: boolean): number[] =>
      newest.filter((one) => Boolean(one.config.isInit) === isInit).map((one) => one.config.linux[field]);
    // The pod has a limit only if each of its containers has one.
    const isOpen = field.includes('Limit') && [...of(true), ...of(false)].includes(0);
    return (
      config.resources?.[field] ||
      (isOpen
        ? 0
        : Math.max(
            ...of(true),
            of(false).reduce((a, b) => a + b, 0),
          ))
    );
  };
  const resources = {
    ...{ cpuRequestMillis: sum('cpuRequestMillis'), cpuLimitMillis: sum('cpuLimitMillis') },
    ...{ memoryRequestBytes: sum('memoryRequestBytes'), memoryLimitBytes: sum('memoryLimitBytes') },
  };
  const directory = `${CGROUP_ROOT}/${slicesOf(['kubelet', 'kubepods', ...classOf(resources), `pod${config.uid.replaceAll('-', '_')}`])}`;
  const used = running.reduce((total, one) => total + memoryOf(one), 0);
  return Object.assign(
    filesIn(directory, resources, weightByKubelet(sharesOf(resources)), used),
    ...running.map((one) => containerCgroup(one, `${directory}/cri-containerd-${one.id}.scope`)),
  );
}

/** Guaranteed pods have no slice for their class. */
function classOf({ cpuRequestMillis, cpuLimitMillis, memoryRequestBytes, memoryLimitBytes }: Resources): string[] {
  if (cpuRequestMillis + cpuLimitMillis + memoryRequestBytes + memoryLimitBytes === 0) return ['besteffort'];
  const isExact = cpuRequestMillis === cpuLimitMillis && memoryRequestBytes === memoryLimitBytes;
  return isExact && cpuLimitMillis > 0 && memoryLimitBytes > 0 ? [] : ['burstable'];
}

/** systemd names each slice after all those above it. */
const slicesOf = (names: readonly string[]): string =>
  names.map((_, depth) => `${names.slice(0, depth + 1).join('-')}.slice`).join('/');
