/** Finds hand-ins that have more in common than two students' own work would. */

import { stringsIn } from '../../model/api/unvalidated.ts';
import { filled } from '../../model/steps/steps.ts';
import type { HandIn } from '../format/homework.ts';
import type { Lesson } from '../format/lesson.ts';
import { variablesOf } from '../format/variation.ts';

export type Likeness = 'sameKeys' | 'sameTimes' | 'sameSeed' | 'sameCommands';

/** What a copy keeps of its original. Whoever edits the times tends to leave the commands, and the other way round. */
export interface Traces {
  readonly opening: string | undefined;
  /** Only if it was drawn at random. */
  readonly seed: number | undefined;
  readonly times: ReadonlySet<string>;
  /** Those that neither the lesson nor much of the class has, such as typos. */
  readonly commands: ReadonlySet<string>;
}

const ROUTINE = /^(ls|clear|exit|(k|kubectl) (get|describe|logs|rollout status) .*|.* (-h|--help))$/;

/** The same for commands that differ only in spaces, in `=`, or in the order of their words. */
const keyOf = (command: string): string =>
  command
    .trim()
    .split(/[\s=]+/)
    .sort()
    .join(' ');

function commandsOf(lesson: Lesson, { stops, seed }: HandIn): Set<string> {
  const texts = filled(stringsIn(lesson.stops), variablesOf(lesson, seed));
  const given = new Set(texts.flatMap((text) => text.split(/[`\n]/)).map(keyOf));
  const lines = stops
    .flatMap(({ inputs = [] }) => inputs)
    .flatMap((input) => ('type' in input ? String(input.type).split('\n') : []));
  const keys = lines.filter((line) => /\w/.test(line) && !ROUTINE.test(line.trim())).map(keyOf);
  return new Set(keys.filter((key) => !given.has(key)));
}

/** Each stop's length, and the pauses before its inputs, which stay when all times are shifted. */
function timesOf({ stops }: HandIn): Set<string> {
  const times = stops.flatMap(({ inputs = [], ms: length = 0 }, stop) =>
    [length, ...inputs.map(({ ms }, i) => ms - (inputs[i - 1]?.ms ?? 0))]
      .map(Math.round)
      // Pasted lines and skipped time are alike for everybody.
      .filter((ms) => ms > 1_000 && ms % 1_000 !== 0)
      .map((ms) => `${stop} ${ms}`),
  );
  return new Set(times);
}

export function tracesOf(lesson: Lesson, works: readonly HandIn[]): Map<HandIn | undefined, Traces> {
  const typed = works.map((work) => commandsOf(lesson, work));
  const few = Math.max(3, works.length / 10);
  const isRare = (key: string): boolean => typed.filter((keys) => keys.has(key)).length <= few;
  const isDrawn = (seed: number): boolean =>
    lesson.vary !== undefined &&
    seed !== (lesson.cluster?.seed ?? 1) &&
    works.filter((work) => work.seed === seed).length <= few;
  return new Map(
    works.map((work, i): [HandIn, Traces] => {
      const first = work.stops.flatMap(({ inputs = [] }) => inputs.slice(0, 3)).slice(0, 3);
      const opening = first.length > 0 ? JSON.stringify(first) : undefined;
      const commands = new Set([...(typed[i] ?? [])].filter(isRare));
      return [work, { opening, seed: isDrawn(work.seed) ? work.seed : undefined, times: timesOf(work), commands }];
    }),
  );
}

/** Whether they have at least so many items in common, and at least that share of the smaller set. */
const overlap = (one: ReadonlySet<string>, other: ReadonlySet<string>, least: number, share: number): boolean =>
  [...one].filter((item) => other.has(item)).length >= Math.max(least, share * Math.min(one.size, other.size));

/** The strongest sign that one is a copy of the other. */
export function likenessOf(one: Traces | undefined, other: Traces | undefined): Likeness | undefined {
  if (one === undefined || other === undefined) return undefined;
  if (one.opening !== undefined && one.opening === other.opening) return 'sameKeys';
  if (overlap(one.times, other.times, 2, 0.25)) return 'sameTimes';
  if (one.seed !== undefined && one.seed === other.seed) return 'sameSeed';
  return overlap(one.commands, other.commands, 3, 0.7) ? 'sameCommands' : undefined;
}
