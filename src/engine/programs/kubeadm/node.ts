/** The phases that `init`, `join` and `upgrade` share. Source: cmd/kubeadm/app/{preflight,phases} */

import type { Certificate } from '../../os/node/certificates.ts';
import { StartError } from '../../os/node/flags.ts';
import { kubeletFiles, MANIFESTS, manifestPath, manifestText, wantedLink } from '../../os/node/given-files.ts';
import { type EtcdFlags, KUBERNETES_VERSION } from '../../os/node/manifests.ts';
import { kubeletCredentialFiles, nodeSubject } from '../../os/node/pki.ts';
import { usualManifests } from '../../os/node/usual-manifests.ts';
import { issued } from './certs.ts';
import { SECTIONS, withExtras } from './component-extras.ts';
import type { Session, Work } from './session.ts';
import type { Settings } from './settings.ts';

export const COMPONENTS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'] as const;
const PORTS = { 'kube-apiserver': 6443, 'kube-scheduler': 10259, 'kube-controller-manager': 10257, etcd: 2379 };
export const CONTROL_PLANE_ROLE = 'node-role.kubernetes.io/control-plane';
const IP_FORWARD = '/proc/sys/net/ipv4/ip_forward';
export const PATIENCE_SECONDS = 240;

/** `absent` are files that must not exist yet. */
export function* preflight(session: Session, absent: readonly string[], isControlPlane: boolean): Work {
  const { node, flags, io, read } = session;
  session.say('[preflight] Running pre-flight checks');
  yield* session.announce('preflight');
  const found = new Map<string, string>();
  const ofPath = (check: string, path: string): string => `${check}-${path.replaceAll('/', '-')}`;
  if (!node.hasRuntime)
    found.set('CRI', 'could not connect to the container runtime: failed to create new CRI runtime service');
  if (read(IP_FORWARD)?.trim() !== '1')
    found.set(ofPath('FileContent', IP_FORWARD), `${IP_FORWARD} contents are not set to 1`);
  for (const [component, port] of Object.entries(PORTS))
    if (isControlPlane && component in node.images) found.set(`Port-${port}`, `Port ${port} is in use`);
  for (const path of absent)
    if (read(path) !== undefined) found.set(ofPath('FileAvailable', path), `${path} already exists`);
  if (node.hasKubelet) found.set('Port-10250', 'Port 10250 is in use');
  if (isControlPlane && io.world.list('/var/lib/etcd')?.length)
    found.set(ofPath('DirAvailable', '/var/lib/etcd'), '/var/lib/etcd is not empty');
  if (read(wantedLink('kubelet')) === undefined)
    io.err(
      "\t[WARNING Service-Kubelet]: kubelet service is not enabled, please run 'systemctl enable kubelet.service'",
    );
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
export function writeManifests(
  session: Session,
  settings: Settings,
  components: readonly string[],
  peers?: EtcdFlags['members'],
): void {
  const { name, ip: internalIP } = session.node;
  const { podSubnet = '', serviceSubnet } = settings.networking;
  for (const pod of usualManifests({ name, internalIP, podSubnet, serviceSubnet }, peers)) {
    const component = pod.metadata.name as keyof typeof SECTIONS | 'etcd';
    if (!components.includes(component)) continue;
    const joining = peers ? [{ name: 'initial-cluster-state', value: 'existing' }] : [];
    const extras = component === 'etcd' ? { extraArgs: joining } : (settings[SECTIONS[component]] ?? {});
    const text = manifestText(withExtras(pod, extras));
    session.write({
      [manifestPath(component)]: text.replace(`:${KUBERNETES_VERSION}`, `:${settings.kubernetesVersion}`),
    });
    session.say(
      component === 'etcd'
        ? `[etcd] Creating static Pod manifest for local etcd in "${MANIFESTS}"`
        : `[control-plane] Creating static Pod manifest for "${component}"`,
    );
  }
}

export function writeKubeletCredentials(session: Session, endpoint: string, ca: Certificate): void {
  const client = issued(session, { subject: nodeSubject(session.node.name), usages: ['client'] }, 'kubelet', ca);
  session.write(kubeletCredentialFiles(`https://${endpoint}`, ca, client));
}

export function* startKubelet(session: Session, { networking }: Settings): Work {
  yield* session.announce('kubelet');
  session.write(kubeletFiles(networking.serviceSubnet));
  session.say(`[kubelet-start] Writing kubelet environment file with flags to file "/var/lib/kubelet/kubeadm-flags.env"
[kubelet-start] Writing kubelet configuration to file "/var/lib/kubelet/config.yaml"
[kubelet-start] Starting the kubelet
[kubelet-check] Waiting for a healthy kubelet at http://127.0.0.1:10248/healthz. This can take up to 4m0s`);
  yield* session.shell('systemctl daemon-reload; systemctl restart kubelet');
  const isHealthy = yield* session.until(PATIENCE_SECONDS, function* () {
    return (yield* session.ask({})).hasKubelet;
  });
  if (!isHealthy)
    throw new StartError(
      "failed while waiting for the kubelet to start: try 'systemctl status kubelet' and 'journalctl -xeu kubelet'",
    );
  session.say('[kubelet-check] The kubelet is healthy');
}

/** Until these run in this version, and the API server answers. */
export function* waitForComponents(session: Session, components: readonly string[], version: string): Work {
  const isHealthy = yield* session.until(PATIENCE_SECONDS, function* () {
    const { images } = yield* session.ask({});
    if (!components.every((component) => images[component]?.endsWith(version))) return false;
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
  yield* session.announce('mark');
  const labels = { [CONTROL_PLANE_ROLE]: '', 'node.kubernetes.io/exclude-from-external-load-balancers': '' };
  session.say(`[mark-control-plane] Marking the node ${name} as control-plane by adding the labels: [${Object.keys(labels).join(' ')}]
[mark-control-plane] Marking the node ${name} as control-plane by adding the taints [${CONTROL_PLANE_ROLE}:NoSchedule]`);
  yield* session.until(PATIENCE_SECONDS, function* () {
    return (yield* session.attempt({ method: 'GET', path })).status === 200;
  });
  const { spec } = yield* session.call<{ spec: { taints?: { key: string }[] } }>({ method: 'GET', path });
  const others = (spec.taints ?? []).filter(({ key }) => key !== CONTROL_PLANE_ROLE);
  yield* session.patch(path, {
    metadata: { labels },
    spec: { taints: [{ key: CONTROL_PLANE_ROLE, effect: 'NoSchedule' }, ...others] },
  });
}
