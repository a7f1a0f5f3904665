/** The documents of kubeadm's configuration file. Source: cmd/kubeadm/app/apis/kubeadm/v1beta4/{types,defaults}.go */
import { anyFields, type Shape } from '../../os/node/documents.ts';
import { PKI } from '../../os/node/manifests.ts';
import { EXTRAS_SHAPE } from './component-extras.ts';

export interface ConfigKind {
  readonly shape: { readonly [field: string]: Shape };
  /** The fields that say the same as a flag, by their path. */
  readonly flags: Readonly<Record<string, string>>;
  /** The other paths that take effect. kubeadm names all that are left, unless they have their usual value. */
  readonly obeyed: readonly string[];
}

const HEAD = { apiVersion: 'string', kind: 'string' } as const;
const IMAGE = { imageRepository: 'string', imageTag: 'string' } as const;
const PULLING = { imagePullPolicy: 'string', imagePullSerial: 'bool' } as const;
const ENDPOINT = { advertiseAddress: 'string', bindPort: 'int32' } as const;
const PATCHES = { directory: 'string' } as const;

export const DEFAULT_TIMEOUTS = {
  controlPlaneComponentHealthCheck: '4m0s',
  discovery: '5m0s',
  etcdAPICall: '2m0s',
  kubeletHealthCheck: '4m0s',
  kubernetesAPICall: '1m0s',
  tlsBootstrap: '5m0s',
  upgradeManifests: '5m0s',
};

const TIMEOUTS = anyFields(Object.keys(DEFAULT_TIMEOUTS).join(' '));

const REGISTRATION = {
  ...PULLING,
  name: 'string',
  criSocket: 'string',
  taints: [{ key: 'string', value: 'string', effect: 'string' }],
  kubeletExtraArgs: EXTRAS_SHAPE.extraArgs,
  ignorePreflightErrors: ['string'],
} as const;

const NODE_SHAPE = {
  ...HEAD,
  dryRun: 'bool',
  nodeRegistration: REGISTRATION,
  skipPhases: ['string'],
  patches: PATCHES,
  timeouts: TIMEOUTS,
} as const;

const NODE_FLAGS = {
  dryRun: 'dry-run',
  skipPhases: 'skip-phases',
  'patches.directory': 'patches',
  'nodeRegistration.criSocket': 'cri-socket',
  'nodeRegistration.ignorePreflightErrors': 'ignore-preflight-errors',
};

const NODE_OBEYED = ['nodeRegistration.taints', 'nodeRegistration.kubeletExtraArgs'];

const UPGRADE_NODE = {
  ...PULLING,
  certificateRenewal: 'bool',
  dryRun: 'bool',
  etcdUpgrade: 'bool',
  ignorePreflightErrors: ['string'],
  skipPhases: ['string'],
  patches: PATCHES,
} as const;

const UPGRADE_PLAN = {
  kubernetesVersion: 'string',
  allowExperimentalUpgrades: 'bool',
  allowRCUpgrades: 'bool',
  dryRun: 'bool',
  etcdUpgrade: 'bool',
  ignorePreflightErrors: ['string'],
  printConfig: 'bool',
} as const;

const upgradeFlags = (section: string): Record<string, string> => ({
  [`${section}.certificateRenewal`]: 'certificate-renewal',
  [`${section}.dryRun`]: 'dry-run',
  [`${section}.etcdUpgrade`]: 'etcd-upgrade',
  [`${section}.ignorePreflightErrors`]: 'ignore-preflight-errors',
  [`${section}.patches.directory`]: 'patches',
  [`${section}.skipPhases`]: 'skip-phases',
});

