/** Source: cmd/kubeadm/app/cmd/upgrade and phases/upgrade */
import type { Node } from '../../../model/api/generated/types.ts';
import { StartError } from '../../os/node/flags.ts';
import { manifestPath } from '../../os/node/given-files.ts';
import { COREDNS_IMAGE, ETCD_IMAGE } from '../../os/node/manifests.ts';
import { KUBERNETES_DIRECTORY } from '../../os/node/pki.ts';
import { confirm } from '../node-tools/confirm.ts';
import { NEWEST, patchOf } from '../node-tools/packages.ts';
import { columns, renew } from './certs.ts';
import { COMPONENTS, CONTROL_PLANE_ROLE, waitForComponents } from './node.ts';
import type { Session, Work } from './session.ts';
import { SETTINGS_PATH, settingsText, storedSettings, versionOf } from './settings.ts';

const tagOf = (image: string): string => image.replace(/.*:/, '');

function* nodesOf(session: Session): Work<Node[]> {
  return (yield* session.call<{ items: Node[] }>({ method: 'GET', path: '/api/v1/nodes' })).items;
}

const isControlPlane = ({ metadata }: Node): boolean => metadata.labels?.[CONTROL_PLANE_ROLE] !== undefined;

export function* plan(session: Session, [wanted = NEWEST]: readonly string[]): Work {
  session.connectWith();
  const { kubernetesVersion: current } = yield* storedSettings(session, 'upgrade/config');
  const target = versionOf(wanted);
  session.say(`[upgrade/versions] Cluster version: ${current.slice(1)}
[upgrade/versions] kubeadm version: ${session.version}
[upgrade/versions] Target version: ${target}
[upgrade/versions] Latest version in the v1.35 series: ${NEWEST}\n`);
  if (patchOf(target) <= patchOf(current)) return session.say("Awesome, you're up-to-date! Enjoy!");
  const nodes = yield* nodesOf(session);
  const titles = ['COMPONENT', 'NODE', 'CURRENT', 'TARGET'];
  const onEach = (component: string, from: string, to: string) =>
    nodes.filter(isControlPlane).map(({ metadata }) => [component, metadata.name, from, to]);
  const kubelets = nodes.map(({ metadata, status }) => [
    'kubelet',
    metadata.name,
    status?.nodeInfo?.kubeletVersion ?? '',
    target,
  ]);
  const parts = [
    ...COMPONENTS.flatMap((component) => onEach(component, current, target)),
    ['kube-proxy', '', current.slice(1), target],
    ['CoreDNS', '', tagOf(COREDNS_IMAGE), tagOf(COREDNS_IMAGE)],
    ...onEach('etcd', tagOf(ETCD_IMAGE), tagOf(ETCD_IMAGE)),
  ];
  session.say(`Components that must be upgraded manually after you have upgraded the control plane with 'kubeadm upgrade apply':
${columns([titles, ...kubelets])}

Upgrade to the latest version in the v1.35 series:

${columns([titles, ...parts])}

You can now apply the upgrade by executing the following command:

\tkubeadm upgrade apply ${target}`);
  if (patchOf(session.version) < patchOf(target))
    session.say(`\nNote: Before you can perform this upgrade, you have to update kubeadm to ${target}.`);
}

export function* apply(session: Session, [wanted]: readonly string[]): Work {
  const { flags, io } = session;
  if (wanted === undefined)
    throw new StartError('missing one or more required arguments. Required arguments: [version]');
  const target = versionOf(wanted);
  session.connectWith();
  const settings = yield* storedSettings(session, 'upgrade');
  const unready = (yield* nodesOf(session)).filter(
    (node) =>
      isControlPlane(node) &&
      !node.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True'),
  );
  if (unready.length > 0)
    throw new StartError(
      `[ERROR ControlPlaneNodesReady]: there are NotReady control-planes in the cluster: [${unready.map(({ metadata }) => metadata.name).join(' ')}]`,
    );
  session.say(`[upgrade/preflight] You have chosen to upgrade the cluster version to "${target}"
[upgrade/versions] Cluster version: ${settings.kubernetesVersion}
[upgrade/versions] kubeadm version: ${session.version}`);
  if (patchOf(target) > patchOf(session.version) && !flags.isOn('force'))
    throw new StartError(`error execution phase preflight: the version argument is invalid due to these errors:

\t- Specified version to upgrade to "${target}" is higher than the kubeadm version "${session.version}". Upgrade kubeadm first using the tool you used to install kubeadm

Can be bypassed if you pass the --force flag`);
  if (
    !flags.isOn('yes') &&
    !flags.isOn('force') &&
    !(yield* confirm(io, '[upgrade] Are you sure you want to proceed? [y/N]: '))
  )
    throw new StartError("won't proceed; the user didn't answer (Y|y) in order to continue");
  yield* session.phase('control-plane', upgradeControlPlane(session, target));
  yield* session.patch(SETTINGS_PATH, {
    data: { ClusterConfiguration: settingsText({ ...settings, kubernetesVersion: target }) },
  });
  const containers = [{ name: 'kube-proxy', image: `registry.k8s.io/kube-proxy:${target}` }];
  const proxy = '/apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy';
  if ((yield* session.attempt({ method: 'GET', path: proxy })).status === 200) {
    yield* session.patch(proxy, { spec: { template: { spec: { containers } } } });
    session.say('[addons] Applied essential addon: kube-proxy');
  }
  session.say(`
[upgrade] SUCCESS! A control plane node of your cluster was upgraded to "${target}".

[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.`);
}

export function* upgradeNode(session: Session): Work {
  const hasServer = session.read(manifestPath('kube-apiserver')) !== undefined;
  session.connectWith(`${KUBERNETES_DIRECTORY}/${hasServer ? 'admin' : 'kubelet'}.conf`);
  const { kubernetesVersion } = yield* storedSettings(session, 'upgrade');
  if (hasServer) yield* session.phase('control-plane', upgradeControlPlane(session, kubernetesVersion));
  else session.say('[upgrade/control-plane] Skipping phase. Not a control plane node.');
  session.say('[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!');
}

function* upgradeControlPlane(session: Session, version: string): Work {
  session.say(
    `[upgrade/control-plane] Upgrading your static Pod-hosted control plane to version "${version}" (timeout: 5m0s)...`,
  );
  yield* session.announce('upgrade');
  if (session.flags.isOn('certificate-renewal', true)) renew(session, 'all');
  for (const component of COMPONENTS) {
    const path = manifestPath(component);
    const old = session.read(path);
    if (old === undefined) throw new StartError(`open ${path}: no such file or directory`);
    session.say(`[upgrade/staticpods] Preparing for "${component}" upgrade
[upgrade/staticpods] Moving new manifest to "${path}"
[upgrade/staticpods] Waiting for the kubelet to restart the component`);
    session.write({ [path]: old.replace(new RegExp(`(image: \\S*${component}:)\\S+`), `$1${version}`) });
    yield* waitForComponents(session, [component], version);
    session.say(`[upgrade/staticpods] Component "${component}" upgraded successfully!`);
  }
}
