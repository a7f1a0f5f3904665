/** Source: cmd/kube-apiserver/app/options; errors recorded from v1.34.3 */
import { isCIDR, isIP } from '../../../api/ip.ts';
import { machineFor } from '../../../os/network/machine-names.ts';
import { readOrFail, StartError, wrapped } from '../../../os/node/flags.ts';
import { addressIn } from '../../../os/node/kubeconfig.ts';
import type { EtcdClient } from '../../../os/node/start.ts';
import {
  authoritiesAt,
  checkKeyAt,
  firstRange,
  noteIgnored,
  pairAt,
  type Settings,
  type Start,
  securePort,
} from '../../../os/node/start.ts';
import type { ApiServerConfig, Serving } from '../state.ts';
import { defaultPlugins, idlePlugins, knownPlugins, OPTIONAL_PLUGINS } from './admission.ts';
import { type PodSecurityConfig, readPodSecurityConfig } from './pod-security-config.ts';

/** What the API server's configuration has in addition to what its component reads. */
export interface AdministeredConfig {
  readonly etcdClient?: EtcdClient;
  readonly podSecurity?: PodSecurityConfig;
}

const MODES = ['AlwaysAllow', 'AlwaysDeny', 'ABAC', 'Webhook', 'RBAC', 'Node'];

/** Files that have to be there, although the model does not use what they say. */
const NEEDED_FILES: Readonly<Record<string, (path: string) => string>> = {
  'audit-policy-file': (path) => `loading audit policy file: failed to read file path "${path}"`,
  'encryption-provider-config': (path) =>
    `error while parsing file: error while loading file: error reading encryption provider configuration file "${path}"`,
  'admission-control-config-file': (path) =>
    `failed to apply admission: failed to read plugin config: unable to read admission control configuration from "${path}"`,
};

export function apiServer(start: Start): Settings {
  const { flags, files, machine } = start;
  const internalIP = flags.text('advertise-address') ?? machine.internalIP;
  if (!isIP(internalIP))
    throw new StartError(
      `invalid argument "${internalIP}" for "--advertise-address" flag: failed to parse IP: "${internalIP}"`,
      true,
    );
  const serviceSubnet = firstRange(start, 'service-cluster-ip-range') ?? '10.0.0.0/24';
  if (!isCIDR(serviceSubnet) || serviceSubnet.includes(':'))
    throw new StartError('service-cluster-ip-range[0] is not a valid cidr');
  const urls = flags.list('etcd-servers');
  if (urls.length === 0) throw new StartError('--etcd-servers must be specified');
  const plugins = pluginsOf(start);
  // These files are checked and then not used, so the log says that another path has no effect.
  const signingKey = flags.peek('service-account-signing-key-file');
  if (!signingKey || !flags.peek('service-account-issuer'))
    throw new StartError('--service-account-signing-key-file and --service-account-issuer are required flags');
  wrapped('failed to parse service-account-issuer-key-file', () => checkKeyAt(start, signingKey));
  const serving = servingOf(start);
  const etcdClient: EtcdClient = {
    urls,
    trusted: authoritiesAt(start, flags.text('etcd-cafile')),
    certificate: pairAt(start, flags.text('etcd-certfile'), flags.text('etcd-keyfile')),
  };
  checkKeyAt(start, flags.peek('service-account-key-file'));
  authoritiesAt(start, flags.peek('requestheader-client-ca-file'));
  pairAt(start, flags.peek('proxy-client-cert-file'), flags.peek('proxy-client-key-file'));
  for (const [flag, failure] of Object.entries(NEEDED_FILES)) {
    const path = flags.peek(flag);
    if (path) wrapped(failure(path), () => readOrFail(files, path));
  }
  const admissionFile = flags.text('admission-control-config-file');
  const podSecurity =
    admissionFile && wrapped('failed to apply admission', () => readPodSecurityConfig(start, admissionFile));
  const config: ApiServerConfig & AdministeredConfig = {
    ...(podSecurity && { podSecurity }),
    internalIP,
    serviceSubnet,
    serving,
    etcdClient,
    ...plugins,
    ...nodePortsOf(start),
    ...inflightOf(start),
    etcd: urls.map((url) => `etcd@${machineFor(machine, addressIn(url).host) ?? machine.name}`),
    tolerationSeconds: Object.fromEntries(
      ['not-ready', 'unreachable'].flatMap((taint) => {
        const seconds = flags.number(`default-${taint}-toleration-seconds`);
        return seconds === undefined ? [] : [[taint, seconds]];
      }),
    ),
  };
  return { ports: [serving.port], config };
}

