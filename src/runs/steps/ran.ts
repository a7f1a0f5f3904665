/** The condition `ran`, which goes by the shell's own record of the commands that it has run. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { RanCommand, RanLine } from '../../model/protocol/ran-line.ts';
import { isClient, isRunOf, partsOf, unquoted } from '../../model/steps/command-words.ts';
import type { Condition } from '../../model/steps/conditions.ts';
import { containsAll, isDryRunLine, PLAIN_ERROR } from '../../model/steps/printed-lines.ts';
import { ranLinesSince, type TerminalLengths, terminalsOf, withoutEscapes } from './typed-commands.ts';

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

/** The output without the lines that show nothing: what was echoed as it was typed, and what a dry run would do. */
function evidenceIn(output: string, { text, commands }: RanLine, { ran = '', contains, strict }: Condition): string {
  const echoed = commands
    .filter(({ argv: [program = ''] }) => PRINTERS.includes(program) && !ran.includes(program))
    .map(({ argv }) => argv.join(' '));
  // What is not in the typed line may be the wanted command's output, as in `echo $(kubectl get pods)`.
  const isEchoed = (one: string): boolean =>
    echoed.some((words) => words.includes(one)) && unquoted(text).includes(unquoted(one));
  // An error that only repeats what was typed shows nothing either.
  const repeats = strict && containsAll(text, contains);
  const errors = repeats ? commands.flatMap((one) => (hasFailed(one, true) ? one.errors.split('\n') : [])) : [];
  const isDryRunMeant = /dry.run/.test(`${ran} ${contains}`);
  return output
    .split('\n')
    .filter((one) => !isEchoed(one.replace(/\$ $/, '')))
    .filter((one) => !errors.includes(one) && (isDryRunMeant || !isDryRunLine(one)))
    .join('\n');
}
