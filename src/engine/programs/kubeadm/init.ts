/** Source: cmd/kubeadm/app/cmd/init.go and cmd/phases/init */
import type { KubernetesObject } from '../../../model/api/object.ts';
import { encodeBase64 } from '../../api/base64.ts';
import { dnsAddress } from '../../os/network/machine-names.ts';
import { accounts, addons } from '../../os/node/addons.ts';
import { certificatePem } from '../../os/node/certificates.ts';
import { StartError } from '../../os/node/flags.ts';
import { manifestPath } from '../../os/node/given-files.ts';
import { KUBERNETES_VERSION } from '../../os/node/manifests.ts';
import { CERTIFICATES } from '../../os/node/pki.ts';
import { configMaps } from '../../setup/config-maps.ts';
import { only } from '../node-tools/tool.ts';
import { authority, writeCertificates, writeKubeconfigs } from './certs.ts';
import {
  COMPONENTS,
  markControlPlane,
  preflight,
  startKubelet,
  waitForComponents,
  writeKubeletCredentials,
  writeManifests,
} from './node.ts';
import { ADMIN_CONF, KUBELET_CONF, type Session, type Work } from './session.ts';
import { endpointOf, givenSettings, type Settings, settingsText } from './settings.ts';
import { checkToken, joinCommand, newToken, storeToken, uploadCertificates } from './tokens.ts';

/** What a phase can be limited to. */
const PARTS: ReadonlyMap<string, readonly string[]> = new Map([
  ['certs', [...CERTIFICATES.map(({ name }) => name), 'sa']],
  ['kubeconfig', ['admin', 'super-admin', 'kubelet', 'controller-manager', 'scheduler']],
  ['control-plane', ['apiserver', 'controller-manager', 'scheduler']],
  ['addon', ['coredns', 'kube-proxy']],
]);

export function checkAddress({ flags, node }: Session): void {
  const address = flags.text('apiserver-advertise-address') ?? node.ip;
  if (address !== node.ip && address !== '0.0.0.0')
    throw only(`the address of this machine, ${node.ip}, as --apiserver-advertise-address`);
}

