/**
 * How the earlier releases marked, and how their hand-ins are told apart. A lesson is rewritten so that today's marking
 * gives what theirs gave.
 *
 * 1. dbdfc09f marks as 3 does, but compares images as text, ignores `are` for `objects`, counts `writes` from its first
 *    look, and hands out a file whose name is part of another word. The calls of scripts count for a goal.
 * 2. 17140cd0 marks as 3 does, but `ran` and `output` are always strict. The calls of scripts count for a goal.
 * 3. c8ab79a5 decides from the text of a typed line what it has run, and whether it has changed something.
 */

import type { Condition } from '../../model/steps/conditions.ts';
import { withExercises } from '../format/exercises.ts';
import type { HandIn } from '../format/homework.ts';
import { type Lesson, MARKING_RULES, type Marked, type Stop } from '../format/lesson.ts';
import { ownStepsOf, studentFilesOf } from '../format/named-files.ts';
import { conditionsIn, withConditions } from './guesses/conditions.ts';
import { sentencesForWorkIn } from './guesses/files.ts';

/** By the number of their rules. */
export const RELEASES: Readonly<Record<number, string>> = { 1: 'dbdfc09f', 2: '17140cd0', 3: 'c8ab79a5' };

/** Until c8ab79a5, pods and components started more readily. A lesson that leaves out an add-on is a later one. */
export function withFormerStarts(lesson: Lesson): Lesson {
  const { rules, cluster } = lesson;
  if ((rules ?? cluster?.networkPlugin ?? cluster?.kubeProxy) !== undefined) return lesson;
  return { ...lesson, cluster: { ...cluster, lenient: cluster?.lenient ?? true } };
}

/** The rules that a hand-in may have been made under, the likeliest first. */
export function possibleRulesOf(work: HandIn, lesson: Lesson): [number, ...number[]] {
  // A student could make a file look older, but not older than its lesson.
  const recorded = work.rules ?? lesson.rules;
  if (recorded !== undefined) return [recorded];
  const hasFirstLink = work.of.given === undefined;
  if (hasFirstLink && !hasFieldsOfSecondRelease(work)) return [1];
  if (work.of.revision !== undefined) return [3];
  // The third release would have put the revision into the link, but it also opens older links.
  if (lesson.revision !== undefined && !hasFirstLink) return [2, 3];
  if (needsThirdRelease(lesson)) return [3];
  return hasFirstLink ? [3, 2, 1] : [3, 2];
}

function hasFieldsOfSecondRelease({ ticks, studentId, earlier, versions, written, stops }: HandIn): boolean {
  const hasTouches = stops.some(({ inputs = [] }) => inputs.some((input) => 'touch' in input));
  return hasTouches || [ticks, studentId, earlier, versions, written].some((field) => field !== undefined);
}

/** The releases before it refuse such a lesson. */
function needsThirdRelease({ cluster = {}, stops }: Lesson): boolean {
  const marked = stops.flatMap(({ tasks = [], goal }): readonly Marked[] => (goal ? [goal] : tasks));
  return (
    (cluster.version ?? cluster.nodeAutoscaler) !== undefined ||
    marked.some(({ marking, always, lasts }) => (marking ?? always ?? lasts) !== undefined) ||
    conditionsIn(stops).some(({ strict, canBeyond }) => (strict ?? canBeyond) !== undefined)
  );
}

/** The lesson whose marks under today's rules are those that the student's page gave to this work under its `rules`. */
export function underRules(lesson: Lesson, rules: number, { of }: HandIn): Lesson {
  if (rules >= MARKING_RULES) return of.lenient ? withFormerStarts(lesson) : lesson;
  const stops = lesson.stops.map((stop) => stopUnder(stop, rules));
  return withFormerStarts({ ...lesson, stops: rules === 1 ? withLeakedFiles(stops, lesson) : stops });
}

function stopUnder(given: Stop, rules: number): Stop {
  const guessing = withExercises(given, (exercise) => ({ ...exercise, guessesChanges: true }));
  const stop = withConditions(guessing, (condition) => conditionUnder(condition, rules));
  const { goal } = stop;
  return rules < 3 && goal && !goal.until ? { ...stop, goal: { ...goal, countsScripts: true } } : stop;
}

function conditionUnder(condition: Condition, rules: number): Condition {
  const { ran, output, objects, where, writes } = condition;
  const strictness = rules === 2 && { strict: true };
  if (ran !== undefined) return { ...condition, ...strictness, literal: true };
  if (output !== undefined) return { ...condition, ...strictness };
  if (rules > 1) return condition;
  const { are, ...ofAnyAge } = condition;
  const kept = objects === undefined ? condition : ofAnyAge;
  return { ...kept, ...(where && { literal: true }), ...(writes !== undefined && { fromFirstLook: true }) };
}

/** A lesson that named `broken-web.yaml` gave the student its solution's `web.yaml` as well. */
function withLeakedFiles(stops: readonly Stop[], lesson: Lesson): Stop[] {
  const given = studentFilesOf(lesson);
  const withheld = Object.entries(lesson.files ?? {}).filter(([name]) => !Object.hasOwn(given, name));
  const mentions = (stop: Stop, name: string): boolean => {
    const commands = ownStepsOf(stop).filter((step) => typeof step === 'string');
    return [...commands, ...sentencesForWorkIn(stop)].some((text) => text.includes(name));
  };
  return stops.map((stop) => {
    const leaked = withheld.filter(([name]) => stop === stops.find((one) => mentions(one, name)));
    if (leaked.length === 0) return stop;
    return { ...stop, prepare: [{ write: Object.fromEntries(leaked) }, ...(stop.prepare ?? [])] };
  });
}
