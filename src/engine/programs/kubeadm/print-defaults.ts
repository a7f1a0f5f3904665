/** `kubeadm config print`. Source: cmd/kubeadm/app/cmd/config.go and apis/kubeadm/v1beta4/defaults.go */
import { goYaml } from '../../../model/api/go-yaml.ts';
import { minorOf } from '../../../model/versions/releases.ts';
import { StartError } from '../../os/node/flags.ts';
import { PKI } from '../../os/node/manifests.ts';
import { proxyFiles } from '../../os/node/proxy-files.ts';
import { OWN_PREFIX } from '../../os/shell/assumptions.ts';
import { proxyModeOf } from './addons.ts';
import { API_VERSION } from './config-file.ts';
import { DEFAULT_TIMEOUTS } from './config-kinds.ts';
import { kubeletConfigText } from './kubelet-config.ts';
import { ETCD_DATA } from './node.ts';
import type { Session } from './session.ts';
import { givenSettings, type Settings, settingsText } from './settings.ts';

const PLACEHOLDER_TOKEN = 'abcdef.0123456789abcdef';
const CRI_SOCKET = 'unix:///var/run/containerd/containerd.sock';
const PULLING = { imagePullPolicy: 'IfNotPresent', imagePullSerial: true };

const CLUSTER_DEFAULTS = {
  apiServer: {},
  caCertificateValidityPeriod: '87600h0m0s',
  certificateValidityPeriod: '8760h0m0s',
  controllerManager: {},
  dns: {},
  encryptionAlgorithm: 'RSA-2048',
  etcd: { local: { dataDir: ETCD_DATA } },
  proxy: {},
  scheduler: {},
};

const KUBELET_DURATIONS = `cpuManagerReconcilePeriod evictionPressureTransitionPeriod fileCheckFrequency
  httpCheckFrequency imageMaximumGCAge imageMinimumGCAge nodeStatusReportFrequency nodeStatusUpdateFrequency
  runtimeRequestTimeout shutdownGracePeriod shutdownGracePeriodCriticalPods streamingConnectionIdleTimeout
  syncFrequency volumeStatsAggPeriod`.split(/\s+/);

const BUFFER = { infoBufferSize: '0' };

/** kubeadm prints these fields although it does not set them. A zero stands for the kubelet's default. */
const UNSET_KUBELET_FIELDS = {
  ...Object.fromEntries(KUBELET_DURATIONS.map((name) => [name, '0s'])),
  authentication: { webhook: { cacheTTL: '0s' } },
  authorization: { webhook: { cacheAuthorizedTTL: '0s', cacheUnauthorizedTTL: '0s' } },
  containerRuntimeEndpoint: '',
  crashLoopBackOff: {},
  logging: { flushFrequency: 0, options: { json: BUFFER, text: BUFFER }, verbosity: 0 },
  memorySwap: {},
};

/** Saved runs pass this output to `kubeadm init` unedited, so it has the node's values instead of placeholders. */
export function printInitDefaults(session: Session): void {
  const { flags, node, io, version } = session;
  const settings = { ...CLUSTER_DEFAULTS, ...givenSettings(session) };
  const token = {
    groups: ['system:bootstrappers:kubeadm:default-node-token'],
    token: PLACEHOLDER_TOKEN,
    ttl: '24h0m0s',
    usages: ['signing', 'authentication'],
  };
  const init = documentText('InitConfiguration', {
    bootstrapTokens: [token],
    localAPIEndpoint: { advertiseAddress: node.ip, bindPort: 6443 },
    nodeRegistration: defaultRegistration(node.name),
  });
  const components = flags.list('component-configs').map((kind) => componentText(session, settings, kind));
  io.out([init, settingsText(settings), ...components].join('---\n'));
  io.err(
    `${OWN_PREFIX}the address, name and version are this node's; a real kubeadm prints 1.2.3.4, node and 1.${minorOf(version)}.0`,
  );
}

export function printJoinDefaults({ io, node }: Session): void {
  const bootstrapToken = {
    apiServerEndpoint: 'kube-apiserver:6443',
    token: PLACEHOLDER_TOKEN,
    unsafeSkipCAVerification: true,
  };
  io.out(
    documentText('JoinConfiguration', {
      caCertPath: `${PKI}/ca.crt`,
      discovery: { bootstrapToken, tlsBootstrapToken: PLACEHOLDER_TOKEN },
      nodeRegistration: defaultRegistration(node.name),
    }),
  );
}

export function printResetDefaults({ io }: Session): void {
  io.out(documentText('ResetConfiguration', { certificatesDir: PKI, criSocket: CRI_SOCKET }));
}

export function printUpgradeDefaults({ io }: Session): void {
  const upgrade = { ...PULLING, certificateRenewal: true, etcdUpgrade: true };
  io.out(
    documentText('UpgradeConfiguration', {
      apply: upgrade,
      diff: {},
      node: upgrade,
      plan: { etcdUpgrade: true },
    }),
  );
}

const documentText = (kind: string, fields: object): string =>
  goYaml({ apiVersion: API_VERSION, kind, timeouts: DEFAULT_TIMEOUTS, ...fields });

const defaultRegistration = (name: string): object => ({ ...PULLING, criSocket: CRI_SOCKET, name, taints: null });

function componentText(session: Session, settings: Settings, kind: string): string {
  if (kind === 'KubeletConfiguration') return kubeletConfigText(session, settings, UNSET_KUBELET_FIELDS);
  if (kind === 'KubeProxyConfiguration')
    return proxyFiles('', { endpoint: '', config: { mode: proxyModeOf(session) } })['config.conf'] ?? '';
  throw new StartError('--component-configs needs to contain some of [KubeProxyConfiguration KubeletConfiguration]');
}
