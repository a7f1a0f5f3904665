import { NotModelled } from '../assumptions.ts';
import { Failure } from '../failure.ts';
import { isAddress, type LookupQuestion, type LookupReply } from '../network.ts';
import type { Io, Network, Run } from '../world.ts';
import { linesOf, print, wordsOf } from './io.ts';
import { announceIgnored } from './options.ts';
import { readCommandLine } from './usage.ts';

export const NO_SERVER = ';; connection timed out; no servers could be reached';
const TYPES = ['A', 'AAAA', 'SRV', 'PTR', 'CNAME'] as const;

type Query = LookupQuestion & { readonly type: (typeof TYPES)[number] };

/** The words of each line of a file, without comments. */
type WithFiles = { readonly world: Pick<Io['world'], 'readFile'> };

const settingsOf = (io: WithFiles, path: string): string[][] =>
  linesOf(io.world.readFile(path) ?? '').map((line) => wordsOf(line.replace(/#.*/, '')));
const resolver = (io: Io, name: string): string[] =>
  settingsOf(io, '/etc/resolv.conf')
    .find(([first]) => first === name)
    ?.slice(1) ?? [];
export const serverOf = (io: Io, { server }: Query): string => server ?? resolver(io, 'nameserver')[0] ?? '127.0.0.53';

/** The address that /etc/hosts gives a name. */
export const hostsEntry = (io: WithFiles, name: string): string | undefined =>
  settingsOf(io, '/etc/hosts').find(([address = '', ...names]) => isAddress(address) && names.includes(name))?.[0];

/** The first address of a name, as ordinary programs find it. */
export function* addressOf(io: Io, network: Network, name: string): Run<string | undefined> {
  return isAddress(name) ? name : (hostsEntry(io, name) ?? (yield* network(io, { for: 'lookup', name })).records[0]);
}

export function* getent([, database = '', name = '']: readonly string[], io: Io, network: Network): Run {
  if (database === 'passwd' || database === 'group') {
    const found = linesOf(io.world.readFile(`/etc/${database}`) ?? '').filter(
      (line) => !name || line.split(':').includes(name),
    );
    return print(io, found) || (found.length > 0 ? 0 : 2);
  }
  if (!/^a?hosts/.test(database)) throw new NotModelled(`getent ${database}`);
  const local = hostsEntry(io, name);
  const {
    records,
    name: full = name,
    aliases = [],
  }: LookupReply = local ? { records: [local] } : yield* network(io, { for: 'lookup', name });
  const names = [aliases.at(-1), full].filter(Boolean).join(' ');
  return (
    print(
      io,
      records.map((address) => `${address.padEnd(15)} ${names}`),
    ) || (records.length > 0 ? 0 : 2)
  );
}

export function queryOf(
  given: string | undefined,
  typeName: string | undefined,
  server: string | undefined,
  isExact: boolean,
): Query {
  if (given === undefined) throw new Failure('a name is needed');
  const type = isAddress(given) ? 'PTR' : TYPES.find((one) => one === (typeName ?? 'A').toUpperCase());
  if (type === undefined) throw new NotModelled(`the record type ${typeName}`);
  const name = isAddress(given) ? `${given.split('.').reverse().join('.')}.in-addr.arpa` : given;
  return {
    for: 'lookup',
    name,
    type,
    ...(server && { server }),
    ...((isExact || isAddress(given)) && { isExact: true }),
  };
}

/** Each record of an answer with its own name and type: first the aliases, then what the last of them has. */
export function recordsIn(
  { type }: Query,
  { name = '', aliases = [], records }: LookupReply,
): [name: string, type: Query['type'], data: string][] {
  const names = [name, ...aliases];
  return [
    ...aliases.map((alias, n): [string, 'CNAME', string] => [names[n] as string, 'CNAME', alias]),
    ...records.map((data): [string, Query['type'], string] => [names.at(-1) as string, type, data]),
  ];
}

const WORDS = { SRV: 'service', PTR: 'name', CNAME: 'canonical name' };

/** Source: busybox networking/nslookup.c (add_query_with_search), and BIND's for other systems. */
export function* nslookup([, ...words]: readonly string[], io: Io, network: Network): Run {
  const { isBusybox, searchesShortNamesOnly: isRecent } = io.world;
  const [given, server] = words.filter((word) => !word.startsWith('-'));
  announceIgnored(
    io,
    'nslookup',
    words.filter((word) => /^-(?!(type|q\w*)=)/.test(word)),
  );
  const type = words.find((word) => /^-(type|q\w*)=/.test(word))?.split('=')[1];
  const query = queryOf(given, type, server, Boolean(isRecent && given?.includes('.')));
  const reply = yield* network(io, query);
  if (reply.isLost) return print(io, [NO_SERVER, '']) || 1;
  const found = recordsIn(query, reply).map(([name, kind, data]) =>
    kind === 'A' || kind === 'AAAA'
      ? `Name:\t${name}\nAddress: ${data}`
      : `${name}\t${WORDS[kind]} = ${data}${kind === 'CNAME' && !isBusybox ? '.' : ''}`,
  );
  // BusyBox asks for all names of the search list at once, for A and for AAAA, and fails if any of them does not exist.
  const searched = isRecent && !query.isExact ? resolver(io, 'search').map((domain) => `${given}.${domain}`) : [];
  const missing = searched.length > 0 ? searched.filter((name) => name !== reply.name) : reply.name ? [] : [query.name];
  const complaints = missing.flatMap((name) =>
    Array(isRecent && !type && query.type === 'A' ? 2 : 1).fill(
      `** server can't find ${name}: ${reply.rcode ?? 'NXDOMAIN'}\n`,
    ),
  );
  const isEmpty = reply.name !== undefined && found.length === 0;
  const asked = serverOf(io, query);
  print(io, [`Server:\t\t${asked}`, `Address:\t${asked}${isBusybox ? ':' : '#'}53`, '', ...complaints]);
  print(io, isEmpty ? [`*** Can't find ${query.name}: No answer`, ''] : found.length > 0 ? [...found, ''] : []);
  return missing.length > 0 ? 1 : 0;
}

const HAS = {
  A: 'has address',
  AAAA: 'has IPv6 address',
  SRV: 'has SRV record',
  PTR: 'domain name pointer',
  CNAME: 'is an alias for',
};

export function* host(argv: readonly string[], io: Io, network: Network): Run {
  const { operands, value } = readCommandLine(argv, io, {
    options: 't=',
    implied: '4',
    ignored: 'W= R=',
    ignoresOthers: true,
    operands: 2,
  });
  const query = queryOf(operands[0], value('t'), operands[1], false);
  const reply = yield* network(io, query);
  if (reply.name === undefined)
    return (
      print(io, [
        reply.isLost
          ? NO_SERVER
          : `Host ${query.name} not found: ${{ NXDOMAIN: 3, SERVFAIL: 2, REFUSED: 5 }[reply.rcode ?? 'NXDOMAIN']}(${reply.rcode ?? 'NXDOMAIN'})`,
      ]) || 1
    );
  const found = recordsIn(query, reply).map(
    ([name, type, data]) => `${name} ${HAS[type]} ${data}${type.startsWith('A') ? '' : '.'}`,
  );
  return print(io, found.length > 0 ? found : [`${reply.name} has no ${query.type} record`]);
}
