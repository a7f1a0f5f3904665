/**
 * What a sync of kube-proxy does to rules that somebody has edited.
 * Source: pkg/proxy/{iptables,nftables}/proxier.go (syncProxyRules, CleanupLeftovers)
 */
import { rulesFor } from '../../components/kube-proxy/port-rules.ts';
import type { MachineState } from '../../components/machine/state.ts';
import type { EditedRules, NftTable } from '../../os/network/edited-rules.ts';
import { serviceFragments } from '../../os/network/fragments.ts';
import { type PacketFilter, type RuleChange, restoreRules } from '../../os/network/packet-filter.ts';
import { lostServices } from './compile.ts';
import { RuleError } from './conditions.ts';
import { copyOf, generatedNftTable, generatedTables } from './current.ts';
import {
  calledBy,
  ensureChain,
  ensureRules,
  KUBELET_CANARY,
  PROXY_CANARY,
  removeChains,
  tableOf,
  WATCHED_TABLES,
  writeChains,
} from './iptables-tables.ts';
import { NO_SUCH } from './nft-rule.ts';
import { addElements, addTable, checkTable, findTable, keyOfElement, PROXY_TABLE } from './nft-tables.ts';

const SERVICE_CHAIN = /^KUBE-(SVC|SVL|EXT|FW|SEP)-/;
const SHARED_CHAIN =
  /^KUBE-(SERVICES|EXTERNAL-SERVICES|NODEPORTS|FORWARD|POSTROUTING|MARK-MASQ|PROXY-(FIREWALL|CANARY))$/;
const NFT_SERVICE_PART = /^(service|local|external|firewall|endpoint|affinity)-[A-Z2-7]{8}-/;

/** A sync is one transaction: if it fails, the rules stay as they were, and the error is returned. */
export function syncEditedRules(state: MachineState, change: RuleChange): string | undefined {
  const rules = copyOf(state.editedRules as EditedRules);
  const before = change.full ? undefined : generatedNftTable(state.packetFilter);
  const filter = restoreRules(state.packetFilter, change);
  state.packetFilter = filter;
  if (filter === null) return `exit status 1: ${NO_SUCH}`;
  const changed = change.full ? undefined : chainsOfServices(filter, change);
  try {
    if (filter.config.mode === 'nftables') syncNftables(rules, filter, before, changed);
    else syncIptables(rules, filter, changed);
  } catch (error) {
    if (!(error instanceof RuleError)) throw error;
    const kept = state.editedRules as EditedRules;
    state.editedRules = { ...kept, lost: lostServices(kept, filter) };
    return filter.config.mode ? `Error: Could not process rule: ${error.message}` : error.message;
  }
  rules.lost = lostServices(rules, filter);
  state.editedRules = rules;
  return undefined;
}

export function withoutProxyRules(edited: EditedRules): EditedRules {
  const rules = { ...copyOf(edited), lost: [] };
  removeFromIptables(rules);
  removeFromNftables(rules);
  return rules;
}

function removeFromIptables({ iptables }: EditedRules): void {
  for (const table of iptables) removeChains(table, (name) => SERVICE_CHAIN.test(name) || SHARED_CHAIN.test(name));
}

function removeFromNftables(rules: EditedRules): void {
  rules.nftables = rules.nftables.filter(({ family, name }) => family !== 'ip' || name !== PROXY_TABLE);
}

/** The names of the chains that belong to the Services of a change. */
function chainsOfServices({ node, config, large }: PacketFilter, { set }: RuleChange): Set<string> {
  const fragments = set.flatMap(([, { service, slices }]) => serviceFragments(service, slices, node));
  return new Set(fragments.flatMap((fragment) => rulesFor(fragment, config, large).natChains.map(({ name }) => name)));
}

/**
 * Every sync rewrites the chains that all Services share. A partial one leaves out those of Services that have not
 * `changed`, and does not look whether the built-in chains still lead to its own.
 */
function syncIptables(rules: EditedRules, filter: PacketFilter, changed: ReadonlySet<string> | undefined): void {
  if (changed === undefined) {
    removeFromNftables(rules);
    for (const table of WATCHED_TABLES) ensureChain(tableOf(rules, table), PROXY_CANARY);
  }
  for (const { name, builtin, chains } of generatedTables(filter)) {
    const table = tableOf(rules, name);
    const own = chains.filter((chain) => chain.name !== PROXY_CANARY && chain.name !== KUBELET_CANARY);
    if (changed === undefined) for (const chain of builtin) ensureRules(table, chain, 'first');
    writeChains(
      table,
      own.filter((chain) => !SERVICE_CHAIN.test(chain.name) || (changed?.has(chain.name) ?? true)),
    );
    const wanted = new Set(own.map((chain) => chain.name));
    const isStale = (chain: string): boolean => SERVICE_CHAIN.test(chain) && !wanted.has(chain);
    removeChains(table, isStale);
    const present = new Set(table.chains.map((chain) => chain.name));
    const missing = table.chains.flatMap((chain) => chain.rules.map(calledBy)).find((one) => one && !present.has(one));
    if (missing)
      throw new RuleError(`exit status 2: iptables-restore v1.8.9 (nf_tables): Chain '${missing}' does not exist`);
  }
}

/**
 * A full sync rewrites all that it owns. A partial one rewrites the chains that have `changed`, and adds and deletes the
 * elements by which the new table differs from what it wrote `before`.
 */
function syncNftables(
  rules: EditedRules,
  filter: PacketFilter,
  before: NftTable | undefined,
  changed: ReadonlySet<string> | undefined,
): void {
  const wanted = generatedNftTable(filter) as NftTable;
  if (changed === undefined) removeFromIptables(rules);
  const table = changed ? findTable(rules.nftables, 'ip', PROXY_TABLE) : addTable(rules.nftables, 'ip', PROXY_TABLE);
  if (table === undefined) throw new RuleError(NO_SUCH);
  table.comment = wanted.comment as string;
  const names = new Set([...wanted.chains, ...wanted.sets].map(({ name }) => name));
  const isKept = ({ name }: { name: string }): boolean => names.has(name) || !NFT_SERVICE_PART.test(name);
  table.chains = table.chains.filter(isKept);
  table.sets = table.sets.filter(isKept);
  for (const chain of wanted.chains) {
    if (changed && !changed.has(chain.name)) continue;
    const at = table.chains.findIndex(({ name }) => name === chain.name);
    const handle = table.chains[at]?.handle ?? ++table.lastHandle;
    const written = chain.rules.map(({ text }) => ({ text, handle: ++table.lastHandle }));
    table.chains[at < 0 ? table.chains.length : at] = { ...chain, handle, rules: written };
  }
  for (const set of wanted.sets) {
    const live = table.sets.find(({ name }) => name === set.name);
    const old = before?.sets.find(({ name }) => name === set.name);
    if (live === undefined && old === undefined) table.sets.push({ ...set, handle: ++table.lastHandle });
    else if (live === undefined) throw new RuleError(NO_SUCH);
    else if (old === undefined) live.elements = set.elements;
    else {
      const gone = new Set(old.elements.filter((one) => !set.elements.includes(one)).map(keyOfElement));
      const left = live.elements.filter((one) => !gone.has(keyOfElement(one)));
      if (live.elements.length - left.length < gone.size) throw new RuleError(NO_SUCH);
      live.elements = left;
      addElements(
        live,
        set.elements.filter((one) => !old.elements.includes(one)),
      );
    }
  }
  checkTable(table);
}