export const CONFIG_KINDS: Readonly<Record<string, ConfigKind>> = {
  ClusterConfiguration: {
    shape: {
      ...HEAD,
      apiServer: { ...EXTRAS_SHAPE, certSANs: ['string'] },
      caCertificateValidityPeriod: 'duration',
      certificateValidityPeriod: 'duration',
      certificatesDir: 'string',
      clusterName: 'string',
      controlPlaneEndpoint: 'string',
      controllerManager: EXTRAS_SHAPE,
      dns: { ...IMAGE, disabled: 'bool' },
      encryptionAlgorithm: 'string',
      etcd: {
        local: {
          ...IMAGE,
          dataDir: 'string',
          extraArgs: EXTRAS_SHAPE.extraArgs,
          extraEnvs: EXTRAS_SHAPE.extraEnvs,
          serverCertSANs: ['string'],
          peerCertSANs: ['string'],
        },
        external: anyFields('endpoints httpEndpoints caFile certFile keyFile'),
      },
      featureGates: { '*': 'bool' },
      imageRepository: 'string',
      kubernetesVersion: 'string',
      networking: { podSubnet: 'string', serviceSubnet: 'string', dnsDomain: 'string' },
      proxy: { disabled: 'bool' },
      scheduler: EXTRAS_SHAPE,
    },
    flags: {},
    obeyed: `apiServer caCertificateValidityPeriod certificateValidityPeriod controlPlaneEndpoint controllerManager
      dns.disabled etcd.local.dataDir etcd.local.extraArgs etcd.local.extraEnvs etcd.local.peerCertSANs
      etcd.local.serverCertSANs kubernetesVersion networking proxy scheduler`.split(/\s+/),
  },
  InitConfiguration: {
    shape: {
      ...NODE_SHAPE,
      bootstrapTokens: [
        { ...anyFields('expires usages groups'), token: 'string', description: 'string', ttl: 'duration' },
      ],
      localAPIEndpoint: ENDPOINT,
      certificateKey: 'string',
    },
    flags: {
      ...NODE_FLAGS,
      'bootstrapTokens.0.token': 'token',
      'bootstrapTokens.0.ttl': 'token-ttl',
      'bootstrapTokens.0.description': 'description',
      certificateKey: 'certificate-key',
      'localAPIEndpoint.advertiseAddress': 'apiserver-advertise-address',
    },
    obeyed: NODE_OBEYED,
  },
  JoinConfiguration: {
    shape: {
      ...NODE_SHAPE,
      caCertPath: 'string',
      controlPlane: { localAPIEndpoint: ENDPOINT, certificateKey: 'string' },
      discovery: {
        bootstrapToken: {
          token: 'string',
          apiServerEndpoint: 'string',
          caCertHashes: ['string'],
          unsafeSkipCAVerification: 'bool',
        },
        file: { kubeConfigPath: 'string' },
        tlsBootstrapToken: 'string',
      },
    },
    flags: {
      ...NODE_FLAGS,
      'controlPlane.certificateKey': 'certificate-key',
      'controlPlane.localAPIEndpoint.advertiseAddress': 'apiserver-advertise-address',
      'discovery.bootstrapToken.token': 'discovery-token',
      'discovery.bootstrapToken.caCertHashes': 'discovery-token-ca-cert-hash',
      'discovery.bootstrapToken.unsafeSkipCAVerification': 'discovery-token-unsafe-skip-ca-verification',
      'discovery.file.kubeConfigPath': 'discovery-file',
      'discovery.tlsBootstrapToken': 'tls-bootstrap-token',
    },
    obeyed: [...NODE_OBEYED, 'discovery.bootstrapToken.apiServerEndpoint'],
  },
  ResetConfiguration: {
    shape: {
      ...HEAD,
      cleanupTmpDir: 'bool',
      certificatesDir: 'string',
      criSocket: 'string',
      dryRun: 'bool',
      force: 'bool',
      ignorePreflightErrors: ['string'],
      skipPhases: ['string'],
      unmountFlags: ['string'],
      timeouts: TIMEOUTS,
    },
    flags: { cleanupTmpDir: 'cleanup-tmp-dir', dryRun: 'dry-run', force: 'force', skipPhases: 'skip-phases' },
    obeyed: [],
  },
  UpgradeConfiguration: {
    shape: {
      ...HEAD,
      apply: { ...UPGRADE_NODE, ...UPGRADE_PLAN, forceUpgrade: 'bool' },
      diff: { kubernetesVersion: 'string', contextLines: 'int32' },
      node: UPGRADE_NODE,
      plan: UPGRADE_PLAN,
      timeouts: TIMEOUTS,
    },
    flags: {
      ...upgradeFlags('apply'),
      ...upgradeFlags('node'),
      'apply.forceUpgrade': 'force',
      'apply.kubernetesVersion': 'kubernetes-version',
      'diff.kubernetesVersion': 'kubernetes-version',
      'plan.etcdUpgrade': 'etcd-upgrade',
      'plan.ignorePreflightErrors': 'ignore-preflight-errors',
      'plan.kubernetesVersion': 'kubernetes-version',
    },
    obeyed: [],
  },
};

/** By the last name of a path: the values that say what the model does anyway, as JSON. */
export const USUAL_VALUES: Readonly<Record<string, readonly string[]>> = {
  ...Object.fromEntries(Object.entries(DEFAULT_TIMEOUTS).map(([name, value]) => [name, [JSON.stringify(value)]])),
  bindPort: ['6443'],
  caCertPath: [`"${PKI}/ca.crt"`],
  certificatesDir: [`"${PKI}"`],
  clusterName: ['"kubernetes"', '"kind"'],
  criSocket: ['"unix:///var/run/containerd/containerd.sock"', '"unix:///run/containerd/containerd.sock"'],
  encryptionAlgorithm: ['"RSA-2048"'],
  groups: ['["system:bootstrappers:kubeadm:default-node-token"]'],
  imagePullPolicy: ['"IfNotPresent"'],
  imagePullSerial: ['true'],
  imageRepository: ['"registry.k8s.io"'],
  usages: ['["signing","authentication"]'],
};