export function* init(session: Session): Work {
  const { flags, node } = session;
  const settings = givenSettings(session);
  const { kubernetesVersion: version, networking } = settings;
  const token = flags.text('token') ?? newToken(session);
  const skipped = flags.list('skip-phases');
  checkToken(token);
  checkAddress(session);
  session.say(`[init] Using Kubernetes version: ${version}`);
  const all = ['etcd', ...COMPONENTS];
  if (!skipped.includes('preflight'))
    yield* session.phase('preflight', preflight(session, all.map(manifestPath), true));
  if (node.controlPlanes.length > 0)
    throw only(`one cluster, and ${node.controlPlanes[0]} has one: join it, or run kubeadm reset there`);
  yield* session.ask({ begins: { podSubnet: '', ...networking }, role: 'control-plane' });
  yield* session.phase('certs', writeCertificates(session, settings));
  yield* session.phase('kubeconfig', writeKubeconfigs(session, settings));
  const ca = authority(session);
  const endpoint = endpointOf(session, settings);
  writeKubeletCredentials(session, endpoint, ca);
  session.say('[kubeconfig] Writing "kubelet.conf" kubeconfig file');
  yield* session.announce('manifests');
  writeManifests(session, settings, all);
  yield* session.phase('wait-control-plane', startKubelet(session, settings));
  session.connectWith(ADMIN_CONF);
  session.say('[control-plane-check] Waiting for healthy control plane components. This can take up to 4m0s');
  yield* session.phase('wait-control-plane', waitForComponents(session, COMPONENTS, version));
  for (const component of COMPONENTS) session.say(`[control-plane-check] ${component} is healthy`);
  yield* session.phase('upload-config', uploadConfig(session, settings));
  const key = flags.isOn('upload-certs') ? yield* uploadCertificates(session) : undefined;
  if (key === undefined) session.say('[upload-certs] Skipping phase. Please see --upload-certs');
  if (!skipped.includes('mark-control-plane')) yield* session.phase('mark-control-plane', markControlPlane(session));
  yield* session.announce('token');
  session.say(`[bootstrap-token] Using token: ${token}`);
  yield* session.phase('bootstrap-token', storeToken(session, token, flags.ms('token-ttl')));
  yield* session.phase(
    'addon',
    installAddons(session, settings, (name) => !skipped.includes('addon') && !skipped.includes(`addon/${name}`)),
  );
  const join = joinCommand(endpoint, token, ca, ' \\\n\t');
  const more = `You can now join any number of control-plane nodes running the following command on each as root:

  ${join} \\\n\t--control-plane${key ? ` --certificate-key ${key}` : ''}\n\n`;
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

/** `kubeadm init phase`: the phases that administrators run by themselves to repair a node. */
export function* initPhase(session: Session, [phase = '', part = 'all']: readonly string[]): Work {
  const settings = givenSettings(session);
  checkAddress(session);
  if (['upload-certs', 'addon', 'mark-control-plane'].includes(phase)) session.connectWith();
  const parts = PARTS.get(phase);
  if (parts && part !== 'all' && !parts.includes(part))
    throw new StartError(`unknown command "${part}" for "kubeadm init phase ${phase}"`);
  switch (phase) {
    case 'certs':
      return yield* writeCertificates(session, settings, part);
    case 'kubeconfig':
      yield* writeKubeconfigs(session, settings, part);
      if (part !== 'all' && part !== 'kubelet') return;
      if (session.read(KUBELET_CONF) !== undefined)
        return session.say(`[kubeconfig] Using existing kubeconfig file: "${KUBELET_CONF}"`);
      writeKubeletCredentials(session, endpointOf(session, settings), authority(session));
      return session.say('[kubeconfig] Writing "kubelet.conf" kubeconfig file');
    case 'etcd':
      return writeManifests(session, settings, ['etcd']);
    case 'control-plane':
      return writeManifests(session, settings, part === 'all' ? COMPONENTS : [`kube-${part}`]);
    case 'upload-certs':
      if (!session.flags.isOn('upload-certs')) throw new StartError('nothing to do without --upload-certs');
      return void (yield* uploadCertificates(session));
    case 'mark-control-plane':
      return yield* markControlPlane(session);
    case 'addon':
      return yield* installAddons(session, settings, (name) => part === 'all' || part === name);
    default:
      throw only(
        'the phases certs, kubeconfig, etcd, control-plane, upload-certs, mark-control-plane and addon by themselves',
      );
  }
}

function* uploadConfig(session: Session, settings: Settings): Work {
  yield* session.announce('upload');
  const { podSubnet = '', serviceSubnet } = settings.networking;
  const ca = encodeBase64(certificatePem(authority(session)));
  for (const object of configMaps({
    endpoint: endpointOf(session, settings),
    podSubnet,
    serviceSubnet,
    dnsIP: dnsAddress(serviceSubnet),
  })) {
    const { ClusterConfiguration, kubeconfig } = (object as { data?: Record<string, string> }).data ?? {};
    const data = ClusterConfiguration
      ? { ClusterConfiguration: settingsText(settings) }
      : kubeconfig && { kubeconfig: kubeconfig.replace(/(authority-data: )\S+/, `$1${ca}`) };
    yield* session.create(data ? ({ ...object, data } as KubernetesObject) : object);
  }
  session.say(`[upload-config] Storing the configuration used in ConfigMap "kubeadm-config" in the "kube-system" Namespace
[kubelet] Creating a ConfigMap "kubelet-config" in namespace kube-system with the configuration for the kubelets in the cluster`);
}

function* installAddons(session: Session, settings: Settings, isWanted: (name: string) => boolean): Work {
  yield* session.announce('addons');
  const { podSubnet = '', serviceSubnet } = settings.networking;
  const text = JSON.stringify([
    ...accounts(),
    ...addons(podSubnet, dnsAddress(serviceSubnet), { endpoint: endpointOf(session, settings) }),
  ]);
  const objects: KubernetesObject[] = JSON.parse(text.replaceAll(KUBERNETES_VERSION, settings.kubernetesVersion));
  for (const [name, title, pattern] of [
    ['coredns', 'CoreDNS', /dns/],
    ['kube-proxy', 'kube-proxy', /prox/],
  ] as const) {
    if (!isWanted(name)) continue;
    for (const object of objects) if (pattern.test(object.metadata.name)) yield* session.create(object);
    session.say(`[addons] Applied essential addon: ${title}`);
  }
}
