/** What was typed at the terminals, and what they have printed, as it is read from their screens and the shell's record. */

import { ranLinesIn, type SimulatedCluster } from '../../engine/cluster.ts';
import { hasWritten, type RanLine, summaryOf } from '../../model/protocol/ran-line.ts';

/** How many characters each terminal had shown. */
export type TerminalLengths = Readonly<Record<string, number>>;

export interface TypedCommand {
  readonly terminal: string;
  /** Empty for output that belongs to an earlier command. */
  readonly line: string;
  readonly output: string;
}

/** Terminals that nobody sees have names that begin with this. */
const HIDDEN = 'lesson-';

// biome-ignore lint/suspicious/noControlCharactersInRegex: these are a terminal's escape sequences.
export const withoutEscapes = (text: string): string => text.replace(/\x1b\[[\d;?]*[a-z]|\r/gi, '');

export const terminalsOf = (cluster: SimulatedCluster): string[] =>
  cluster.terminal('').all.filter((id) => !id.startsWith(HIDDEN));

export const terminalLengths = (cluster: SimulatedCluster): TerminalLengths =>
  Object.fromEntries(terminalsOf(cluster).map((id) => [id, cluster.terminal(id, Number.MAX_SAFE_INTEGER).from]));

/** The lines that a terminal has run since it had shown so many characters. */
export const ranLinesSince = (cluster: SimulatedCluster, terminal: string, length = 0): RanLine[] =>
  ranLinesIn(cluster.kernel, terminal).filter(({ outputFrom }) => outputFrom > length);

/** The command lines since then that have changed something. */
export const changingLinesSince = (cluster: SimulatedCluster, lengths: TerminalLengths): string[] =>
  terminalsOf(cluster)
    .flatMap((terminal) => ranLinesSince(cluster, terminal, lengths[terminal]))
    .filter(hasWritten)
    .map(({ text }) => text);

/** A condition is tested many times while a terminal stays the same. */
let lastRead: { readonly shown: string; readonly key: string; readonly commands: readonly TypedCommand[] } | undefined;

/** With `isLatest`, only the last command of each terminal. */
export function commandsSince(cluster: SimulatedCluster, lengths: TerminalLengths, isLatest = false): TypedCommand[] {
  return terminalsOf(cluster).flatMap((id) => {
    const shown = cluster.terminal(id, lengths[id]).text;
    const history = cluster.commandHistory(id);
    const key = [id, ...history].join('\0');
    if (lastRead?.shown !== shown || lastRead.key !== key)
      lastRead = { shown, key, commands: commandsIn(id, shown, history) };
    return lastRead.commands.slice(isLatest ? -1 : 0);
  });
}

function commandsIn(terminal: string, shown: string, typedLines: readonly string[]): TypedCommand[] {
  const history = new Map(typedLines.map((command) => [command.split('\n')[0], command]));
  const commands = [{ line: '', output: '' }];
  let echoed = 0;
  for (const [i, text] of withoutEscapes(shown).split('\n').entries()) {
    if (echoed-- > 0) continue;
    // The first prompt may have been shown before; output without a line feed stands in front of a prompt.
    const [, before = '', typed] = /^(.*?)(?:\$|root@\S+#) (.*)$/.exec(text) ?? [];
    const whole = i === 0 ? history.get(text) : undefined;
    const line = whole ?? history.get(typed);
    const last = commands.at(-1) as { output: string };
    if (whole === undefined) last.output += line === undefined ? `${text}\n` : before;
    if (line === undefined) continue;
    commands.push({ line, output: '' });
    echoed = line.split('\n').length - 1;
  }
  return commands.map((command) => ({ ...command, terminal }));
}

/** The line that says why the last command at a terminal has failed. */
export function errorAt(cluster: SimulatedCluster, terminal: string): string | undefined {
  const line = ranLinesIn(cluster.kernel, terminal).at(-1);
  const errors = line === undefined ? [] : summaryOf(line).errors.map(withoutEscapes);
  // Warnings and remarks may stand before it.
  return errors.find((one) => /error/i.test(one)) ?? errors[0];
}
