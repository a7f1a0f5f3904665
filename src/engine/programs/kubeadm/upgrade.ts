/** Source: cmd/kubeadm/app/cmd/upgrade and phases/upgrade */
import type { Deployment, Node } from '../../../model/api/generated/types.ts';
import { StartError } from '../../os/node/flags.ts';
import { KUBELET_CONFIG, manifestPath } from '../../os/node/given-files.ts';
import { COREDNS_IMAGE, ETCD_IMAGE } from '../../os/node/manifests.ts';
import { confirm } from '../node-tools/confirm.ts';
import { NEWEST, patchOf } from '../node-tools/packages.ts';
import { isDisabled } from './addons.ts';
import { columns } from './certs.ts';
import { kubeletConfigText, storedKubeletFields } from './kubelet-config.ts';
import { COMPONENTS, CONTROL_PLANE_ROLE, reportChecks } from './node.ts';
import { patched } from './patches.ts';
import { ADMIN_CONF, KUBELET_CONF, type Session, type Work } from './session.ts';
import { SETTINGS_PATH, type Settings, settingsText, storedSettings, versionOf } from './settings.ts';
import { backUp, upgradeControlPlane } from './upgrade-manifests.ts';
import { STORING_SETTINGS } from './upload-config.ts';
import type { Phase, Workflow } from './workflow.ts';

const tagOf = (image: string): string => image.replace(/.*:/, '');

function* nodesOf(session: Session): Work<Node[]> {
  return (yield* session.call<{ items: Node[] }>({ method: 'GET', path: '/api/v1/nodes' })).items;
}

const isControlPlane = ({ metadata }: Node): boolean => metadata.labels?.[CONTROL_PLANE_ROLE] !== undefined;

export const wantedVersion = ({ operands, flags }: Session): string | undefined =>
  operands[0] ?? flags.text('kubernetes-version');

