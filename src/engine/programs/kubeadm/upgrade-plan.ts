/** Source: cmd/kubeadm/app/cmd/upgrade/plan.go and phases/upgrade/compute.go */
import { minorOf, releaseOf } from '../../../model/versions/releases.ts';
import { wrapped } from '../../os/node/flags.ts';
import { coreDNSImage, etcdImage } from '../../os/node/manifests.ts';
import { compareReleases, tagOf } from '../../os/node/patch-releases.ts';
import { columns } from './certs.ts';
import { COMPONENTS } from './node.ts';
import type { Instance } from './orders.ts';
import type { Session, Work } from './session.ts';
import { storedSettings } from './settings.ts';
import { checkNodes, instancesOf, wantedVersion } from './upgrade-checks.ts';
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
  const kubelets = yield* checkNodes(session);
  session.say(offers.map((offer) => offerText(session, offer, current, kubelets)).join(`\n\n${'_'.repeat(69)}\n`));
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
  return `
Components that must be upgraded manually after you have upgraded the control plane with 'kubeadm upgrade apply':
${columns([TITLES, ...manual])}

Upgrade to the latest ${title}:

${columns([TITLES, ...automatic])}

You can now apply the upgrade by executing the following command:

\tkubeadm upgrade apply ${target}${needsKubeadm ? note : ''}`;
}

const rowsOf = (instances: readonly Instance[], target: string): string[][] =>
  instances
    .toSorted((a, b) => compareReleases(a.version, b.version))
    .map(({ component, node, version }) => [component, node, version, target]);
