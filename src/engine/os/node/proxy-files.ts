/** The command and the files that kubeadm gives kube-proxy. Source: cmd/kubeadm/app/phases/addons/proxy */

import { isFields } from '../../../model/api/unvalidated.ts';

export const PROXY_DIRECTORY = '/var/lib/kube-proxy';

export const proxyCommand = (nodeName: string): string[] => [
  '/usr/local/bin/kube-proxy',
  `--config=${PROXY_DIRECTORY}/config.conf`,
  `--hostname-override=${nodeName}`,
];

/** What an installer knows about kube-proxy. */
export interface ProxySetup {
  /** `host:port` of the API server. */
  readonly endpoint: string;
  /** Fields of a KubeProxyConfiguration. */
  readonly config?: object | undefined;
}

const ACCOUNT = '/var/run/secrets/kubernetes.io/serviceaccount';

/** The data of the ConfigMap `kube-proxy`. */
export function proxyFiles(podSubnet: string, { endpoint, config = {} }: ProxySetup): Record<string, string> {
  const kubeconfig = `apiVersion: v1
kind: Config
clusters:
- cluster:
    certificate-authority: ${ACCOUNT}/ca.crt
    server: https://${endpoint}
  name: default
contexts:
- context:
    cluster: default
    namespace: default
    user: default
  name: default
current-context: default
users:
- name: default
  user:
    tokenFile: ${ACCOUNT}/token
`;
  return { 'config.conf': yamlOf({ ...UNSET, clusterCIDR: podSubnet }, config, ''), 'kubeconfig.conf': kubeconfig };
}

const PERIODS = { minSyncPeriod: '0s', syncPeriod: '0s' };
const MASQUERADING = { masqueradeAll: false, masqueradeBit: null };
const BUFFER = { infoBufferSize: '0' };

/** kubeadm writes every field. A zero or null stands for kube-proxy's default. */
const UNSET = {
  apiVersion: 'kubeproxy.config.k8s.io/v1alpha1',
  bindAddress: '0.0.0.0',
  bindAddressHardFail: false,
  clientConnection: {
    acceptContentTypes: '',
    burst: 0,
    contentType: '',
    kubeconfig: `${PROXY_DIRECTORY}/kubeconfig.conf`,
    qps: 0,
  },
  configSyncPeriod: '0s',
  conntrack: {
    maxPerCore: null,
    min: null,
    tcpBeLiberal: false,
    tcpCloseWaitTimeout: null,
    tcpEstablishedTimeout: null,
    udpStreamTimeout: '0s',
    udpTimeout: '0s',
  },
  detectLocal: { bridgeInterface: '', interfaceNamePrefix: '' },
  detectLocalMode: '',
  enableProfiling: false,
  healthzBindAddress: '',
  hostnameOverride: '',
  iptables: { localhostNodePorts: null, ...MASQUERADING, ...PERIODS },
  ipvs: {
    excludeCIDRs: null,
    scheduler: '',
    strictARP: false,
    tcpFinTimeout: '0s',
    tcpTimeout: '0s',
    udpTimeout: '0s',
    ...PERIODS,
  },
  kind: 'KubeProxyConfiguration',
  logging: { flushFrequency: 0, options: { json: BUFFER, text: BUFFER }, verbosity: 0 },
  metricsBindAddress: '',
  mode: 'iptables',
  nftables: { ...MASQUERADING, ...PERIODS },
  nodePortAddresses: null,
  oomScoreAdj: null,
  portRange: '',
  showHiddenMetricsForVersion: '',
  winkernel: {
    enableDSR: false,
    forwardHealthCheckVip: false,
    networkName: '',
    rootHnsEndpointName: '',
    sourceVip: '',
  },
};

/** The fields of both objects, sorted by name. Those of `given` win. */
function yamlOf(usual: object, given: object, indent: string): string {
  const names = [...new Set([...Object.keys(usual), ...Object.keys(given)])].sort();
  const lines = names.map((name) => {
    const before: unknown = Reflect.get(usual, name);
    const value: unknown = Reflect.get(given, name) ?? before ?? null;
    if (isFields(value)) return `${indent}${name}:\n${yamlOf(isFields(before) ? before : {}, value, `${indent}  `)}`;
    const isPlain = typeof value === 'string' && /^(?!true$|false$|null$|\d+$)[\w/][\w./:-]*$/.test(value);
    return `${indent}${name}: ${isPlain ? value : JSON.stringify(value)}\n`;
  });
  return lines.join('');
}
