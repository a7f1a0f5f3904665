/** What kubeadm needs of the machine that it runs on, beyond files and programs. */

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
}

export interface NodeFacts {
  readonly name: string;
  readonly ip: string;
  readonly hasRuntime: boolean;
  readonly hasKubelet: boolean;
  readonly isBare?: true;
  /** The id of each component's container that runs. */
  readonly containers: Readonly<Record<string, string>>;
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

export function answerKubeadm(order: Order, { site: { kernel }, message }: Arrival): NodeFacts | null {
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
    [...runtime.containers.by('component', component)].map(({ id }) => [component, id]),
  );
  const hasServer = (other: string): boolean =>
    other !== name && Host.named(kernel, other)?.files.readFile(manifestPath('kube-apiserver')) !== undefined;
  return {
    name,
    ip: host.config.internalIP,
    ...(host.config.isBare && { isBare: true }),
    containers: Object.fromEntries(running),
    hasRuntime: kernel.processes.has(`containerd@${name}`),
    hasKubelet: kernel.processes.has(`kubelet@${name}`),
    controlPlanes: [...kernel.machines.keys()].filter(hasServer),
    ...(authority && { authority }),
  };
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
