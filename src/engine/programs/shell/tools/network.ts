import { assumeOutput } from '../assumptions.ts';
import { Failure } from '../failure.ts';
import type { Question } from '../state.ts';
import type { Io, Outcome, Tools } from '../world.ts';
import { pause } from './basics.ts';
import { connection, troubleOf } from './connections.ts';
import { print } from './io.ts';
import { amountOf, readOptions } from './options.ts';
import { curl, wget } from './web-clients.ts';

/** The command that a redirection to bash's `/dev/tcp/HOST/PORT` stands for. */
export const CONNECT = '%connect';
const NO_SERVER = ';; connection timed out; no servers could be reached';

/** The tools that ask for names and connect. */
export const networkTools: Tools = {
  ...{ curl, dig, host, nc, ncat: nc, netcat: nc, nslookup, ping, wget },
  telnet: ([, ...words], io) => nc(['telnet', '-v', ...words], io),
  [CONNECT]: ([, name = '', port = ''], io) => {
    if (io.answer?.for !== 'http') return connection(name, port);
    if (io.answer.status !== undefined) return 0;
    io.err(`${io.get('0')}: /dev/tcp/${name}/${port}: ${TROUBLES[troubleOf(io.answer.body)]}`);
    return 1;
  },
  getent: ([, , name = ''], io) => {
    if (io.answer?.for !== 'lookup') return { for: 'lookup', name };
    const { addresses, name: full = name } = io.answer;
    return addresses.length === 0
      ? 2
      : print(
          io,
          addresses.map((address) => `${address.padEnd(15)} ${full}`),
        );
  },
};

const TROUBLES = { name: 'Name or service not known', silence: 'Connection timed out', refused: 'Connection refused' };

function nc(argv: readonly string[], io: Io): Outcome {
  const { operands, has, value } = readOptions(argv, 'w i p s q');
  const [name, port] = operands.flatMap((word) => word.split(':'));
  if (name === undefined || !/^\d+$/.test(port ?? '')) throw new Failure('a host and a port are needed');
  if (io.answer?.for !== 'http') return connection(name, Number(port), value('w'));
  const trouble = io.answer.status === undefined && troubleOf(io.answer.body);
  if (trouble === 'name') throw new Failure(`bad address '${name}'`);
  if (has('v')) io.err(trouble ? `${argv[0]}: ${name}:${port}: ${TROUBLES[trouble]}` : `${name}:${port} open`);
  if (!trouble && io.isPiped && !has('z'))
    assumeOutput(io, 'a conversation over a plain TCP connection', 'the server is assumed to say nothing');
  return trouble ? 1 : 0;
}

const TYPES = ['A', 'AAAA', 'SRV', 'PTR'] as const;
const typeOf = (word = ''): (typeof TYPES)[number] | undefined => TYPES.find((type) => type === word.toUpperCase());
const isAddress = (word: string): boolean => /^\d+(\.\d+){3}$/.test(word);
const serverOf = (io: Io): string =>
  /nameserver (\S+)/.exec(io.world.readFile('/etc/resolv.conf') ?? '')?.[1] ?? '127.0.0.53';

function queryOf(given: string | undefined, type: string | undefined, server: string | undefined, isExact: boolean) {
  if (given === undefined) throw new Failure('a name is needed');
  const name = isAddress(given) ? `${given.split('.').reverse().join('.')}.in-addr.arpa` : given;
  const how = { ...(server && { server }), ...((isExact || isAddress(given)) && { isExact: true }) };
  return { for: 'lookup', name, type: isAddress(given) ? 'PTR' : (typeOf(type) ?? 'A'), ...how } satisfies Question;
}

/** Source: busybox networking/nslookup.c (add_query_with_search). */
function nslookup([, ...words]: readonly string[], io: Io): Outcome {
  const [given, server] = words.filter((word) => !word.startsWith('-'));
  const type = words.find((word) => /^-(type|q\w*)=/.test(word))?.split('=')[1];
  const query = queryOf(given, type, server, Boolean(io.world.searchesShortNamesOnly && given?.includes('.')));
  if (io.answer?.for !== 'lookup') return query;
  const { addresses, name = query.name, isLost } = io.answer;
  const asked = server ?? serverOf(io);
  const record = (data: string): string =>
    query.type.startsWith('A')
      ? `Name:\t${name}\nAddress: ${data}`
      : `${name}\t${query.type === 'SRV' ? 'service' : 'name'} = ${data}`;
  const found = addresses.length > 0 ? addresses.map(record) : [`** server can't find ${query.name}: NXDOMAIN`];
  print(
    io,
    isLost
      ? [NO_SERVER, '']
      : [`Server:\t\t${asked}`, `Address:\t${asked}${io.world.isBusybox ? ':' : '#'}53`, '', ...found, ''],
  );
  return addresses.length > 0 ? 0 : 1;
}

function dig([, ...words]: readonly string[], io: Io): Outcome {
  const server = words.find((word) => word.startsWith('@'))?.slice(1);
  const given = words.find((word) => /^[^-+@]/.test(word) && !typeOf(word));
  const query = queryOf(
    given,
    words.find((word) => typeOf(word)),
    server,
    !words.includes('+search'),
  );
  if (io.answer?.for !== 'lookup') return query;
  const { addresses, name = query.name.replace(/\.$/, ''), isLost, ttl = 30 } = io.answer;
  if (isLost) return print(io, [NO_SERVER]) || 9;
  if (words.includes('+short')) return print(io, addresses);
  const records = addresses.map((data) => `${name}. ${ttl}\tIN\t${query.type}\t${data}`);
  if (words.includes('+noall')) return print(io, records);
  return print(io, [
    `;; ->>HEADER<<- opcode: QUERY, status: ${records.length > 0 ? 'NOERROR' : 'NXDOMAIN'}\n`,
    `;; QUESTION SECTION:\n;${name}.\tIN\t${query.type}\n`,
    ...(records.length > 0 ? [';; ANSWER SECTION:', ...records, ''] : []),
    `;; SERVER: ${server ?? serverOf(io)}#53`,
  ]);
}

const HAS = { A: 'has address', AAAA: 'has IPv6 address', SRV: 'has SRV record', PTR: 'domain name pointer' };

function host(argv: readonly string[], io: Io): Outcome {
  const { operands, value } = readOptions(argv, 't');
  const query = queryOf(operands[0], value('t'), operands[1], false);
  if (io.answer?.for !== 'lookup') return query;
  const { addresses, name = query.name, isLost } = io.answer;
  if (addresses.length === 0) return print(io, [isLost ? NO_SERVER : `Host ${query.name} not found: 3(NXDOMAIN)`]) || 1;
  return print(
    io,
    addresses.map((data) => `${name} ${HAS[query.type]} ${data}`),
  );
}

/** Finds the address and takes its time; the network has no ICMP. */
function ping(argv: readonly string[], io: Io): Outcome {
  const {
    operands: [name = ''],
    value,
  } = readOptions(argv, 'c w W i s t I');
  if (!io.resumed) return { for: 'lookup', name };
  if (io.answer?.for !== 'lookup') return 0;
  const [address] = io.answer.addresses;
  if (address === undefined) throw new Failure(`bad address '${name}'`);
  print(io, [`PING ${name} (${address}): 56 data bytes`, '(ICMP is not simulated: try nc -z or wget)']);
  const count = value('c', 'w');
  return pause({ ...io, resumed: false }, count === undefined ? Infinity : (amountOf(count) - 1) * 1000);
}
