/** Replaces the manifests of the control plane. Source: cmd/kubeadm/app/phases/upgrade/staticpods.go, cmd/upgrade/diff.go */
import { unifiedDiff } from '../../api/unified-diff.ts';
import { decodePod } from '../../components/kubelet/startup/manifest-files.ts';
import { StartError } from '../../os/node/flags.ts';
import { manifestPath } from '../../os/node/given-files.ts';
import { etcdImage } from '../../os/node/manifests.ts';
import { compareReleases, tagOf } from '../../os/node/patch-releases.ts';
import { KUBERNETES_DIRECTORY } from '../../os/node/pki.ts';
import { formatDate } from '../../os/shell/date.ts';
import { renew } from './certs.ts';
import { COMPONENTS, manifestOf, waitForComponents } from './node.ts';
import type { Session, Work } from './session.ts';
import type { Settings } from './settings.ts';

/** The manifests are written anew from the settings, so changes by hand are lost. */
export function* upgradeControlPlane(session: Session, settings: Settings): Work {
  const { flags } = session;
  session.say(
    `[upgrade/control-plane] Upgrading your static Pod-hosted control plane to version "${settings.kubernetesVersion}" (timeout: 5m0s)...`,
  );
  yield* session.announce('upgrade');
  if (flags.isOn('certificate-renewal', true)) renew(session, 'all', settings);
  if (flags.isOn('etcd-upgrade', true)) yield* upgradeEtcd(session, settings);
  for (const component of COMPONENTS) yield* replaceManifest(session, settings, component);
}

/** The tag of the first image in a manifest. */
export const tagIn = (manifest: string): string => tagOf(/\bimage"?: *["']?([^\s"',]+)/.exec(manifest)?.[1] ?? '');

/** etcd gets the version that comes with kubeadm, but is never downgraded. */
function* upgradeEtcd(session: Session, settings: Settings): Work {
  const old = session.read(manifestPath('etcd'));
  if (old === undefined) return;
  const installed = tagIn(old);
  const wanted = tagOf(etcdImage(session.version));
  if (compareReleases(wanted, installed) < 0)
    return session.say(
      `[upgrade/etcd] Non fatal issue encountered during upgrade: the desired etcd version "${wanted}" is older than the currently installed "${installed}". Skipping etcd upgrade`,
    );
  const { extraArgs, extraEnvs } = settings.etcd?.local ?? {};
  if (wanted !== installed || extraArgs || extraEnvs || session.flags.text('patches'))
    yield* replaceManifest(session, settings, 'etcd');
}

function* replaceManifest(session: Session, settings: Settings, component: string): Work {
  const path = manifestPath(component);
  const { old, text } = versionsOf(session, settings, component);
  if (session.isDryRun) return session.write({ [path]: text });
  session.say(`[upgrade/staticpods] Preparing for "${component}" upgrade`);
  if (uidOf(old) === uidOf(text))
    return session.say(`[upgrade/staticpods] Current and new manifests of ${component} are equal, skipping upgrade`);
  const backup = backUp(session, 'kubeadm-backup-manifests', path);
  session.say(`[upgrade/staticpods] Moving new manifest to "${path}" and backing up old manifest to "${backup}"
[upgrade/staticpods] Waiting for the kubelet to restart the component`);
  session.write({ [path]: text });
  try {
    yield* waitForComponents(session, [component], { oldId: session.node.containers[component], newTag: tagIn(text) });
  } catch (error) {
    if (!(error instanceof StartError)) throw error;
    session.write({ [path]: old });
    throw new StartError(`${error.message}\nThe manifest of ${component} has been rolled back.`);
  }
  session.say(`[upgrade/staticpods] Component "${component}" upgraded successfully!`);
}

function versionsOf(session: Session, settings: Settings, component: string): { old: string; text: string } {
  const path = manifestPath(component);
  const old = session.read(path);
  if (old === undefined) throw new StartError(`open ${path}: no such file or directory`);
  const text = manifestOf(session, settings, component);
  const keeping = (flag: RegExp): string => text.replace(flag, (usual) => flag.exec(old)?.[0] ?? usual);
  // The model's ConfigMap does not name the members of etcd that run on other machines.
  if (component === 'etcd') return { old, text: keeping(/--initial-cluster=\S+/) };
  return { old, text: session.read(manifestPath('etcd')) === undefined ? keeping(/--etcd-servers=\S+/) : text };
}

/** The same for two texts between which the kubelet sees no difference. A text that it cannot read stands for itself. */
function uidOf(text: string): string | undefined {
  try {
    return decodePod(text, 'node').metadata.uid;
  } catch (error) {
    if (!(error instanceof StartError)) throw error;
    return text;
  }
}

/** Copies a file into this command's backup directory, and returns the path of the copy. */
export function backUp(session: Session, name: string, path: string): string {
  const time = formatDate(session.startedAt, '%Y-%m-%d-%H-%M-%S');
  const copy = `${KUBERNETES_DIRECTORY}/tmp/${name}-${time}/${path.replace(/.*\//, '')}`;
  session.write({ [copy]: session.read(path) ?? '' });
  return copy;
}

export function printDifferences(session: Session, settings: Settings): void {
  for (const component of COMPONENTS) {
    const { old, text } = versionsOf(session, settings, component);
    if (old === text) continue;
    const lines = (whole: string): string[] => whole.trimEnd().split('\n');
    session.io.out(`--- ${manifestPath(component)}\n+++ new manifest\n${unifiedDiff(lines(old), lines(text))}`);
  }
}
