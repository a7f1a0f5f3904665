import { WorkLimitError, withinLimit, workDone } from '../../../model/work.ts';
import { Failure as ShellFailure } from '../../os/shell/failure.ts';
import { announceIgnored } from '../../os/shell/tools/options.ts';
import type { Io } from '../../os/shell/world.ts';
import type { Flag, Flags } from '../kubectl/flags.ts';
import type { Run, TerminalWorld } from '../laptop/program.ts';
import { ALIASES, COMMANDS, type Command } from './commands/table.ts';
import { fail, reasonOf } from './failure.ts';
import { GLOBAL_FLAGS, ignoredFlags, ownFlags, REFUSED_FLAGS, readFlags } from './flags.ts';
import { Helm } from './helm.ts';
import { OFFLINE_HINT } from './repositories.ts';

/** Helm 4, the program: renders a chart, and keeps the cluster and the release's history in step with it. */
export function* helm(argv: readonly string[], io: Io<TerminalWorld>): Run {
  try {
    const asksForHelp = argv[1] === 'help';
    const { command, rest } = commandOf(argv.slice(asksForHelp ? 2 : 1));
    const [usage, about, table = '', run] = COMMANDS[command] as Command;
    if (command === '' && /^[^-]/.test(rest[0] ?? ''))
      fail(`unknown command "${rest[0]}" for "helm"\nRun 'helm --help' for usage.`);
    const flags = readFlags(table, about === 'not part of this model' ? [] : rest);
    for (const remark of flags.remarks) io.err(remark);
    if (asksForHelp || flags.isOn('help') || (run === undefined && flags.args.length === 0)) io.out(helpOf(command));
    else {
      checkArguments(command, usage, flags);
      checkFlags(flags);
      announceIgnored(io, `helm ${command}`, ignoredFlags(command, flags));
      yield* withinWorkLimit(function* () {
        const result = run?.(new Helm(argv, io, command, flags));
        if (result) yield* result;
      });
    }
    return 0;
  } catch (error) {
    if (error instanceof ShellFailure) throw error;
    try {
      io.err(`Error: ${reasonOf(error)}`);
      return 1;
    } catch {
      // A program that breaks prints why and ends, as in Go; the cluster goes on.
      io.err(`panic: ${error instanceof Error ? error.message : String(error)}`);
      return 2;
    }
  }
}

/** A command's own work, without what the cluster does meanwhile. */
const MOST_WORK = 6_000_000;

function* withinWorkLimit(start: () => Run<void>): Run<void> {
  const run = start();
  const allowance = { limit: MOST_WORK, ignoresIo: true };
  for (let reply: unknown; ; ) {
    const before = workDone(allowance);
    let step: ReturnType<typeof run.next>;
    try {
      step = withinLimit(allowance, () => run.next(reply));
    } catch (error) {
      if (!(error instanceof WorkLimitError) || error.limit !== allowance.limit) throw error;
      fail(
        `this needs more than ${MOST_WORK / 1e6} million units of work, which is the limit of this model: the chart's files, values or output are too large`,
      );
    }
    allowance.limit -= workDone(allowance) - before;
    if (step.done) return;
    reply = yield step.value;
  }
}

/** The command that the first words name; global flags may stand before and between them. */
function commandOf(words: readonly string[]): { command: string; rest: string[] } {
  const rest = [...words];
  let command = '';
  for (let at = 0; at < rest.length; ) {
    const word = rest[at] as string;
    if (word.startsWith('-')) {
      at += GLOBAL_FLAGS.some(({ name, short, type }) => type !== 'b' && (word === `--${name}` || word === `-${short}`))
        ? 2
        : 1;
      continue;
    }
    const longer = `${command} ${word}`.trimStart();
    const known = Object.hasOwn(ALIASES, longer) ? (ALIASES[longer] as string) : longer;
    if (!Object.hasOwn(COMMANDS, known)) break;
    command = known;
    rest.splice(at, 1);
  }
  return { command, rest };
}

function checkArguments(command: string, usage: string, { args }: Flags): void {
  const words = usage.match(/\S+/g) ?? [];
  const least = words.filter((word) => !word.startsWith('[')).length;
  // `install` and `template` have words of their own for too many.
  const most = /\.\.\.|^\[NAME\] /.test(usage) ? Infinity : words.length;
  if (args.length >= least && args.length <= most) return;
  const [bound, count] = least === most ? ['', least] : args.length < least ? ['at least ', least] : ['at most ', most];
  const rule = count === 0 ? 'accepts no arguments' : `requires ${bound}${count} argument${count === 1 ? '' : 's'}`;
  fail(`"helm ${command}" ${rule}\n\nUsage:  helm ${command} ${usage && `${usage} `}[flags]`);
}

function checkFlags(flags: Flags): void {
  const unknown = REFUSED_FLAGS.find((name) => flags.has(name));
  if (unknown !== undefined) fail(`--${unknown} is not part of this model.`);
  const format = flags.text('output');
  const wait = flags.text('wait');
  if (!/^(table|json|yaml|)$/.test(format))
    fail(`invalid argument "${format}" for "-o, --output" flag: invalid format type`);
  if (!/^(watcher|hookOnly|legacy|true|false|)$/.test(wait))
    fail(
      `invalid argument "${wait}" for "--wait" flag: invalid wait input "${wait}". Valid inputs are watcher, hookOnly, and legacy`,
    );
}

const commandsUnder = (command: string): string[] =>
  Object.keys(COMMANDS).filter((name) => name !== '' && name.replace(/ ?\S+$/, '') === command);

function helpOf(command: string): string {
  const [usage, about, table = ''] = COMMANDS[command] as Command;
  const name = `helm ${command}`.trimEnd();
  const under = commandsUnder(command);
  const flagLine = ({ name: long, short, type, fallback }: Flag): string =>
    `  ${short ? `-${short}, ` : '    '}--${long}${type === 'b' ? '' : ' VALUE'}${fallback && ` (default ${fallback})`}`;
  const section = (title: string, lines: readonly string[]): string =>
    lines.length === 0 ? '' : `\n${title}:\n${lines.join('\n')}\n`;
  const sorted = (flags: readonly Flag[]): string[] =>
    flags.toSorted((a, b) => (a.name < b.name ? -1 : 1)).map(flagLine);
  return [
    command === '' ? `${about}\n${OFFLINE_HINT}\n` : `${name} ${about}.\n`,
    section('Usage', [`  ${name} ${under.length > 0 ? '[command]' : `${usage} [flags]`.trimStart()}`]),
    section(
      'Available Commands',
      under.map((one) => `  ${(one.split(' ').at(-1) as string).padEnd(12)}${COMMANDS[one]?.[1]}`),
    ),
    section('Flags', sorted(command === '' ? GLOBAL_FLAGS : ownFlags(table))),
  ].join('');
}

/** What Tab offers after these words: commands or flags. Undefined where a file may follow. */
export function helmCompletions(words: readonly string[], word: string): readonly string[] | undefined {
  const { command, rest } = commandOf(words);
  if (word.startsWith('-'))
    return [...ownFlags(COMMANDS[command]?.[2] ?? ''), ...GLOBAL_FLAGS].map(({ name }) => `--${name}`);
  const under = commandsUnder(command).map((one) => one.split(' ').at(-1) as string);
  return under.length > 0 && rest.length === 0 ? under : undefined;
}
