/** nft. All commands of one call are one transaction. */
import type { EditedRules, NftChain, NftSet, NftTable } from '../../os/network/edited-rules.ts';
import { NotModelled } from '../../os/shell/assumptions.ts';
import { linesOf, print } from '../../os/shell/tools/io.ts';
import { RuleError } from '../../packets/edited/conditions.ts';
import { emptyTables, tableOf } from '../../packets/edited/iptables-tables.ts';
import { NO_SUCH, parseNftRule } from '../../packets/edited/nft-rule.ts';
import { itemsOf, type Statement, statementsIn } from '../../packets/edited/nft-syntax.ts';
import {
  addChain,
  addElements,
  addSet,
  addTable,
  checkTable,
  declare,
  findTable,
  keyOfElement,
  type ListOptions,
  newRule,
  tableText,
} from '../../packets/edited/nft-tables.ts';
import { countersOf, textOf, withRules } from './edit-rules.ts';
import { fail, type NodeIo } from './tool.ts';

const VERBS = /^(add|create|insert|replace|delete|flush|list)$/;
const OBJECTS = /^(table|chain|rule|set|map|element)$/;
const FAMILIES = /^(ip|ip6|inet|arp|bridge|netdev)$/;
const BUSY = 'Device or resource busy';

export function nft(argv: readonly string[], io: NodeIo): number {
  const words = argv.slice(1);
  const options = new Set<string>();
  let file: string | undefined;
  while (/^-./.test(words[0] ?? '')) {
    const option = words.shift() as string;
    if (option === '--') break;
    if (/^(-v|--version)$/.test(option)) return print(io, ['nftables v1.0.6 (Lester Gooch #5)']);
    if (/^(-f|--file)$/.test(option)) file = words.shift() ?? '';
    // Addresses and ports are always printed as numbers.
    else if (/^(-[acn]|--(handle|check|numeric))$/.test(option))
      options.add(option.replace('--handle', '-a').replace('--check', '-c'));
    else throw new NotModelled(`the option ${option} of nft`);
  }
  if (file === undefined && words.length === 0) return fail(io, 'nft: no command specified');
  // As in the real nft, a command takes the place of the file.
  const text = words.length > 0 ? words.join(' ') : textOf(io, file);
  const listing = { hasHandles: options.has('-a'), countOf: (line: string) => countersOf(io)?.get(line) ?? 0 };
  try {
    const run = (rules: EditedRules): string => {
      const statements = statementsIn(text);
      const out = statements.map((statement) => carryOut(rules, statement, listing)).join('');
      if (statements.some(({ words: [verb] }) => verb !== 'list')) rules.nftables.forEach(checkTable);
      return out;
    };
    return print(io, linesOf(withRules(io, run, options.has('-c'))));
  } catch (error) {
    if (!(error instanceof RuleError)) throw error;
    const isOfKernel = /^(Device|File|Operation|Too)/.test(error.message);
    return fail(io, `Error: ${isOfKernel ? 'Could not process rule: ' : ''}${error.message}`);
  }
}

/** One command, with the table that it names. */
interface Command {
  readonly verb: string;
  readonly what: string;
  readonly table: NftTable;
  /** The name of the chain or set, and what follows it. */
  readonly operands: readonly string[];
  readonly block: readonly Statement[];
}

/** Returns what the command prints. */
function carryOut(rules: EditedRules, { words, block = [] }: Statement, listing: ListOptions): string {
  const [verb = '', what = '', ...names] = VERBS.test(words[0] ?? '') ? words : ['add', ...words];
  const phrase = [verb, what, ...names].join(' ');
  if (phrase === 'list ruleset') return rules.nftables.map((table) => tableText(table, listing)).join('');
  if (/^list tables( ip)?$/.test(phrase))
    return rules.nftables
      .flatMap(({ family, name }) => ((names[0] ?? family) === family ? `table ${family} ${name}\n` : []))
      .join('');
  if (phrase === 'flush ruleset') {
    // iptables keeps its tables in nftables too.
    rules.iptables = emptyTables();
    rules.nftables = [];
    return '';
  }
  if (!OBJECTS.test(what)) throw new NotModelled(`nft ${words.slice(0, 2).join(' ')}`);
  const [family = '', name, ...operands] = FAMILIES.test(names[0] ?? '') ? names : ['ip', ...names];
  if (name === undefined) throw new RuleError('syntax error, unexpected newline, expecting string');
  const isAdding = verb === 'add' || verb === 'create';
  if (family !== 'ip' && family !== 'inet') throw new NotModelled(`the family ${family} of nftables`);
  const extra = operands[what === 'table' ? 0 : what === 'element' ? 2 : 1];
  if (what !== 'rule' && extra !== undefined) throw new RuleError(`syntax error, unexpected string "${extra}"`);
  if (family === 'ip' && rules.iptables.some((one) => one.name === name))
    return changeIptables(rules, `${verb} ${what}`, name);
  const found = findTable(rules.nftables, family, name);
  if (verb === 'create' && what === 'table' && found) throw new RuleError('File exists');
  const table = isAdding && what === 'table' ? addTable(rules.nftables, family, name) : found;
  if (table === undefined) throw new RuleError(NO_SUCH);
  const command = { verb, what, table, operands, block };
  if (verb === 'list') return list(command, listing);
  if (what === 'rule') changeRule(command);
  else if (isAdding) add(command);
  else if (verb === 'flush') flush(command);
  else if (verb !== 'delete') throw new RuleError(`syntax error, unexpected ${what}, expecting rule`);
  else if (what === 'table') rules.nftables = rules.nftables.filter((one) => one !== table);
  else remove(command);
  return '';
}

