/** Source: pkg/proxy/apis/config/validation/validation.go */
import { durationMs } from '../../../api/go-duration.ts';
import { StartError } from '../../../os/node/flags.ts';
import { type Configuration, withPort } from './configuration.ts';

const NOT_NEGATIVE = 'must be greater than or equal to 0';
const ONE_OR_PAIR =
  'must be a either a single CIDR or dual-stack pair of CIDRs (e.g. [10.100.0.0/16, fde4:8dba:82e1::/48]';
const LOCAL_MODES = ['ClusterCIDR', 'NodeCIDR', 'BridgeInterface', 'InterfaceNamePrefix', ''];

export const isIPv4 = (text: string): boolean =>
  /^\d+(\.\d+){3}$/.test(text) && text.split('.').every((part) => Number(part) < 256);

const isIP = (text: string): boolean => isIPv4(text) || /^[\da-f]*(:[\da-f]*){2,7}$/i.test(text);

function isCIDR(text: string): boolean {
  const [, address = '', length] = /^(.*)\/(\d+)$/.exec(text) ?? [];
  return isIP(address) && Number(length) <= (isIPv4(address) ? 32 : 128);
}

/** The two parts of `0.0.0.0:10256` or `[::]:10256`; undefined for another form. */
export function splitHostPort(address: string): { host: string; port: string } | undefined {
  const [, bracketed, plain, port] = /^(?:\[(.*)\]|([^:]*)):([^:]*)$/.exec(address) ?? [];
  return port === undefined ? undefined : { host: bracketed ?? plain ?? '', port };
}

const invalid = (field: string, value: unknown, why: string): string =>
  `KubeProxyConfiguration.${field}: Invalid value: ${JSON.stringify(value)}: ${why}`;

/** Throws a `StartError` with everything that is wrong. */
export function validate(configuration: Configuration): void {
  const problems = [
    ...rangeProblems(configuration),
    ...modeProblems(configuration),
    ...periodProblems(configuration),
    ...addressProblems(configuration),
    ...localTrafficProblems(configuration),
  ];
  if (problems.length > 0) throw new StartError(problems.length > 1 ? `[${problems.join(', ')}]` : `${problems[0]}`);
}

const CONNTRACK = 'KubeProxyLinuxConfiguration.KubeProxyConntrackConfiguration';

/** The path in the file, the name in the error, and the range unless the value only must not be negative. */
const RANGES: readonly (readonly [path: string, field: string, least?: number, most?: number])[] = [
  ['iptables.masqueradeBit', 'KubeProxyIPTablesConfiguration.MasqueradeBit', 0, 31],
  ['ipvs.tcpTimeout', 'KubeProxyIPVSConfiguration.TCPTimeout'],
  ['ipvs.tcpFinTimeout', 'KubeProxyIPVSConfiguration.TCPFinTimeout'],
  ['ipvs.udpTimeout', 'KubeProxyIPVSConfiguration.UDPTimeout'],
  ['nftables.masqueradeBit', 'KubeProxyNFTablesConfiguration.MasqueradeBit', 0, 31],
  ['conntrack.maxPerCore', `${CONNTRACK}.MaxPerCore`],
  ['conntrack.min', `${CONNTRACK}.Min`],
  ['conntrack.tcpEstablishedTimeout', `${CONNTRACK}.TCPEstablishedTimeout`],
  ['conntrack.tcpCloseWaitTimeout', `${CONNTRACK}.TCPCloseWaitTimeout`],
  ['conntrack.udpTimeout', `${CONNTRACK}.UDPTimeout`],
  ['conntrack.udpStreamTimeout', `${CONNTRACK}.UDPStreamTimeout`],
  ['oomScoreAdj', 'KubeProxyLinuxConfiguration.OOMScoreAdj', -1000, 1000],
  ['clientConnection.burst', 'ClientConnection.Burst'],
];

const amountOf = (value: unknown): number => (typeof value === 'number' ? value : (durationMs(String(value)) ?? 0));

function rangeProblems({ peek }: Configuration): string[] {
  return RANGES.flatMap(([path, field, least = 0, most]) => {
    const section = /^(ipvs|nftables)\./.exec(path)?.[1];
    if (section !== undefined && section !== peek('mode')) return [];
    const amount = amountOf(peek(path));
    if (amount >= least && amount <= (most ?? amount)) return [];
    return invalid(field, peek(path), most ? `must be within the range [${least}, ${most}]` : NOT_NEGATIVE);
  });
}

