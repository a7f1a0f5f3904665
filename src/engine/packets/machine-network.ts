import { cidrContains } from '../../model/api/cidr.ts';
import { onceForEach } from '../../model/once-for-each.ts';
import type { Chain } from '../components/kube-proxy/rules.ts';
import type { MachineState } from '../components/machine/state.ts';
import { type ContainerdDisk, createContainerd } from '../components/runtime/saved-state.ts';
import type { ContainerdState, Sandbox } from '../components/runtime/state.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Machine, Process } from '../kernel/types.ts';
import { newConnectionTable } from '../os/network/conntrack.ts';
import { type Resolver, resolverOptionsOf } from '../os/network/resolver.ts';
import { prefixOf } from '../os/network/routes.ts';
import type { MachineConfig } from '../os/node/config.ts';
import { cloudRouteTo } from './cloud-network.ts';
import { hostPortChains } from './cni-rules.ts';
import type { FilterHost } from './filter.ts';
import { withRules } from './shared-rules.ts';

interface OwnProcesses {
  readonly turnover: number;
  readonly system: Process | undefined;
  readonly containerd: Process | undefined;
}

/** The network of one machine as its kernel has it: addresses, routes, and the namespaces of pods. */
export class MachineNetwork implements FilterHost {
  readonly name: string;
  readonly address: string;
  private readonly kernel: Kernel;
  private readonly machine: Machine;
  private readonly config: MachineConfig;
  private found: OwnProcesses | undefined;
  private readonly chances: string;
  /** The range of the machine's own pods, and its address there. */
  private range = '';
  private first = '';

  constructor(kernel: Kernel, machine: Machine) {
    const { name } = machine;
    this.kernel = kernel;
    this.machine = machine;
    this.name = name;
    this.config = machine.config as MachineConfig;
    this.address = this.config.internalIP;
    this.chances = `netfilter@${name}`;
  }

  /** Each packet asks for these a dozen times, so they are looked up only after a process has started or ended. */
  private get own(): OwnProcesses {
    const { turnover, processes } = this.kernel;
    if (this.found?.turnover !== turnover)
      this.found = {
        turnover,
        system: processes.get(`machine@${this.name}`),
        containerd: processes.get(`containerd@${this.name}`),
      };
    return this.found;
  }

  get state(): MachineState | undefined {
    const state = this.own.system?.state as MachineState | undefined;
    return state && withRules(this.kernel, this.name, state);
  }

  /** What runs in containers: it goes on when containerd does not. */
  get runtime(): ContainerdState | undefined {
    const running = this.own.containerd?.state as ContainerdState | undefined;
    if (running !== undefined) return running.rebooted ? undefined : running;
    const { disks, boots } = this.machine;
    const disk = disks.containerd as ContainerdDisk | undefined;
    if (disk === undefined || disk.boots !== boots) return undefined;
    let read = alone.get(disk);
    if (read === undefined) {
      read = createContainerd({ ...this.config, boots }, disk);
      alone.set(disk, read);
    }
    return read;
  }

  /** What has its connection table. That is made on first use, and only while containerd runs, which keeps it. */
  get tracker(): ContainerdState | undefined {
    const { runtime } = this;
    if (runtime !== undefined && runtime.connectionTable === undefined && this.own.containerd !== undefined)
      runtime.connectionTable = newConnectionTable();
    return runtime;
  }

  /** The machine's own address on the wires to its pods: the first of their range. */
  get gateway(): string {
    const range = this.runtime?.podSubnet ?? '';
    if (range !== this.range) {
      this.range = range;
      this.first = range === '' ? '' : `${prefixOf(range)}1`;
    }
    return this.first;
  }

  get podSubnet(): string {
    return this.runtime?.podSubnet ? this.config.podSubnet : '';
  }

  hostPortsAt(port: number): readonly Chain[] {
    const { runtime } = this;
    const keys = runtime?.sandboxes.keysBy('hostPort', String(port));
    if (!keys?.size) return [];
    const sandboxes = [...keys].map((key) => runtime?.sandboxes.get(key) as Sandbox);
    return hostPortChains(sandboxes, runtime?.podSubnet ?? '');
  }

  isLocal(address: string): boolean {
    return address === this.address || address.startsWith('127.') || address === this.gateway;
  }

  /** Whether it is one of the cluster's pods, on whatever machine. */
  isOfPods(address: string): boolean {
    const { podSubnet } = this;
    return podSubnet !== '' && address !== this.gateway && cidrContains(podSubnet, address);
  }

  sandboxAt(address: string): Sandbox | undefined {
    return this.runtime?.sandboxes.by('ip', address)[0];
  }

  /** Key of the pod that has the address here. */
  podAt(address: string): string | undefined {
    const config = this.sandboxAt(address)?.config;
    return config && podKeyOf(config);
  }