export function servingOf(start: Start): Serving {
  const { flags } = start;
  const modes = flags.list('authorization-mode');
  const odd = modes.find((mode) => !MODES.includes(mode));
  if (odd) throw new StartError(`authorization-mode "${odd}" is not a valid mode`);
  const allowsAll = modes.includes('AlwaysAllow') || (modes.length === 0 && !flags.peek('authorization-config'));
  if (!allowsAll && modes.join() !== 'Node,RBAC')
    noteIgnored(start, 'any authorization mode but Node,RBAC and AlwaysAllow');
  return {
    port: securePort(start, 6443),
    // Without a certificate the server makes one that nobody trusts.
    certificate: pairAt(start, flags.text('tls-cert-file'), flags.text('tls-private-key-file')) ?? '',
    clientAuthorities: authoritiesAt(start, flags.text('client-ca-file')),
    kubeletClient: pairAt(start, flags.text('kubelet-client-certificate'), flags.text('kubelet-client-key')) ?? '',
    refusesAnonymous: !flags.isOn('anonymous-auth', true),
    allowsAll,
  };
}

function pluginsOf(start: Start): Pick<ApiServerConfig, 'disabledPlugins' | 'enabledPlugins'> {
  const [on = [], off = []] = ['enable', 'disable'].map((verb) => {
    const names = start.flags.list(`${verb}-admission-plugins`);
    const unknown = names.find((name) => !knownPlugins(start.version).includes(name));
    if (unknown) throw new StartError(`${verb}-admission-plugins plugin "${unknown}" is unknown`);
    return names;
  });
  const both = on.filter((name) => off.includes(name));
  if (both.length > 0)
    throw new StartError(`[${both.join(' ')}] in enable-admission-plugins and disable-admission-plugins overlapped`);
  const isKnown = (name: string): boolean =>
    defaultPlugins(start.version).includes(name) || name === 'NodeRestriction' || name in OPTIONAL_PLUGINS;
  for (const name of [
    ...on.filter((one) => !isKnown(one)),
    ...off.filter((one) => idlePlugins(start.version).includes(one)),
  ])
    noteIgnored(start, `the admission plugin ${name}`);
  return { enabledPlugins: on, disabledPlugins: on.includes('NodeRestriction') ? off : [...off, 'NodeRestriction'] };
}

function inflightOf({ flags }: Start): Pick<ApiServerConfig, 'inflight'> {
  const [readOnly = 400, mutating = 200] = ['max-requests-inflight', 'max-mutating-requests-inflight'].map((flag) => {
    const value = flags.number(flag);
    if (value !== undefined && value < 0) throw new StartError(`--${flag} can not be negative value`);
    return value;
  });
  const isFair = flags.isOn('enable-priority-and-fairness', true);
  if (isFair && readOnly + mutating === 0)
    throw new StartError(
      'invalid configuration: MaxRequestsInFlight=0 and MaxMutatingRequestsInFlight=0; they must add up to something positive',
    );
  return isFair && readOnly + mutating === 600 ? {} : { inflight: { readOnly, mutating, isFair } };
}

/** Source: pkg/registry/core/service/portallocator/allocator.go (calculateRangeOffset) */
function nodePortsOf({ flags }: Start): Pick<ApiServerConfig, 'nodePorts'> {
  const range = flags.text('service-node-port-range');
  if (!range) return {};
  const [, from, to = from] = /^(\d+)(?:-(\d+))?$/.exec(range) ?? [];
  const first = Number(from);
  const size = Number(to) - Number(from) + 1;
  if (!(size > 0 && first > 0 && first + size <= 65_536))
    throw new StartError(
      `invalid argument "${range}" for "--service-node-port-range" flag: unable to parse port range: ${range}`,
      true,
    );
  return { nodePorts: { first, size, reserved: size <= 16 ? 0 : Math.min(128, Math.max(16, Math.floor(size / 32))) } };
}
