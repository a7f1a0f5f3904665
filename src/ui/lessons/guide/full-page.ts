/** What the full page does with lessons; loaded with the first of them. */

import { isWorkedOn } from '../../../lessons/format/homework.ts';
import type { Lesson } from '../../../lessons/format/lesson.ts';
import { toPayload } from '../../../runs/file/payload.ts';
import { copyText, saveFile } from '../../kit/files.ts';
import { isLocalAddress } from '../../kit/local-address.ts';
import { startOptions } from '../../kit/start.ts';
import { closeLesson } from '../../session/guide.ts';
import { playUnlessPaused } from '../../session/reader-pause.ts';
import { say } from '../../session/said.ts';
import type { Session } from '../../session/session.ts';
import { askedVersion } from '../player/asked-version.ts';
import { draftingStore, openLessonEditor } from '../player/draft.ts';
import { yamlOf } from '../player/of-run.ts';
import { openLesson } from '../player/runner.ts';
import { lessonOfAddress } from '../player/source.ts';
import { lessonStore } from '../player/store.ts';
import { TEXT } from '../player/text.ts';
import { showColumn } from './column.ts';

const FILE = 'lesson.yaml';

export const openedText = (session: Session): string =>
  lessonStore(session).getState().text ?? yamlOf(lessonStore(session).getState().lesson as Lesson);

/** Plays a lesson's text; one with mistakes goes to the editor, which shows them. */
export async function playLesson(session: Session, text: string): Promise<void> {
  if (!(await openLesson(session, text))) return openLessonEditor(session, text);
  showColumn(session);
  await sayRemovedOption(session, text);
}

/** A notice has room for the first one. The editor marks them all. */
async function sayRemovedOption(session: Session, text: string): Promise<void> {
  const read = (await import('../player/reading.ts')).read(text);
  if ('notes' in read && read.notes[0]) say(session, read.notes[0].message);
}

/** Plays the lesson that the address names; with `#edit` it is put into the editor too. */
export async function playLessonOfAddress(session: Session): Promise<void> {
  if (location.hash.startsWith('#homework=')) return location.replace(`learn/index.html${location.hash}`);
  const isEdited = location.hash === '#edit';
  const named = new URLSearchParams(location.search);
  const { options } = startOptions(location.search);
  const seed = named.has('seed') ? options.seed : undefined;
  const { version } = askedVersion();
  const found = await lessonOfAddress(location.href);
  showColumn(session);
  if ('problem' in found) lessonStore(session).setState({ problems: [found.problem] });
  else if (!(await openLesson(session, found.source, { id: found.id, seed, version })))
    openLessonEditor(session, String(found.source));
  else if (isEdited) editLesson(session);
  else if (typeof found.source === 'string') await sayRemovedOption(session, found.source);
}

/** Writes what was done so far into the editor, as a lesson. */
export function makeLesson(session: Session): void {
  draftingStore(session).setState({ isDrafting: true });
  session.view.setState({ dialog: 'lesson-editor', presenting: false });
}

export const editLesson = (session: Session): void => openLessonEditor(session, openedText(session));

export const saveLesson = (session: Session): void => saveFile(FILE, openedText(session));

/** Copies an address that plays the lesson as a page of its own. */
export async function copyLessonLink(session: Session): Promise<void> {
  const hasAnswers = lessonStore(session).getState().lesson?.stops.some(isWorkedOn);
  const link = toPayload(openedText(session), 'lesson').then(
    (payload) => new URL(`learn/index.html#lesson=${payload}`, location.href).href,
  );
  await Promise.all([link, copyText(link)]).then(
    ([address]) => {
      const copied = hasAnswers ? TEXT.panel.copiedWithAnswers : TEXT.panel.copied;
      say(session, isLocalAddress(address) ? `${copied} ${TEXT.panel.localLink}` : copied);
    },
    (error: Error) => say(session, TEXT.panel.notCopied(error.message)),
  );
}

/** Back to free play, in the lesson's cluster. */
export function leaveLesson(session: Session): void {
  closeLesson(session);
  const address = new URL(location.href);
  address.searchParams.delete('lesson');
  history.replaceState(null, '', address.pathname + address.search);
  playUnlessPaused(session);
}