  /** The name server and the search list of the pod that has the address here. */
  resolverAt(address: string): Resolver | undefined {
    const dns = this.sandboxAt(address)?.config.dns;
    const server = dns?.servers[0];
    return server === undefined
      ? undefined
      : { server, searches: dns?.searches ?? [], options: resolverOptionsOf(dns?.options ?? []) };
  }

  /** The machine to which packets for that address are given; undefined when no route says it. */
  routeTo(address: string): string | undefined {
    const { hosts, isInCloud, manyNodes } = this.config;
    const neighbour = hosts === undefined ? machineWith(this.kernel, address) : hosts[address];
    if (neighbour !== undefined) return neighbour;
    if (isInCloud) return cloudRouteTo(this.kernel, address);
    return manyNodes ? machineWithRange(this.kernel, address) : this.state?.routes.get(prefixOf(address))?.host;
  }

  /** Whether an address that nobody has would be one of this machine's pods. */
  isOwnRange(address: string): boolean {
    return prefixOf(address) === prefixOf(this.gateway);
  }

  /** Whether it may tell that address now that a packet was rejected; who is not told hears nothing. */
  tellsRefusal(address: string): boolean {
    const { state, kernel } = this;
    if (state === undefined || this.isLocal(address)) return true;
    // When a refusal for each second since then has been sent.
    const paidUntil = Math.max(kernel.now, state.recent.get(`icmp ${address}`) ?? 0);
    if (paidUntil - kernel.now > (REFUSALS_AT_ONCE - 1) * REFUSAL_MS) return false;
    state.recent.set(`icmp ${address}`, paidUntil + REFUSAL_MS);
    return true;
  }

  /** A connection has matched these rules. */
  count(rules: readonly string[]): void {
    const counters = this.state?.counters;
    if (counters === undefined) return;
    for (const text of rules) counters.set(text, (counters.get(text) ?? 0) + 1);
    while (counters.size > MAX_COUNTERS) counters.delete(counters.firstKey() as string);
  }

  draw(): number {
    return this.kernel.randomOf(this.chances);
  }

  isRecent(list: string, source: string, seconds: number): boolean {
    const at = this.state?.recent.get(`${list} ${source}`);
    return at !== undefined && this.kernel.now - at <= seconds * 1000;
  }

  remember(list: string, source: string): void {
    this.state?.recent.set(`${list} ${source}`, this.kernel.now);
  }
}

/** Counters outlive their rules; with more than so many the oldest begin anew. */
const MAX_COUNTERS = 50_000;

/** Every request keeps these keys and looks things up by them, so each is made once. */
const podKeyOf = onceForEach(({ namespace, name }: Sandbox['config']): string => `Pod/${namespace}/${name}`);

const networks = new WeakMap<Kernel, Map<string, MachineNetwork>>();

/** The network of a machine; the same object whenever it is asked for. */
export function networkOf(kernel: Kernel, name: string): MachineNetwork {
  let known = networks.get(kernel);
  if (known === undefined) {
    known = new Map();
    networks.set(kernel, known);
  }
  let network = known.get(name);
  if (network === undefined) {
    network = new MachineNetwork(kernel, kernel.machine(name));
    known.set(name, network);
  }
  return network;
}

/** Machines by their own address and by the first numbers of their pods' ones, as they were last looked at. */
const owners = new WeakMap<Kernel, { readonly size: number; readonly names: Map<string, string> }>();

/** Other machines have taken the place of those that were known. */
export function forgetNetworks(kernel: Kernel): void {
  networks.delete(kernel);
  owners.delete(kernel);
}

function ownersIn(kernel: Kernel): Map<string, string> {
  const { machines } = kernel;
  const known = owners.get(kernel);
  if (known?.size === machines.size) return known.names;
  const names = new Map([...machines.values()].map(({ name, config }) => [(config as MachineConfig).internalIP, name]));
  owners.set(kernel, { size: machines.size, names });
  return names;
}

/** The machine whose own address that is. */
export const machineWith = (kernel: Kernel, address: string): string | undefined => ownersIn(kernel).get(address);

/** The machine whose pods have such addresses. Among many nodes this stands for a table of routes on each of them. */
function machineWithRange(kernel: Kernel, address: string): string | undefined {
  const names = ownersIn(kernel);
  const prefix = prefixOf(address);
  const has = (name: string): boolean => {
    const runtime =
      kernel.state<ContainerdState>(`containerd@${name}`) ??
      (kernel.machine(name).disks.containerd as ContainerdDisk | undefined);
    return runtime?.podSubnet.startsWith(prefix) === true;
  };
  const known = names.get(prefix);
  const name = known !== undefined && has(known) ? known : [...kernel.machines.keys()].find(has);
  if (name !== undefined) names.set(prefix, name);
  return name;
}

/** Linux sends each address one refusal a second, and six at once after a pause (`icmp_ratelimit`). */
const REFUSAL_MS = 1_000;
const REFUSALS_AT_ONCE = 6;

/** Read from the disk while containerd does not run. */
const alone = new WeakMap<ContainerdDisk, ContainerdState>();