function changeIptables(rules: EditedRules, phrase: string, name: string): string {
  const table = tableOf(rules, name);
  if (phrase === 'flush table') for (const chain of table.chains) chain.rules = [];
  else if (phrase === 'delete table') table.chains = tableOf({ ...rules, iptables: emptyTables() }, name).chains;
  else throw new NotModelled(`nft ${phrase} for the table ip ${name}, which belongs to iptables,`);
  return '';
}

function named<T extends { name: string }>(among: readonly T[], name: string | undefined): T {
  const found = among.find((one) => one.name === name);
  if (found === undefined) throw new RuleError(NO_SUCH);
  return found;
}

const chainOf = ({ table, operands }: Command): NftChain => named(table.chains, operands[0]);
const setOf = ({ table, operands }: Command): NftSet => named(table.sets, operands[0]);

function list(command: Command, listing: ListOptions): string {
  const { what, table } = command;
  if (what === 'table') return tableText(table, listing);
  if (what === 'rule' || what === 'element') throw new RuleError(`syntax error, unexpected ${what}`);
  const only = what === 'chain' ? { sets: [], chains: [chainOf(command)] } : { sets: [setOf(command)], chains: [] };
  return tableText({ ...table, comment: '', ...only }, listing);
}

function elementsOf({ operands: [, elements = ''] }: Command): string[] {
  if (!elements.startsWith('{')) throw new RuleError("syntax error, expecting '{'");
  return itemsOf(elements);
}

function add(command: Command): void {
  const { verb, what, table, block } = command;
  const [name = ''] = command.operands;
  if (what !== 'table' && name === '') throw new RuleError('syntax error, unexpected newline, expecting string');
  const isThere = what !== 'element' && (what === 'chain' ? table.chains : table.sets).some((one) => one.name === name);
  if (verb === 'create' && isThere) throw new RuleError('File exists');
  if (what === 'table') declare(table, block);
  else if (what === 'chain') addChain(table, name, block);
  else if (what === 'set' || what === 'map') addSet(table, what, name, block);
  else if (setOf(command).properties.some((line) => /^flags .*(dynamic|timeout)/.test(line)))
    throw new NotModelled('an element that expires');
  else addElements(setOf(command), elementsOf(command));
}

/** Flushing a table empties its chains, but not its sets. */
function flush(command: Command): void {
  const { what, table } = command;
  if (what === 'set' || what === 'map') setOf(command).elements = [];
  else for (const chain of what === 'table' ? table.chains : [chainOf(command)]) chain.rules = [];
}

function remove(command: Command): void {
  const { what, table } = command;
  if (what === 'element') {
    const set = setOf(command);
    for (const key of elementsOf(command).map(keyOfElement)) {
      const at = set.elements.findIndex((element) => keyOfElement(element) === key);
      if (at < 0) throw new RuleError(NO_SUCH);
      set.elements.splice(at, 1);
    }
    return;
  }
  const removed = what === 'chain' ? chainOf(command) : setOf(command);
  const others = table.chains.filter((chain) => chain !== removed);
  const used = others.flatMap(({ rules }) => rules.flatMap(({ text }) => parseNftRule(text, table).uses));
  if (used.includes(what === 'chain' ? removed.name : `@${removed.name}`)) throw new RuleError(BUSY);
  table.chains = others;
  table.sets = table.sets.filter((set) => set !== removed);
}

function changeRule(command: Command): void {
  const { verb, table } = command;
  const { rules } = chainOf(command);
  const [, keyword = '', number] = command.operands;
  const isPlaced = /^(handle|position|index)$/.test(keyword);
  const words = command.operands.slice(isPlaced ? 3 : 1);
  const at = keyword === 'index' ? Number(number) : rules.findIndex(({ handle }) => handle === Number(number));
  if (isPlaced && rules[at] === undefined) throw new RuleError(NO_SUCH);
  if ((verb === 'delete' || verb === 'replace') && keyword !== 'handle')
    throw new RuleError('syntax error, expecting handle');
  if ((verb === 'delete') !== (words.length === 0) || verb === 'flush' || verb === 'create')
    throw new RuleError('syntax error');
  if (verb === 'delete') rules.splice(at, 1);
  else if (verb === 'replace') rules[at] = { ...newRule(table, words), handle: Number(number) };
  else if (verb === 'insert') rules.splice(isPlaced ? at : 0, 0, newRule(table, words));
  else rules.splice(isPlaced ? at + 1 : rules.length, 0, newRule(table, words));
}
