import { checkSubdomain } from '../../model/api/names.ts';
import { parseQuantity } from '../../model/api/quantity.ts';
import type { ClusterOptions } from '../../model/cluster.ts';
import type { NodeAutoscalerOptions } from '../../model/state/options.ts';
import { DEFAULT_VERSION, isVersion, RELEASES, unknownVersion } from '../../model/versions/releases.ts';
import { CLOUD_HOST } from '../api/client/cloud-api.ts';
import { isCIDR } from '../api/ip.ts';
import { type GivenImages, readDescription } from '../os/cri/image-description.ts';
import { conntrackConfigOf } from '../os/network/conntrack.ts';

/** Options of which no cluster can be made: which, and why, in one sentence. */
export class OptionsError extends Error {
  override name = 'OptionsError';
}

const PROFILES = ['kind', 'ha', 'cloud'];
/** etcd's own advice; more members only make every write slower. */
const MOST_MEMBERS = 7;
/** What Kubernetes itself supports. */
const MOST_NODES = 5_000;

/** Throws an `OptionsError` for options that make no sense or would have no effect. */
export function checkOptions(options: ClusterOptions): void {
  const { profile, controlPlanes, workers, etcdMembers, machines = [], seed, nodeResources } = options;
  if (options.version !== undefined && !isVersion(options.version))
    throw new OptionsError(unknownVersion(options.version));
  if (options.cloudController !== undefined && profile !== 'cloud')
    throw new OptionsError("cloudController needs a cloud: use profile 'cloud'");
  if (profile !== undefined && !PROFILES.includes(profile)) {
    throw new OptionsError(`there is no profile named ${String(profile)}; known are ${PROFILES.join(', ')}`);
  }
  checkCount('controlPlanes', controlPlanes, 0, MOST_MEMBERS);
  checkCount('workers', workers, 0, MOST_NODES);
  checkCount('etcdMembers', etcdMembers, 1, MOST_MEMBERS);
  if (seed !== undefined && !Number.isSafeInteger(seed))
    throw new OptionsError(`seed has to be a whole number, not ${String(seed)}`);
  for (const name of ['podSubnet', 'serviceSubnet'] as const) {
    const subnet = options[name];
    if (subnet !== undefined && !isCIDR(subnet))
      throw new OptionsError(`${name} has to be a network such as 10.244.0.0/16, not ${subnet}`);
  }
  if (options.copy !== undefined && (options.addons !== false || options.ready === false))
    throw new OptionsError('copy needs addons: false, and cannot be combined with ready: false');
  for (const name of ['networkPlugin', 'kubeProxy'] as const) {
    if (typeof (options[name] ?? true) !== 'boolean') throw new OptionsError(`${name} has to be true or false`);
    if (options[name] === false && (options.bare || options.addons === false))
      throw new OptionsError(`${name}: false cannot be combined with bare or addons: false`);
  }
  for (const name of ['followsCalls', 'knownImagesOnly'] as const)
    if (typeof (options[name] ?? false) !== 'boolean') throw new OptionsError(`${name} has to be true or false`);
  const { namedImages = [] } = options;
  if (!Array.isArray(namedImages) || namedImages.some((name) => typeof name !== 'string'))
    throw new OptionsError('namedImages has to be a list of images, such as acme/web:1.0');
  checkProxyMode(proxyModeOf(options));
  for (const field of ['maxPerCore', 'min'] as const) {
    const value = conntrackConfigOf(options.proxyConfig)[field] ?? 0;
    if (!Number.isSafeInteger(value) || value < 0)
      throw new OptionsError(`proxyConfig.conntrack.${field} has to be a whole number from 0, not ${value}`);
  }
  for (const [gate, isOn] of Object.entries(options.featureGates ?? {}))
    if (gate !== 'MaxUnavailableStatefulSet' || typeof isOn !== 'boolean')
      throw new OptionsError(`featureGates.${gate}: only MaxUnavailableStatefulSet can be set, to true or false`);
  for (const [image, given] of Object.entries(options.images ?? {})) {
    const isDescription = typeof given === 'object' && given !== null;
    const read = isDescription
      ? readDescription(JSON.stringify({ ...given, image }))
      : 'must be false or a description';
    if (given !== false && typeof read === 'string') throw new OptionsError(`images.${image}: ${read}`);
  }
  checkSizes('nodeResources', nodeResources);
  if (options.nodeAutoscaler) checkNodeAutoscaler(options);
  const names = new Set<string>();
  for (const [i, machine] of machines.entries()) {
    const [complaint] = checkSubdomain(machine.name);
    if (complaint !== undefined) throw new OptionsError(`machines[${i}].name: ${complaint}`);
    if (names.has(machine.name)) throw new OptionsError(`machines[${i}].name: there is another ${machine.name}`);
    if (machine.name === CLOUD_HOST)
      throw new OptionsError(`machines[${i}].name: ${CLOUD_HOST} is the name of the cloud itself`);
    names.add(machine.name);
    checkSizes(`machines[${i}]`, machine);
  }
  const count = options.machines?.filter(({ role }) => role === 'control-plane').length ?? controlPlanes;
  if (options.bare && (count === 0 || profile === 'cloud' || options.addons === false || etcdMembers !== undefined))
    throw new OptionsError(
      'bare needs a control-plane machine, and cannot be combined with a cloud, addons or etcdMembers',
    );
  if (count !== 0) return;
  if (profile === 'ha')
    throw new OptionsError("profile 'ha' needs at least one control-plane node: controlPlanes is 0");
  if (etcdMembers !== undefined && etcdMembers !== 1) {
    throw new OptionsError(`a control plane outside the cluster's nodes has one etcd member, not ${etcdMembers}`);
  }
}