function modeProblems({ peek }: Configuration): string[] {
  const mode = peek('mode');
  if (mode === 'ipvs') return cidrProblems('KubeProxyIPVSConfiguration.ExcludeCidrs', peek('ipvs.excludeCIDRs'));
  if (mode === 'iptables' || mode === 'nftables') return [];
  const why = 'must be iptables, ipvs, nftables or blank (blank means the best-available proxy [currently iptables])';
  return [invalid('Mode.ProxyMode', mode, why)];
}

const cidrProblems = (field: string, list: unknown, why = 'must be a valid CIDR'): string[] =>
  ((list ?? []) as string[]).flatMap((cidr, at) => (isCIDR(cidr) ? [] : invalid(`${field}[${at}]`, cidr, why)));

function periodProblems({ peek }: Configuration): string[] {
  const mode = peek('mode');
  const section = mode === 'ipvs' || mode === 'nftables' ? mode : 'iptables';
  const period = peek(`${section}.syncPeriod`);
  const least = peek(`${section}.minSyncPeriod`);
  const problems: string[] = [];
  if (amountOf(peek('configSyncPeriod')) <= 0)
    problems.push(invalid('ConfigSyncPeriod', peek('configSyncPeriod'), 'must be greater than 0'));
  if (amountOf(period) <= 0) problems.push(invalid('SyncPeriod', period, 'must be greater than 0'));
  if (amountOf(least) < 0) problems.push(invalid('MinSyncPeriod', least, NOT_NEGATIVE));
  if (amountOf(least) > amountOf(period))
    problems.push(
      invalid('SyncPeriod', least, 'must be greater than or equal to KubeProxyConfiguration.MinSyncPeriod'),
    );
  return problems;
}

function addressProblems({ peek }: Configuration): string[] {
  const problems: string[] = [];
  const own = String(peek('bindAddress'));
  if (!isIP(own)) problems.push(invalid('BindAddress', own, 'not a valid textual representation of an IP address'));
  if (peek('healthzBindAddress') !== '')
    problems.push(...hostPortProblems('HealthzBindAddress', String(peek('healthzBindAddress'))));
  problems.push(...hostPortProblems('MetricsBindAddress', String(peek('metricsBindAddress'))));
  const ranges = (peek('nodePortAddresses') ?? []) as string[];
  const primary = ranges.indexOf('primary');
  problems.push(...cidrProblems('NodePortAddresses', primary < 0 ? ranges : ranges.slice(0, primary)));
  if (primary >= 0 && ranges.length > 1)
    problems.push(invalid(`NodePortAddresses[${primary}]`, 'primary', "can't use both 'primary' and CIDRs"));
  return problems;
}

function hostPortProblems(field: string, address: string): string[] {
  const parts = splitHostPort(withPort(address, 1));
  if (parts === undefined) return [invalid(field, address, 'must be IP:port')];
  const isPort = /^\d+$/.test(parts.port) && Number(parts.port) >= 1 && Number(parts.port) <= 65_535;
  return [
    ...(isIP(parts.host) ? [] : [invalid(field, parts.host, 'must be a valid IP')]),
    ...(isPort ? [] : [invalid(field, parts.port, 'must be a valid port')]),
  ];
}

function localTrafficProblems({ peek }: Configuration): string[] {
  const mode = String(peek('detectLocalMode'));
  if (!LOCAL_MODES.includes(mode)) {
    const supported = LOCAL_MODES.map((one) => `"${one}"`).join(', ');
    return [`KubeProxyConfiguration.DetectLocalMode: Unsupported value: "${mode}": supported values: ${supported}`];
  }
  if (mode === 'BridgeInterface' && !peek('detectLocal.bridgeInterface'))
    return [invalid('DetectLocalConfiguration.InterfaceName', '', 'must not be empty')];
  if (mode === 'InterfaceNamePrefix' && !peek('detectLocal.interfaceNamePrefix'))
    return [invalid('DetectLocalConfiguration.InterfacePrefix', '', 'must not be empty')];
  if (mode !== 'ClusterCIDR' || !peek('clusterCIDR')) return [];
  const field = 'DetectLocalConfiguration.ClusterCIDRs';
  const ranges = String(peek('clusterCIDR')).split(',');
  const problems = cidrProblems(
    field,
    ranges,
    'must be a valid CIDR block (e.g. 10.100.0.0/16 or fde4:8dba:82e1::/48)',
  );
  const families = new Set(ranges.map((range) => range.includes(':')));
  if (ranges.length > 2 || (problems.length === 0 && families.size < ranges.length))
    return [invalid(field, ranges, ONE_OR_PAIR)];
  return problems;
}
