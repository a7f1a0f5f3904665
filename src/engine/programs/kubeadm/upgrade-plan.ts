/** Source: cmd/kubeadm/app/cmd/upgrade/plan.go and phases/upgrade/compute.go */
import { minorOf, releaseOf } from '../../../model/versions/releases.ts';
import { wrapped } from '../../os/node/flags.ts';
import { coreDNSImage, etcdImage } from '../../os/node/manifests.ts';
import { compareReleases, tagOf } from '../../os/node/patch-releases.ts';
import { columns } from './certs.ts';
import { storedKubeletFields } from './kubelet-config.ts';
import { COMPONENTS } from './node.ts';
import type { Instance } from './orders.ts';
import type { Session, Work } from './session.ts';
import { storedSettings } from './settings.ts';
import { instancesOf, wantedVersion } from './upgrade-checks.ts';
import { checkHealth } from './upgrade-health.ts';
import { checkModelled, checkNotTooOld, resolveVersion } from './versions.ts';

interface Offer {
  readonly title: string;
  readonly target: string;
  readonly needsKubeadm: boolean;
}

export function* plan(session: Session): Work {
  const { version: kubeadm } = session;
  const wanted = wantedVersion(session);
  session.connect();
  const { kubernetesVersion } = yield* storedSettings(session, 'upgrade/config');
  wrapped('[upgrade/init config] FATAL', () => checkNotTooOld(kubernetesVersion, kubeadm));
  const stable = resolveVersion(wanted ?? 'stable', kubeadm);
  checkModelled(stable);
  const kubelets = yield* checkHealth(session);
  const current = newestServer(session) ?? kubernetesVersion;
  // A version that is given takes the place of every one that kubeadm would look up.
  const patch = wanted === undefined ? releaseOf(current).newest : stable;
  const series = `version in the v1.${minorOf(current)} series`;
  session.say(`[upgrade/versions] Cluster version: ${current.slice(1)}
[upgrade/versions] kubeadm version: ${kubeadm}
[upgrade/versions] Target version: ${stable}`);
  if (!isNewer(current, stable)) session.say(`[upgrade/versions] Latest ${series}: ${patch}`);
  if (!isNewer(stable, current)) return;
  const offers: Offer[] = [];
  if (isNewer(patch, current)) offers.push({ title: series, target: patch, needsKubeadm: isNewer(patch, kubeadm) });
  if (isNewer(stable, patch))
    offers.push({ title: 'stable version', target: stable, needsKubeadm: stable !== kubeadm });
  const sections = [
    ...offers.map((offer) => offerText(session, offer, current, kubelets)),
    yield* configsText(session),
  ];
  session.say('');
  for (const section of sections) session.say(`${section}\n${'_'.repeat(69)}\n`);
}

/** kubeadm knows one version of each configuration, so none ever needs a manual upgrade. */
function* configsText(session: Session): Work<string> {
  const proxy = yield* session.attempt({ method: 'GET', path: '/api/v1/namespaces/kube-system/configmaps/kube-proxy' });
  // Unlike that of kube-proxy, the kubelets' ConfigMap has to exist.
  yield* storedKubeletFields(session);
  const table = columns([
    ['API GROUP', 'CURRENT VERSION', 'PREFERRED VERSION', 'MANUAL UPGRADE REQUIRED'],
    ['kubeproxy.config.k8s.io', proxy.status === 200 ? 'v1alpha1' : '-', 'v1alpha1', 'no'],
    ['kubelet.config.k8s.io', 'v1beta1', 'v1beta1', 'no'],
  ]);
  return `
The table below shows the current state of component configs as understood by this version of kubeadm.
Configs that have a "yes" mark in the "MANUAL UPGRADE REQUIRED" column require manual config upgrade or
resetting to kubeadm defaults before a successful upgrade can be performed. The version to manually
upgrade to is denoted in the "PREFERRED VERSION" column.

${table}`;
}

const isNewer = (one: string, other: string): boolean => compareReleases(one, other) > 0;

/** The version of the newest API server, with a warning if they differ. */
function newestServer(session: Session): string | undefined {
  const servers = instancesOf(session, 'kube-apiserver');
  const versions = [...new Set(servers.map(({ version }) => version))].sort(compareReleases);
  const groups = versions.map((version) => {
    const nodes = servers.filter((one) => one.version === version).map(({ node }) => node);
    return `${version} on nodes [${nodes.join(' ')}]`;
  });
  if (groups.length > 1)
    session.io.err(
      `Different API server versions in the cluster were discovered: ${groups.join(', ')}. Please upgrade your control plane nodes to the same version of Kubernetes`,
    );
  return versions.at(-1);
}

const TITLES = ['COMPONENT', 'NODE', 'CURRENT', 'TARGET'];

function offerText(session: Session, offer: Offer, current: string, kubelets: readonly Instance[]): string {
  const { title, target, needsKubeadm } = offer;
  const members = session.flags.isOn('etcd-upgrade', true) ? instancesOf(session, 'etcd') : [];
  const manual = kubelets.every(({ version }) => version === target) ? [] : rowsOf(kubelets, target);
  const automatic = [
    ...COMPONENTS.flatMap((component) => rowsOf(instancesOf(session, component), target)),
    ['kube-proxy', '', current.slice(1), target],
    ['CoreDNS', '', instancesOf(session, 'coredns')[0]?.version ?? '', tagOf(coreDNSImage(session.version))],
    ...rowsOf(members, tagOf(etcdImage(session.version))),
  ];
  const note = `\n\nNote: Before you can perform this upgrade, you have to update kubeadm to ${target}.`;
  return `Components that must be upgraded manually after you have upgraded the control plane with 'kubeadm upgrade apply':
${columns([TITLES, ...manual])}

Upgrade to the latest ${title}:

${columns([TITLES, ...automatic])}

You can now apply the upgrade by executing the following command:

\tkubeadm upgrade apply ${target}${needsKubeadm ? note : ''}
`;
}

const rowsOf = (instances: readonly Instance[], target: string): string[][] =>
  instances
    .toSorted((a, b) => compareReleases(a.version, b.version))
    .map(({ component, node, version }) => [component, node, version, target]);
