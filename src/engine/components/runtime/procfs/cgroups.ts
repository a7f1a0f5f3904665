import type { ContainerConfig } from '../../../os/cri/messages.ts';
import { chargedBytes } from '../processes.ts';
import type { Container, ContainerdState, Sandbox } from '../state.ts';
import { cpuStatOf } from '../work/load.ts';
import { MIN_SHARES, sharesOf, weightByKubelet } from '../work/shares.ts';
import { NOTHING, plus } from '../work/state.ts';

// The files of cgroup v2. Source: pkg/kubelet/cm/helpers_linux.go, and opencontainers/cgroups for a container's weight.

export const CGROUP_ROOT = '/sys/fs/cgroup';
const PERIOD = 100_000;
const PAGE = 4096;

type Resources = Omit<ContainerConfig['linux'], 'oomScoreAdj'>;

/** runc converts shares to a weight along a curve that maps their defaults to each other. */
function weightByRunc(shares: number): number {
  const log = Math.log2(shares);
  return shares === MIN_SHARES ? 1 : Math.min(10_000, Math.ceil(10 ** ((log * log + 125 * log) / 612 - 7 / 34)));
}

const table = (values: Readonly<Record<string, number>>): string =>
  Object.entries(values)
    .map(([name, value]) => `${name} ${Math.round(value)}`)
    .join('\n');

/** What these containers have used. The model counts all CPU time as the user's. */
function usageFiles(
  state: ContainerdState,
  containers: readonly Container[],
  at: number,
): Record<string, string | number> {
  const running = containers.filter((one) => one.state === 'RUNNING');
  const { cpuMs, periods, throttledPeriods, throttledMs } = running.reduce(
    (sum, one) => plus(sum, cpuStatOf(state, one, one.upSince + Math.max(0, at - one.startedAt))),
    NOTHING,
  );
  const kills = containers.filter(({ reason }) => reason === 'OOMKilled');
  const atLimit = kills.filter((one) => chargedBytes(one) === one.config.linux.memoryLimitBytes).length;
  return {
    'cpu.stat': table({
      usage_usec: cpuMs * 1000,
      user_usec: cpuMs * 1000,
      system_usec: 0,
      nr_periods: periods,
      nr_throttled: throttledPeriods,
      throttled_usec: throttledMs * 1000,
      nr_bursts: 0,
      burst_usec: 0,
    }),
    'memory.current': running.reduce((sum, one) => sum + chargedBytes(one), 0),
    'memory.events': table({
      low: 0,
      high: 0,
      max: atLimit,
      oom: atLimit,
      oom_kill: kills.length,
      oom_group_kill: kills.length,
    }),
  };
}

function filesIn(directory: string, resources: Resources, weight: number, use: object): Record<string, string> {
  const { cpuLimitMillis, memoryLimitBytes } = resources;
  const values = {
    'cgroup.controllers': 'cpuset cpu io memory hugetlb pids',
    'cpu.max': `${cpuLimitMillis ? Math.max(1000, cpuLimitMillis * 100) : 'max'} ${PERIOD}`,
    'cpu.weight': weight,
    ...use,
    'memory.max': memoryLimitBytes ? memoryLimitBytes - (memoryLimitBytes % PAGE) : 'max',
    'memory.swap.max': 0,
  };
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [`${directory}/${name}`, `${value}\n`]));
}

/** A container has a cgroup namespace of its own, so it sees its cgroup as the root. */
export function containerCgroup(
  state: ContainerdState,
  container: Container,
  at: number,
  directory = CGROUP_ROOT,
): Record<string, string> {
  const { linux } = container.config;
  return filesIn(directory, linux, weightByRunc(sharesOf(linux)), usageFiles(state, [container], at));
}

/** The cgroups of all pods, as the node has them. */
export const nodeCgroups = (state: ContainerdState, at: number): Record<string, string> =>
  Object.assign({}, ...state.sandboxes.by('ready', 'yes').map((sandbox) => podCgroup(state, sandbox, at)));

function podCgroup(state: ContainerdState, { id, config }: Sandbox, at: number): Record<string, string> {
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
    cpuRequestMillis: sum('cpuRequestMillis'),
    cpuLimitMillis: sum('cpuLimitMillis'),
    memoryRequestBytes: sum('memoryRequestBytes'),
    memoryLimitBytes: sum('memoryLimitBytes'),
  };
  const directory = `${CGROUP_ROOT}/${slicesOf(['kubelet', 'kubepods', ...classOf(resources), `pod${config.uid.replaceAll('-', '_')}`])}`;
  return Object.assign(
    filesIn(directory, resources, weightByKubelet(sharesOf(resources)), usageFiles(state, all, at)),
    ...running.map((one) => containerCgroup(state, one, at, `${directory}/cri-containerd-${one.id}.scope`)),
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
