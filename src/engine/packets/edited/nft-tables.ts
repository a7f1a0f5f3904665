/** The tables of nftables: how they are declared, checked and printed. */
import type { NftChain, NftSet, NftTable } from '../../os/network/edited-rules.ts';
import { NotModelled } from '../../os/shell/assumptions.ts';
import { RuleError } from './conditions.ts';
import { parseNftRule, withoutComment } from './nft-rule.ts';
import { itemsOf, type Statement, wordsIn } from './nft-syntax.ts';

export const PROXY_TABLE = 'kube-proxy';

export const findTable = (tables: readonly NftTable[], family: string, name: string): NftTable | undefined =>
  tables.find((table) => table.family === family && table.name === name);

export function addTable(tables: NftTable[], family: string, name: string): NftTable {
  const found = findTable(tables, family, name);
  if (found) return found;
  const handle = Math.max(0, ...tables.map((table) => table.handle)) + 1;
  const table = { family, name, handle, sets: [], chains: [], lastHandle: 0 };
  tables.push(table);
  return table;
}

/** Adds what the body of a table declares. */
export function declare(table: NftTable, block: readonly Statement[]): void {
  for (const { words, block: inner = [] } of block) {
    const [kind, name = ''] = words;
    if (kind === 'comment') table.comment = name;
    else if (kind === 'chain') addChain(table, name, inner);
    else if (kind === 'set' || kind === 'map') addSet(table, kind, name, inner);
    else throw new NotModelled(`"${words.join(' ')}" in a table of nftables`);
  }
}

const BASE = /^type (filter|nat|route) hook (prerouting|input|forward|output|postrouting) priority (.+)$/;
const PRIORITIES: Readonly<Record<string, number>> = {
  raw: -300,
  mangle: -150,
  dstnat: -100,
  filter: 0,
  security: 50,
  srcnat: 100,
};

/** The number of `filter`, `dstnat - 10` or `-100`. */
export function priorityOf(text: string): number {
  const [, name = 'filter', offset = '0'] = /^([a-z]+)?([-+]?\d+)?$/.exec(text.replaceAll(' ', '')) ?? ['', ''];
  if (!Object.hasOwn(PRIORITIES, name)) throw new RuleError(`invalid priority expression value in this context.`);
  return (PRIORITIES[name] as number) + Number(offset);
}

export function addChain(table: NftTable, name: string, block: readonly Statement[]): void {
  const found = table.chains.find((one) => one.name === name);
  const chain: NftChain = found ?? { name, handle: ++table.lastHandle, rules: [] };
  if (!found) table.chains.push(chain);
  for (const { words } of block) {
    const [first, value = ''] = words;
    if (first === 'type') {
      const [, type = '', hook, priority = ''] = BASE.exec(words.join(' ')) ?? [];
      if (hook === undefined) throw new NotModelled(`"${words.join(' ')}" in a chain of nftables`);
      chain.base = { type, hook, priority: priorityOf(priority) === 0 ? 'filter' : priority };
    } else if (first === 'policy') {
      if (value !== 'accept' && value !== 'drop') throw new RuleError(`syntax error, unexpected ${value}`);
      chain.policy = value;
    } else if (first === 'comment' && words.length === 2) chain.comment = value;
    else chain.rules.push(newRule(table, words));
  }
  if (chain.policy && !chain.base) throw new RuleError('Operation not supported');
}

export const newRule = (table: NftTable, words: readonly string[]): NftChain['rules'][number] => ({
  text: words.join(' ').replace(/\bcounter packets \d+ bytes \d+/, 'counter'),
  handle: ++table.lastHandle,
});

