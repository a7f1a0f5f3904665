/** The phases that `init`, `join` and `upgrade` share. Source: cmd/kubeadm/app/{preflight,phases} */

import type { Pod } from '../../../model/api/generated/types.ts';
import { mapTexts } from '../../../model/api/unvalidated.ts';
import type { Certificate } from '../../os/node/certificates.ts';
import { StartError } from '../../os/node/flags.ts';
import {
  CONTAINERD_SOCKET,
  MANIFESTS,
  manifestPath,
  manifestText,
  versionIn,
  wantedLink,
} from '../../os/node/given-files.ts';
import { type EtcdFlags, etcdImage } from '../../os/node/manifests.ts';
import { kubeletCredentialFiles, nodeSubject } from '../../os/node/pki.ts';
import { usualManifests } from '../../os/node/usual-manifests.ts';
import { only } from '../node-tools/tool.ts';
import { issued } from './certs.ts';
import { SECTIONS, withExtras } from './component-extras.ts';
import { registrationOf, taintText } from './kubelet-config.ts';
import { patched } from './patches.ts';
import type { Session, Work } from './session.ts';
import { type Settings, withDomain } from './settings.ts';
import { controlPlaneWarning, kubeletProblem } from './versions.ts';

export const COMPONENTS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] as const;
const PORTS = { 'kube-apiserver': 6443, 'kube-scheduler': 10259, 'kube-controller-manager': 10257, etcd: 2379 };
export const CONTROL_PLANE_ROLE = 'node-role.kubernetes.io/control-plane';
const IP_FORWARD = '/proc/sys/net/ipv4/ip_forward';
export const ETCD_DATA = '/var/lib/etcd';
export const PATIENCE_SECONDS = 240;

export function checkAddress({ flags, node }: Session): void {
  const address = flags.text('apiserver-advertise-address') ?? node.ip;
  if (address !== node.ip && address !== '0.0.0.0')
    throw only(`the address of this machine, ${node.ip}, as --apiserver-advertise-address`);
}

/** `absent` are files that must not exist yet, and `version` is that of a new cluster. */
export function* preflight(
  session: Session,
  absent: readonly string[],
  isControlPlane: boolean,
  version?: string,
): Work {
  const { node, flags, io, read } = session;
  const socket = flags.text('cri-socket') ?? CONTAINERD_SOCKET;
  session.say('[preflight] Running pre-flight checks');
  yield* session.announce('preflight');
  const found = new Map<string, string>();
  const ofPath = (check: string, path: string): string => `${check}-${path.replaceAll('/', '-')}`;
  if (!node.hasRuntime || !/^(unix:\/\/)?(\/var)?\/run\/containerd\/containerd\.sock$/.test(socket))
    found.set('CRI', 'could not connect to the container runtime: failed to create new CRI runtime service');
  if (read(IP_FORWARD)?.trim() !== '1')
    found.set(ofPath('FileContent', IP_FORWARD), `${IP_FORWARD} contents are not set to 1`);
  for (const [component, port] of Object.entries(PORTS))
    if (isControlPlane && component in node.containers) found.set(`Port-${port}`, `Port ${port} is in use`);
  for (const path of absent)
    if (read(path) !== undefined) found.set(ofPath('FileAvailable', path), `${path} already exists`);
  const warning = version && controlPlaneWarning(version, session.version);
  if (warning) io.err(`\t[WARNING KubernetesVersion]: ${warning}`);
  const kubelet = versionIn(read('/usr/local/bin/kubelet') ?? read('/usr/bin/kubelet'), 'kubelet');
  const skew = kubeletProblem(kubelet, session.version, version);
  if (skew) found.set('KubeletVersion', skew);
  if (node.hasKubelet) found.set('Port-10250', 'Port 10250 is in use');
  if (isControlPlane && io.world.list(ETCD_DATA)?.length)
    found.set(ofPath('DirAvailable', ETCD_DATA), `${ETCD_DATA} is not empty`);
  if (read(wantedLink('kubelet')) === undefined)
    io.err(
      "\t[WARNING Service-Kubelet]: kubelet service is not enabled, please run 'systemctl enable kubelet.service'",
    );
  reportChecks(session, found);
}

/** Fails unless all problems are among those of `--ignore-preflight-errors`. They are given by the name of their check. */
export function reportChecks({ flags, io }: Session, found: ReadonlyMap<string, string>): void {
  const ignored = flags.list('ignore-preflight-errors').map((name) => name.toLowerCase());
  let fatal = '';
  for (const [check, why] of found)
    if (ignored.includes('all') || ignored.includes(check.toLowerCase())) io.err(`\t[WARNING ${check}]: ${why}`);
    else fatal += `\t[ERROR ${check}]: ${why}\n`;
  if (fatal === '') return;
  io.err(
    `[preflight] Some fatal errors occurred:\n${fatal}[preflight] If you know what you are doing, you can make a check non-fatal with \`--ignore-preflight-errors=...\``,
  );
  throw new StartError('preflight checks failed');
}