export function* plan(session: Session): Work {
  const wanted = wantedVersion(session) ?? NEWEST;
  session.connect();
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

interface Upgrade {
  /** Undefined for `upgrade node`, which follows the cluster. */
  readonly target?: string;
  readonly hasServer: boolean;
  /** As the cluster has them, before the upgrade. */
  stored?: Settings;
}

function* settingsBefore(session: Session, data: Upgrade): Work<Settings> {
  session.connect(data.hasServer || data.target ? ADMIN_CONF : KUBELET_CONF);
  data.stored ??= yield* storedSettings(session, 'upgrade');
  return data.stored;
}

function* settingsAfter(session: Session, data: Upgrade): Work<Settings> {
  const stored = yield* settingsBefore(session, data);
  return { ...stored, kubernetesVersion: data.target ?? stored.kubernetesVersion };
}

const COMMON = 'config dry-run? kubeconfig';
const CONTROL_PLANE_FLAGS = `${COMMON} certificate-renewal? etcd-upgrade? patches`;
export const PLAN_FLAGS =
  'config kubeconfig etcd-upgrade? ignore-preflight-errors print-config? allow-experimental-upgrades? allow-release-candidate-upgrades?';

/** Within one minor version, nothing changes in what these phases write. */
const unchanged = (name: string, flags?: string): Phase<Upgrade> => ({ name, flags, run: () => undefined });

const CONTROL_PLANE: Phase<Upgrade> = {
  name: 'control-plane',
  flags: CONTROL_PLANE_FLAGS,
  *run(session, data) {
    const settings = yield* settingsAfter(session, data);
    if (data.hasServer || data.target) yield* upgradeControlPlane(session, settings);
    else session.say('[upgrade/control-plane] Skipping phase. Not a control plane node.');
  },
};

const KUBELET: Phase<Upgrade> = { name: 'kubelet-config', flags: `${COMMON} patches`, run: writeKubeletConfig };

const ADDONS: readonly Phase<Upgrade>[] = [
  { name: 'addon/coredns', flags: `${COMMON} patches`, run: patchCoreDns },
  { name: 'addon/kube-proxy', flags: COMMON, run: upgradeProxy },
];

const hasServerAt = (session: Session): boolean => session.read(manifestPath('kube-apiserver')) !== undefined;

export const UPGRADE_APPLY: Workflow<Upgrade> = {
  flags: `${PLAN_FLAGS} ${CONTROL_PLANE_FLAGS} force? yes?`,
  operands: 1,
  reads: ['UpgradeConfiguration'],
  prepare(session) {
    const wanted = wantedVersion(session);
    if (wanted === undefined)
      throw new StartError('missing one or more required arguments. Required arguments: [version]');
    return { target: versionOf(wanted), hasServer: hasServerAt(session) };
  },
  phases: [
    { name: 'preflight', flags: `${COMMON} force? ignore-preflight-errors yes?`, run: checkUpgrade },
    CONTROL_PLANE,
    {
      name: 'upload-config/kubeadm',
      flags: COMMON,
      *run(session, data) {
        const ClusterConfiguration = settingsText(yield* settingsAfter(session, data));
        session.say(STORING_SETTINGS);
        yield* session.patch(SETTINGS_PATH, { data: { ClusterConfiguration } });
      },
    },
    unchanged('upload-config/kubelet', COMMON),
    unchanged('kubeconfig'),
    KUBELET,
    unchanged('bootstrap-token', COMMON),
    ...ADDONS,
    unchanged('post-upgrade', COMMON),
  ],
  finish(session, { target }) {
    if (session.isDryRun) session.say('[upgrade/successful] Finished dryrunning successfully!');
    else
      session.say(`
[upgrade] SUCCESS! A control plane node of your cluster was upgraded to "${target}".

[upgrade] Now please proceed with upgrading the rest of the nodes by following the right order.`);
  },
};

export const UPGRADE_NODE: Workflow<Upgrade> = {
  flags: `${CONTROL_PLANE_FLAGS} ignore-preflight-errors`,
  reads: ['UpgradeConfiguration'],
  prepare: (session) => ({ hasServer: hasServerAt(session) }),
  phases: [
    {
      name: 'preflight',
      flags: 'config ignore-preflight-errors',
      *run(session, data) {
        yield* settingsBefore(session, data);
        session.say('[upgrade/preflight] Running pre-flight checks');
        reportChecks(session, new Map());
      },
    },
    CONTROL_PLANE,
    unchanged('kubeconfig'),
    KUBELET,
    ...ADDONS,
    unchanged('post-upgrade', COMMON),
  ],
};

function* checkUpgrade(session: Session, data: Upgrade): Work {
  const { flags, io, isDryRun } = session;
  const { target = '' } = data;
  const settings = yield* settingsBefore(session, data);
  const isReady = ({ status }: Node): boolean =>
    status?.conditions?.some((one) => one.type === 'Ready' && one.status === 'True') === true;
  const unready = (yield* nodesOf(session)).filter((node) => isControlPlane(node) && !isReady(node));
  const problem = `there are NotReady control-planes in the cluster: [${unready.map(({ metadata }) => metadata.name).join(' ')}]`;
  reportChecks(session, new Map(unready.length > 0 ? [['ControlPlaneNodesReady', problem]] : []));
  session.say(`[upgrade/preflight] You have chosen to upgrade the cluster version to "${target}"
[upgrade/versions] Cluster version: ${settings.kubernetesVersion}
[upgrade/versions] kubeadm version: ${session.version}`);
  const isForced = flags.isOn('force');
  if (patchOf(target) > patchOf(session.version) && !isForced)
    throw new StartError(`the version argument is invalid due to these errors:

\t- Specified version to upgrade to "${target}" is higher than the kubeadm version "${session.version}". Upgrade kubeadm first using the tool you used to install kubeadm

Can be bypassed if you pass the --force flag`);
  if (flags.isOn('yes') || isForced || isDryRun) return;
  if (!(yield* confirm(io, '[upgrade] Are you sure you want to proceed? [y/N]: ')))
    throw new StartError("won't proceed; the user didn't answer (Y|y) in order to continue");
}

/** The kubelet reads the file at its next start. */
function* writeKubeletConfig(session: Session, data: Upgrade): Work {
  const settings = yield* settingsBefore(session, data);
  const text = kubeletConfigText(session, settings, yield* storedKubeletFields(session));
  const old = session.read(KUBELET_CONFIG);
  if (old !== undefined && old !== text && !session.isDryRun)
    session.say(
      `[upgrade] Backing up kubelet config file to ${backUp(session, 'kubeadm-kubelet-config', KUBELET_CONFIG)}`,
    );
  if (old !== text || session.isDryRun) session.write({ [KUBELET_CONFIG]: text });
  session.say('[upgrade/kubelet-config] The kubelet configuration for this node was successfully upgraded!');
}

/** Its version stays the same, so only a patch changes it. */
function* patchCoreDns(session: Session, data: Upgrade): Work {
  if (!data.hasServer || !session.flags.text('patches')) return;
  if (isDisabled('coredns', yield* settingsBefore(session, data))) return;
  const path = '/apis/apps/v1/namespaces/kube-system/deployments/coredns';
  const { status, body } = yield* session.attempt({ method: 'GET', path });
  if (status === 200)
    yield* session.call({ method: 'PUT', path, body: patched(session, 'corednsdeployment', body as Deployment) });
}

function* upgradeProxy(session: Session, data: Upgrade): Work {
  if (!data.hasServer)
    return session.say('[upgrade/addon] Skipping the addon/kube-proxy phase. Not a control plane node.');
  const settings = yield* settingsAfter(session, data);
  const path = '/apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy';
  if (isDisabled('kube-proxy', settings) || (yield* session.attempt({ method: 'GET', path })).status !== 200) return;
  const containers = [{ name: 'kube-proxy', image: `registry.k8s.io/kube-proxy:${settings.kubernetesVersion}` }];
  yield* session.patch(path, { spec: { template: { spec: { containers } } } });
  session.say('[addons] Applied essential addon: kube-proxy');
}
