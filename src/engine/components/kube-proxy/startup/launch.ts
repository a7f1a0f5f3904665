/** How kube-proxy starts from its flags and files. Source: cmd/kube-proxy/app/{options,server,server_linux}.go */
import { userOfToken } from '../../../api/tokens.ts';
import { FIRST_CA } from '../../../os/node/credentials.ts';
import { documentsIn } from '../../../os/node/documents.ts';
import { readOrFail, StartError, wrapped } from '../../../os/node/flags.ts';
import { addressIn, connectionOf, readKubeconfig } from '../../../os/node/kubeconfig.ts';
import { noteIgnored, type Start } from '../../../os/node/start.ts';
import { OWN_PREFIX } from '../../../os/shell/assumptions.ts';
import type { FileSystem } from '../../../os/shell/file-system.ts';
import type { KubeProxyConfig, Listener, ProxyConfiguration } from '../state.ts';
import { Configuration, withPort } from './configuration.ts';
import { PROXY_FIELDS } from './known-settings.ts';
import { isIPv4, splitHostPort, validate } from './validation.ts';

export interface ProxyStart extends Start {
  /** The node's own files, whose /etc/hosts it uses. */
  readonly nodeFiles: FileSystem;
  /** Whether another process of the node listens on a port. */
  isTaken(port: number): boolean;
}

export interface ProxySettings {
  readonly process: Partial<KubeProxyConfig> & { readonly config: ProxyConfiguration };
  readonly metrics: Listener | null;
}

const AUTHORITY = '/var/run/secrets/kubernetes.io/serviceaccount/ca.crt';
const TOKEN = '/var/run/secrets/kubernetes.io/serviceaccount/token';

/** The valid configuration from the file that `--config` names, or else from the flags. Throws a `StartError`. */
export function readConfiguration(start: Start): Configuration {
  const { flags, files, log } = start;
  if (flags.operands.length > 0) {
    const operands = flags.operands.map((one) => JSON.stringify(one)).join(' ');
    throw new StartError(`"kube-proxy" does not take any arguments, got [${operands}]`);
  }
  const path = flags.text('config');
  const configuration = wrapped('failed complete', () => {
    if (!path) return Configuration.fromFlags(flags);
    const text = readOrFail(files, path);
    return wrapped('failed to decode', () => Configuration.fromFile(text));
  });
  if (path)
    for (const { flag } of Object.values(PROXY_FIELDS))
      if (flag && flags.text(flag) !== undefined)
        log.push(`${OWN_PREFIX}the flag --${flag} has no effect, because kube-proxy ignores it beside --config`);
  if (configuration.unknown.length > 0) {
    const why = `strict decoding error: ${configuration.unknown.map((field) => `unknown field "${field}"`).join(', ')}`;
    log.push(`{klog} options.go:498] "Using lenient decoding as strict decoding failed" err=${JSON.stringify(why)}`);
  }
  wrapped('failed validate', () => validate(configuration));
  return configuration;
}

/** What its process and its container do with that configuration. Throws a `StartError`. */
export function settingsOf(start: ProxyStart, configuration: Configuration): ProxySettings {
  const client = clientOf(start, configuration);
  const node = nodeOf(start, configuration);
  const config = rulesOf(start, configuration, node.nodeIP);
  const healthz = listenerOf(start, configuration, 'healthz', 10_256);
  const metrics = listenerOf(start, configuration, 'metrics', 10_249);
  for (const path of configuration.unused()) noteIgnored(start, `the field ${path}`);
  return { process: { ...client, ...node, config, healthz, serviceCIDR: start.machine.serviceSubnet }, metrics };
}

function clientOf(start: ProxyStart, configuration: Configuration): Partial<KubeProxyConfig> {
  const { flags, files, machine, nodeFiles, log } = start;
  const path = configuration.text('clientConnection.kubeconfig');
  const master = flags.text('master');
  // The authority in a pod's service account is a stand-in, and no certificate.
  const readFile = (name: string): string | undefined => {
    const text = files.readFile(name);
    return name === AUTHORITY && text !== undefined ? FIRST_CA : text;
  };
  const inFile = path ? readKubeconfig({ readFile, list: files.list }, path) : undefined;
  const address = master ? addressIn(master) : inFile;
  if (address === undefined) {
    log.push(
      '{klog} server.go:410] "Neither kubeconfig file nor master URL was specified, falling back to in-cluster config"',
    );
    return { user: userOfToken(readOrFail(files, TOKEN).trim()) };
  }
  const { server, credentials } = connectionOf(machine, { host: address.host, port: address.port }, nodeFiles);
  const token = path ? tokenIn(start, path) : undefined;
  const user = token ? userOfToken(token) : '';
  const { trusted = FIRST_CA, certificate = '' } = inFile ?? {};
  // With the authority of its service account it trusts the cluster's own, as other pods do.
  const checked = { ...credentials, certificate, ...(trusted !== FIRST_CA && { trusted }) };
  const isUsual = credentials.port === 6443 && trusted === FIRST_CA && certificate === '';
  return { server, user, ...(!isUsual && { credentials: checked }) };
}

