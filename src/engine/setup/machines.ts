import type { ClusterOptions, MachineSpec } from '../../model/cluster.ts';
import { LARGE } from '../../model/runs/sizes.ts';
import { gitVersionOf } from '../../model/versions/releases.ts';
import { extended } from '../api/share.ts';
import { DISK_DRIVER, LOCAL_PATH } from '../api/volumes.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { MachineConfig } from '../os/node/config.ts';
import { controlPlaneManifests, type EtcdFlags } from '../os/node/manifests.ts';
import { CLOUD_ZONES, inCloud } from './cloud.ts';
import { checkOptions, etcdMembersOf, givenImagesOf, installedVersion } from './options.ts';

/** The user's own computer, where kubectl runs. */
export const LAPTOP = 'laptop';
/** Where the control plane lives when the cluster's nodes do not carry it (`controlPlanes: 0`). */
const HOSTED = 'managed-control-plane';
/** Its address, as seen from the nodes' network. */
const HOSTED_ADDRESS = '172.18.0.1';
/** What kind puts in front of several API servers: a machine with nothing but haproxy. */
const LOAD_BALANCER = 'kind-external-load-balancer';

const POD_SUBNET = '10.244.0.0/16';
/** Each node takes a /24: more than 256 nodes need more room than kind gives. */
const LARGE_POD_SUBNET = '10.128.0.0/11';
const MAX_KIND_NODES = 256;
const SERVICE_SUBNET = '10.96.0.0/16';
const DEFAULT_SIZE = { cpu: '4', memory: '8Gi', ephemeralStorage: '100Gi', pods: '110' };

/** A whole cluster's computers, from the options: the names, addresses and sizes that `kind` would give. */
export interface MachineLayout {
  readonly machines: readonly MachineConfig[];
  /** Where kubectl and the nodes find the API server. */
  readonly server: string;
  /** Machines with an etcd member. */
  readonly etcdHosts: readonly string[];
  /** Machines that may run a scheduler. */
  readonly controlPlaneHosts: readonly string[];
  readonly podSubnet: string;
  readonly serviceSubnet: string;
}

