/**
 * The texts with which Orrery's own lessons were released. Saved runs, progress, embeds and hand-ins name a lesson
 * without containing it, so they need these once it has been rewritten. `npm run lessons:keep` writes them.
 */

import type { LessonSignature } from '../format/homework.ts';
import type { Lesson, Stop } from '../format/lesson.ts';
import { translated } from '../format/overlay.ts';

export interface ReleasedText {
  /** The first release that had this text. */
  readonly release: string;
  /** In English, with the examples that it applies among its files. */
  readonly lesson: Lesson;
  /** By English sentence, and then by language. */
  readonly phrases: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** By language: what homework that was set in that release says of its lesson. */
  readonly signatures: Readonly<Record<string, LessonSignature>>;
}

/** One of Orrery's own lessons. `release` names its text, unless that is the present one. */
export interface LessonVersion {
  readonly lesson: Lesson;
  readonly release?: string;
}

/** Its saved places have no `edition`. */
const FIRST_RELEASE = 'dcb86e3';
/** The last release whose progress does not name a lesson's revision. */
const LAST_WITHOUT_REVISIONS = '17140cd0';

export const revisionOf = ({ revision = 1 }: { readonly revision?: number }): number => revision;

export const lessonIn = ({ lesson, phrases }: ReleasedText, language: string): Lesson =>
  translated(lesson, (english) => phrases[english]?.[language] ?? english);

/** Whether two lessons differ at most in their wording, so that work in one can go on in the other. */
export function playAlike(one: Lesson, other: Lesson): boolean {
  const playOf = ({ cluster, vary, files, stops }: Lesson): string =>
    JSON.stringify([cluster, vary, files, stops.map(withoutWording)], comparable);
  return playOf(one) === playOf(other);
}

/** Without its sentences, and without the fields that only describe them. */
function withoutWording(stop: Stop): unknown {
  const { assumes: _, tasks, goal, ...rest } = translated(stop, () => '');
  const blank = { told: undefined, touch: undefined };
  return { ...rest, tasks: tasks?.map((task) => ({ ...task, ...blank })), goal: goal && { ...goal, ...blank } };
}

/** The order of fields does not matter, nor how strictly the same work was marked. */
function comparable(key: string, value: unknown): unknown {
  if (key === 'strict' || key === 'marking') return undefined;
  // A cluster that has any image did not have to say so before 2.0.0.
  if (key === 'knownImagesOnly' && value === false) return undefined;
  if (value?.constructor !== Object) return value;
  return Object.fromEntries(Object.entries(value).sort(([one], [other]) => (one < other ? -1 : 1)));
}

/** The text in which a place was saved. Of several with its revision, that is taken to be the newest. */
export function textOfPlace(
  texts: readonly ReleasedText[],
  place: { readonly index: number; readonly edition?: number; readonly revision?: number; readonly release?: string },
): ReleasedText | undefined {
  const release = place.release ?? (place.edition === undefined ? FIRST_RELEASE : undefined);
  const fitting = texts.filter(({ lesson }) => lesson.revision === place.revision && place.index < lesson.stops.length);
  return fitting.find((text) => text.release === release) ?? fitting.at(-1);
}

/** The text whose stops a reader's progress counts. */
export const textOfProgress = (
  texts: readonly ReleasedText[],
  revision: number | undefined,
): ReleasedText | undefined =>
  texts.findLast(({ lesson, release }) =>
    revision === undefined ? release === LAST_WITHOUT_REVISIONS : revisionOf(lesson) === revision,
  );
