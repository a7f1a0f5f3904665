import { hostOf } from '../../kernel/types.ts';

/** What a machine knows of its network. */
interface Neighbourhood {
  readonly name: string;
  readonly internalIP: string;
  readonly apiServer: string;
  readonly hosts?: Readonly<Record<string, string>>;
}

/** The machine that a name or an address leads to from this one. `files` has its /etc/hosts. */
export function machineFor(
  config: Neighbourhood,
  host: string,
  files?: { readFile(path: string): string | undefined },
): string | undefined {
  const line = files
    ?.readFile('/etc/hosts')
    ?.split('\n')
    .find((one) => one.split(/\s+/).slice(1).includes(host));
  const address = line?.split(/\s+/)[0] ?? host;
  if (/^(127\.|localhost$|0\.0\.0\.0$)/.test(address) || address === config.internalIP) return config.name;
  const { hosts = {} } = config;
  if (Object.hasOwn(hosts, address)) return hosts[address];
  return [config.name, hostOf(config.apiServer), ...Object.values(hosts)].find((name) => name === address);
}

/** The tenth address of a subnet: that of kube-dns. */
export function dnsAddress(serviceSubnet: string): string {
  const [base = ''] = serviceSubnet.split('/');
  return base.replace(/\d+$/, '10');
}