/** Plans the machines. Throws an `OptionsError` that says which option makes no sense. */
export function planMachines(options: ClusterOptions): MachineLayout {
  checkOptions(options);
  const serviceSubnet = options.serviceSubnet ?? SERVICE_SUBNET;
  const installed = installedVersion(options);
  const release = gitVersionOf(installed.version);
  const specs = options.machines ?? defaultSpecs(options);
  const podSubnet = options.podSubnet ?? (specs.length > MAX_KIND_NODES ? LARGE_POD_SUBNET : POD_SUBNET);
  const controlPlanes = specs.filter(({ role }) => role === 'control-plane').map(({ name }) => name);
  const isBalanced = controlPlanes.length > 1 || options.profile === 'ha';
  const etcdHosts = placeMembers(controlPlanes, etcdMembersOf(options, controlPlanes.length));
  const extra = etcdHosts.filter((name) => name !== HOSTED && !controlPlanes.includes(name));
  const addresses = new Map<string, string>();
  const addressOf = options.bare ? bareAddress : nodeAddress;
  for (const { name, internalIP } of specs) addresses.set(name, internalIP ?? addressOf(addresses.size));
  for (const name of extra) addresses.set(name, nodeAddress(addresses.size));
  const controlPlaneHost = controlPlanes[0] ?? HOSTED;
  const server = isBalanced ? `load-balancer@${LOAD_BALANCER}` : `apiserver@${controlPlaneHost}`;
  // Their kindnet does not look at other nodes: each watching all would be most of the traffic.
  const manyNodes = specs.length > LARGE.machines && { manyNodes: true };
  const hosts = (isBalanced || !manyNodes) && {
    hosts: Object.fromEntries([...addresses].map(([name, ip]) => [ip, name])),
  };
  const taintControlPlane = specs.some(({ role }) => role === 'worker');
  const urls = etcdHosts.map((name) => ({ name, ip: addresses.get(name) ?? HOSTED_ADDRESS }));
  const machines = specs.map((spec): MachineConfig => {
    const internalIP = addresses.get(spec.name) as string;
    const isControlPlane = spec.role === 'control-plane' && !options.bare;
    const taint = { key: 'node-role.kubernetes.io/control-plane', effect: 'NoSchedule' };
    const etcd: EtcdFlags = { members: urls, isLocal: etcdHosts.includes(spec.name) };
    return extended(DEFAULT_SIZE, {
      ...options.nodeResources,
      ...(spec.cpu && { cpu: spec.cpu }),
      ...(spec.memory && { memory: spec.memory }),
      ...(spec.ephemeralStorage && { ephemeralStorage: spec.ephemeralStorage }),
      ...(spec.pods && { pods: spec.pods }),
      name: spec.name,
      role: spec.role,
      internalIP,
      zone: spec.zone,
      labels: {
        ...(isControlPlane && {
          'node-role.kubernetes.io/control-plane': '',
          'node.kubernetes.io/exclude-from-external-load-balancers': '',
        }),
        ...spec.labels,
      },
      taints: spec.taints ?? (isControlPlane && taintControlPlane ? [taint] : []),
      apiServer: server,
      ...hosts,
      ...manyNodes,
      manifests: [
        ...(isControlPlane
          ? controlPlaneManifests(spec.name, internalIP, podSubnet, serviceSubnet, etcd, release)
          : []),
        ...(spec.copied?.staticPods ?? []),
      ],
      ...(spec.copied && { copied: spec.copied }),
      ...installed,
      ...givenImagesOf(options),
      kubeletVersion: release,
      ...(options.bare && ({ isBare: true } as const)),
      podSubnet,
      serviceSubnet,
      proxyConfig: options.proxyConfig,
      ...(options.featureGates && { featureGates: options.featureGates }),
      schedulerConfig: options.schedulerConfig,
      ...(options.addons === false && { agents: agents(spec.name, internalIP, server, podSubnet, options, manyNodes) }),
    });
  });
  const common = {
    ...DEFAULT_SIZE,
    ...installed,
    apiServer: server,
    manifests: [],
    kubeletVersion: '',
    podSubnet,
    serviceSubnet,
  };
  const peers = etcdHosts.map((name) => ({ name, host: name }));
  for (const name of extra) {
    const member = { component: 'etcd', config: { name, peers } };
    machines.push({ ...common, name, role: 'etcd', internalIP: addresses.get(name) as string, agents: [member] });
  }
  if (isBalanced) {
    const backends = controlPlanes.map((name) => `apiserver@${name}`);
    const haproxy = { component: 'load-balancer', config: { backends } };
    const internalIP = addressOf(addresses.size);
    machines.push({ ...common, name: LOAD_BALANCER, role: 'outside', internalIP, agents: [haproxy] });
  }
  if (controlPlanes.length === 0) {
    const services = controlPlaneServices(server, podSubnet, serviceSubnet, options);
    machines.push({ ...common, name: HOSTED, role: 'outside', internalIP: HOSTED_ADDRESS, agents: services });
  }
  const controlPlaneHosts = controlPlanes.length > 0 ? controlPlanes : [HOSTED];
  const all = options.profile === 'cloud' ? inCloud(machines, controlPlaneHosts, options) : machines;
  return { machines: all, server, etcdHosts, controlPlaneHosts, podSubnet, serviceSubnet };
}

