import { part } from '../../kernel/parts.ts';
import type { DnsConfig } from '../../os/cri/messages.ts';
import { NODE_NAME_SERVER } from '../../os/network/outside-names.ts';
import type { Content } from '../../os/shell/disk.ts';
import type { DiskLocation } from '../../os/shell/file-system.ts';
import type { Listener, Program, ShellWorld } from '../../os/shell/world.ts';
import type { Container, ContainerdState, Sandbox } from './state.ts';

declare module '../../kernel/parts.ts' {
  interface Parts {
    /** What the kernel shows of itself. */
    procfs: {
      /** A file below /proc or /sys. */
      file(state: ContainerdState, container: Container, path: string, at: number): Content | undefined;
      /** The same on the node. */
      nodeFile(state: ContainerdState, path: string, at: number): Content | undefined;
      placeOfSetting(state: ContainerdState, container: Container, path: string, now: number): DiskLocation;
      listeners(state: ContainerdState, container: Container): readonly Listener[];
      /** A tool such as `df`, `mount`, `sysctl` or `chroot`. */
      tool(state: ContainerdState, container: Container, name: string): Program<never>;
      runOnNode(state: ContainerdState, world: ShellWorld, script: never): unknown;
    };
  }
}

/** The files that the kubelet and the kernel make for a container. */
export function systemFile(
  state: ContainerdState,
  container: Container,
  path: string,
  at: number,
): Content | undefined {
  if (/^\/(proc|sys)(\/|$)/.test(path)) return part('procfs').file(state, container, path, at);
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

/** What kind's nodes have in their own /etc/resolv.conf. */
export const NODE_DNS: DnsConfig = { servers: [NODE_NAME_SERVER], searches: [], options: ['ndots:0'] };

export const LOCAL_HOSTS = `127.0.0.1\tlocalhost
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
  return `${title}\n${hostNetwork ? '127.0.0.1\tlocalhost\n' : LOCAL_HOSTS}${addressOf(state, sandbox)}\t${names}\n${more}`;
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
