/** The rules on version skew. Source: cmd/kubeadm/app/{phases/upgrade/policy,preflight/checks,util/version}.go */
import { minorOf, RELEASES, releaseOf, VERSIONS } from '../../../model/versions/releases.ts';
import { StartError } from '../../os/node/flags.ts';
import { compareReleases, isInstallable, modelledMinorOf } from '../../os/node/patch-releases.ts';
import { only } from '../node-tools/tool.ts';

/** A kubelet may be this many minor versions behind. */
const KUBELET_SKEW = 3;

/** The version that a flag or a file asks for, if both this kubeadm and the model can install it. */
export function versionOf(text: string, kubeadm: string): string {
  const version = resolveVersion(text, kubeadm);
  checkNotTooOld(version, kubeadm);
  checkModelled(version);
  return version;
}

/** A label such as `stable` or `stable-1.36` never leads beyond kubeadm's own minor version. */
export function resolveVersion(text: string, kubeadm: string): string {
  if (/^v?\d+\.\d+\.\d+[-\w.+]*$/.test(text)) return text.replace(/^v?/, 'v');
  const [label, minor] = /^(?:stable|latest)(?:-1|-(1\.\d+))?$/.exec(text) ?? [];
  if (label === undefined)
    throw new StartError(
      `version "${text}" doesn't match patterns for neither semantic version nor labels (stable, latest, ...)`,
    );
  if (minor === undefined || minorOf(minor) > minorOf(kubeadm)) return releaseOf(kubeadm).newest;
  return modelledMinorOf(minor) ? releaseOf(minor).newest : `v${minor}.0`;
}

export function checkNotTooOld(version: string, kubeadm: string): void {
  const oldest = `1.${minorOf(kubeadm) - 1}.0`;
  if (compareReleases(version, oldest) < 0)
    throw new StartError(
      `this version of kubeadm only supports deploying clusters with the control plane version >= ${oldest}. Current version: ${version}`,
    );
}

export function checkModelled(version: string): void {
  if (isInstallable(version)) return;
  const ranges = VERSIONS.map((minor) => [...new Set([`v${minor}.0`, RELEASES[minor].newest])].join(' to '));
  throw only(`the versions ${ranges.join(', ')}`);
}

/** The preflight check `KubeletVersion`. Only `kubeadm init` compares the kubelet with the control plane. */
export function kubeletProblem(
  kubelet: string | undefined,
  kubeadm: string,
  controlPlane?: string,
): string | undefined {
  if (kubelet === undefined)
    return `couldn't get kubelet version: cannot execute 'kubelet --version': executable file not found in $PATH`;
  if (minorOf(kubelet) < minorOf(kubeadm) - KUBELET_SKEW)
    return `Kubelet version "${kubelet.slice(1)}" is lower than kubeadm can support. Please upgrade kubelet`;
  if (controlPlane === undefined || minorOf(kubelet) <= minorOf(controlPlane)) return undefined;
  return `the kubelet version is higher than the control plane version. This is not a supported version skew and may lead to a malfunctional cluster. Kubelet version: "${kubelet.slice(1)}" Control plane version: "${controlPlane.slice(1)}"`;
}

/** The preflight check `KubernetesVersion`, which only warns. */
export function controlPlaneWarning(controlPlane: string, kubeadm: string): string | undefined {
  if (minorOf(controlPlane) <= minorOf(kubeadm)) return undefined;
  return `Kubernetes version is greater than kubeadm version. Please consider to upgrade kubeadm. Kubernetes version: ${controlPlane.slice(1)}. Kubeadm version: 1.${minorOf(kubeadm)}.x`;
}

interface UpgradeVersions {
  readonly target: string;
  readonly cluster: string;
  readonly kubeadm: string;
  readonly kubelets: readonly string[];
}

/** What speaks against an upgrade. `--force` overrides only the `skippable` errors. */
export function skewErrors({ target, cluster, kubeadm, kubelets }: UpgradeVersions): {
  fatal: string[];
  skippable: string[];
} {
  const fatal: string[] = [];
  const skippable: string[] = [];
  const minor = minorOf(target);
  const own = minorOf(kubeadm);
  const specified = `Specified version to upgrade to "${target}"`;
  if (minor > minorOf(cluster) + 1)
    fatal.push(`${specified} is too high; kubeadm can upgrade only 1 minor version at a time`);
  if (minor < minorOf(cluster) - 1)
    fatal.push(
      `Specified version to downgrade to "${target}" is too low; kubeadm can downgrade only 1 minor version at a time`,
    );
  if (minor > own)
    fatal.push(
      `${specified} is at least one minor release higher than the kubeadm minor release (${minor} > ${own}). Such an upgrade is not supported`,
    );
  else if (minor < own)
    skippable.push(`Kubeadm version ${kubeadm} can only be used to upgrade to Kubernetes version 1.${own}`);
  else if (compareReleases(target, kubeadm) > 0)
    skippable.push(
      `${specified} is higher than the kubeadm version "${kubeadm}". Upgrade kubeadm first using the tool you used to install kubeadm`,
    );
  const tooOld = new Set(kubelets.filter((kubelet) => minorOf(kubelet) < minor - KUBELET_SKEW));
  if (tooOld.size > 0)
    skippable.push(
      `There are kubelets in this cluster that are too old that have these versions [${[...tooOld].join(' ')}]`,
    );
  return { fatal, skippable };
}
