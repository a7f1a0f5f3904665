/** Lets the full page open lessons. Their code is downloaded with the first of them. */
import { namesLesson } from '../../kit/lesson-signs.ts';
import type { LessonSupport } from '../../session/guide.ts';
import type { Session } from '../../session/session.ts';

const lessons = (): Promise<typeof import('./full-page.ts')> => import('./full-page.ts');

export const LESSON_SUPPORT: LessonSupport = {
  play: async (session, text) => (await lessons()).playLesson(session, text),
  draft: async (session) => (await lessons()).makeLesson(session),
  markHomework: async (session, files) => (await import('../homework/marking.ts')).addFiles(session, files),
  async mistakesIn(text) {
    const result = (await import('../player/reading.ts')).read(text);
    return 'mistakes' in result ? result.mistakes : [];
  },
  offersAfter: async (text) => (await import('../../../lessons/read/completion.ts')).offersAfter(text),
  fetchSaved: async (session, saved) => (await import('./saved-lesson.ts')).fetchSaved(session, saved),
};

/** Plays the lesson that the address names: whenever it names another, and at once unless a reload brings it back. */
export function followLessonOfAddress(session: Session, isAtOnce: boolean): void {
  const play = (): void =>
    void (namesLesson() && lessons().then(({ playLessonOfAddress }) => playLessonOfAddress(session)));
  if (new URLSearchParams(location.search).has('teach')) session.view.setState({ dialog: 'lessons' });
  if (isAtOnce && !location.hash.startsWith('#run=')) play();
  addEventListener('hashchange', play);
}
