/**
 * After somebody has edited a node's rules, the processes that own some of them notice at their next look, and write
 * theirs again. Source: pkg/util/iptables/iptables.go (Monitor), pkg/kubelet/kubelet_network_linux.go, kind's kindnetd
 */
import type { KubeProxyState } from '../components/kube-proxy/state.ts';
import type { MachineState } from '../components/machine/state.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { nearestTick } from '../kernel/time.ts';
import { type Body, componentOf, hostOf, type Message } from '../kernel/types.ts';
import type { CheckRules, EditedRules } from '../os/network/edited-rules.ts';
import { fixedCniChains } from '../packets/cni-rules.ts';
import { lostServices } from '../packets/edited/compile.ts';
import { copyOf, currentRules, generatedTables } from '../packets/edited/current.ts';
import {
  chainOf,
  ensureChain,
  ensureRules,
  KUBELET_CANARY,
  PROXY_CANARY,
  tableOf,
  WATCHED_TABLES,
  writeChains,
} from '../packets/edited/iptables-tables.ts';
import { type MachineNetwork, networkOf } from '../packets/machine-network.ts';
import { cutConnections } from './rule-cuts.ts';

/** How often the kubelet and kindnet look. kube-proxy looks once in each sync period. */
const LOOK_MS = 60_000;
/** Who misses its canary in the mangle table waits so long for the other tables to be flushed too. */
const FLUSH_MS = 5_000;
const MASQUERADE_CHAIN = 'KIND-MASQ-AGENT';

/** Gives a machine other rules. */
export function storeRules(kernel: Kernel, host: string, rules: EditedRules): void {
  rules.lost = lostServices(rules, networkOf(kernel, host).state?.packetFilter ?? null);
  kernel.update<MachineState>(`machine@${host}`, (machine) => {
    machine.editedRules = rules;
    machine.packetFilterAt = kernel.now;
  });
  tell(kernel, `machine@${host}`, { type: 'rulesEdited' });
}

/** Returns whether the message was only about edited rules. */
export function keepRules(kernel: Kernel, { to, body }: Message): boolean {
  const host = hostOf(to);
  const component = componentOf(to);
  if (body.type === 'rulesEdited') {
    cutConnections(kernel, host);
    for (const owner of ['kube-proxy', 'kubelet', 'kindnet'] as const) checkLater(kernel, host, owner);
  } else if (body.type === 'checkRules') check(kernel, host, body);
  else if (body.type === 'start' && component === 'machine') cutConnections(kernel, host);
  else if (body.type === 'start' && (component === 'kubelet' || component === 'kindnet'))
    restore(kernel, host, component);
  else return false;
  return component !== 'kubelet';
}

function tell(kernel: Kernel, to: string, body: Body, afterMs = 0): void {
  kernel.post(`machine@${hostOf(to)}`, to, body, nearestTick(kernel.now + afterMs), kernel.current, false);
}

const hasCanary = (rules: EditedRules, table: string, owner: CheckRules['owner']): boolean =>
  chainOf(tableOf(rules, table), owner === 'kubelet' ? KUBELET_CANARY : PROXY_CANARY) !== undefined;

/** Whether the owner would find something to do. kube-proxy has no canary in the mode nftables. */
function missesRules(kernel: Kernel, host: string, owner: CheckRules['owner']): boolean {
  const machine = networkOf(kernel, host);
  const edited = machine.state?.editedRules;
  if (edited === undefined || !kernel.processes.has(`${owner}@${host}`)) return false;
  if (owner === 'kindnet') return changedRules(machine, owner) !== undefined;
  if (owner === 'kube-proxy' && kernel.state<KubeProxyState>(`${owner}@${host}`)?.rules.mode) return false;
  return !hasCanary(edited, 'mangle', owner);
}

function checkLater(kernel: Kernel, host: string, owner: CheckRules['owner']): void {
  const process = kernel.processes.get(`${owner}@${host}`);
  if (process === undefined || !missesRules(kernel, host, owner)) return;
  const periodMs = owner === 'kube-proxy' ? (process.state as KubeProxyState).retryMs : LOOK_MS;
  const leftMs = periodMs - ((kernel.now - process.startedAt) % periodMs);
  tell(kernel, `machine@${host}`, { type: 'checkRules', owner }, leftMs);
}

function check(kernel: Kernel, host: string, { owner, hasWaited }: CheckRules): void {
  if (!missesRules(kernel, host, owner)) return;
  const rules = currentRules(networkOf(kernel, host));
  if (owner !== 'kindnet' && !hasWaited && WATCHED_TABLES.some((table) => hasCanary(rules, table, owner)))
    tell(kernel, `machine@${host}`, { type: 'checkRules', owner, hasWaited: true }, FLUSH_MS);
  else if (owner === 'kube-proxy') tell(kernel, `kube-proxy@${host}`, { type: 'canaryDeleted' });
  else restore(kernel, host, owner);
}

function restore(kernel: Kernel, host: string, owner: 'kubelet' | 'kindnet'): void {
  const machine = networkOf(kernel, host);
  const rules = machine.state?.editedRules && changedRules(machine, owner);
  if (rules) storeRules(kernel, host, rules);
}

/** The rules after the owner has written its own; undefined if that changes nothing. */
function changedRules(machine: MachineNetwork, owner: 'kubelet' | 'kindnet'): EditedRules | undefined {
  const before = currentRules(machine);
  const rules = copyOf(before);
  if (owner === 'kubelet') writeKubeletRules(rules);
  else if (machine.podSubnet !== '') writeMasquerading(rules, machine.podSubnet);
  return JSON.stringify(rules) === JSON.stringify(before) ? undefined : rules;
}

function writeKubeletRules(rules: EditedRules): void {
  ensureChain(tableOf(rules, 'mangle'), 'KUBE-IPTABLES-HINT');
  ensureChain(tableOf(rules, 'mangle'), KUBELET_CANARY);
  for (const { name, builtin, chains } of generatedTables(null)) {
    for (const chain of chains) ensureRules(tableOf(rules, name), chain, 'last');
    for (const chain of builtin) ensureRules(tableOf(rules, name), chain, 'first');
  }
}

function writeMasquerading(rules: EditedRules, podSubnet: string): void {
  const nat = tableOf(rules, 'nat');
  for (const chain of fixedCniChains(podSubnet)) {
    if (chain.name === MASQUERADE_CHAIN) writeChains(nat, [chain]);
    else if (chain.name === 'POSTROUTING')
      ensureRules(nat, { ...chain, rules: chain.rules.filter(({ jump }) => jump === MASQUERADE_CHAIN) }, 'last');
  }
}
