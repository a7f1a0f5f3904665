/** Source: cmd/kubeadm/app/cmd/upgrade and phases/upgrade */
import { StartError, wrapped } from '../../os/node/flags.ts';
import { KUBELET_CONFIG, manifestPath } from '../../os/node/given-files.ts';
import type { Addon } from './addons.ts';
import { kubeletConfigText, storedKubeletFields } from './kubelet-config.ts';
import { reportChecks } from './node.ts';
import { ADMIN_CONF, KUBELET_CONF, type Session, type Work } from './session.ts';
import { SETTINGS_PATH, type Settings, settingsText, storedSettings } from './settings.ts';
import { upgradeAddon } from './upgrade-addons.ts';
import { checkUpgrade, wantedVersion } from './upgrade-checks.ts';
import { backUp, upgradeControlPlane } from './upgrade-manifests.ts';
import { STORING_SETTINGS } from './upload-config.ts';
import { checkModelled, checkNotTooOld, resolveVersion } from './versions.ts';
import type { Phase, Workflow } from './workflow.ts';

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
  if (data.target) checkModelled(data.target);
  return { ...stored, kubernetesVersion: data.target ?? stored.kubernetesVersion };
}

/** kubeadm refuses a cluster that is two minor versions behind it. */
function* checkCluster(session: Session, data: Upgrade): Work {
  const { kubernetesVersion } = yield* settingsBefore(session, data);
  const prefix = data.target ? '[upgrade] FATAL' : 'unable to fetch the kubeadm-config ConfigMap';
  wrapped(prefix, () => checkNotTooOld(kubernetesVersion, session.version));
}

const UNSTABLE_FLAGS = 'allow-experimental-upgrades? allow-release-candidate-upgrades?';
const COMMON = 'config dry-run? kubeconfig';
const CONTROL_PLANE_FLAGS = `${COMMON} certificate-renewal? etcd-upgrade? patches`;
export const PLAN_FLAGS = `config kubeconfig etcd-upgrade? ignore-preflight-errors print-config? ${UNSTABLE_FLAGS}`;

/** What these phases write is the same in all modelled versions. */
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

const addonPhase = (addon: Addon, flags: string): Phase<Upgrade> => ({
  name: `addon/${addon}`,
  flags,
  *run(session, data) {
    yield* upgradeAddon(session, yield* settingsAfter(session, data), addon);
  },
});

const ADDONS = [addonPhase('coredns', `${COMMON} patches`), addonPhase('kube-proxy', COMMON)];

const hasServerAt = (session: Session): boolean => session.read(manifestPath('kube-apiserver')) !== undefined;

export const UPGRADE_APPLY: Workflow<Upgrade> = {
  flags: `${PLAN_FLAGS} ${CONTROL_PLANE_FLAGS} force? yes?`,
  operands: 1,
  reads: ['UpgradeConfiguration'],
  prepare(session) {
    const wanted = wantedVersion(session);
    if (wanted === undefined)
      throw new StartError('missing one or more required arguments. Required arguments: [version]');
    return { target: resolveVersion(wanted, session.version), hasServer: hasServerAt(session) };
  },
  check: checkCluster,
  phases: [
    {
      name: 'preflight',
      flags: `${COMMON} ${UNSTABLE_FLAGS} force? ignore-preflight-errors yes?`,
      *run(session, data) {
        yield* checkUpgrade(session, yield* settingsBefore(session, data), data.target ?? '');
      },
    },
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
  check: checkCluster,
  phases: [
    {
      name: 'preflight',
      flags: 'config ignore-preflight-errors',
      run(session) {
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
