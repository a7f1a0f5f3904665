import { bytes, cpuMillis } from '../../../../model/api/quantity.ts';
import type { Content } from '../../../os/shell/disk.ts';
import { baseName } from '../../../os/shell/tools/io.ts';
import { capabilitiesOf } from '../capabilities.ts';
import { userOf } from '../files.ts';
import { usedMemoryBytes } from '../memory.ts';
import { processTable, type SeenProcess } from '../process-table.ts';
import { environmentOf } from '../programs.ts';
import type { Container, ContainerdState } from '../state.ts';
import { namesBelow } from '../volumes.ts';
import { CGROUP_ROOT, containerCgroup, nodeCgroups } from './cgroups.ts';
import { mountTable } from './mounts.ts';
import { sysctlFiles } from './sysctls.ts';

/** What people look at in a container's /proc and /sys. */
export function kernelFile(
  state: ContainerdState,
  container: Container,
  path: string,
  at: number,
): Content | undefined {
  if (path.startsWith('/sys')) return contentAt(containerCgroup(state, container, at), path);
  const all = processTable(state, container);
  const [, , first, name, ...deeper] = path.split('/');
  if (first === undefined) return [...all.map(({ pid }) => String(pid)), 'meminfo', 'mounts', 'self', 'sys'];
  if (path === '/proc/mounts') return mountsOf(container);
  if (path === '/proc/meminfo') return memoryOfNode(state);
  const sandbox = state.sandboxes.get(container.podSandboxId);
  if (first === 'sys') return sandbox && contentAt(sysctlFiles(sandbox), path);
  const process = all.find((one) => (first === 'self' ? one.containerId === container.id : String(one.pid) === first));
  if (process === undefined || deeper.length > 0) return undefined;
  const files = processFiles(state, state.containers.get(process.containerId) ?? container, process);
  return name === undefined
    ? [...Object.keys(files), 'root']
    : Object.hasOwn(files, name)
      ? files[name]?.()
      : undefined;
}

/** The node's cgroups, for a container that mounts them. */
export const nodeKernelFile = (state: ContainerdState, path: string, at: number): Content | undefined =>
  (CGROUP_ROOT.startsWith(`${path}/`) && path !== '') || path.startsWith(CGROUP_ROOT)
    ? contentAt(nodeCgroups(state, at), path)
    : undefined;

function contentAt(files: Readonly<Record<string, string>>, path: string): Content | undefined {
  const names = namesBelow(`${path}/`, Object.keys(files));
  return files[path] ?? (names.length > 0 ? names : undefined);
}

const mountsOf = (container: Container): string =>
  mountTable(container)
    .map(({ device, path, type, options }) => `${device} ${path} ${type} ${options} 0 0\n`)
    .join('');

/** Like the real one it shows the whole node, and not the container's limit. */
function memoryOfNode(state: ContainerdState): string {
  const total = bytes(state.config.memory);
  const free = total - usedMemoryBytes(state);
  return Object.entries({ MemTotal: total, MemFree: free, MemAvailable: free, SwapTotal: 0 })
    .map(([title, count]) => `${`${title}:`.padEnd(16)}${String(Math.floor(count / 1024)).padStart(8)} kB\n`)
    .join('');
}

const processFiles = (
  state: ContainerdState,
  owner: Container,
  process: SeenProcess,
): Record<string, () => string | undefined> => ({
  cgroup: () => '0::/\n',
  cmdline: () => (process.argv.length > 0 ? `${process.argv.join('\0')}\0` : undefined),
  environ: () =>
    Object.entries(environmentOf(state, owner))
      .map(([name, value]) => `${name}=${value}\0`)
      .join(''),
  mounts: () => mountsOf(owner),
  oom_score_adj: () => `${owner.config.linux.oomScoreAdj}\n`,
  status: () => statusOf(state, owner, process),
});

function statusOf(state: ContainerdState, owner: Container, { pid, uid, argv }: SeenProcess): string {
  const { security } = owner.config;
  const { gid, groups } = userOf(owner);
  const bounding = capabilitiesOf(security);
  // A process that is not root's loses its capabilities when it starts.
  const own = uid === 0 ? bounding : 0n;
  const masks = Object.entries({ CapInh: 0n, CapPrm: own, CapEff: own, CapBnd: bounding, CapAmb: 0n });
  const four = (id: number): string => Array(4).fill(id).join('\t');
  const lastCpu = Math.ceil(cpuMillis(state.config.cpu) / 1000) - 1;
  const fields = {
    Name: baseName(argv[0] ?? '?'),
    Pid: pid,
    Uid: four(uid),
    Gid: four(gid),
    Groups: groups.join(' '),
    ...Object.fromEntries(masks.map(([title, mask]) => [title, mask.toString(16).padStart(16, '0')])),
    NoNewPrivs: security?.noNewPrivileges ? 1 : 0,
    Seccomp: security?.isFiltered && !security.isPrivileged ? 2 : 0,
    Cpus_allowed_list: lastCpu > 0 ? `0-${lastCpu}` : 0,
  };
  return Object.entries(fields)
    .map(([title, value]) => `${title}:\t${value}\n`)
    .join('');
}
