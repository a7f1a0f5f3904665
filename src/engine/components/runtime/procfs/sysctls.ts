import { NETFILTER, pathOfSetting } from '../../../os/network/conntrack.ts';
import { placeOnNode } from '../../../os/node/node-files.ts';
import { NotModelled } from '../../../os/shell/assumptions.ts';
import { Failure } from '../../../os/shell/failure.ts';
import type { DiskLocation } from '../../../os/shell/file-system.ts';
import { each, isDirectory, print, tree } from '../../../os/shell/tools/io.ts';
import { readOptions } from '../../../os/shell/tools/options.ts';
import type { Io } from '../../../os/shell/world.ts';
import type { Container, ContainerdState, Sandbox } from '../state.ts';

/** The settings that a pod may change, as Linux has them at first. containerd sets the last two. */
const USUAL: Readonly<Record<string, string>> = {
  'kernel.shm_rmid_forced': '0',
  'net.core.somaxconn': '4096',
  'net.ipv4.ip_local_port_range': '32768 60999',
  'net.ipv4.ip_local_reserved_ports': '',
  'net.ipv4.tcp_fin_timeout': '60',
  'net.ipv4.tcp_keepalive_intvl': '75',
  'net.ipv4.tcp_keepalive_probes': '9',
  'net.ipv4.tcp_keepalive_time': '7200',
  'net.ipv4.tcp_notsent_lowat': '4294967295',
  'net.ipv4.tcp_rmem': '4096 131072 6291456',
  'net.ipv4.tcp_slow_start_after_idle': '1',
  'net.ipv4.tcp_syncookies': '1',
  'net.ipv4.tcp_wmem': '4096 16384 4194304',
  'net.ipv4.ip_unprivileged_port_start': '0',
  'net.ipv4.ping_group_range': '0 2147483647',
};

const ROOT = '/proc/sys';
const pathOf = (name: string): string => `${ROOT}/${name.replaceAll('.', '/')}`;

/** The files below /proc/sys. */
export function sysctlFiles({ config: { hostname, sysctls } }: Sandbox): Record<string, string> {
  const all = Object.entries({ ...USUAL, 'kernel.hostname': hostname, ...sysctls });
  return Object.fromEntries(all.map(([name, value]) => [pathOf(name), `${value.replaceAll(' ', '\t')}\n`]));
}

/**
 * The settings of the connection table. A pod on the node's network has the node's, and may change them if it is privileged.
 * Any other pod has an empty table of its own, with the node's size.
 */
export function placeOfSetting(state: ContainerdState, container: Container, path: string, now: number): DiskLocation {
  const isOnHost = state.sandboxes.get(container.podSandboxId)?.config.hostNetwork === true;
  const node = isOnHost ? state : { config: state.config, files: state.files };
  const isReadOnly = !isOnHost || !container.config.security?.isPrivileged || path === pathOfSetting('count');
  return { ...placeOnNode(node, path, now), isReadOnly };
}

/** `sysctl` in a container, where /proc/sys is read-only unless it is privileged. */
export function sysctl(argv: readonly string[], io: Io): number {
  const { operands, has } = readOptions(argv);
  if (has('p', 'system')) throw new NotModelled(argv.join(' '));
  return each(io, 'sysctl', has('a', 'A') ? [''] : operands, (operand) => {
    const [name = '', value] = operand.split('=');
    const isTables = pathOf(name).startsWith(NETFILTER) && io.world.readFile(pathOf(name)) !== undefined;
    if (value !== undefined && isTables && io.world.can?.('SYS_MODULE')) {
      if (!/^\d+$/.test(value)) throw new Failure(`error setting key '${name}': Invalid argument`);
      if (!io.world.writeFile(pathOf(name), `${value}\n`, false))
        throw new Failure(`error setting key '${name}': Permission denied`);
      print(io, has('q') ? [] : [`${name} = ${value}`]);
      return;
    }
    if (value !== undefined && io.world.can?.('SYS_MODULE')) throw new NotModelled(`changing the setting ${name}`);
    if (value !== undefined) throw new Failure(`error setting key '${name}': Read-only file system`);
    for (const path of tree(io, io.path(pathOf(name))).filter((one) => !isDirectory(io, one))) {
      const text = io.world.readFile(path)?.slice(0, -1);
      if (text === undefined) throw new NotModelled(`the setting ${name}`);
      print(io, [has('n') ? text : `${path.slice(ROOT.length + 1).replaceAll('/', '.')} = ${text}`]);
    }
  });
}
