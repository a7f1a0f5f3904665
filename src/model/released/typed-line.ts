/**
 * Judges a command by the text of the line that was typed, and of what the terminal showed then. `literal` and
 * `guessesChanges` ask for that. Hand-ins depend on it, so it must not change.
 */
import { commandWordsOf, hasWords, unquoted } from '../steps/command-words.ts';
import type { Condition } from '../steps/conditions.ts';
import { containsAll, isDryRunLine, PLAIN_ERROR } from '../steps/printed-lines.ts';

interface Typed {
  readonly line: string;
  readonly output: string;
}

const ERROR =
  /^(error|Unable to connect|The connection to the server|The .* is invalid|command terminated with|Failed to \w+ \S+\.service|\w+: (cannot|can't|Could not)|curl: \(\d+)\b|: command not found$/im;

export function countsAsTyped(command: Typed, condition: Condition): boolean {
  const { ran = '', contains, strict } = condition;
  if (strict) return hasDoneItsWork(command, condition);
  if (!hasWords(commandWordsOf(command.line), ran)) return false;
  return contains === undefined ? !PLAIN_ERROR.test(command.output) : containsAll(command.output, contains);
}

function hasDoneItsWork({ line, output }: Typed, { ran = '', contains }: Condition): boolean {
  if (!seemsToRun(line, ran)) return false;
  const hasFailed = ERROR.test(output);
  if (contains === undefined) return !hasFailed;
  const isDryRunMeant = /dry.run/.test(`${ran} ${contains}`);
  // An error that only repeats what was typed shows nothing.
  const isRepeated = hasFailed && containsAll(line, contains);
  const echoed = pipelinesOf(line).flatMap(([first = '', next]) =>
    !next && PRINTS_ITS_WORDS.test(first) && !first.includes('>') ? unquoted(first) : [],
  );
  const isEchoed = (one: string): boolean =>
    !PRINTS_ITS_WORDS.test(ran) && echoed.some((all) => all.includes(unquoted(one)));
  const lines = output
    .split('\n')
    .filter((one) => !isEchoed(one))
    .filter((one) => (isDryRunMeant || !isDryRunLine(one)) && !(isRepeated && ERROR.test(one)));
  return containsAll(lines.join('\n'), contains);
}

/** Whether a command line has all the wanted words. The words of a dry run or a call for help count only if that is wanted. */
export function seemsToRun(line: string, wanted: string): boolean {
  const typed = pipelinesOf(line)
    .flatMap((pipeline) => pipeline.filter((_, i) => !isPretence(pipeline.slice(i), wanted)))
    .flatMap(commandWordsOf);
  return hasWords(typed, wanted);
}

/** The commands of a line, without its comments. Those that are joined by `|` are in one list. */
export function pipelinesOf(line: string): string[][] {
  const pipelines = [['']];
  for (const [token] of line.matchAll(/'[^']*'|"[^"]*"|\\.|(?<!\S)#[^\n]*|>&|&&|\|\||\|\s*|./gs)) {
    const pipeline = pipelines.at(-1) as string[];
    if (/^([;&\n]|\|\|)/.test(token)) pipelines.push(['']);
    else if (token.startsWith('|')) pipeline.push('');
    else if (!token.startsWith('#')) pipeline[pipeline.length - 1] += token;
  }
  return pipelines;
}

const DRY_RUN = /\s--dry[-_]run(?!=(none|false)\b)/;
const HELP = /\s--help(?!=false)|\b(k|kubectl|helm|kubeadm|crictl|systemctl)\s+(help|(.*\s)?-h)(\s|=true|$)/;
export const PRINTS_ITS_WORDS = /^\s*(echo|printf|man|which|type|true|:)(\s|$)/;
const STORES_ITS_INPUT = /\b(k|kubectl)\s(.*\s)?(apply|create|replace)\s/;

/** Whether the first command of a pipeline only names what is `wanted`, without doing it. */
function isPretence([command = '', ...later]: readonly string[], wanted: string): boolean {
  // What follows `--` is the command of a container.
  const own = unquoted(command).replace(/\s--\s.*/s, '');
  const isUnasked = (form: RegExp): boolean => form.test(own) && !form.test(` ${wanted}`);
  const isStored = later.some((one, i) => STORES_ITS_INPUT.test(one) && !isPretence(later.slice(i), wanted));
  return isUnasked(HELP) || (isUnasked(DRY_RUN) && !isStored) || (isUnasked(PRINTS_ITS_WORDS) && later.length === 0);
}

const READS = /^(k(ubectl)? (get|describe|logs|top)|ls|curl)\b[^;|&]*$/;

export const seemsToChange = (line: string): boolean => !READS.test(line);
