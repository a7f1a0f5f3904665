/** Keeps a lesson without `rules` playable whose own commands met `ran` only under the old rules, as a dry run did. */

import { countsAsTyped, PRINTS_ITS_WORDS, pipelinesOf } from '../../../model/released/typed-line.ts';
import { isRunOf, partsOf, unquoted } from '../../../model/steps/command-words.ts';
import type { Condition } from '../../../model/steps/conditions.ts';
import type { Step } from '../../../model/steps/steps.ts';
import { withExercises } from '../../format/exercises.ts';
import type { Lesson, Stop } from '../../format/lesson.ts';
import { ownStepsOf } from '../../format/named-files.ts';
import { conditionsIn, withConditions } from './conditions.ts';

export function withOwnCommandsCounted(lesson: Lesson): Lesson {
  return lesson.rules === undefined ? { ...lesson, stops: lesson.stops.map(stopCounting) } : lesson;
}

/** For a stop or a figure that types these steps itself. */
export function withStepsCounted<Part>(part: Part, steps: readonly Step[]): Part {
  if (!conditionsIn(part).some((one) => needsOldRules(one, steps))) return part;
  return withConditions(part, (one) => (needsOldRules(one, steps) ? { ...one, literal: true } : one));
}

function stopCounting(stop: Stop): Stop {
  const solved = withExercises(stop, (one) => withConditions(one, (condition) => forSolution(condition, one.solution)));
  const { tasks, goal, exam } = solved;
  return {
    ...withStepsCounted(stop, ownStepsOf(stop)),
    ...(tasks && { tasks }),
    ...(goal && { goal }),
    ...(exam && { exam }),
  };
}

/** It lets through as little as the solution needs. */
function forSolution(condition: Condition, solution: readonly Step[]): Condition {
  if (!needsOldRules(condition, solution)) return condition;
  const variants = ['--dry-run', '--help'].map((flag) => ({ ...condition, ran: `${condition.ran} ${flag}` }));
  const variant = variants.find(({ ran }) => linesIn(solution).some((line) => wouldRun(line, ran)));
  return variant && condition.count === undefined ? { any: [condition, variant] } : { ...condition, literal: true };
}

const linesIn = (steps: readonly Step[]): string[] => steps.filter((step) => typeof step === 'string');

/** What the shell replaces before it runs a command. A lesson's own variables are in lower case. */
const EXPANDED = /\$[A-Z({]|[~`]|\S\*\S|(^|\s)\*/;

function needsOldRules({ ran, strict }: Condition, steps: readonly Step[]): boolean {
  if (ran === undefined) return false;
  const lines = linesIn(steps).filter((line) => countsAsTyped({ line, output: '' }, { ran, strict }));
  return lines.length > 0 && (EXPANDED.test(ran) || !lines.some((line) => wouldRun(line, ran)));
}

/** A guess from the line's text at what the shell will record. */
function wouldRun(line: string, wanted: string): boolean {
  const commands = pipelinesOf(line).flat().flatMap(commandsIn);
  return partsOf(wanted).every((part) => commands.some((argv, i) => isRunOf(argv, part, commands.slice(i + 1))));
}

/** Any of its words may begin a command, as after `sudo`, `do` or `$(`. */
function commandsIn(text: string): string[][] {
  const words = unquoted(text.replace(/\d?[<>]+\s*\S+/g, '')).match(/[^\s()`]+/g) ?? [];
  return PRINTS_ITS_WORDS.test(text) && !text.includes('$(') ? [words] : words.map((_, i) => words.slice(i));
}