export function addSet(table: NftTable, kind: NftSet['kind'], name: string, block: readonly Statement[]): void {
  const found = table.sets.find((one) => one.name === name);
  const set: NftSet = found ?? { kind, name, handle: ++table.lastHandle, properties: [], elements: [] };
  if (!found) table.sets.push(set);
  for (const { words } of block) {
    const line = words.join(' ');
    if (words[0] === 'elements') addElements(set, itemsOf(words.at(-1) ?? ''));
    else if (!/^(type|flags|size|timeout|comment) /.test(line)) throw new NotModelled(`"${line}" in a ${kind}`);
    else if (!found) set.properties.push(line);
  }
  const expires = set.properties.some((line) => line.startsWith('timeout '));
  if (set.elements.length > 0 && expires) throw new NotModelled('an element that expires');
  if (!set.properties.some((line) => line.startsWith('type ')))
    throw new RuleError(`${kind} definition does not specify key`);
}

/** What identifies an element: its text without the comment and the verdict. */
export const keyOfElement = (element: string): string =>
  withoutComment(wordsIn(element)).join(' ').replace(/ : .*/, '');

export function addElements(set: NftSet, elements: readonly string[]): void {
  const known = new Map(set.elements.map((element) => [keyOfElement(element), element]));
  for (const element of elements) {
    const before = known.get(keyOfElement(element));
    if (before === undefined) set.elements.push(element);
    else if (before !== element) throw new RuleError('File exists');
  }
}

/** Throws what the kernel would refuse: a rule that names something missing, NAT in a filter, or chains in a circle. */
export function checkTable(table: NftTable): void {
  const parsed = new Map(
    table.chains.map(({ name, rules }) => [name, rules.map(({ text }) => parseNftRule(text, table))]),
  );
  const visit = (name: string, base: NftChain['base'], path: readonly string[]): void => {
    if (path.includes(name)) throw new RuleError('Too many links');
    for (const { lines, uses } of parsed.get(name) ?? []) {
      const isNat = lines.some(({ rule }) => rule.jump === 'DNAT' || rule.jump === 'MASQUERADE');
      if (isNat && base?.type !== 'nat') throw new RuleError('Operation not supported');
      for (const used of uses) visit(used, base, [...path, name]);
    }
  };
  for (const { name, base } of table.chains) if (base) visit(name, base, []);
}

export interface ListOptions {
  readonly hasHandles?: boolean;
  /** How many connections have matched a rule, by its line. */
  countOf?(line: string): number;
}

/** The size of the first packet of a TCP connection. Counters see only those. */
export const FIRST_PACKET_BYTES = 60;

/** What `nft list table` prints. */
export function tableText(table: NftTable, { hasHandles = false, countOf }: ListOptions = {}): string {
  const handleOf = ({ handle }: { handle: number }): string => (hasHandles ? ` # handle ${handle}` : '');
  const block = (title: string, owner: { handle: number }, lines: readonly (string | undefined | false)[]): string =>
    `\t${title} {${handleOf(owner)}\n${lines.map((line) => (line ? `\t\t${line}\n` : '')).join('')}\t}\n`;
  const sets = table.sets.map((set) =>
    block(`${set.kind} ${set.name}`, set, [
      ...set.properties,
      set.elements.length > 0 && `elements = { ${set.elements.join(',\n\t\t\t     ')} }`,
    ]),
  );
  const chains = table.chains.map((chain) => {
    const { name, comment, base, policy = 'accept', rules } = chain;
    const texts = rules.map((rule) => {
      const count = countOf?.(`${name}: ${rule.text}`) ?? 0;
      const counter = `counter packets ${count} bytes ${count * FIRST_PACKET_BYTES}`;
      return rule.text.replace(/(?<=^| )counter(?= |$)/, counter) + handleOf(rule);
    });
    return block(`chain ${name}`, chain, [
      comment && `comment ${comment}`,
      base && `type ${base.type} hook ${base.hook} priority ${base.priority}; policy ${policy};`,
      ...texts,
    ]);
  });
  const comment = table.comment ? `\tcomment ${table.comment}\n` : '';
  return `table ${table.family} ${table.name} {${handleOf(table)}\n${comment}${[...sets, ...chains].join('\n')}}\n`;
}
