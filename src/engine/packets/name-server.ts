import { onceForText } from '../../model/once-for-each.ts';
import type { Packet } from '../../model/views/packet.ts';
import type { LookUp } from '../../model/views/users.ts';
import { hasSynced } from '../api/client/index.ts';
import { aliasesOf, isOwnName, recordsOf } from '../components/coredns/records.ts';
import { shuffled } from '../components/coredns/shuffle.ts';
import type { CoreDnsState } from '../components/coredns/state.ts';
import { appendLog } from '../components/runtime/logs.ts';
import { containersAt } from '../components/runtime/network.ts';
import { listenerOf } from '../components/runtime/processes.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { part } from '../kernel/parts.ts';
import type { DnsAnswer } from '../os/network/corefile.ts';
import type { RecordType } from '../os/network/messages.ts';
import { outsideAddresses } from '../os/network/outside-names.ts';
import { candidates, type Resolver, type ResolverOptions } from '../os/network/resolver.ts';
import { networkOf } from './machine-network.ts';

/** What a resolver wants to know: the first of the names that exists. */
export interface Question {
  readonly server: string;
  readonly names: readonly string[];
  readonly type: RecordType;
  readonly options?: ResolverOptions;
}

export const questionOf = ({ server, searches, options }: Resolver, name: string, type: RecordType): Question => ({
  server,
  names: candidates(name, searches, options?.ndots),
  type,
  ...(options && { options }),
});

/** `ttl 30` and `cache 30` of kubeadm's Corefile; that cache leaves the cluster's own names out. */
const TTL_MS = 30_000;
const MAX_CACHED = 1_000;

/** CoreDNS on that machine answers; undefined when none runs there. Before it has seen the cluster it knows no name. */
export function askNameServer(
  kernel: Kernel,
  machine: string,
  question: Question,
  arrived: Packet,
  asksAAAA = false,
): LookUp | undefined {
  const { server, names, type } = question;
  const address = coreDnsOn(machine);
  const random = (): number => kernel.randomOf(chancesOn(machine));
  const state = kernel.state<CoreDnsState>(address);
  const { runtime } = networkOf(kernel, machine);
  const container = runtime && listenerOf(containersAt(runtime, arrived.destination) ?? [], arrived.port, kernel.now);
  const corefile = container?.program.corefile;
  if (runtime && container && corefile !== undefined) {
    const log = (line: string): void => appendLog(runtime, container.id, kernel.wallNow(machine), [line]);
    const client = `${arrived.source}:${arrived.sourcePort}`;
    if (state) kernel.update<CoreDnsState>(address, (draft) => void draft.answered++);
    const answer = search(question, random, (name) => {
      const ask = (type: Question['type']) => {
        const inCluster = (own: string) => state && recordsOf(state.client, own, type);
        return part('corefile').answer(corefile, { name, type, client, inCluster, log });
      };
      // There are no IPv6 addresses, so that query shows only in the log.
      if (asksAAAA) ask('AAAA');
      return ask(type);
    });
    const aliases = state && answer.name && type !== 'CNAME' ? aliasesOf(state.client, answer.name) : [];
    return aliases.length > 0 ? { ...answer, aliases } : answer;
  }
  if (state === undefined) return undefined;
  const answer: { -readonly [Name in keyof LookUp]: LookUp[Name] } = { server, queries: 1, records: [], ttl: 0 };
  for (const [i, name] of (hasSynced(state.client) ? names : []).entries()) {
    kernel.update<CoreDnsState>(address, (draft) => void draft.answered++);
    answer.queries = i + 1;
    if (isOwnName(name)) answer.ttl = TTL_MS / 1000;
    else Object.assign(answer, throughCache(state, `${type} ${name}`, kernel.now));
    const records = recordsOf(state.client, name, type);
    if (records === undefined) continue;
    const aliases = type === 'CNAME' ? [] : aliasesOf(state.client, name);
    answer.name = name;
    answer.records = shuffled(records, random);
    if (aliases.length > 0) answer.aliases = aliases;
    break;
  }
  return answer;
}

const coreDnsOn = onceForText((machine) => `coredns@${machine}`);
const chancesOn = onceForText((machine) => `dns@${machine}`);

/** The resolver tries one name after the other. If none exists, a server's failure counts for more than its denial. */
function search({ server, names }: Question, random: () => number, ask: (name: string) => DnsAnswer): LookUp {
  let answer: LookUp = { server, queries: 1, records: [], ttl: 0 };
  for (const [i, name] of names.entries()) {
    const { rcode, records, ttl, isForwarded, isShuffled } = ask(name);
    const { rcode: _before, ...asked } = { ...answer, queries: i + 1, ttl, ...(isForwarded && { isForwarded }) };
    if (rcode === 'NOERROR') return { ...asked, name, records: isShuffled ? shuffled(records, random) : records };
    answer = { ...answer, ...asked, ...(rcode !== 'NXDOMAIN' && { rcode }) };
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
