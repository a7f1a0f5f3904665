import { bytes, cpuMillis } from '../../../../model/api/quantity.ts';
import { NotModelled, warn } from '../../../os/shell/assumptions.ts';
import { bytesBelow, usedBytes } from '../../../os/shell/disk.ts';
import { format } from '../../../os/shell/tools/format.ts';
import { baseName, print } from '../../../os/shell/tools/io.ts';
import { forHumans } from '../../../os/shell/tools/listing.ts';
import { type Options, readOptions } from '../../../os/shell/tools/options.ts';
import type { Io } from '../../../os/shell/world.ts';
import { usedMemoryBytes } from '../memory.ts';
import { neighboursOf, programsOf } from '../processes.ts';
import type { Container, ContainerdState } from '../state.ts';
import { KERNEL_TOOLS } from './kernel-tools.ts';
import { mountTable } from './mounts.ts';
import { sysctl } from './sysctls.ts';

type Report = (
  state: ContainerdState,
  container: Container | undefined,
  options: Options,
) => readonly (string | number)[] | undefined;

const size = (count: number, { has }: Options): string | number =>
  has('h', 'human', 'human-readable') ? forHumans(count) : Math.ceil(count / 1024 ** (has('g') ? 3 : has('m') ? 2 : 1));

/** The tools with which people look around in a container. Like the real ones they see the whole node. */
const REPORTS: Readonly<Record<string, Report>> = {
  clear: () => [],
  nproc: ({ config }) => [Math.ceil(cpuMillis(config.cpu) / 1000)],
  free: (state, _container, options) => {
    const { config } = state;
    const used = usedMemoryBytes(state);
    const figures = [bytes(config.memory), used, bytes(config.memory) - used].map((count) => size(count, options));
    return [format('%19s%12s%12s', ['total', 'used', 'free']), format('Mem:%15s%12s%12s', figures)];
  },
  df: (state, container, options) => {
    const columns = '%-14s %10s %10s %10s %4s %s';
    const row = (
      device: string,
      path: string,
      all = bytes(state.config.ephemeralStorage),
      used = usedBytes(state.files),
    ): string =>
      format(columns, [
        device,
        ...[all, used, all - used].map((count) => size(count, options)),
        `${Math.ceil((100 * used) / all)}%`,
        path,
      ]);
    const [wanted] = options.operands;
    const mounts = (container?.config.mounts ?? [])
      .filter(({ containerPath }) => wanted?.startsWith(containerPath) ?? true)
      .map(({ containerPath, hostPath, memoryBytes }) =>
        memoryBytes
          ? row('tmpfs', containerPath, memoryBytes, bytesBelow(state.files, hostPath))
          : row('/dev/vda1', containerPath),
      );
    const title = format(columns, [
      'Filesystem',
      options.has('h', 'human-readable', 'm') ? 'Size' : '1K-blocks',
      'Used',
      'Available',
      'Use%',
      'Mounted on',
    ]);
    return [title, ...(wanted && mounts.length > 0 ? [] : [row('overlay', '/')]), ...mounts];
  },
  mount: (_state, container, { operands, value }) =>
    (container && operands.length === 0 ? mountTable(container) : undefined)
      ?.filter(({ type }) => value('t')?.split(',').includes(type) ?? true)
      .map(({ device, path, type, options }) => `${device} on ${path} type ${type} (${options})`),
  netstat: (state, container) => {
    const columns = '%-5s %6s %6s %-23s %-23s %s';
    const addresses = (container ? neighboursOf(state, container) : [])
      .flatMap(programsOf)
      .flatMap(({ program: { ports, local } }) =>
        ports.map((port) => `${local?.includes(port) ? '127.0.0.1' : '0.0.0.0'}:${port}`),
      );
    const title = format(columns, ['Proto', 'Recv-Q', 'Send-Q', 'Local Address', 'Foreign Address', 'State']);
    return [title, ...addresses.map((address) => format(columns, ['tcp', 0, 0, address, '0.0.0.0:*', 'LISTEN']))];
  },
};

/** Runs a small program of the image that is no tool of the shell; without a container, the node's. */
export function inspect(
  state: ContainerdState,
  container: Container | undefined,
  argv: readonly string[],
  io: Io,
): number {
  const name = baseName(argv[0] ?? '');
  if (name === 'sysctl' && container) return sysctl(argv, io);
  const tool = Object.hasOwn(KERNEL_TOOLS, name) ? KERNEL_TOOLS[name] : undefined;
  if (tool) return tool(state, container, argv, io);
  if (!Object.hasOwn(REPORTS, name)) throw new NotModelled(`the program ${name}`);
  const options = readOptions(argv, name === 'mount' ? 't o' : '');
  const [surplus] = options.operands.slice(name === 'df' ? 1 : 0);
  if (surplus && /^(df|free|nproc)$/.test(name)) warn(io, `the argument "${surplus}" of ${name}`, 'it has no effect');
  const lines = REPORTS[name]?.(state, container, options);
  if (lines === undefined) throw new NotModelled(argv.join(' '));
  return print(io, lines);
}
