/** What can be made of the lesson that is open. */

import type { Lesson } from '../../../lessons/format/lesson.ts';
import { toPayload } from '../../../runs/file/payload.ts';
import { SINGLE_FILE, withAdditions, withLesson } from '../../../single-file/contents.ts';
import { TEXT } from '../../features/export/text.ts';
import { say } from '../../session/said.ts';
import type { Session } from '../../session/session.ts';
import { askedVersion } from '../player/asked-version.ts';
import { type LessonState, lessonStore, linkedNameOf } from '../player/store.ts';

/** The page of Learn for a lesson, with the version of Kubernetes that this page's address has given it. */
function pageOf(id: string | undefined, lesson: Lesson | undefined): string {
  const { version } = askedVersion();
  const options = [id && `lesson=${id}`, version && version === lesson?.cluster?.version && `version=${version}`];
  const search = options.filter(Boolean).join('&');
  return `learn/index.html${search && `?${search}`}`;
}

/** The handout is a page of Learn. It opens in a tab of its own, so that the lesson goes on here. */
export async function openHandout(
  session: Session,
  state: Pick<LessonState, 'id' | 'release' | 'text' | 'lesson'> = lessonStore(session).getState(),
): Promise<void> {
  const { text, lesson } = state;
  const id = linkedNameOf(state);
  try {
    const ending =
      id === undefined ? `#lesson=${await toPayload(text ?? JSON.stringify(lesson), 'lesson')}&handout` : '#handout';
    window.open(pageOf(id, lesson) + ending);
  } catch (error) {
    say(session, TEXT.failed((error as Error).message));
  }
}

/** The whole site as one file. If a lesson is open, the file starts with it. */
export async function singleFileOf(session: Session, signal: AbortSignal): Promise<Blob> {
  const { text, lesson } = lessonStore(session).getState();
  const id = linkedNameOf(lessonStore(session).getState());
  const response = await fetch(SINGLE_FILE, { signal }).catch(() => undefined);
  if (!response?.ok) throw new Error(TEXT.noSingleFile(SINGLE_FILE));
  const html = await response.text();
  const start = id === undefined ? undefined : pageOf(id, lesson);
  const isOwn = lesson !== undefined && id === undefined;
  return new Blob([isOwn ? withLesson(html, text ?? JSON.stringify(lesson)) : withAdditions(html, { start })], {
    type: 'text/html',
  });
}