/** `peers` are the members that etcd has already. */
export function manifestOf(
  session: Session,
  settings: Settings,
  component: string,
  peers?: EtcdFlags['members'],
): string {
  const { name, ip: internalIP } = session.node;
  const { podSubnet = '', serviceSubnet } = settings.networking;
  const version = settings.kubernetesVersion;
  const usual = usualManifests({ name, internalIP, podSubnet, serviceSubnet, version }, peers).find(
    ({ metadata }) => metadata.name === component,
  );
  const { dataDir = ETCD_DATA, extraArgs = [], extraEnvs } = settings.etcd?.local ?? {};
  const manifest = mapTexts(usual, (text) => {
    // The version of etcd follows kubeadm, and not the control plane.
    if (text === etcdImage(version)) return etcdImage(session.version);
    return withDomain(text, settings).replaceAll(ETCD_DATA, () => dataDir);
  });
  const joining = peers ? [{ name: 'initial-cluster-state', value: 'existing' }] : [];
  const extras =
    component === 'etcd'
      ? { extraArgs: [...joining, ...extraArgs], extraEnvs }
      : settings[SECTIONS[component as keyof typeof SECTIONS]];
  return manifestText(patched(session, component, withExtras(manifest as Pod, extras ?? {})));
}

export function writeManifests(
  session: Session,
  settings: Settings,
  components: readonly string[],
  peers?: EtcdFlags['members'],
): void {
  for (const component of components) {
    session.say(
      component === 'etcd'
        ? `[etcd] Creating static Pod manifest for local etcd in "${MANIFESTS}"`
        : `[control-plane] Creating static Pod manifest for "${component}"`,
    );
    session.write({ [manifestPath(component)]: manifestOf(session, settings, component, peers) });
  }
}

export function writeKubeletCredentials(session: Session, endpoint: string, ca: Certificate): void {
  const client = issued(session, { subject: nodeSubject(session.node.name), usages: ['client'] }, 'kubelet', ca);
  session.write(kubeletCredentialFiles(`https://${endpoint}`, ca, client));
}

export function* waitForKubelet(session: Session): Work {
  if (session.wouldOnly("make sure the kubelet returns 'ok' at http://127.0.0.1:10248/healthz")) return;
  session.say(
    '[kubelet-check] Waiting for a healthy kubelet at http://127.0.0.1:10248/healthz. This can take up to 4m0s',
  );
  const isHealthy = yield* session.until(PATIENCE_SECONDS, function* () {
    return (yield* session.ask({})).hasKubelet;
  });
  if (!isHealthy)
    throw new StartError(
      "failed while waiting for the kubelet to start: try 'systemctl status kubelet' and 'journalctl -xeu kubelet'",
    );
  session.say('[kubelet-check] The kubelet is healthy');
}

export function* waitForControlPlane(session: Session): Work {
  if (session.wouldOnly('wait for the control plane')) return;
  session.connect();
  session.say('[control-plane-check] Waiting for healthy control plane components. This can take up to 4m0s');
  yield* waitForComponents(session, COMPONENTS);
  for (const component of COMPONENTS) session.say(`[control-plane-check] ${component} is healthy`);
}

/** How the container of a changed manifest is told from the one before it. */
interface Replacement {
  readonly oldId: string | undefined;
  readonly newTag: string;
}

/** Waits until these components run and the API server answers. */
export function* waitForComponents(session: Session, components: readonly string[], replacement?: Replacement): Work {
  const isHealthy = yield* session.until(PATIENCE_SECONDS, function* () {
    const { containers, tags } = yield* session.ask({});
    if (components.some((component) => [undefined, replacement?.oldId].includes(containers[component]))) return false;
    if (replacement?.newTag && components.some((component) => tags[component] !== replacement.newTag)) return false;
    return (yield* session.attempt({ method: 'GET', path: '/api/v1/namespaces/kube-public' })).status === 200;
  });
  if (!isHealthy)
    throw new StartError(
      "failed while waiting for the control plane to start: list its containers with 'crictl ps -a', and read 'crictl logs CONTAINERID'",
    );
}

export function* markControlPlane(session: Session): Work {
  const { name } = session.node;
  const path = `/api/v1/nodes/${name}`;
  session.connect();
  yield* session.announce('mark');
  const { taints = [{ key: CONTROL_PLANE_ROLE, effect: 'NoSchedule' }] } = registrationOf(session);
  const labels = { [CONTROL_PLANE_ROLE]: '', 'node.kubernetes.io/exclude-from-external-load-balancers': '' };
  session.say(
    `[mark-control-plane] Marking the node ${name} as control-plane by adding the labels: [${Object.keys(labels).join(' ')}]`,
  );
  if (taints.length > 0)
    session.say(
      `[mark-control-plane] Marking the node ${name} as control-plane by adding the taints [${taints.map(taintText).join(' ')}]`,
    );
  if (session.wouldOnly(`patch the Node "${name}"`)) return;
  yield* session.until(PATIENCE_SECONDS, function* () {
    return (yield* session.attempt({ method: 'GET', path })).status === 200;
  });
  const { spec } = yield* session.call<{ spec: { taints?: { key: string }[] } }>({ method: 'GET', path });
  const others = (spec.taints ?? []).filter(({ key }) => !taints.some((one) => one.key === key));
  yield* session.patch(path, {
    metadata: { labels },
    spec: { taints: [...taints, ...others] },
  });
}
