/** Where lessons come from: Orrery itself, a server, a link. */

import { lessonIds, loadLesson, loadReleasedTexts } from '../../../lessons/built-in.ts';
import { type Lesson, MAX_LESSON_BYTES } from '../../../lessons/format/lesson.ts';
import { translated } from '../../../lessons/format/overlay.ts';
import {
  type LessonVersion,
  lessonIn,
  playAlike,
  type ReleasedText,
  textOfPlace,
} from '../../../lessons/released/released-texts.ts';
import { fromPayload } from '../../../runs/file/payload.ts';
import { TEXT as MISTAKES } from '../../../runs/schema/text.ts';
import { PAGE_TRANSLATION } from '../../../words/catalogue.ts';
import { fetchFile } from '../../kit/hosts/fetch-file.ts';
import { loadPhrases } from '../../kit/language.ts';
import { readTextFile } from '../../kit/read-file.ts';
import { isPlaceIn } from './standing.ts';
import type { LessonPlace } from './store.ts';
import { TEXT } from './text.ts';

const PATIENCE_MS = 10_000;

/** A lesson that comes with Orrery, by the name of its file. */
export async function lessonNamed(id: string): Promise<Lesson | undefined> {
  if (!lessonIds().includes(id)) return undefined;
  const { script } = PAGE_TRANSLATION;
  const [lesson] = await Promise.all([loadLesson(id), script && loadPhrases(script, id)]);
  return lesson && translated(lesson);
}

/** The texts with which one of Orrery's own lessons was released, oldest first. */
export const releasedTextsOf = loadReleasedTexts;

/** A released text in the page's language. */
export const versionOfText = (text: ReleasedText): LessonVersion => ({
  lesson: lessonIn(text, PAGE_TRANSLATION.code),
  release: text.release,
});

/** The version of a lesson in which a place was saved. A caller that has the `known` present one saves a download. */
export async function lessonAsSaved(
  id: string,
  place: LessonPlace,
  known?: Lesson,
): Promise<LessonVersion | undefined> {
  const lesson = known ?? (await lessonNamed(id));
  const present = lesson && isPlaceIn(place, lesson) ? { lesson } : undefined;
  if (present && place.edition !== undefined && place.release === undefined) return present;
  const text = textOfPlace(await releasedTextsOf(id), place);
  return text === undefined || (present && playAlike(text.lesson, present.lesson)) ? present : versionOfText(text);
}

/** A lesson that Orrery no longer has is still found by its name, in its last text. */
export async function lessonOrLastText(id: string): Promise<LessonVersion | undefined> {
  const lesson = await lessonNamed(id);
  if (lesson !== undefined) return { lesson };
  const last = (await releasedTextsOf(id)).at(-1);
  return last && versionOfText(last);
}

/** What `openLesson` takes, or why there is none. */
export type Found = { readonly source: Lesson | string; readonly id?: string } | { readonly problem: string };

/**
 * The lesson of `#lesson=PAYLOAD`, `?lesson=NAME` or `?lesson=URL`. The reader is asked before another server is
 * contacted, unless `isAgreed`: the author of an embed has agreed by writing its address.
 */
export async function lessonOfAddress(address: string, { isAgreed = false } = {}): Promise<Found> {
  const { hash, searchParams } = new URL(address);
  const payload = new URLSearchParams(hash.slice(1)).get('lesson');
  const name = searchParams.get('lesson') ?? '';
  try {
    if (payload !== null) return { source: await fromPayload(payload, 'lesson') };
    if (/[./]/.test(name)) {
      const url = new URL(name, address);
      const refusal = isAgreed
        ? undefined
        : await (await import('../../kit/hosts/consent.tsx')).askToContact(url, 'lesson');
      return refusal === undefined ? await fetched(url) : { problem: refusal };
    }
    const source = (await lessonOrLastText(name))?.lesson;
    return source === undefined ? { problem: TEXT.noSuchLesson(name) } : { source, id: name };
  } catch (error) {
    return { problem: TEXT.notOpened((error as Error).message) };
  }
}

async function fetched(url: URL): Promise<Found> {
  const limits = { mostBytes: 4 * MAX_LESSON_BYTES, patienceMs: PATIENCE_MS };
  const answer = await fetchFile(url, limits).catch(() => undefined);
  if (answer === undefined) return { problem: TEXT.noAnswer(url.host || url.href) };
  if (answer.status >= 300) return { problem: TEXT.notServed(url.host, answer.status) };
  const tooLong = { problem: MISTAKES.tooLong(MAX_LESSON_BYTES) };
  if (answer.blob === undefined) return tooLong;
  const read = await readTextFile(new File([answer.blob], url.pathname));
  if ('problem' in read) return read;
  return read.text.length > MAX_LESSON_BYTES ? tooLong : { source: read.text };
}
