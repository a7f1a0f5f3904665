import { flawsOfPictures } from '../../headless/lesson-pictures.ts';
import { omissionsOf } from '../../lessons/homework.ts';
import { lineIn, readLesson } from '../../lessons/read.ts';
import type { Files } from '../../model/lessons/lesson.ts';
import { type Allowance, USUAL_LIMIT, WorkLimitError, withinLimit } from '../../model/work.ts';
import { type Flaw, flawsOf, type Listener } from '../../worker/lessons/proof.ts';
import type { Finding } from './files.ts';
import { whyTooLarge } from './progress.ts';

export interface Checking {
  readonly seeds: number;
  /** How many seeds are left out before the first one. */
  readonly skipped?: number;
  readonly examples?: Files;
  /** Hears the first seed. */
  readonly hear?: Listener;
  /** Of each seed, by its number from 1. */
  readonly allowanceFor?: (nth: number) => Allowance;
}

const LISTED_SEEDS = 5;

/** All that is wrong with the text of a lesson, by line. What goes wrong with many seeds is said once. */
export function findingsOf(text: string, { seeds, skipped = 0, examples, hear, allowanceFor }: Checking): Finding[] {
  const read = readLesson(text, examples);
  if ('mistakes' in read) return read.mistakes.map(({ line, what }) => ({ line, what }));
  const { lesson } = read;
  const found = new Map<string, { what: string; failed: number[] }>();
  for (let turn = 0; turn < seeds; turn++) {
    const seed = (lesson.cluster?.seed ?? 1) + skipped + turn;
    const allowance = allowanceFor?.(turn + 1) ?? { limit: USUAL_LIMIT };
    let flaws: Flaw[];
    try {
      flaws = withinLimit(allowance, () => flawsOf(lesson, seed, turn === 0 ? hear : undefined));
    } catch (error) {
      if (!(error instanceof WorkLimitError)) throw error;
      return [{ what: whyTooLarge(error) }];
    }
    for (const [path, what] of flaws) {
      const known = found.get(path) ?? { what, failed: [] };
      if (!known.failed.includes(seed)) known.failed.push(seed);
      found.set(path, known);
    }
  }
  return [...found]
    .map(([path, { what, failed }]) => ({ line: lineIn(text, path), what: what + seedsOf(failed, seeds) }))
    .sort((a, b) => a.line - b.line);
}

/** What is wrong with the pictures of a lesson in which `findingsOf` has found nothing. */
export async function findingsInPictures(text: string, examples?: Files): Promise<Finding[]> {
  const read = readLesson(text, examples);
  const flaws = 'lesson' in read ? await flawsOfPictures(read.lesson) : [];
  return flaws.map(([path, what]) => ({ line: lineIn(text, path), what }));
}

const OMITTED = {
  touch:
    'This stop is solved with a control that has no command, which is not handed in. Give it a solution that can be typed.',
  question: 'Homework leaves out a question beside tasks. Give it a stop of its own, or remove it.',
};

/** What of a lesson would be lost if it were set as homework. */
export function findingsInHomework(text: string, examples?: Files): Finding[] {
  const read = readLesson(text, examples);
  const omissions = 'lesson' in read ? omissionsOf(read.lesson) : [];
  return omissions.map(({ stop, field }) => ({ line: lineIn(text, `stops[${stop}].${field}`), what: OMITTED[field] }));
}

function seedsOf(failed: readonly number[], all: number): string {
  if (failed.length === all) return '';
  const more = failed.length > LISTED_SEEDS ? ', …' : '';
  return ` (With ${failed.length} of ${all} seeds: ${failed.slice(0, LISTED_SEEDS).join(', ')}${more})`;
}
