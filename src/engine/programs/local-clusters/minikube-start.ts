/** `minikube start`. Source: minikube's cmd/minikube/cmd/start.go */

import { isReady } from '../../../model/api/conditions.ts';
import type { Pod } from '../../../model/api/generated/types.ts';
import { VERSIONS } from '../../../model/versions/releases.ts';
import { modelledMinorOf } from '../../os/node/patch-releases.ts';
import { warn } from '../../os/shell/assumptions.ts';
import { formatDate } from '../../os/shell/date.ts';
import { print } from '../../os/shell/tools/io.ts';
import type { Options } from '../../os/shell/tools/options.ts';
import type { Usage } from '../../os/shell/tools/usage.ts';
import type { Io } from '../../os/shell/world.ts';
import { askMachine, type Run as Calls, type TerminalWorld } from '../laptop/program.ts';
import { fail } from '../node-tools/tool.ts';
import {
  DEFAULT_ACCOUNT,
  type LocalCluster,
  machines,
  noteCluster,
  noteOtherRelease,
  replaceCluster,
  waitFor,
  waitForNodes,
  writeKubeconfig,
} from './cluster.ts';
import { MINIKUBE_HOME, type MinikubeAccess } from './kubeconfig.ts';
import type { ClusterPlan } from './machines.ts';
import { DEFAULT_ADDONS, setAddon } from './minikube-addons.ts';
import { NETWORKS, type Network, nodesOf, SERVICE_SUBNET, VERSION, versionLabels } from './minikube-cluster.ts';

export const START: Usage = {
  options: `n|nodes= addons= d|driver|vm-driver= kubernetes-version= wait= cni= c|container-runtime= namespace=
    embed-certs`,
  missed: `extra-config= feature-gates= ports= apiserver-port= mount mount-string= ha subnet= static-ip=
    service-cluster-ip-range= dns-domain= gpus= install-addons`,
  implied: 'force interactive',
  ignored: `cpus= memory|m= disk-size= network-plugin= insecure-registry= registry-mirror= image-repository=
    image-mirror-country= base-image= listen-address= apiserver-ips= apiserver-names= vm delete-on-failure no-vtx-check
    network= docker-env= wait-timeout=`,
};
const MOST_NODES = 100;
const SETTLING_MS = 20_000;

export function* start(
  io: Io<TerminalWorld>,
  options: Options,
  name: string,
  existing: LocalCluster | undefined,
): Calls {
  const count = Number(options.value('nodes', 'n') ?? 1);
  if (!/^[a-z\d][-a-z\d]{0,50}[a-z\d]$/.test(name))
    return fail(io, `❌  Exiting due to MK_USAGE: Profile name '${name}' is not valid`, 14);
  if (!Number.isInteger(count) || count < 1 || count > MOST_NODES)
    return fail(io, `❌  Exiting due to MK_USAGE: --nodes has to be a number from 1 to ${MOST_NODES}`, 14);
  warnOfOptions(io, options, existing !== undefined);
  // A stored cluster of Orrery 1.0 has kind's add-ons and kubeconfig.
  const isLikeKind = existing !== undefined && !existing.minikube;
  const minikube = !isLikeKind && { minikube: accessOf(options, io.world.wallNow, existing?.minikube) };
  const cluster: LocalCluster = { tool: 'minikube', name, ...existing, ...minikube };
  const wanted = wantedRelease(options.value('kubernetes-version'));
  if (existing && minikube) yield* noteCluster(cluster);
  if (existing) yield* writeKubeconfig(io, cluster);
  else yield* replaceCluster(io, cluster, planOf(io, options, name, count));
  const nodes = yield* machines(io, true);
  const release = nodes[0]?.kubeletVersion ?? '';
  if (wanted && !`${release}.`.startsWith(`${wanted}.`)) {
    if (existing) warn(io, 'changing the version of an existing minikube cluster', 'it keeps its version');
    else noteOtherRelease(io, wanted, release);
  }
  print(io, [
    `😄  minikube ${VERSION} on Linux`,
    `✨  Using the docker driver based on ${existing ? 'existing profile' : 'user configuration'}`,
    `👍  Starting "${name}" primary control-plane node in "${name}" cluster`,
    existing ? `🔄  Restarting existing docker container for "${name}" ...` : '🔥  Creating docker container ...',
    `📦  Preparing Kubernetes ${release} on containerd ...`,
  ]);
  const isUp = yield* waitFor(io, DEFAULT_ACCOUNT);
  print(io, ['🔗  Configuring CNI (Container Networking Interface) ...', '🔎  Verifying Kubernetes components...']);
  if (!isUp || !(yield* waitForNodes(io, nodes.length, true)))
    return fail(io, '❌  Exiting due to GUEST_START: the nodes did not become ready', 80);
  if (!existing) yield* copyCaKey(io, name);
  const enabled = isLikeKind || !existing ? [...DEFAULT_ADDONS] : [...(existing.addons ?? [])];
  if (!isLikeKind) {
    for (const addon of DEFAULT_ADDONS) if (enabled.includes(addon)) yield* setAddon(io, addon, true, name);
    yield* waitFor<{ items: Pod[] }>(
      io,
      '/api/v1/namespaces/kube-system/pods',
      ({ items }) => items.every(isReady),
      SETTLING_MS,
    );
  }
  for (const addon of options.values('addons').flatMap((list) => list.split(',')))
    if ((yield* setAddon(io, addon, true, name)) === 0) enabled.push(addon);
  return print(io, [
    `🌟  Enabled addons: ${[...new Set(enabled)].join(', ')}`,
    `🏄  Done! kubectl is now configured to use "${name}" cluster and "${cluster.minikube?.namespace ?? 'default'}" namespace by default`,
  ]);
}

