/** Reads the configuration file of kind. Source: kind's pkg/apis/config/v1alpha4 and pkg/internal/apis/config/validate.go */
import type { ClusterOptions, MachineSpec } from '../../../model/cluster.ts';
import { parseYaml } from '../../api/yaml.ts';
import { modelledMinorOf, tagOf } from '../../os/node/patch-releases.ts';
import { checkOptions, OptionsError } from '../../setup/options.ts';
import { componentsIn, type NodeExtras } from './kind-extras.ts';
import type { ClusterPlan } from './machines.ts';

type Fields = Readonly<Record<string, unknown>>;

const FIELDS = {
  Cluster:
    'kind apiVersion name nodes networking featureGates runtimeConfig kubeadmConfigPatches kubeadmConfigPatchesJSON6902 containerdConfigPatches containerdConfigPatchesJSON6902',
  Node: 'role image labels extraMounts extraPortMappings kubeadmConfigPatches kubeadmConfigPatchesJSON6902',
  Networking:
    'ipFamily apiServerPort apiServerAddress podSubnet serviceSubnet disableDefaultCNI kubeProxyMode dnsSearch',
  Mount: 'containerPath hostPath readOnly selinuxRelabel propagation',
  PortMapping: 'containerPort hostPort listenAddress protocol',
};
const WITHOUT_EFFECT = /^(runtimeConfig|containerd|apiServerPort|dnsSearch|readOnly|propagation)|JSON6902$/;
const MOST_NODES = 100;
const NODE_LABELS = /node-labels["']?(?::|\s+value:)\s*["']?([^"'\s]+)/g;

export interface KindConfig {
  readonly name: string;
  readonly plan: ClusterPlan;
  readonly extras: readonly NodeExtras[];
  /** The node images that were asked for. That of the control plane decides the version. */
  readonly images: readonly string[];
  /** The settings that the model does not have. */
  readonly ignored: readonly string[];
}

const wrong = (text: string): never => {
  throw new OptionsError(text);
};

/** Throws an `OptionsError` with kind's own message, or a `StartError` for a patch. */
export function readKindConfig(text: string | undefined, givenName?: string, image?: string): KindConfig {
  const ignored = new Set<string>();
  const fieldsOf = (value: unknown, type: keyof typeof FIELDS): Fields => {
    if (typeof (value ?? {}) !== 'object' || Array.isArray(value))
      wrong(`unable to decode config: cannot unmarshal ${JSON.stringify(value)} into v1alpha4.${type}`);
    for (const [key, setting] of Object.entries(value ?? {})) {
      if (!FIELDS[type].split(' ').includes(key))
        wrong(`unable to decode config: yaml: unmarshal errors:\n  field ${key} not found in type v1alpha4.${type}`);
      if (key === 'apiServerAddress' && setting !== '127.0.0.1') ignored.add(key);
      if (setting && WITHOUT_EFFECT.test(key)) ignored.add(key);
    }
    return (value ?? {}) as Fields;
  };
  const config = fieldsOf(text === undefined ? {} : documentOf(text), 'Cluster');
  const name = givenName || String(config.name ?? 'kind');
  if (!/^[a-z0-9.-]+$/.test(name))
    wrong(`'${name}' is not a valid cluster name, cluster names must match \`^[a-z0-9.-]+$\``);
  const nodes = listOf(config.nodes).map((node) => fieldsOf(node, 'Node'));
  if (nodes.length > MOST_NODES) wrong(`kind makes at most ${MOST_NODES} nodes here`);
  const machines: MachineSpec[] = [];
  const extras: NodeExtras[] = [];
  const images = new Set<string>();
  let version: ClusterOptions['version'];
  const publishedPorts: Record<string, Record<number, number>> = {};
  for (const node of nodes.length > 0 ? nodes : [{} as Fields]) {
    const role = String(node.role ?? 'control-plane');
    if (role !== 'control-plane' && role !== 'worker') return wrong(`"${role}" is not a valid node role`);
    const before = machines.filter((other) => other.role === role).length;
    const host = `${name}-${role}${before === 0 ? '' : before + 1}`;
    const patches = [...listOf(config.kubeadmConfigPatches), ...listOf(node.kubeadmConfigPatches)].map(String);
    const components = componentsIn(patches, ignored);
    const mounts = listOf(node.extraMounts).map((mount) => {
      const { hostPath, containerPath } = fieldsOf(mount, 'Mount');
      return typeof hostPath === 'string' && typeof containerPath === 'string' && containerPath.startsWith('/')
        ? { hostPath, containerPath }
        : wrong('each of extraMounts needs a hostPath and an absolute containerPath');
    });
    extras.push({ host, mounts, components: role === 'worker' ? {} : components });
    const phase = role === 'control-plane' && before === 0 ? 'InitConfiguration' : 'JoinConfiguration';
    const own = Object.entries(node.labels ?? {}).map(([key, value]) => [key, String(value)]);
    machines.push({ name: host, role, labels: Object.fromEntries([...labelsIn(patches, phase), ...own]) });
    const wanted = image ?? node.image;
    if (wanted) images.add(String(wanted).replace(/@.*/, ''));
    if (wanted && role === 'control-plane') version ??= modelledMinorOf(tagOf(String(wanted)));
    for (const mapping of listOf(node.extraPortMappings)) {
      const { containerPort, hostPort, protocol = 'TCP' } = fieldsOf(mapping, 'PortMapping');
      const [inner = 0, outer = 0] = [containerPort, hostPort].map(portOf);
      if (outer === 0 || String(protocol).toUpperCase() !== 'TCP') ignored.add('UDP and random host ports');
      else if (Object.values(publishedPorts).some((ports) => outer in ports))
        wrong(`Bind for 0.0.0.0:${outer} failed: port is already allocated`);
      else publishedPorts[host] = { ...publishedPorts[host], [outer]: inner };
    }
  }
  if (!machines.some(({ role }) => role === 'control-plane')) wrong('must have at least one control-plane node');
  const { MaxUnavailableStatefulSet: gate, ...otherGates } = (config.featureGates ?? {}) as Fields;
  for (const other of Object.keys(otherGates)) ignored.add(`the feature gate ${other}`);
  const options: ClusterOptions = {
    machines,
    ...(version && { version }),
    ...networkingOf(fieldsOf(config.networking, 'Networking')),
    ...(typeof gate === 'boolean' && { featureGates: { MaxUnavailableStatefulSet: gate } }),
  };
  checkOptions(options);
  if (machines.filter(({ role }) => role === 'control-plane').length > 7) wrong('at most 7 control-plane nodes fit');
  return { name, plan: { options, publishedPorts }, extras, images: [...images], ignored: [...ignored] };
}

