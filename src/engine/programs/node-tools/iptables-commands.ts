/** The commands of iptables that change a table. */
import type { IptablesChain, IptablesTable } from '../../os/network/edited-rules.ts';
import { NotModelled } from '../../os/shell/assumptions.ts';
import { TARGETS } from '../../packets/chains.ts';
import { RuleError } from '../../packets/edited/conditions.ts';
import { parseRule, usageError } from '../../packets/edited/iptables-rule.ts';
import { calledBy, chainOf, ensureChain, referencesTo } from '../../packets/edited/iptables-tables.ts';

export interface Command {
  /** The letter of its option. */
  verb: string;
  table?: string;
  chain?: string;
  /** The place of a rule, from 1. */
  number?: number;
  /** The policy of `-P`, or the new name of `-E`. */
  argument?: string;
  /** `n`, `v`, `x` and `line-numbers`. */
  readonly switches: Set<string>;
  readonly rule: string[];
}

const LONG_NAMES = new Map(
  Object.entries({
    append: 'A',
    check: 'C',
    delete: 'D',
    'delete-chain': 'X',
    exact: 'x',
    flush: 'F',
    insert: 'I',
    line: 'line-numbers',
    'line-numbers': 'line-numbers',
    list: 'L',
    'list-rules': 'S',
    'new-chain': 'N',
    numeric: 'n',
    policy: 'P',
    'rename-chain': 'E',
    replace: 'R',
    table: 't',
    verbose: 'v',
    wait: 'w',
    zero: 'Z',
  }),
);
const NO_CHAIN = 'No chain/target/match by that name.';
const NO_RULE = 'Bad rule (does a matching rule exist in that chain?).';
const MAX_NAME = 28;

/** Separates the command and its switches from the words of the rule. */
export function readCommand(given: readonly string[]): Command {
  const command: Command = { verb: '', switches: new Set(), rule: [] };
  const words = [...given];
  const operand = (pattern = /^[^-!]/): string | undefined =>
    pattern.test(words[0] ?? '') ? words.shift() : undefined;
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (/^-[nvxw][A-Za-z]+$|^-[LS][nvx]+$/.test(word)) {
      words.unshift(...[...word.slice(1)].map((letter) => `-${letter}`));
      continue;
    }
    const [written = '', attached] = word.replace(/^-t(?=\w)/, '-t=').split('=');
    const name = (written.startsWith('--') ? LONG_NAMES.get(written.slice(2)) : /^-(\w)$/.exec(written)?.[1]) ?? '';
    if (name !== '' && name !== 't' && attached !== undefined) {
      if (!/^[A-Zw]$/.test(name) || !written.startsWith('--')) throw usageError(`unknown option "${word}"`);
      if (attached === '') throw usageError(`option "${written}" requires an argument`);
      words.unshift(attached);
    }
    if (name === 't') command.table = attached ?? words.shift() ?? '';
    else if (name === 'w') operand(/^\d+$/);
    else if (/^([nvx]|line-numbers)$/.test(name)) command.switches.add(name);
    else if (/^[ACDEFILNPRSXZ]$/.test(name)) {
      if (command.verb !== '') throw usageError(`Cannot use -${name} with -${command.verb}`);
      command.verb = name;
      command.chain = operand();
      if (name === 'P' || name === 'E') command.argument = operand();
      const number = /[DILRSZ]/.test(name) ? operand(/^\d+$/) : undefined;
      if (number !== undefined) command.number = Number(number);
    } else command.rule.push(word, ...(word === '--comment' ? words.splice(0, 1) : []));
  }
  if (command.verb === '') {
    parseRule(command.rule);
    throw usageError('no command specified');
  }
  if (command.chain === undefined && !/[FLSXZ]/.test(command.verb))
    throw usageError(`option "-${command.verb}" requires an argument`);
  const ofListing = [...command.switches].find((name) => name !== 'v');
  if (ofListing && command.verb !== 'L')
    throw usageError(`Illegal option \`-${ofListing.replace('line-numbers', '0')}' with this command`);
  if (command.rule.length > 0 && (!/[ACDIR]/.test(command.verb) || (command.verb === 'D' && command.number)))
    throw usageError(
      command.rule[0]?.startsWith('-')
        ? `Illegal option \`${command.rule[0]}' with this command`
        : `Bad argument \`${command.rule[0]}'`,
    );
  return command;
}

export function existingChain(table: IptablesTable, name = ''): IptablesChain {
  const chain = chainOf(table, name);
  if (chain === undefined) throw new RuleError(NO_CHAIN);
  return chain;
}

/** Throws a `RuleError` or `NotModelled`. */
export function changeTable(table: IptablesTable, command: Command): void {
  const { verb, chain: name, argument } = command;
  if (command.switches.has('v')) throw new NotModelled(`the option -v with -${verb}`);
  switch (verb) {
    case 'F':
      for (const chain of name === undefined ? table.chains : [existingChain(table, name)]) chain.rules = [];
      return;
    case 'X':
      deleteChains(
        table,
        name === undefined ? table.chains.filter(({ policy }) => !policy) : [existingChain(table, name)],
      );
      return;
    case 'N':
      ensureChain(table, newName(table, name));
      return;
    case 'E':
      rename(table, existingChain(table, name), newName(table, argument));
      return;
    case 'P': {
      const chain = chainOf(table, name ?? '');
      if (argument === undefined) throw usageError('-P requires a chain and a policy');
      if (!chain?.policy) throw new RuleError('Bad built-in chain name.');
      if (argument !== 'ACCEPT' && argument !== 'DROP')
        throw new RuleError("Bad policy name. Run `dmesg' for more information.");
      checkTarget(table, argument);
      chain.policy = argument;
      return;
    }
    default:
      if (!/[ACDIR]/.test(verb)) throw new NotModelled(`-${verb} in iptables-restore`);
      changeRule(table, command);
  }
}