/** What `--kubernetes-version` asks for. `stable` is the default, which is the laptop's version. */
function wantedRelease(text: string | undefined): string | undefined {
  if (text === 'latest' || text === 'newest') return `v${VERSIONS.at(-1)}`;
  return text === 'stable' ? undefined : text?.replace(/^(?=\d)/, 'v');
}

function networkOf(io: Io, options: Options, count: number): Network {
  const wanted = options.value('cni') ?? 'auto';
  const usual = count > 1 ? 'kindnet' : 'bridge';
  if (wanted === 'auto' || wanted === 'true') return wanted === 'auto' ? usual : 'kindnet';
  const known = NETWORKS.find((network) => network === wanted);
  const network = known ?? (wanted === 'false' ? usual : 'kindnet');
  if (!known) warn(io, `the network plugin ${wanted}`, `${network} is used`);
  return network;
}

function planOf(io: Io<TerminalWorld>, options: Options, name: string, count: number): ClusterPlan {
  const wanted = wantedRelease(options.value('kubernetes-version'));
  const minor = wanted && modelledMinorOf(wanted);
  const version = minor && { version: minor };
  const machines = nodesOf(name, count, versionLabels(io.world.wallNow));
  const minikubeNetwork = networkOf(io, options, count);
  return { options: { machines, serviceSubnet: SERVICE_SUBNET, ...version }, publishedPorts: {}, minikubeNetwork };
}

const accessOf = (options: Options, now: number, before?: MinikubeAccess): MinikubeAccess => ({
  namespace: options.value('namespace') ?? before?.namespace ?? 'default',
  embedsCertificates: options.has('embed-certs') || before?.embedsCertificates === true,
  extension: {
    'last-update': formatDate(now, '%a, %d %b %Y %T %Z'),
    provider: 'minikube.sigs.k8s.io',
    version: VERSION,
  },
});

function warnOfOptions(io: Io, options: Options, isExisting: boolean): void {
  const driver = options.value('driver') ?? 'docker';
  if (driver !== 'docker') warn(io, `the driver ${driver}`, 'docker is used');
  const runtime = options.value('container-runtime') ?? 'containerd';
  if (runtime !== 'containerd') warn(io, `the container runtime ${runtime}`, 'containerd is used');
  if (/^(false|none)$/.test(options.value('wait') ?? ''))
    warn(io, 'a start without waiting', 'minikube waits until the nodes are ready');
  if (isExisting && options.has('cni')) warn(io, 'changing the network plugin of a cluster', 'it keeps its own');
  if (isExisting && options.has('nodes'))
    io.err('❗  You cannot change the number of nodes for an existing minikube cluster.');
}

/** Workshops sign the certificates of further users with this key. */
function* copyCaKey(io: Io, node: string): Calls<void> {
  const read = yield* askMachine(io.world.wallNow, { kind: 'scp', path: '/etc/kubernetes/pki/ca.key' }, node);
  if (typeof read === 'object') yield { ask: 'install', files: { [`${MINIKUBE_HOME}/ca.key`]: read[''] ?? '' } };
}
