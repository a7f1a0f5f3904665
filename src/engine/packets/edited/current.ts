/** The text of every rule that a machine has now, whether or not somebody has edited them. */
import { nodeTables, type Table } from '../../components/kube-proxy/iptables-save.ts';
import { nftList } from '../../components/kube-proxy/nftables-table.ts';
import { fragmentsOf, rulesFor } from '../../components/kube-proxy/port-rules.ts';
import { type Chain, DEFAULT_RULE_CONFIG } from '../../components/kube-proxy/rules.ts';
import type { EditedRules, NftTable } from '../../os/network/edited-rules.ts';
import type { PacketFilter } from '../../os/network/packet-filter.ts';
import { cniChains } from '../cni-rules.ts';
import type { MachineNetwork } from '../machine-network.ts';
import {
  emptyTables,
  ensureChain,
  ensureRules,
  isInUse,
  KUBELET_CANARY,
  PROXY_CANARY,
  removeChains,
  savedText,
  tableOf,
  textsOf,
  writeChains,
} from './iptables-tables.ts';
import { statementsIn } from './nft-syntax.ts';
import { addTable, declare, PROXY_TABLE, tableText } from './nft-tables.ts';

export const copyOf = (rules: EditedRules): EditedRules => JSON.parse(JSON.stringify(rules));

/** Must not be changed: edit a copy. */
export function currentRules({ state, runtime, podSubnet }: MachineNetwork): EditedRules {
  const cni = cniChains(runtime, podSubnet);
  return state?.editedRules ? withHostPorts(state.editedRules, cni) : generatedRules(state?.packetFilter ?? null, cni);
}

/** The filter and nat tables with what kube-proxy writes in the mode iptables, and with the kubelet's chains. */
export function generatedTables(filter: PacketFilter | null, cni: readonly Chain[] = []): readonly Table[] {
  const proxy = filter !== null && filter.config.mode !== 'nftables';
  const config = filter?.config ?? DEFAULT_RULE_CONFIG;
  const ports = proxy ? fragmentsOf(filter).map((fragment) => rulesFor(fragment, config, filter.large)) : [];
  return nodeTables(ports, { config, node: filter?.node ?? { name: '', ip: '', zone: '' }, proxy, kubelet: true, cni });
}

/** The table that kube-proxy writes in the mode nftables. */
export function generatedNftTable(filter: PacketFilter | null): NftTable | undefined {
  const [declared] = statementsIn(nftList(filter));
  if (declared === undefined) return undefined;
  const table = addTable([], 'ip', PROXY_TABLE);
  declare(table, declared.block ?? []);
  return table;
}

const isOfPod = ({ name }: Chain): boolean => name.startsWith('CNI-DN-');

function generatedRules(filter: PacketFilter | null, cni: readonly Chain[]): EditedRules {
  const nft = generatedNftTable(filter);
  const hostPorts = cni.filter(isOfPod).map(({ name }) => name);
  const rules: EditedRules = { iptables: emptyTables(), nftables: nft ? [nft] : [], hostPorts, lost: [] };
  for (const { name, builtin, chains } of generatedTables(filter, cni))
    writeChains(tableOf(rules, name), [...builtin, ...chains]);
  const canaries = ['KUBE-IPTABLES-HINT', KUBELET_CANARY, ...(filter && !nft ? [PROXY_CANARY] : [])];
  for (const name of canaries) ensureChain(tableOf(rules, 'mangle'), name);
  return rules;
}

const merged = new WeakMap<EditedRules, EditedRules>();

/** The CNI plugin adds the rules of a pod with host ports when the pod starts, and removes them at its end. */
function withHostPorts(edited: EditedRules, cni: readonly Chain[]): EditedRules {
  const ofPods = cni.filter(isOfPod);
  const hostPorts = ofPods.map(({ name }) => name);
  const known = [edited, merged.get(edited)].find((one) => one?.hostPorts.join() === hostPorts.join());
  if (known) return known;
  const rules = { ...copyOf(edited), hostPorts };
  const nat = tableOf(rules, 'nat');
  removeChains(nat, (name) => edited.hostPorts.includes(name) && !hostPorts.includes(name));
  const added = ofPods.filter(({ name }) => !edited.hostPorts.includes(name));
  const isWanted = (jump = ''): boolean => jump.startsWith('CNI-HOSTPORT-') || added.some(({ name }) => name === jump);
  for (const chain of added.length > 0 ? cni : []) {
    if (added.includes(chain) || /^CNI-HOSTPORT-(MASQ|SETMARK)/.test(chain.name))
      ensureChain(nat, chain.name).rules = textsOf(chain);
    else if (!isOfPod(chain) && chain.name !== 'KIND-MASQ-AGENT')
      ensureRules(nat, { ...chain, rules: chain.rules.filter(({ jump }) => isWanted(jump)) }, 'last');
  }
  merged.set(edited, rules);
  return rules;
}

/** The filter and nat tables, and the others where somebody has added rules to them. */
export function editedIptablesText(machine: MachineNetwork, now: number): string {
  const shown = currentRules(machine).iptables.filter(
    (table) =>
      table.name === 'filter' ||
      table.name === 'nat' ||
      isInUse({ ...table, chains: table.chains.filter(({ policy }) => policy) }),
  );
  return savedText(shown, now);
}

export function editedNftText(machine: MachineNetwork): string {
  if (machine.state?.packetFilter?.config.mode !== 'nftables') return '';
  return currentRules(machine)
    .nftables.map((table) => tableText(table))
    .join('');
}
