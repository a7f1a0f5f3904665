import { warn } from '../assumptions.ts';
import type { Io, Network, Run } from '../world.ts';
import { print } from './io.ts';
import { NO_SERVER, queryOf, recordsIn, serverOf } from './name-lookups.ts';
import { announceIgnored } from './options.ts';

const IS_TYPE = /^(A|AAAA|SRV|PTR|CNAME|ANY|MX|NS|SOA|TXT)$/i;

export function* dig([, ...words]: readonly string[], io: Io, network: Network): Run {
  announceIgnored(
    io,
    'dig',
    words.filter((word) => /^[-+](?!(short|search|nosearch|noall|answer|t|4)$)/.test(word)),
  );
  const server = words.find((word) => word.startsWith('@'))?.slice(1);
  const [given, ...more] = words.filter((word) => /^(?!IN$)[^-+@]/i.test(word) && !IS_TYPE.test(word));
  for (const word of more) warn(io, `the argument "${word}" of dig`, 'it has no effect');
  const query = queryOf(
    given,
    words.find((word) => IS_TYPE.test(word)),
    server,
    !words.includes('+search'),
  );
  const reply = yield* network(io, query);
  if (reply.isLost) return print(io, [NO_SERVER]) || 9;
  const { name = query.name.replace(/\.$/, ''), ttl = 30 } = reply;
  const found = recordsIn(query, reply).map(
    ([owner, type, data]) => [owner, type, type.startsWith('A') ? data : `${data}.`] as const,
  );
  if (words.includes('+short'))
    return print(
      io,
      found.map(([, , data]) => data),
    );
  const records = found.map(([owner, type, data]) => `${owner}. ${ttl}\tIN\t${type}\t${data}`);
  if (words.includes('+noall')) return print(io, records);
  return print(io, [
    `;; ->>HEADER<<- opcode: QUERY, status: ${reply.name ? 'NOERROR' : (reply.rcode ?? 'NXDOMAIN')}\n`,
    `;; QUESTION SECTION:\n;${name}.\tIN\t${query.type}\n`,
    ...(records.length > 0 ? [';; ANSWER SECTION:', ...records, ''] : []),
    `;; SERVER: ${serverOf(io, query)}#53`,
  ]);
}