/** The computer of a member that comes later: its etcd looks for its group at the machines of the others. */
export function etcdMachine(kernel: Kernel, name: string, others: readonly string[]): MachineConfig {
  const configs = [...kernel.machines.values()].map(({ config }) => config as MachineConfig);
  const known = configs.find(({ apiServer }) => apiServer !== undefined) as MachineConfig;
  const { apiServer, podSubnet, serviceSubnet, version } = known;
  const taken = new Set(configs.map(({ internalIP }) => internalIP));
  let i = 0;
  while (taken.has(nodeAddress(i))) i++;
  const peers = [...others.filter((other) => other !== name), name].map((host) => ({ name: host, host }));
  const agents = [{ component: 'etcd', config: { name, peers } }];
  const common = { ...DEFAULT_SIZE, apiServer, podSubnet, serviceSubnet, manifests: [], kubeletVersion: '' };
  return { ...common, ...(version && { version }), name, role: 'etcd', internalIP: nodeAddress(i), agents };
}

/** Members are stacked on control-plane nodes; what is left gets machines of its own. */
function placeMembers(controlPlanes: readonly string[], members: number): string[] {
  if (controlPlanes.length === 0) return [HOSTED];
  const hosts = controlPlanes.slice(0, members);
  for (let i = 0; hosts.length < members; i++) hosts.push(numbered('kind-etcd', i));
  return hosts;
}

/** Without addons the network still works: kindnet and kube-proxy run as services of the machine, not as pods. */
function agents(
  nodeName: string,
  nodeIP: string,
  server: string,
  clusterCIDR: string,
  options: ClusterOptions,
  manyNodes: object | false,
) {
  const proxy = {
    server,
    nodeName,
    nodeIP,
    clusterCIDR,
    serviceCIDR: options.serviceSubnet ?? SERVICE_SUBNET,
    config: options.proxyConfig,
  };
  return [
    {
      component: 'kindnet',
      config: { server, nodeName, ...((manyNodes || options.profile === 'cloud') && { ownNodeOnly: true }) },
    },
    { component: 'kube-proxy', config: proxy },
  ];
}

/** A hosted control plane has no kubelet: its parts are services of the machine, not static pods. */
function controlPlaneServices(server: string, clusterCIDR: string, serviceCIDR: string, options: ClusterOptions) {
  const identity = `${HOSTED}_0`;
  return [
    { component: 'etcd', config: { name: HOSTED } },
    {
      component: 'apiserver',
      config: {
        internalIP: HOSTED_ADDRESS,
        serviceSubnet: serviceCIDR,
        ...(options.addons !== false && { provisioner: options.profile === 'cloud' ? DISK_DRIVER : LOCAL_PATH }),
        ...(options.featureGates && { featureGates: options.featureGates }),
      },
    },
    { component: 'controller-manager', config: { server, identity, clusterCIDR, serviceCIDR } },
    { component: 'scheduler', config: { server, identity, config: options.schedulerConfig } },
  ];
}

function defaultSpecs(options: ClusterOptions): MachineSpec[] {
  const zones = options.zones ?? (options.profile === 'cloud' ? CLOUD_ZONES : []);
  const specs: MachineSpec[] = [];
  for (let i = 0; i < (options.controlPlanes ?? (options.profile === 'ha' ? 3 : 1)); i++) {
    specs.push({ name: numbered('kind-control-plane', i), role: 'control-plane' });
  }
  for (let i = 0; i < (options.workers ?? 3); i++) {
    const zone = zones.length > 0 ? zones[i % zones.length] : undefined;
    specs.push({ name: numbered('kind-worker', i), role: 'worker', zone });
  }
  return specs;
}

const numbered = (name: string, i: number): string => (i === 0 ? name : `${name}${i + 1}`);

/** Addresses of docker's network `kind`: 172.18.0.0/16, the gateway first. */
export function nodeAddress(i: number): string {
  const host = i + 2;
  return `172.18.${host >> 8}.${host & 255}`;
}

/** Bare machines are on Vagrant's usual network, which leaves 172.18.0.0/16 to those who want it for their pods. */
export const bareAddress = (i: number): string => `192.168.${56 + ((i + 10) >> 8)}.${(i + 10) & 255}`;
