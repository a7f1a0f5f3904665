/** What kubeadm needs of the machine that it runs on, beyond files and programs. */

import type { Deployment, Pod, PodSpec } from '../../../model/api/generated/types.ts';
import type { ApiServerProcess } from '../../components/apiserver/state.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import { hostOf } from '../../kernel/types.ts';
import { LAST_PHASE } from '../../nodes/changed-files.ts';
import { Host } from '../../nodes/host.ts';
import { configsOf, reconfigure } from '../../nodes/machines.ts';
import { machineFor } from '../../os/network/machine-names.ts';
import type { MachineConfig } from '../../os/node/config.ts';
import { givenText, manifestPath } from '../../os/node/given-files.ts';
import { PKI } from '../../os/node/manifests.ts';
import { tagOf } from '../../os/node/patch-releases.ts';
import type { Site } from '../../packets/site.ts';
import { LAPTOP } from '../../setup/machines.ts';
import type { KubectlState } from '../api-client/state.ts';
import type { Arrival } from '../node-tools/index.ts';

export interface Order {
  /** A phase begins, which the story tells. */
  readonly phase?: string;
  /** A new cluster begins on this node, with these subnets. */
  readonly begins?: Pick<MachineConfig, 'podSubnet' | 'serviceSubnet'>;
  readonly role?: 'control-plane' | 'worker';
  readonly forgetsEtcd?: true;
  /** The name or address of an API server whose authority is wanted. */
  readonly server?: string;
  readonly listsInstances?: true;
}

/** A component with the version that the API server reports for it. CoreDNS has no node. */
export interface Instance {
  readonly component: string;
  readonly node: string;
  readonly version: string;
}

export interface NodeFacts {
  readonly name: string;
  readonly ip: string;
  /** The version whose images the node has had from the beginning. */
  readonly preloaded: string;
  readonly hasRuntime: boolean;
  readonly hasKubelet: boolean;
  readonly isBare?: true;
  /** The id of each component's container that runs. */
  readonly containers: Readonly<Record<string, string>>;
  /** The tags of their images. */
  readonly tags: Readonly<Record<string, string>>;
  /** The whole control plane and CoreDNS, if they were asked for. */
  readonly instances?: readonly Instance[];
  /** The other nodes that have the manifest of an API server. */
  readonly controlPlanes: readonly string[];
  /** The certificate of the authority of the server that was asked for, if it answers. */
  readonly authority?: string;
}

declare module '../../os/node/machine-requests.ts' {
  interface MachineQueries {
    readonly kubeadm: { readonly asked: Order; readonly result: NodeFacts | null };
  }
}

export function answerKubeadm(order: Order, { site, message }: Arrival): NodeFacts | null {
  const { kernel } = site;
  const host = Host.named(kernel, hostOf(message.to));
  if (host === undefined) return null;
  const { name, runtime } = host;
  const { phase, begins, role, server } = order;
  if (phase) {
    runtime.files.set(LAST_PHASE, { text: String(host.wallNow) });
    host.announce({ fact: { say: 'kubeadm-phase', host: name, phase } });
  }
  if (begins) begin(kernel, name, begins);
  if (role) takeRole(kernel, name, role);
  if (order.forgetsEtcd && kernel.machine(name).disks.etcd) {
    delete kernel.machine(name).disks.etcd;
    host.announce({ isNewData: true });
  }
  const authority = server && authorityAt(host, server);
  const running = ['etcd', 'kube-apiserver', 'kube-controller-manager', 'kube-scheduler'].flatMap((component) =>
    [...runtime.containers.by('component', component)].map(({ id, image }) => ({ component, id, image })),
  );
  const hasServer = (other: string): boolean =>
    other !== name && Host.named(kernel, other)?.files.readFile(manifestPath('kube-apiserver')) !== undefined;
  return {
    name,
    ip: host.config.internalIP,
    ...(host.config.isBare && { isBare: true }),
    containers: Object.fromEntries(running.map(({ component, id }) => [component, id])),
    tags: Object.fromEntries(running.map(({ component, image }) => [component, tagOf(image)])),
    ...(order.listsInstances && { instances: instancesAt(site) }),
    preloaded: host.config.kubeletVersion,
    hasRuntime: kernel.processes.has(`containerd@${name}`),
    hasKubelet: kernel.processes.has(`kubelet@${name}`),
    controlPlanes: [...kernel.machines.keys()].filter(hasServer),
    ...(authority && { authority }),
  };
}

function instancesAt(site: Site): Instance[] {
  const instanceOf = (component: string, { nodeName = '', containers }: PodSpec): Instance => ({
    component,
    node: nodeName,
    version: tagOf(containers[0]?.image ?? ''),
  });
  const pods = (site.list('Pod', 'kube-system') as readonly Pod[])
    .filter(({ metadata }) => metadata.labels?.tier === 'control-plane')
    .map(({ metadata, spec }) => instanceOf(metadata.labels?.component ?? '', spec))
    .sort((a, b) => Number(a.node > b.node) - Number(a.node < b.node));
  const dns = (site.get('Deployment', 'kube-system', 'coredns') as Deployment | undefined)?.spec.template.spec;
  return dns ? [...pods, instanceOf('coredns', dns)] : pods;
}

/** The load balancer's servers, or the one server. */
function serversAt(kernel: Kernel, machine: string): readonly string[] {
  const { agents } = kernel.machine(machine).config as MachineConfig;
  const balancer = agents?.find(({ component }) => component === 'load-balancer');
  return (balancer?.config as { backends: string[] } | undefined)?.backends ?? [`apiserver@${machine}`];
}

function authorityAt({ kernel, config, files }: Host, server: string): string | undefined {
  const machine = machineFor(config, server, files);
  const address = machine && serversAt(kernel, machine).find((one) => kernel.processes.has(one));
  if (!address) return undefined;
  const { serving } = (kernel.state(address) as ApiServerProcess).server.config;
  return (
    serving?.clientAuthorities ?? givenText(kernel.machine(hostOf(address)).config as MachineConfig, `${PKI}/ca.crt`)
  );
}

/** The model has one cluster: the machines and the laptop now mean this one. */
function begin(kernel: Kernel, name: string, subnets: NonNullable<Order['begins']>): void {
  const configs = configsOf(kernel);
  const usual = (kernel.machine(name).config as MachineConfig).apiServer;
  const own = `apiserver@${name}`;
  const apiServer = serversAt(kernel, hostOf(usual)).includes(own) ? usual : own;
  const hosts = Object.fromEntries(configs.map((one) => [one.internalIP, one.name]));
  const { serviceSubnet, podSubnet } = subnets;
  for (const one of configs)
    reconfigure(kernel, one.name, { apiServer, hosts, serviceSubnet, ...(podSubnet && { podSubnet }) });
  kernel.update<KubectlState>(`kubectl@${LAPTOP}`, ({ client }) => void Object.assign(client, { server: apiServer }));
}

function takeRole(kernel: Kernel, name: string, role: MachineConfig['role']): void {
  reconfigure(kernel, name, { role });
  const peers = configsOf(kernel).filter((one) => one.name !== name && kernel.processes.has(`apiserver@${one.name}`));
  if (role !== 'control-plane' || peers.length === 0) return;
  for (const one of [name, ...peers.map((peer) => peer.name)]) reconfigure(kernel, one, { hasPeers: true });
  for (const peer of peers) {
    const { server } = kernel.state(`apiserver@${peer.name}`) as ApiServerProcess;
    Object.assign(server, { config: { ...server.config, isOneOfMany: true } });
  }
}
