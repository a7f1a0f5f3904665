/** iptables, iptables-save and iptables-restore, with the messages of v1.8.9. */
import type { EditedRules, IptablesTable } from '../../os/network/edited-rules.ts';
import { NotModelled } from '../../os/shell/assumptions.ts';
import { linesOf, print, write } from '../../os/shell/tools/io.ts';
import type { Options } from '../../os/shell/tools/options.ts';
import { MANY, readCommandLine } from '../../os/shell/tools/usage.ts';
import { RuleError } from '../../packets/edited/conditions.ts';
import { usageError, wordsOfRule } from '../../packets/edited/iptables-rule.ts';
import {
  chainOf,
  emptyTables,
  ensureChain,
  isInUse,
  lineOfRule,
  savedText,
} from '../../packets/edited/iptables-tables.ts';
import { FIRST_PACKET_BYTES } from '../../packets/edited/nft-tables.ts';
import { countersOf, textOf, withRules } from './edit-rules.ts';
import { changeTable, checkLoops, existingChain, readCommand } from './iptables-commands.ts';
import { listChains, listRules } from './iptables-list.ts';
import { fail, type NodeIo } from './tool.ts';

const VERSION = 'v1.8.9 (nf_tables)';

/** Prints the error of a tool in the form that its exit code has. */
function reporting(io: NodeIo, tool: string, run: () => number): number {
  try {
    return run();
  } catch (error) {
    if (!(error instanceof RuleError)) throw error;
    const { message, code } = error;
    io.err(code === 1 ? `${tool}: ${message}` : `${tool} ${VERSION}: ${message}`);
    if (code === 2) return fail(io, `Try \`${tool} -h' or '${tool} --help' for more information.`, code);
    return code === 3 ? fail(io, 'Perhaps iptables or your kernel needs to be upgraded.', code) : code;
  }
}

function tableNamed({ iptables: tables }: EditedRules, name: string): IptablesTable {
  if (name === 'security') throw new NotModelled('the table security');
  const table = tables.find((one) => one.name === name);
  if (table === undefined) throw new RuleError(`table '${name}' does not exist`, 3);
  return table;
}

export function iptables(argv: readonly string[], io: NodeIo): number {
  if (argv[1] === '-V' || argv[1] === '--version') return print(io, [`iptables ${VERSION}`]);
  return reporting(io, 'iptables', () => {
    const command = readCommand(argv.slice(1));
    const counters = countersOf(io);
    return withRules(io, (rules) => {
      const table = tableNamed(rules, command.table ?? 'filter');
      const { verb, chain, switches } = command;
      if (verb !== 'L' && verb !== 'S' && verb !== 'Z') {
        changeTable(table, command);
        checkLoops(table, chain);
        return 0;
      }
      const chains = chain === undefined ? table.chains : [existingChain(table, chain)];
      if (command.number !== undefined) throw new NotModelled(`the number of a rule after -${verb}`);
      const countOf = (line: string): number => counters?.get(line) ?? 0;
      if (verb !== 'Z') return print(io, (verb === 'L' ? listChains : listRules)(table, chains, switches, countOf));
      for (const one of chains) for (const rule of one.rules) counters?.delete(lineOfRule(one.name, rule));
      return 0;
    });
  });
}

/** The node's packet filter, whole or one table of it. */
export function iptablesSaved(argv: readonly string[], io: NodeIo): number {
  const { has, value, operands } = readCommandLine(argv, io, {
    options: 't|table= c|counters f|file=',
    operands: MANY,
  });
  if (operands.length > 0) return fail(io, 'Unknown arguments found on commandline');
  const counterOf = (line: string): string => {
    const count = countersOf(io)?.get(line) ?? 0;
    return has('c') ? `[${count}:${count * FIRST_PACKET_BYTES}] ` : '';
  };
  return reporting(io, 'iptables-save', () => {
    const name = value('t');
    const tables = withRules(io, (rules) =>
      name ? [tableNamed(rules, name)] : rules.iptables.filter((table) => table.name !== 'raw' || isInUse(table)),
    );
    const text = savedText(tables, io.world.now, counterOf);
    const file = value('f');
    if (file === undefined) return print(io, linesOf(text));
    write(io, file, text);
    return 0;
  });
}

export function iptablesRestore(argv: readonly string[], io: NodeIo): number {
  // The seconds after `--wait` are optional, and nobody else holds the lock here.
  const words = argv
    .filter((word, at) => !(/^\d+$/.test(word) && /^(-w|--wait)$/.test(argv[at - 1] ?? '')))
    .map((word) => word.replace(/^(-w|--wait=)\d+$/, '-w'));
  const options = readCommandLine(words, io, {
    options: 'n|noflush t|test T|table=',
    implied: 'w|wait',
    operands: MANY,
  });
  const { operands } = options;
  if (operands.length > 1) return fail(io, 'Unknown arguments found on commandline');
  const lines = linesOf(textOf(io, operands[0]));
  return reporting(io, 'iptables-restore', () => {
    // Each table is a transaction of its own, so those before a mistake are restored.
    for (let at = 0; at < lines.length; ) {
      const from = at;
      at = withRules(io, (rules) => restoreTable(rules, lines, from, options), options.has('t'));
    }
    return 0;
  });
}

/** Applies the lines up to the next COMMIT, and returns the index of the line after it. */
function restoreTable(rules: EditedRules, lines: readonly string[], from: number, options: Options): number {
  let table: IptablesTable | undefined;
  for (let at = from; at < lines.length; at++) {
    const line = (lines[at] as string).trim();
    if (line === '' || line.startsWith('#')) continue;
    try {
      if (table === undefined) table = beginTable(rules, line, options);
      else if (line !== 'COMMIT') applyLine(table, line);
      else {
        checkLoops(table);
        return at + 1;
      }
    } catch (error) {
      if (!(error instanceof RuleError)) throw error;
      if (error.code === 2) throw usageError(`${error.message}\nError occurred at line: ${at + 1}`);
      throw new RuleError(`line ${at + 1} failed${error.message && `: ${error.message}`}`);
    }
  }
  if (table !== undefined) throw new RuleError(`COMMIT expected at line ${lines.length + 1}`);
  return lines.length;
}

function beginTable(rules: EditedRules, line: string, options: Options): IptablesTable {
  if (!line.startsWith('*')) throw new RuleError('');
  const name = line.slice(1);
  const table = tableNamed(rules, name);
  const empty = tableNamed({ ...rules, iptables: emptyTables() }, name);
  // What is written to a table that `--table` leaves out is thrown away.
  if ((options.value('T') ?? name) !== name) return empty;
  if (!options.has('n')) table.chains = empty.chains;
  return table;
}

function applyLine(table: IptablesTable, line: string): void {
  const [, name, policy = ''] = /^:(\S+)\s+(\S+)/.exec(line) ?? [];
  if (name === undefined) {
    const command = readCommand(wordsOfRule(line.replace(/^\[\d+:\d+\]/, '')));
    if (command.table !== undefined) throw usageError('The -t option cannot be used in iptables-restore.');
    changeTable(table, command);
  } else if (!chainOf(table, name)?.policy) ensureChain(table, name).rules = [];
  else if (policy !== '-') changeTable(table, readCommand(['-P', name, policy]));
}
