/** Source: cmd/kubeadm/app/cmd/init.go and cmd/phases/init */
import { manifestPath } from '../../os/node/given-files.ts';
import { CERTIFICATES } from '../../os/node/pki.ts';
import { only } from '../node-tools/tool.ts';
import { installAddon } from './addons.ts';
import { ADDRESS_FLAGS } from './arguments.ts';
import { authority, writeCertificates, writeKubeconfigs } from './certs.ts';
import { givenKubeletFields, startKubelet } from './kubelet-config.ts';
import {
  COMPONENTS,
  checkAddress,
  markControlPlane,
  preflight,
  waitForControlPlane,
  waitForKubelet,
  writeKubeletCredentials,
  writeManifests,
} from './node.ts';
import { ADMIN_CONF, KUBELET_CONF, type Session, type Work } from './session.ts';
import { endpointOf, givenSettings, SETTINGS_KINDS, type Settings } from './settings.ts';
import { checkToken, joinCommand, newToken, storeToken, uploadCertificates } from './tokens.ts';
import { uploadClusterInfo, uploadKubeletConfig, uploadSettings } from './upload-config.ts';
import type { Phase, Workflow } from './workflow.ts';

interface Init {
  readonly settings: Settings;
  readonly token: string;
  /** Of the certificates that have been uploaded. */
  key?: string;
}

const COMMON = 'config dry-run?';
const VERSIONED = `${COMMON} cert-dir kubernetes-version`;
const ENDPOINT = `${ADDRESS_FLAGS} control-plane-endpoint`;
const SERVICES = 'service-cidr service-dns-domain';
const MANIFEST = `${VERSIONED} image-repository patches`;
const ADDON = `${COMMON} kubeconfig kubernetes-version image-repository`;

const COMPONENT_FLAGS = {
  'kube-apiserver': `${ENDPOINT} apiserver-extra-args feature-gates service-cidr`,
  'kube-controller-manager': 'controller-manager-extra-args pod-network-cidr',
  'kube-scheduler': 'scheduler-extra-args',
};

const PHASES: readonly Phase<Init>[] = [
  {
    name: 'preflight',
    flags: `${COMMON} image-repository cri-socket ignore-preflight-errors`,
    run: (session, { settings }) =>
      preflight(session, ['etcd', ...COMPONENTS].map(manifestPath), true, settings.kubernetesVersion),
  },
  // The model's own step, which needs a machine that has passed the checks.
  { name: 'new-cluster', run: beginCluster },
  ...[...CERTIFICATES.map(({ name }) => name), 'sa'].map(
    (name): Phase<Init> => ({
      name: `certs/${name}`,
      flags:
        name === 'apiserver'
          ? `${VERSIONED} ${SERVICES} apiserver-advertise-address control-plane-endpoint apiserver-cert-extra-sans`
          : VERSIONED,
      run: (session, { settings }) => writeCertificates(session, settings, name),
    }),
  ),
  ...['admin', 'super-admin', 'kubelet', 'controller-manager', 'scheduler'].map(
    (name): Phase<Init> => ({
      name: `kubeconfig/${name}`,
      flags: `${VERSIONED} ${ENDPOINT} kubeconfig-dir${name === 'kubelet' ? ' node-name' : ''}`,
      run: (session, { settings }) =>
        name === 'kubelet' ? writeKubeletConf(session, settings) : writeKubeconfigs(session, settings, name),
    }),
  ),
  {
    name: 'etcd/local',
    flags: `${COMMON} cert-dir image-repository patches`,
    run: (session, data) => writeManifest(session, data, 'etcd'),
  },
  ...COMPONENTS.map(
    (component): Phase<Init> => ({
      name: component.replace('kube-', 'control-plane/'),
      flags: `${MANIFEST} ${COMPONENT_FLAGS[component]}`,
      run: (session, data) => writeManifest(session, data, component),
    }),
  ),
  {
    name: 'kubelet-start',
    flags: `${COMMON} image-repository cri-socket node-name patches`,
    run: (session, { settings }) => startKubelet(session, settings, givenKubeletFields(session, settings), false),
  },
  {
    name: 'wait-control-plane',
    flags: '',
    *run(session) {
      yield* waitForKubelet(session);
      yield* waitForControlPlane(session);
    },
  },
  {
    name: 'upload-config/kubeadm',
    flags: `${COMMON} cri-socket kubeconfig`,
    run: (session, { settings }) => uploadSettings(session, settings),
  },
  {
    name: 'upload-config/kubelet',
    flags: `${COMMON} cri-socket kubeconfig`,
    run: (session, { settings }) => uploadKubeletConfig(session, settings),
  },
  {
    name: 'upload-certs',
    flags: `${COMMON} kubeconfig upload-certs? certificate-key skip-certificate-key-print?`,
    *run(session, data) {
      if (session.flags.isOn('upload-certs')) data.key = yield* uploadCertificates(session);
      else session.say('[upload-certs] Skipping phase. Please see --upload-certs');
    },
  },
  { name: 'mark-control-plane', flags: `${COMMON} node-name`, run: markControlPlane },
  { name: 'bootstrap-token', flags: `${COMMON} kubeconfig skip-token-print?`, run: bootstrapToken },
  // The model's kubelet.conf names the rotated certificate from the beginning.
  { name: 'kubelet-finalize/enable-client-cert-rotation', flags: `${COMMON} cert-dir`, run: () => undefined },
  {
    name: 'addon/coredns',
    flags: `${ADDON} ${SERVICES} feature-gates print-manifest?`,
    run: (session, { settings }) => installAddon(session, settings, 'coredns'),
  },
  {
    name: 'addon/kube-proxy',
    flags: `${ADDON} ${ENDPOINT} pod-network-cidr print-manifest?`,
    run: (session, { settings }) => installAddon(session, settings, 'kube-proxy'),
  },
  { name: 'show-join-command', flags: '', run: showJoinCommand },
];

