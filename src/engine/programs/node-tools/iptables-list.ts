/** What `iptables -S` and `iptables -L` print. */
import type { IptablesChain, IptablesTable } from '../../os/network/edited-rules.ts';
import { PROTOCOL_NUMBERS } from '../../packets/edited/iptables-rule.ts';
import { lineOfRule, referencesTo, sortedChains } from '../../packets/edited/iptables-tables.ts';
import { FIRST_PACKET_BYTES } from '../../packets/edited/nft-tables.ts';

type Listing = (
  table: IptablesTable,
  chains: IptablesChain[],
  switches: ReadonlySet<string>,
  countOf: (line: string) => number,
) => string[];

export const listRules: Listing = (table, chains, switches, countOf) => {
  const sorted = sortedChains({ ...table, chains });
  const withCounter = (line: string): string =>
    line.replace(/( -[jg] [^"]+)?$/, ` -c ${countOf(line)} ${countOf(line) * FIRST_PACKET_BYTES}$1`);
  const lines = sorted.flatMap(({ name, rules }) => rules.map((rule) => lineOfRule(name, rule)));
  return [
    ...sorted.map(({ name, policy }) => (policy ? `-P ${name} ${policy}` : `-N ${name}`)),
    ...(switches.has('v') ? lines.map(withCounter) : lines),
  ];
};

export const listChains: Listing = (table, chains, switches, countOf) => {
  const isVerbose = switches.has('v');
  const numbered = (line: string, at: number): string =>
    (switches.has('line-numbers') ? String(at || 'num').padEnd(5) : '') + line;
  const titles = isVerbose
    ? ' pkts bytes target     prot opt in     out     source               destination         '
    : 'target     prot opt source               destination         ';
  const blocks = sortedChains({ ...table, chains }).flatMap(({ name, policy, rules }) => {
    const dropped = countOf(`-P ${name} DROP`);
    const counted = isVerbose ? ` ${dropped} packets, ${dropped * FIRST_PACKET_BYTES} bytes` : '';
    const about = policy ? `policy ${policy}${counted}` : `${referencesTo(table, name)} references`;
    const rows = rules.map((rule) =>
      rowOf(rule, switches.has('n'), isVerbose ? countOf(lineOfRule(name, rule)) : undefined),
    );
    return ['', `Chain ${name} (${about})`, ...[titles, ...rows].map(numbered)];
  });
  return blocks.slice(1);
};

/** How `-L` words what `-S` gives as options. */
const WORDINGS: readonly (readonly [RegExp, string])[] = [
  [/( !)? -[sdiopjg] \S+| -m (conntrack|state)/g, ''],
  [/-m comment --comment (?:"(.*?)(?<!\\)"|(\S+))/, '/* $1$2 */'],
  [/-m addrtype/, 'ADDRTYPE match'],
  [/-m mark (! )?--mark/, 'mark match $1'],
  [/-m icmp --icmp-type/, 'icmptype'],
  [/(?:(!) )?--([sd])port (\d+:)/g, '$2pts:$1$3'],
  [/(?:(!) )?--([sd])port /g, '$2pt:$1'],
  [/--to-destination /, 'to:'],
  [/--set-xmark (\w+)\/0x0\b/, 'MARK xor $1'],
  [/--set-xmark (\w+)\/\w+/, 'MARK or $1'],
  [/ +(-m |--)?/g, ' '],
];

/** With a `count`, the row has the columns of `-v`. */
function rowOf(rule: string, isNumeric: boolean, count: number | undefined): string {
  const text = ` ${rule}`;
  const given = (flag: string): string | undefined =>
    new RegExp(` (!?) ?-${flag} (\\S+)`).exec(text.replace(/".*"/, ''))?.slice(1).join('');
  const address = (flag: string): string =>
    (given(flag)?.replace('/32', '') ?? (isNumeric ? '0.0.0.0/0' : 'anywhere')).padEnd(20);
  const device = (flag: string): string => (given(flag) ?? (isNumeric ? '*' : 'any')).padEnd(6);
  const protocol = given('p') ?? 'all';
  const shownProtocol = ((isNumeric && PROTOCOL_NUMBERS[protocol]) || protocol).padEnd(4);
  const rest = WORDINGS.reduce((words, [pattern, wording]) => words.replace(pattern, wording), text);
  const counters =
    count === undefined ? '' : `${String(count).padStart(5)} ${String(count * FIRST_PACKET_BYTES).padStart(5)} `;
  const devices = count === undefined ? '' : `${device('i')} ${device('o')}  `;
  return `${counters}${(given('[jg]') ?? '').padEnd(9)}  ${shownProtocol} --  ${devices}${address('s')} ${address('d')}${rest}`;
}