function documentOf(text: string): unknown {
  const { documents, error } = parseYaml(text);
  if (error) wrong(`could not determine kind / apiVersion for config: yaml: ${error.message}`);
  const value = documents[0]?.value;
  const { apiVersion = '', kind = '' } = (value ?? {}) as Fields;
  if (apiVersion !== 'kind.x-k8s.io/v1alpha4') wrong(`unknown apiVersion: ${apiVersion}`);
  if (kind !== 'Cluster') wrong(`unknown kind ${kind} for apiVersion: ${apiVersion}`);
  return value;
}

const listOf = (value: unknown): readonly unknown[] =>
  Array.isArray(value ?? [])
    ? ((value ?? []) as unknown[])
    : wrong(`unable to decode config: cannot unmarshal ${JSON.stringify(value)} into a list`);

const portOf = (value: unknown = 0): number =>
  typeof value === 'number' && Number.isInteger(value) && value >= 0 && value <= 65_535
    ? value
    : wrong(`invalid port number: ${String(value)}`);

/** The kubelet's `node-labels`, from the patches for the phase of kubeadm that sets the node up. */
const labelsIn = (patches: readonly string[], phase: string): string[][] =>
  patches
    .filter((patch) => patch.includes(phase))
    .flatMap((patch) => [...patch.matchAll(NODE_LABELS)].flatMap(([, pairs = '']) => pairs.split(',')))
    .map((pair) => `${pair}=`.split('=', 2));

function networkingOf(networking: Fields): ClusterOptions {
  const { ipFamily = 'ipv4', podSubnet, serviceSubnet, kubeProxyMode: mode, disableDefaultCNI } = networking;
  if (ipFamily !== 'ipv4') wrong(`ipFamily ${ipFamily} is not part of this model, which has only IPv4`);
  if (typeof (disableDefaultCNI ?? false) !== 'boolean')
    wrong(`unable to decode config: cannot unmarshal ${JSON.stringify(disableDefaultCNI)} into bool`);
  if (mode && !/^(iptables|nftables|ipvs|none)$/.test(String(mode))) wrong(`invalid kubeProxyMode: ${mode}`);
  return {
    ...(podSubnet ? { podSubnet: String(podSubnet) } : {}),
    ...(serviceSubnet ? { serviceSubnet: String(serviceSubnet) } : {}),
    ...(mode && mode !== 'none' ? { proxyConfig: { mode } } : {}),
    ...(mode === 'none' ? { kubeProxy: false } : {}),
    ...(disableDefaultCNI ? { networkPlugin: false } : {}),
  };
}