export const INIT: Workflow<Init> = {
  flags: `${MANIFEST} ${SERVICES} ${ENDPOINT} apiserver-cert-extra-sans certificate-key cri-socket feature-gates
    ignore-preflight-errors node-name pod-network-cidr skip-certificate-key-print? skip-token-print? token token-ttl~
    upload-certs?`,
  reads: SETTINGS_KINDS,
  phases: PHASES,
  groupFlags: { addon: `${ADDON} ${SERVICES} ${ENDPOINT} feature-gates pod-network-cidr` },
  prepare(session) {
    const settings = givenSettings(session);
    const token = session.flags.text('token') ?? newToken(session);
    checkToken(token);
    checkAddress(session);
    if (session.plan.isWhole) session.say(`[init] Using Kubernetes version: ${settings.kubernetesVersion}`);
    return { settings, token };
  },
};

function* beginCluster(session: Session, { settings: { networking } }: Init): Work {
  const [other] = session.node.controlPlanes;
  if (session.isDryRun) return;
  if (other !== undefined) throw only(`one cluster, and ${other} has one: join it, or run kubeadm reset there`);
  const { podSubnet = '', serviceSubnet } = networking;
  yield* session.ask({ begins: { podSubnet, serviceSubnet }, role: 'control-plane' });
}

function* writeKubeletConf(session: Session, settings: Settings): Work {
  yield* session.announce('kubeconfig');
  if (session.read(KUBELET_CONF) !== undefined)
    return session.say(`[kubeconfig] Using existing kubeconfig file: "${KUBELET_CONF}"`);
  writeKubeletCredentials(session, endpointOf(session, settings), authority(session));
  session.say('[kubeconfig] Writing "kubelet.conf" kubeconfig file');
}

function* writeManifest(session: Session, data: Init, component: string): Work {
  const { node, plan } = session;
  // A cluster that is made phase by phase begins with its API server.
  if (component === 'kube-apiserver' && !plan.isWhole && node.isBare && node.controlPlanes.length === 0)
    yield* beginCluster(session, data);
  if (plan.isWhole) yield* session.announce('manifests');
  writeManifests(session, data.settings, [component]);
}

function* bootstrapToken(session: Session, { settings, token }: Init): Work {
  const { flags } = session;
  session.connect();
  yield* session.announce('token');
  if (!flags.isOn('skip-token-print')) session.say(`[bootstrap-token] Using token: ${token}`);
  yield* storeToken(session, token, flags.ms('token-ttl'));
  yield* uploadClusterInfo(session, settings);
}

function showJoinCommand(session: Session, { settings, token, key }: Init): void {
  const shown = (flag: string, secret: string): string => (session.flags.isOn(flag) ? '<value withheld>' : secret);
  const join = joinCommand(
    endpointOf(session, settings),
    shown('skip-token-print', token),
    authority(session),
    ' \\\n\t',
  );
  const keyFlag = key ? ` --certificate-key ${shown('skip-certificate-key-print', key)}` : '';
  const more = `You can now join any number of control-plane nodes running the following command on each as root:

  ${join} \\\n\t--control-plane${keyFlag}\n\n`;
  session.say(
    `${DONE}${settings.controlPlaneEndpoint ? more : ''}Then you can join any number of worker nodes by running the following on each as root:\n\n${join}`,
  );
}

const DONE = `
Your Kubernetes control-plane has initialized successfully!

To start using your cluster, you need to run the following as a regular user:

  mkdir -p $HOME/.kube
  sudo cp -i ${ADMIN_CONF} $HOME/.kube/config
  sudo chown $(id -u):$(id -g) $HOME/.kube/config

Alternatively, if you are the root user, you can run:

  export KUBECONFIG=${ADMIN_CONF}

You should now deploy a pod network to the cluster.
Run "kubectl apply -f [podnetwork].yaml" with one of the options listed at:
  https://kubernetes.io/docs/concepts/cluster-administration/addons/
(Here, one is at /kind/manifests/default-cni.yaml. It needs --pod-network-cidr.)

`;
