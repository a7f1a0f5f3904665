import { loadAllParts } from '../../engine/parts.ts';
import { flawsOfPictures } from '../../headless/lesson-pictures.ts';
import { auditOf } from '../../headless/lesson-traffic.ts';
import { textOfDoubt } from '../../lessons/homework-text.ts';
import { lineIn, readLesson } from '../../lessons/read.ts';
import type { Doubt } from '../../model/lessons/calls.ts';
import type { Files } from '../../model/lessons/lesson.ts';
import { type Allowance, USUAL_LIMIT, WorkLimitError, withinLimit } from '../../model/work.ts';
import { type Flaw, flawsOf, type Listener } from '../../worker/lessons/proof.ts';
import { reviewOf } from '../../worker/teaching/review.ts';
import type { Finding } from './files.ts';
import { whyTooLarge } from './progress.ts';

/** A longer lesson may do twice the work, so that a teacher can add stops to a lecture. */
const USUAL_STOPS = 20;

export interface Checking {
  readonly seeds: number;
  /** How many seeds are left out before the first one. */
  readonly skipped?: number;
  readonly examples?: Files;
  /** Hears the first seed. */
  readonly hear?: Listener;
  /** Of each seed, by its number from 1. `usual` is the limit unless the user has set one. */
  readonly allowanceFor?: (nth: number, usual: number) => Allowance;
}

const LISTED_SEEDS = 5;

/** All that is wrong with the text of a lesson, by line. What goes wrong with many seeds is said once. */
export function findingsOf(text: string, { seeds, skipped = 0, examples, hear, allowanceFor }: Checking): Finding[] {
  const read = readLesson(text, examples);
  if ('mistakes' in read) return read.mistakes.map(({ line, what }) => ({ line, what }));
  const { lesson } = read;
  const limit = USUAL_LIMIT * (lesson.stops.length > USUAL_STOPS ? 2 : 1);
  const found = new Map<string, { what: string; failed: number[] }>();
  for (let turn = 0; turn < seeds; turn++) {
    const seed = (lesson.cluster?.seed ?? 1) + skipped + turn;
    const allowance = allowanceFor?.(turn + 1, limit) ?? { limit };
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

/** Senders and targets that never exist, guesses about images, and why requests are lost. The lesson has to play. */
export function findingsInTraffic(text: string, examples?: Files): Finding[] {
  const read = readLesson(text, examples);
  const lines = text.split('\n');
  return ('lesson' in read ? auditOf(read.lesson) : []).map(({ mentions, ...finding }) => {
    const own = lines.findIndex((line) => line.includes(mentions));
    return { ...finding, line: (own < 0 ? lines.findIndex((line) => /\busers:/.test(line)) : own) + 1 || undefined };
  });
}

/**
 * Answers that do not last, and tasks that are too easily passed. The lesson has to play. In homework they are mistakes.
 * A lesson whose tasks have points is probably meant as homework, so it gets notes of what that check would find.
 */
export function findingsInFairness(text: string, examples?: Files, isHomework = false): Finding[] {
  const read = readLesson(text, examples);
  if (!('lesson' in read)) return [];
  const { lesson } = read;
  loadAllParts();
  const findingOf = (doubt: Doubt): Finding => ({
    line: lineIn(text, `stops[${doubt.stop}].${doubt.path}`),
    what: textOfDoubt(doubt),
    // A teacher may well want one step to build on another.
    ...((!isHomework || doubt.kind === 'builds-on') && { level: 'warning' }),
  });
  const findings = reviewOf({ lesson, isHomework }).doubts.map(findingOf);
  if (isHomework || !lesson.stops.some(({ tasks }) => tasks?.some(({ points }) => points))) return findings;
  const notes = reviewOf({ lesson, isHomework: true })
    .doubts.map(findingOf)
    .filter(({ line }) => findings.every((one) => one.line !== line))
    .map(({ line, what }): Finding => ({ line, what: `As homework: ${what}`, level: 'note' }));
  return [...findings, ...notes];
}

function seedsOf(failed: readonly number[], all: number): string {
  if (failed.length === all) return '';
  const more = failed.length > LISTED_SEEDS ? ', …' : '';
  return ` (With ${failed.length} of ${all} seeds: ${failed.slice(0, LISTED_SEEDS).join(', ')}${more})`;
}
