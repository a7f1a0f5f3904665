/** Where lessons come from: Orrery itself, a server, a link. */

import { translated } from '../../../lessons/overlay.ts';
import { TEXT as MISTAKES } from '../../../lessons/text.ts';
import { type Lesson, MAX_LESSON_BYTES } from '../../../model/lessons/lesson.ts';
import { fromPayload } from '../../../worker/payload.ts';
import { TEXT } from './text.ts';

const OWN = import.meta.glob<Lesson>('../../../lessons/**/*.yaml', { query: '?lesson', import: 'default' });
const PATIENCE_MS = 10_000;

/** A lesson that comes with Orrery, by the name of its file. */
export const lessonNamed = async (id: string): Promise<Lesson | undefined> =>
  translated(await Object.entries(OWN).find(([path]) => path.endsWith(`/${id}.yaml`))?.[1]());

/** What `openLesson` takes, or why there is none. */
export type Found = { readonly source: Lesson | string; readonly id?: string } | { readonly problem: string };

/** The lesson of `#lesson=PAYLOAD`, `?lesson=NAME` or `?lesson=URL`. */
export async function lessonOfAddress(address: string): Promise<Found> {
  const { hash, searchParams } = new URL(address);
  const payload = new URLSearchParams(hash.slice(1)).get('lesson');
  const name = searchParams.get('lesson') ?? '';
  try {
    if (payload !== null) return { source: await fromPayload(payload, 'lesson') };
    if (/[./]/.test(name)) return await fetched(new URL(name, address));
    const source = await lessonNamed(name);
    return source === undefined ? { problem: TEXT.noSuchLesson(name) } : { source, id: name };
  } catch (error) {
    return { problem: TEXT.notOpened((error as Error).message) };
  }
}

async function fetched(url: URL): Promise<Found> {
  try {
    const response = await fetch(url, { credentials: 'omit', signal: AbortSignal.timeout(PATIENCE_MS) });
    if (!response.ok) return { problem: TEXT.notServed(url.host, response.status) };
    const reader = response.body?.pipeThrough(new TextDecoderStream()).getReader();
    let source = '';
    for (let piece = await reader?.read(); piece?.done === false; piece = await reader?.read()) {
      source += piece.value;
      if (source.length <= MAX_LESSON_BYTES) continue;
      await reader?.cancel();
      return { problem: MISTAKES.tooLong(MAX_LESSON_BYTES) };
    }
    return { source };
  } catch {
    return { problem: TEXT.noAnswer(url.host || url.href) };
  }
}