function newName(table: IptablesTable, name = ''): string {
  if (name.length > MAX_NAME) throw usageError(`chain name \`${name}' too long (must be under ${MAX_NAME + 1} chars)`);
  if (!/^[^\s"]+$/.test(name)) throw usageError(`Invalid chain name \`${name}'`);
  if (TARGETS.has(name)) throw usageError('chain name may not clash with target name');
  if (chainOf(table, name)) throw new RuleError('Chain already exists.');
  return name;
}

function rename(table: IptablesTable, renamed: IptablesChain, name: string): void {
  if (renamed.policy) throw new RuleError(NO_CHAIN);
  for (const chain of table.chains)
    chain.rules = chain.rules.map((rule) =>
      calledBy(rule) === renamed.name ? rule.slice(0, -renamed.name.length) + name : rule,
    );
  renamed.name = name;
}

function deleteChains(table: IptablesTable, chains: readonly IptablesChain[]): void {
  const busy = chains.find(({ name, policy, rules }) => policy || rules.length > 0 || referencesTo(table, name) > 0);
  if (busy) throw new RuleError(` CHAIN_DEL failed (Device or resource busy): chain ${busy.name}`, 4);
  table.chains = table.chains.filter((chain) => !chains.includes(chain));
}

function checkTarget(table: IptablesTable, target: string | undefined): void {
  if (table.name === 'nat' && target === 'DROP')
    throw usageError('\nThe "nat" table is not intended for filtering, the use of DROP is therefore inhibited.\n\n');
}

/** The tables and the built-in chains in which a target is allowed. */
const PLACES: Readonly<Record<string, RegExp>> = {
  DNAT: /^nat (PREROUTING|OUTPUT|)$/,
  MASQUERADE: /^nat (POSTROUTING|)$/,
  REJECT: /^filter /,
};

function changeRule(table: IptablesTable, { verb, chain: name, number, rule: words }: Command): void {
  const chain = existingChain(table, name);
  const { rules } = chain;
  if (number === 0) throw usageError("Invalid rule number `0'");
  if (verb === 'D' && number !== undefined) {
    if (number > rules.length) throw new RuleError('Index of deletion too big.');
    rules.splice(number - 1, 1);
    return;
  }
  const text = checkedRule(table, chain, words);
  if (verb === 'A') rules.push(text);
  else if (verb === 'I') {
    if ((number ?? 1) > rules.length + 1) throw new RuleError('Index of insertion too big.');
    rules.splice((number ?? 1) - 1, 0, text);
  } else if (verb === 'R') {
    if (number === undefined) throw usageError('-R requires a rule number');
    if (number > rules.length) throw new RuleError('Index of replacement too big.');
    rules[number - 1] = text;
  } else if (!rules.includes(text)) throw new RuleError(NO_RULE);
  else if (verb === 'D') rules.splice(rules.indexOf(text), 1);
}

/** The text of a rule that may stand in that chain. */
function checkedRule(table: IptablesTable, chain: IptablesChain, words: readonly string[]): string {
  const { text, rule } = parseRule(words);
  checkTarget(table, rule.jump);
  const hook = chain.policy ? chain.name : '';
  const forbidden = /^(OUTPUT|POSTROUTING)$/.test(hook) ? '-i' : /^(INPUT|PREROUTING)$/.test(hook) ? '-o' : undefined;
  if (forbidden && text.split(/ ?-m /)[0]?.split(' ').includes(forbidden))
    throw usageError(`Can't use ${forbidden} with ${hook}\n`);
  const called = calledBy(text);
  if (called && !chainOf(table, called)) throw usageError(`Chain '${called}' does not exist`);
  const isMisplaced = called
    ? chainOf(table, called)?.policy
    : PLACES[rule.jump ?? '']?.test(`${table.name} ${hook}`) === false;
  if (isMisplaced) throw new RuleError(` RULE_APPEND failed (Invalid argument): rule in chain ${chain.name}`, 4);
  return text;
}

/** The kernel refuses chains that lead from a built-in chain into a circle. */
export function checkLoops(table: IptablesTable, changed?: string): void {
  const chains = new Map(table.chains.map((chain) => [chain.name, chain]));
  const checked = new Set<string>();
  const visit = (name: string, path: readonly string[]): void => {
    if (path.includes(name))
      throw new RuleError(` RULE_APPEND failed (Too many links): rule in chain ${changed ?? name}`, 4);
    if (checked.has(name)) return;
    for (const called of chains.get(name)?.rules.map(calledBy) ?? []) if (called) visit(called, [...path, name]);
    checked.add(name);
  };
  for (const { name, policy } of table.chains) if (policy) visit(name, []);
}
