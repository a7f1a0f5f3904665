import { iptablesSave, mangleSave } from '../../components/kube-proxy/iptables-save.ts';
import { nftList } from '../../components/kube-proxy/nftables-table.ts';
import { linesOf, print } from '../../os/shell/tools/io.ts';
import { readOptions } from '../../os/shell/tools/options.ts';
import { cniChains } from '../../packets/cni-rules.ts';
import { networkOf } from '../../packets/machine-network.ts';
import { fail, type NodeIo, type NodeWorld, only } from './tool.ts';

function saved({ kernel, config }: NodeWorld, table: string | undefined): string {
  const { state, runtime, podSubnet } = networkOf(kernel, config.name);
  const filter = state?.packetFilter ?? null;
  const tables = iptablesSave(filter, kernel.now, true, cniChains(runtime, podSubnet)).split(/^(?=# Generated)/m);
  return [mangleSave(filter, kernel.now), ...tables]
    .filter((text) => table === undefined || text.includes(`\n*${table}\n`))
    .join('');
}

/** The node's packet filter, whole or one table of it. */
export const iptablesSaved = (argv: readonly string[], io: NodeIo): number =>
  print(io, linesOf(saved(io.world, readOptions(argv, 't table').value('t', 'table'))));

/** `iptables -L` and `-S`, made of what `iptables-save` prints. */
export function iptables(argv: readonly string[], io: NodeIo): number {
  const node = io.world;
  const options = readOptions(argv, 't table');
  if (!options.has('L', 'list', 'S', 'list-rules')) throw only('-L and -S: kube-proxy alone writes rules');
  const text = saved(node, options.value('t', 'table') ?? 'filter');
  const [wanted] = options.operands;
  const chains = [...text.matchAll(/^:(\S+) (\S+)/gm)].filter(([, name]) => wanted === undefined || name === wanted);
  if (wanted !== undefined && chains.length === 0) return fail(io, 'iptables: No chain/target/match by that name.');
  const rules = text.split('\n').filter((line) => line.startsWith('-A '));
  const rulesOf = (chain = ''): string[] => rules.filter((rule) => rule.startsWith(`-A ${chain} `));
  if (options.has('S', 'list-rules'))
    return print(io, [
      ...chains.map(([, name, policy]) => (policy === '-' ? `-N ${name}` : `-P ${name} ${policy}`)),
      ...chains.flatMap(([, name]) => rulesOf(name)),
    ]);
  const numbered = (line: string, i: number): string =>
    (options.has('line-numbers') ? String(i || 'num').padEnd(5) : '') + line;
  const blocks = chains.flatMap(([, name, policy]) => [
    '',
    `Chain ${name} (${policy === '-' ? `${rules.filter((rule) => rule.endsWith(`-j ${name}`)).length} references` : `policy ${policy}`})`,
    ...[TITLES, ...rulesOf(name).map((rule) => listed(rule, options.has('n', 'numeric')))].map(numbered),
  ]);
  return print(io, blocks.slice(1));
}

const TITLES = 'target     prot opt source               destination         ';
const PROTOCOLS: Readonly<Record<string, string>> = { all: '0', tcp: '6', udp: '17', sctp: '132' };

/** How `-L` words what `-S` gives as options. */
const WORDINGS: readonly (readonly [RegExp, string])[] = [
  [/^-A \S+|( !)? -[sdpj] \S+| -m conntrack/g, ''],
  [/-m comment --comment "(.*?)"/, '/* $1 */'],
  [/-m addrtype/, 'ADDRTYPE match'],
  [/-m mark (! )?--mark/, 'mark match $1'],
  [/--dport /, 'dpt:'],
  [/--to-destination /, 'to:'],
  [/--set-xmark (\w+)\/0x0\b/, 'MARK xor $1'],
  [/--set-xmark (\w+)\/\w+/, 'MARK or $1'],
  [/ +(-m |--)?/g, ' '],
];

function listed(rule: string, isNumeric: boolean): string {
  const given = (flag: string): string | undefined =>
    new RegExp(` (!?) ?-${flag} (\\S+)`).exec(rule)?.slice(1).join('');
  const address = (flag: string): string =>
    (given(flag)?.replace('/32', '') ?? (isNumeric ? '0.0.0.0/0' : 'anywhere')).padEnd(20);
  const protocol = given('p') ?? 'all';
  const rest = WORDINGS.reduce((text, [pattern, wording]) => text.replace(pattern, wording), rule);
  return `${(given('j') ?? '').padEnd(9)}  ${((isNumeric && PROTOCOLS[protocol]) || protocol).padEnd(4)} --  ${address('s')} ${address('d')}${rest}`;
}

/** `nft list`: kube-proxy's table, whole or one chain, map or set of it. */
export function nft(argv: readonly string[], io: NodeIo): number {
  const { kernel, config } = io.world;
  const [verb, what = '', ...names] = readOptions(argv, '').operands;
  if (verb !== 'list') throw only('list: kube-proxy alone writes rules');
  const text = nftList(networkOf(kernel, config.name).state?.packetFilter ?? null);
  if (what === 'ruleset') return print(io, linesOf(text));
  if (what === 'tables') return print(io, text === '' ? [] : ['table ip kube-proxy']);
  const [table, name] = names.filter((word) => word !== 'ip');
  const block = text.match(/^\t\w.*\{\n[\s\S]*?^\t\}\n/gm)?.find((one) => one.startsWith(`\t${what} ${name} {`));
  const out = what === 'table' ? text : block && `table ip kube-proxy {\n${block}}\n`;
  return out && table === 'kube-proxy' ? print(io, linesOf(out)) : fail(io, 'Error: No such file or directory');
}
