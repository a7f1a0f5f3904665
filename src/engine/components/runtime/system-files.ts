import type { Content } from '../../programs/shell/disk.ts';
import { baseName } from '../../programs/shell/tools/io.ts';
import type { Process } from '../../programs/shell/world.ts';
import { capabilitiesOf } from './capabilities.ts';
import { processTable } from './process-table.ts';
import type { Container, ContainerdState, Sandbox } from './state.ts';

/** The files that the kubelet and the kernel make for a container. */
export function systemFile(state: ContainerdState, container: Container, path: string): Content | undefined {
  const { memoryLimitBytes, cpuLimitMillis } = container.config.linux;
  if (path === '/sys/fs/cgroup/memory.max') return `${memoryLimitBytes || 'max'}\n`;
  if (path === '/sys/fs/cgroup/cpu.max') return `${cpuLimitMillis * 100 || 'max'} 100000\n`;
  if (path.startsWith('/proc')) return procFile(state, container, path);
  if (!path.startsWith('/etc/')) return undefined;
  const sandbox = state.sandboxes.get(container.podSandboxId);
  if (!sandbox) return undefined;
  switch (path) {
    case '/etc/hostname':
      return `${sandbox.config.hostname}\n`;
    case '/etc/hosts':
      return hostsFile(state, sandbox);
    case '/etc/resolv.conf':
      return resolvConf(sandbox);
    default:
      return undefined;
  }
}

/** What people look at in /proc. */
function procFile(state: ContainerdState, container: Container, path: string): Content | undefined {
  const all = processTable(state, container);
  if (path === '/proc') return [...all.map(({ pid }) => String(pid)), 'self'];
  const [, , pid, name] = path.split('/', 4);
  const process = all.find((one) => (pid === 'self' ? one.containerId === container.id : String(one.pid) === pid));
  if (process === undefined || path.split('/').length > 4) return undefined;
  if (name === undefined) return ['cmdline', 'root', 'status'];
  if (process.argv.length === 0) return name === 'status' ? statusOf(process, '?', container) : undefined;
  if (name === 'cmdline') return `${process.argv.join('\0')}\0`;
  const owner = state.containers.get(process.containerId) ?? container;
  return name === 'status' ? statusOf(process, baseName(process.argv[0] ?? ''), owner) : undefined;
}

function statusOf({ pid, uid }: Process, name: string, { config: { security } }: Container): string {
  const bounding = capabilitiesOf(security);
  // A process that is not root's loses its capabilities when it starts.
  const own = uid === 0 ? bounding : 0n;
  const masks = Object.entries({ CapInh: 0n, CapPrm: own, CapEff: own, CapBnd: bounding, CapAmb: 0n });
  const four = (id = 0): string => Array(4).fill(id).join('\t');
  const fields = [
    ...Object.entries({
      Name: name,
      Pid: pid,
      Uid: four(uid),
      Gid: four(security?.gid),
      Groups: security?.groups?.join(' ') ?? '',
    }),
    ...masks.map(([title, mask]) => [title, mask.toString(16).padStart(16, '0')]),
  ];
  return fields.map(([title, value]) => `${title}:\t${value}\n`).join('');
}

const LOCAL_HOSTS = `127.0.0.1\tlocalhost
::1\tlocalhost ip6-localhost ip6-loopback
fe00::0\tip6-localnet
fe00::0\tip6-mcastprefix
fe00::1\tip6-allnodes
fe00::2\tip6-allrouters
`;

/** Source: pkg/kubelet/kubelet_pods.go (ensureHostsFile) */
export function hostsFile(state: ContainerdState, sandbox: Sandbox): string {
  const { hostname, hostNetwork, domain, hosts = [] } = sandbox.config;
  const title = `# Kubernetes-managed hosts file${hostNetwork ? ' (host network)' : ''}.`;
  const names = domain ? `${hostname}.${domain}\t${hostname}` : hostname;
  const more = hosts.length > 0 ? `\n# Entries added by HostAliases.\n${hosts.join('\n')}\n` : '';
  return `${title}\n${LOCAL_HOSTS}${addressOf(state, sandbox)}\t${names}\n${more}`;
}

/** The pod's address: the node's own for pods on the host's network. */
export function addressOf(state: ContainerdState, sandbox: Sandbox): string {
  return sandbox.config.hostNetwork ? state.config.internalIP : sandbox.ip;
}

function resolvConf({ config: { dns } }: Sandbox): string {
  if (!dns) return '';
  const lines = dns.searches.length > 0 ? [`search ${dns.searches.join(' ')}`] : [];
  lines.push(...dns.servers.map((server) => `nameserver ${server}`));
  if (dns.options.length > 0) lines.push(`options ${dns.options.join(' ')}`);
  return `${lines.join('\n')}\n`;
}
