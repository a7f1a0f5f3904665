/** `ran` once went by the text of the typed line. Where a file's own commands meet it only that way, it also accepts those. */

import { commandWordsOf, hasWords, isRunOf, partsOf, unquoted } from '../../../model/steps/command-words.ts';
import type { Condition } from '../../../model/steps/conditions.ts';
import type { Step } from '../../../model/steps/steps.ts';
import { withExercises } from '../../format/exercises.ts';
import type { Lesson, Stop } from '../../format/lesson.ts';
import { ownStepsOf } from '../../format/named-files.ts';
import { conditionsIn, withConditions } from './conditions.ts';

export function withOwnCommandsCounted(lesson: Lesson): Lesson {
  return { ...lesson, stops: lesson.stops.map(stopCounting) };
}

/** For a stop or a figure that types these steps itself. */
export function withStepsCounted<Part>(part: Part, steps: readonly Step[]): Part {
  if (conditionsIn(part).every((one) => lineThatOnlySays(one, steps) === undefined)) return part;
  return withConditions(part, (one) => metBy(one, steps));
}

function stopCounting(stop: Stop): Stop {
  const solved = withExercises(stop, (one) => withStepsCounted(one, one.solution));
  const { tasks, goal, exam } = solved;
  return {
    ...withStepsCounted(stop, ownStepsOf(stop)),
    ...(tasks && { tasks }),
    ...(goal && { goal }),
    ...(exam && { exam }),
  };
}

/** It lets through as little as the steps need. */
function metBy(condition: Condition, steps: readonly Step[]): Condition {
  const line = lineThatOnlySays(condition, steps);
  if (line === undefined) return condition;
  const { ran = '', count } = condition;
  const flagged = EXPANDED.test(ran) ? [] : PRETENCES.map((flag) => `${ran} ${flag}`);
  const variant = { ...condition, ran: flagged.find((one) => wouldRun(line, one)) ?? commandsWith(ran, line) };
  if (variant.ran === '') return condition;
  return count === undefined ? { any: [condition, variant] } : variant;
}

const PRETENCES = ['--dry-run', '--help'];
const PRINTS_ITS_WORDS = /^\s*(echo|printf|man|which|type|true|:)(\s|$)/;
/** What the shell replaces before it runs a command. A lesson's own variables are in lower case. */
const EXPANDED = /\$[A-Z({]|[~`]|\S\*\S|(^|\s)\*/;

/** The first line that has the words of `ran`, if no line would meet it. */
function lineThatOnlySays({ ran }: Condition, steps: readonly Step[]): string | undefined {
  if (ran === undefined) return undefined;
  const lines = steps.filter((step) => typeof step === 'string').filter((line) => hasWords(commandWordsOf(line), ran));
  return EXPANDED.test(ran) || !lines.some((line) => wouldRun(line, ran)) ? lines[0] : undefined;
}

/** The programs of a line, each with those of the wanted words that the shell hands to it as they are. */
function commandsWith(wanted: string, line: string): string {
  const words = wanted.replaceAll('~/', '').split(/\s+/);
  const plain = words.filter((word) => /\w/.test(word) && !EXPANDED.test(word));
  const parts = commandTextsOf(line).flatMap((text) => {
    const own = plain.filter((word) => hasWords(commandWordsOf(text), word));
    const [program] = text.trim().split(/\s/);
    const flags = PRETENCES.filter((flag) => text.includes(flag));
    return own.length === 0 ? [] : [...new Set([program, ...own, ...flags])].join(' ');
  });
  return parts.join(' | ');
}

/** The commands of a line, without its comments. */
function commandTextsOf(line: string): string[] {
  const texts = [''];
  for (const [token] of line.matchAll(/'[^']*'|"[^"]*"|\\.|(?<!\S)#[^\n]*|>&|&&|\|\||\|\s*|./gs)) {
    if (/^[;&|\n]/.test(token)) texts.push('');
    else if (!token.startsWith('#')) texts[texts.length - 1] += token;
  }
  return texts;
}

/** A guess from the line's text at what the shell will record. */
function wouldRun(line: string, wanted: string): boolean {
  const commands = commandTextsOf(line).flatMap(commandsIn);
  return partsOf(wanted).every((part) => commands.some((argv, i) => isRunOf(argv, part, commands.slice(i + 1))));
}

/** Any of its words may begin a command, as after `sudo`, `do` or `$(`. */
function commandsIn(text: string): string[][] {
  const words = unquoted(text.replace(/\d?[<>]+\s*\S+/g, '')).match(/[^\s()`]+/g) ?? [];
  return PRINTS_ITS_WORDS.test(text) && !text.includes('$(') ? [words] : words.map((_, i) => words.slice(i));
}
