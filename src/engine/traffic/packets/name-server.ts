import type { LookUp } from '../../../model/views/users.ts';
import { hasSynced } from '../../api/client/index.ts';
import { aliasesOf, isOwnName, recordsOf } from '../../components/coredns/records.ts';
import { shuffled } from '../../components/coredns/shuffle.ts';
import type { CoreDnsState } from '../../components/coredns/state.ts';
import type { RecordType } from '../../components/network/messages.ts';
import { outsideAddresses } from '../../components/network/outside-names.ts';
import type { Kernel } from '../../kernel/kernel.ts';

/** What a resolver wants to know: the first of the names that exists. */
export interface Question {
  readonly server: string;
  readonly names: readonly string[];
  readonly type: RecordType;
}

/** `ttl 30` and `cache 30` of kubeadm's Corefile; that cache leaves the cluster's own names out. */
const TTL_MS = 30_000;
const MAX_CACHED = 1_000;

/** CoreDNS on that machine answers; undefined when none runs there. Before it has seen the cluster it knows no name. */
export function askNameServer(kernel: Kernel, machine: string, { server, names, type }: Question): LookUp | undefined {
  const address = `coredns@${machine}`;
  const state = kernel.state<CoreDnsState>(address);
  if (state === undefined) return undefined;
  let answer: LookUp = { server, queries: 1, records: [], ttl: 0 };
  for (const [i, name] of (hasSynced(state.client) ? names : []).entries()) {
    kernel.update<CoreDnsState>(address, (draft) => void draft.answered++);
    const kept = isOwnName(name) ? { ttl: TTL_MS / 1000 } : throughCache(state, `${type} ${name}`, kernel.now);
    answer = { ...answer, queries: i + 1, ...kept };
    const records = recordsOf(state.client, name, type);
    if (records === undefined) continue;
    const aliases = type === 'CNAME' ? [] : aliasesOf(state.client, name);
    const found = shuffled(records, () => kernel.randomOf(`dns@${machine}`));
    return { ...answer, name, records: found, ...(aliases.length > 0 && { aliases }) };
  }
  return answer;
}

/** Source: coredns plugin/cache, plugin/forward. */
function throughCache({ cache }: CoreDnsState, key: string, now: number): Pick<LookUp, 'ttl' | 'isForwarded'> {
  const until = cache.get(key) ?? now;
  if (until > now) return { ttl: Math.floor((until - now) / 1000) };
  cache.set(key, now + TTL_MS);
  if (cache.size > MAX_CACHED) cache.delete(cache.firstKey() as string);
  return { ttl: TTL_MS / 1000, isForwarded: true };
}

/** The name server of the machines themselves answers: it knows the world, and nothing of Services. */
export function askOutside({ server, names, type }: Question): LookUp {
  const at = names.findIndex((one) => outsideAddresses(one) !== undefined);
  const name = names[at];
  const common = { server, ttl: TTL_MS / 1000, isForwarded: true } as const;
  if (name === undefined) return { ...common, queries: names.length, records: [] };
  return { ...common, queries: at + 1, name, records: type === 'A' ? (outsideAddresses(name) ?? []) : [] };
}