/** The cloud's quota allows no more. */
const MOST_IN_GROUP = 250;

function checkNodeAutoscaler({ nodeAutoscaler, profile, addons, workers, machines }: ClusterOptions): void {
  if (profile !== 'cloud') throw new OptionsError("nodeAutoscaler needs a cloud: use profile 'cloud'");
  if (addons === false) throw new OptionsError('nodeAutoscaler cannot be combined with addons: false');
  if (machines ? !machines.some(({ role }) => role === 'worker') : workers === 0)
    throw new OptionsError('nodeAutoscaler needs a worker, because new nodes are like those that the cluster has');
  if (nodeAutoscaler === true) return;
  const { min, max, flags = [], ...others } = nodeAutoscaler as NodeAutoscalerOptions;
  if (typeof nodeAutoscaler !== 'object' || Object.keys(others).length > 0)
    throw new OptionsError('nodeAutoscaler has to be true, or an object with min, max or flags');
  checkCount('nodeAutoscaler.min', min, 0, MOST_IN_GROUP);
  checkCount('nodeAutoscaler.max', max, Math.max(1, min ?? 0), MOST_IN_GROUP);
  if (!Array.isArray(flags) || flags.some((flag) => typeof flag !== 'string'))
    throw new OptionsError('nodeAutoscaler.flags has to be a list of texts, such as --expander=most-pods');
}

/** How kube-proxy is asked to write its rules. */
const proxyModeOf = ({ proxyConfig }: ClusterOptions): string =>
  (proxyConfig as { mode?: string } | undefined)?.mode || 'iptables';

function checkProxyMode(mode: string): void {
  if (['iptables', 'nftables', 'ipvs'].includes(mode)) return;
  const why = mode === 'userspace' ? 'userspace was removed in Kubernetes 1.26' : `there is no mode named ${mode}`;
  throw new OptionsError(`proxyConfig.mode: ${why}; use iptables or nftables`);
}

function checkSizes(at: string, sizes: object | undefined): void {
  for (const [name, value] of Object.entries(sizes ?? {})) {
    if (!SIZES.has(name) || value === undefined) continue;
    const wrong = typeof value === 'string' ? parseQuantity(value) : 'not a text';
    if (typeof wrong === 'string') throw new OptionsError(`${at}.${name}: ${wrong}`);
  }
}

const SIZES: ReadonlySet<string> = new Set(['cpu', 'memory', 'ephemeralStorage', 'pods']);

function checkCount(name: string, value: unknown, least: number, most: number): void {
  if (value === undefined) return;
  if (typeof value === 'number' && Number.isInteger(value) && value >= least && value <= most) return;
  throw new OptionsError(`${name} has to be a whole number from ${least} to ${most}, not ${String(value)}`);
}

/** The part of a machine's configuration that says which release it is set up with. */
export const installedVersion = ({ version = DEFAULT_VERSION }: ClusterOptions): { version?: string } =>
  version === DEFAULT_VERSION ? {} : { version: RELEASES[version].kubernetes };

/** The part of a machine's configuration that says which images exist. */
export const givenImagesOf = ({ images, knownImagesOnly, namedImages }: GivenImages): GivenImages => ({
  ...(images && { images }),
  ...(knownImagesOnly && { knownImagesOnly }),
  ...(namedImages && { namedImages }),
});

/** How many etcd members the options ask for: as many as given, else 3 in profile `ha`, else one on each control plane. */
export function etcdMembersOf({ etcdMembers, profile }: ClusterOptions, controlPlanes: number): number {
  return etcdMembers ?? (profile === 'ha' ? 3 : Math.max(1, controlPlanes));
}
