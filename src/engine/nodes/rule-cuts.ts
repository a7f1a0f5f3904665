/**
 * The messages of the cluster's own components are no packets, and meet no rules. So after an edit, a packet is tried for
 * each of their connections. Those to the API server are cut as by a fault, and the tools warn of the others.
 */
import type { Kernel } from '../kernel/kernel.ts';
import { hostOf } from '../kernel/types.ts';
import type { EditedRules } from '../os/network/edited-rules.ts';
import type { MachineConfig } from '../os/node/config.ts';
import { compile } from '../packets/edited/compile.ts';
import { EditedPassage } from '../packets/edited/passage.ts';
import type { FilterHost } from '../packets/filter.ts';
import { networkOf } from '../packets/machine-network.ts';
import { LAPTOP } from '../setup/machines.ts';
import { cutsByRules } from './host.ts';

const API_PORT = 6443;
const SOME_SOURCE_PORT = 45_678;
const CLIENTS = ['kubelet', 'kube-proxy', 'kindnet', 'scheduler', 'controller-manager'];

const configOf = (kernel: Kernel, host: string): MachineConfig => kernel.machine(host).config as MachineConfig;

/** Whether the rules of `host` stop a TCP connection. Rules that match by chance are taken not to. */
function stops(
  kernel: Kernel,
  host: string,
  rules: EditedRules,
  source: string,
  destination: string,
  port: number,
): boolean {
  const machine = networkOf(kernel, host);
  const onlyLooking: FilterHost = {
    podSubnet: machine.podSubnet,
    hostPortsAt: () => [],
    isLocal: (address) => machine.isLocal(address),
    draw: () => 1 - Number.EPSILON,
    isRecent: () => false,
    remember: () => {},
  };
  const packet = { protocol: 'tcp', source, sourcePort: SOME_SOURCE_PORT, destination, port } as const;
  const compiled = compile(rules, machine.state?.packetFilter ?? null);
  return !new EditedPassage(onlyLooking, compiled, packet).passes(source === machine.address);
}

/** Cuts the connections to the API server that the machine's rules stop, and no others. */
export function cutConnections(kernel: Kernel, host: string): void {
  const rules = networkOf(kernel, host).state?.editedRules;
  const wanted = new Map(
    rules ? stoppedClients(kernel, host, rules).map((pair) => [`rules/${host}/${pair}`, pair]) : [],
  );
  for (const id of cutsByRules(kernel, host)) if (!wanted.delete(id)) kernel.undisturb(id);
  for (const [id, [client, server]] of wanted) kernel.disturb(id, { kind: 'cut', a: [client], b: [server] });
}

/** Each client, a machine or a process, with the server that it cannot reach. */
function stoppedClients(kernel: Kernel, host: string, rules: EditedRules): [client: string, server: string][] {
  const { apiServer, internalIP, role } = configOf(kernel, host);
  const isStopped = (source: string, destination: string): boolean =>
    stops(kernel, host, rules, source, destination, API_PORT);
  const pairs: [string, string][] = [];
  const serverHost = hostOf(apiServer);
  if (serverHost !== host && isStopped(internalIP, configOf(kernel, serverHost).internalIP))
    pairs.push([host, apiServer]);
  if (role !== 'control-plane') return pairs;
  const own = `apiserver@${host}`;
  if (isStopped(internalIP, internalIP)) for (const client of CLIENTS) pairs.push([`${client}@${host}`, own]);
  for (const other of kernel.machines.keys()) {
    // The laptop reaches the nodes from the gateway of their network.
    const source = other === LAPTOP ? internalIP.replace(/\d+\.\d+$/, '0.1') : configOf(kernel, other).internalIP;
    if (other !== host && source && configOf(kernel, other).role !== 'etcd' && isStopped(source, internalIP))
      pairs.push([other, own]);
  }
  return pairs;
}

/** The connections of components that these rules would stop in a real cluster, and that go on here. */
export function unaffectedConnections(kernel: Kernel, host: string, rules: EditedRules): string[] {
  const { apiServer, internalIP, role } = configOf(kernel, host);
  const isStopped = (source: string, destination: string, port: number): boolean =>
    stops(kernel, host, rules, source, destination, port);
  const others = [...kernel.machines.keys()].filter((name) => name !== host && name !== LAPTOP);
  const addressesWith = (component: string): string[] =>
    others
      .filter((name) => kernel.processes.has(`${component}@${name}`))
      .map((name) => configOf(kernel, name).internalIP);
  const found: string[] = [];
  const toKubelets = role === 'control-plane' ? addressesWith('kubelet') : [];
  if (
    isStopped(configOf(kernel, hostOf(apiServer)).internalIP, internalIP, 10_250) ||
    toKubelets.some((other) => isStopped(internalIP, other, 10_250))
  )
    found.push("the API server's calls to a kubelet");
  const isPeerStopped = (other: string): boolean =>
    isStopped(other, internalIP, 2380) || isStopped(internalIP, other, 2380);
  if (
    kernel.processes.has(`etcd@${host}`) &&
    (isStopped(internalIP, internalIP, 2379) || addressesWith('etcd').some(isPeerStopped))
  )
    found.push('the connections of etcd');
  const { runtime } = networkOf(kernel, host);
  const isProbeStopped = (runtime?.containers.by('running', 'yes') ?? []).some(({ podSandboxId, program }) => {
    const ip = runtime?.sandboxes.get(podSandboxId)?.ip;
    return ip && program.ports.some((port) => isStopped(internalIP, ip, port));
  });
  return isProbeStopped ? [...found, "the kubelet's probes"] : found;
}