interface KubeconfigUsers {
  readonly 'current-context'?: string;
  readonly contexts?: readonly { name?: string; context?: { user?: string } }[];
  readonly users?: readonly { name?: string; user?: { token?: unknown; tokenFile?: unknown } }[];
}

function tokenIn({ files }: Start, path: string): string | undefined {
  const [kubeconfig = {}]: KubeconfigUsers[] = documentsIn(readOrFail(files, path));
  const context = kubeconfig.contexts?.find(({ name }) => name === kubeconfig['current-context'])?.context;
  const { token, tokenFile } = kubeconfig.users?.find(({ name }) => name === context?.user)?.user ?? {};
  if (token) return String(token);
  return tokenFile ? readOrFail(files, String(tokenFile)).trim() : undefined;
}

/** The node that it takes itself to be on. That decides which endpoints are local. */
function nodeOf({ flags, machine, log }: Start, configuration: Configuration): { nodeName: string; nodeIP: string } {
  const inFile = configuration.text('hostnameOverride');
  const byFlag = flags.text('hostname-override');
  if (inFile && byFlag)
    log.push(`${OWN_PREFIX}the field hostnameOverride has no effect, because the flag overrides it`);
  const nodeName = (byFlag || inFile || machine.name).trim().toLowerCase();
  if (nodeName === '') throw new StartError('failed complete: empty hostname-override is invalid');
  const other = Object.entries(machine.hosts ?? {}).find(([, name]) => name === nodeName)?.[0];
  const found = nodeName === machine.name ? machine.internalIP : other;
  log.push(
    found
      ? `{klog} server.go:218] "Successfully retrieved NodeIPs" NodeIPs=["${found}"]`
      : `{klogError} node.go:121] "Timed out waiting for node %q to exist" ${nodeName}="(MISSING)"`,
  );
  const bound = isIPv4(String(configuration.peek('bindAddress'))) ? configuration.text('bindAddress') : '0.0.0.0';
  return { nodeName, nodeIP: bound === '0.0.0.0' ? (found ?? '127.0.0.1') : bound };
}

function rulesOf(start: Start, configuration: Configuration, nodeIP: string): ProxyConfiguration {
  const { text, isOn, list, number, peek } = configuration;
  const mode = text('mode');
  if (mode === 'ipvs')
    start.log.push(`${OWN_PREFIX}the mode ipvs is not modelled; the node gets the rules of iptables`);
  const section = mode === 'nftables' ? 'nftables' : 'iptables';
  const detectsByNode = peek('detectLocalMode') === 'NodeCIDR' && text('detectLocalMode') !== '';
  const isIPv4Range = (range: string): boolean => !range.includes(':');
  const ranges = list('nodePortAddresses').filter(isIPv4Range);
  return {
    mode,
    clusterCIDR: detectsByNode ? '' : (text('clusterCIDR').split(',').find(isIPv4Range) ?? ''),
    ...(detectsByNode && { detectLocalMode: 'NodeCIDR' }),
    nodePortAddresses: ranges.map((range) => (range === 'primary' ? `${nodeIP}/32` : range)),
    [section]: {
      masqueradeAll: isOn(`${section}.masqueradeAll`),
      minSyncPeriod: text(`${mode}.minSyncPeriod`),
      syncPeriod: text(`${mode}.syncPeriod`),
      ...(mode === 'iptables' && { localhostNodePorts: isOn('iptables.localhostNodePorts') }),
    },
    conntrack: {
      maxPerCore: number('conntrack.maxPerCore'),
      min: number('conntrack.min'),
      udpTimeout: text('conntrack.udpTimeout'),
    },
  };
}

/** Null if the server is turned off, or cannot listen at its address. */
function listenerOf(
  { machine, log, isTaken }: ProxyStart,
  configuration: Configuration,
  server: 'healthz' | 'metrics',
  usualPort: number,
): Listener | null {
  const isFatal = configuration.isOn('bindAddressHardFail');
  const address = withPort(configuration.text(`${server}BindAddress`), usualPort);
  const parts = splitHostPort(address);
  if (parts === undefined) return null;
  const port = Number(parts.port);
  const isLocal = /^(127\.|::1$)/.test(parts.host);
  const isOwn = isLocal || ['0.0.0.0', '::', machine.internalIP].includes(parts.host);
  if (isOwn && !isTaken(port)) return { port, isLocal };
  const why = `listen tcp ${address}: bind: ${isOwn ? 'address already in use' : 'cannot assign requested address'}`;
  const ofHealthz = `failed to start proxy healthz on ${address}: ${why}`;
  if (isFatal) throw new StartError(server === 'healthz' ? `healthz server failed: ${ofHealthz}` : why);
  log.push(
    server === 'healthz'
      ? `{klogError} server.go:445] "Healthz server failed" err="${ofHealthz}"`
      : `{klogError} server.go:499] "starting metrics server failed" err="${why}"`,
  );
  return null;
}
