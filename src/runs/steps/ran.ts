/** The conditions `ran` and `output`, which go by the shell's own record of the commands that it has run. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { RanCommand, RanLine } from '../../model/protocol/ran-line.ts';
import { isClient, isDryRun, isRunOf, partsOf, unquoted } from '../../model/steps/command-words.ts';
import type { Condition } from '../../model/steps/conditions.ts';
import { containsAll, isDryRunLine, PLAIN_ERROR } from '../../model/steps/printed-lines.ts';
import { commandsSince, ranLinesSince, type TerminalLengths, terminalsOf, withoutEscapes } from './typed-commands.ts';

/** A command that goes on, such as a watch, counts once it has had this long to fail. */
const STARTED_MS = 1_000;

/** How many of the command lines since then meet the condition. */
export function linesThatRan(cluster: SimulatedCluster, lengths: TerminalLengths, condition: Condition): number {
  return terminalsOf(cluster).flatMap((terminal) => {
    const lines = ranLinesSince(cluster, terminal, lengths[terminal]);
    return lines.filter((line, i) => {
      const next = lines[i + 1];
      if (condition.latest && next !== undefined) return false;
      return meets(line, condition, cluster.now, () => outputOf(cluster, terminal, line, next));
    });
  }).length;
}

/** How many of the lines that were printed since then have the wanted text. */
export function linesPrinted(cluster: SimulatedCluster, lengths: TerminalLengths, condition: Condition): number {
  const { output: wanted = '', latest, strict } = condition;
  const isDryRunMeant = wanted.includes('dry run');
  return commandsSince(cluster, lengths, latest).flatMap(({ terminal, line, output }) => {
    const found = output.split('\n').filter((one) => one.includes(wanted) && (isDryRunMeant || !isDryRunLine(one)));
    if (!strict || isDryRunMeant || found.length === 0) return found;
    const ran = ranLinesSince(cluster, terminal, lengths[terminal]).findLast(({ text }) => text.trim() === line.trim());
    if (ran === undefined) return found;
    return isOnlyDryRun(ran) ? [] : found.filter((one) => !isEchoed(one, ran));
  }).length;
}

function isOnlyDryRun({ commands }: RanLine): boolean {
  const clients = commands.filter(({ argv }) => isClient(argv));
  return clients.length > 0 && clients.every(({ argv }) => isDryRun(argv));
}

function meets(line: RanLine, condition: Condition, now: number, output: () => string): boolean {
  const { ran = '', contains, strict } = condition;
  const hasWorked = (command: RanCommand): boolean =>
    (command.status !== undefined || now >= command.at + STARTED_MS) && !hasFailed(command, strict);
  // A script is not kubectl, whatever it is called.
  const commands = line.commands.filter(({ argv, isScript }) => !(isScript && isClient(argv)));
  const hasRun = (part: string): boolean =>
    commands.some((command, i) => {
      if (contains === undefined && !hasWorked(command)) return false;
      const later = commands.slice(i + 1).flatMap((one) => (hasWorked(one) ? [one.argv] : []));
      return isRunOf(command.argv, part, later);
    });
  if (!partsOf(ran).every(hasRun)) return false;
  return contains === undefined || containsAll(evidenceIn(output(), line, condition), contains);
}

/** An exit code without a message is an answer, as that of `kubectl auth can-i` or `grep`. */
function hasFailed({ status, errors }: RanCommand, isStrict = false): boolean {
  if (status === 0) return false;
  const complaints = withoutEscapes(errors)
    .replace(/^Warning: .*/gm, '')
    .trim();
  // A command that still runs may report its progress there.
  return isStrict && status !== undefined ? complaints !== '' : PLAIN_ERROR.test(complaints);
}

function outputOf(cluster: SimulatedCluster, terminal: string, line: RanLine, next: RanLine | undefined): string {
  const { text, from } = cluster.terminal(terminal, line.outputFrom);
  return withoutEscapes(next === undefined ? text : text.slice(0, Math.max(0, next.typedFrom - from)));
}

const PRINTERS = ['echo', 'printf'];

/** What is not in the typed line may be another command's output, as in `echo $(kubectl get pods)`. */
function isEchoed(printed: string, { text, commands }: RanLine, wanted = ''): boolean {
  const words = printed.replace(/\$ $/, '');
  const prints = ({ argv }: RanCommand): boolean =>
    PRINTERS.some((name) => name === argv[0] && !wanted.includes(name)) && argv.join(' ').includes(words);
  return commands.some(prints) && unquoted(text).includes(unquoted(words));
}

/** The output without the lines that show nothing: what was echoed as it was typed, and what a dry run would do. */
function evidenceIn(output: string, line: RanLine, { ran = '', contains, strict }: Condition): string {
  const { text, commands } = line;
  // An error that only repeats what was typed shows nothing either.
  const repeats = strict && containsAll(text, contains);
  const errors = repeats ? commands.flatMap((one) => (hasFailed(one, true) ? one.errors.split('\n') : [])) : [];
  const isDryRunMeant = /dry.run/.test(`${ran} ${contains}`);
  return output
    .split('\n')
    .filter((one) => !isEchoed(one, line, ran))
    .filter((one) => !errors.includes(one) && (isDryRunMeant || !isDryRunLine(one)))
    .join('\n');
}
