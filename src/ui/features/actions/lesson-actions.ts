import { TOUR } from '../../kit/first-visit.ts';
import type { Session } from '../../session/session.ts';
import { namesLesson } from '../lesson/recognise.ts';
import { type LessonState, lessonStore, stopOf } from '../lesson/store.ts';
import type { Action } from './action.ts';
import { LABELS } from './labels.ts';

const lessons = () => import('../editor/lessons.ts');

/** Also one that could not be read, whose problems stand in the guide. */
export const isOpened = ({ lesson, problems }: LessonState): boolean => lesson !== undefined || problems.length > 0;

export const hasLesson = (session: Session): boolean => isOpened(lessonStore(session).getState());

export const LESSON_ACTIONS: readonly Action[] = [
  {
    id: 'tour',
    label: LABELS.lessons.tour,
    group: 'cluster',
    enabled: () => true,
    run: () => location.assign(`index.html?${TOUR}`),
  },
  {
    id: 'learn',
    label: LABELS.lessons.learn,
    group: 'cluster',
    enabled: () => true,
    run: () => location.assign('learn/index.html'),
  },
  {
    id: 'architecture',
    label: LABELS.lessons.architecture,
    group: 'cluster',
    enabled: () => true,
    run: () => location.assign('learn/architecture.html'),
  },
  {
    id: 'figures',
    label: LABELS.lessons.figures,
    group: 'cluster',
    enabled: () => true,
    run: () => location.assign('figures/index.html'),
  },
  {
    id: 'teach',
    label: LABELS.lessons.teach,
    group: 'cluster',
    enabled: () => true,
    run: (session) => session.view.setState({ dialog: 'lessons' }),
  },
  {
    id: 'make-lesson',
    label: LABELS.lessons.make,
    group: 'cluster',
    enabled: (session) => session.source.isConnected(),
    run: (session) => void lessons().then(({ makeLesson }) => makeLesson(session)),
  },
  {
    id: 'open-lesson',
    label: LABELS.lessons.open,
    group: 'cluster',
    enabled: (session) => session.source.isConnected(),
    run: (session) => void lessons().then(({ chooseLesson }) => chooseLesson(session)),
  },
];

/** Plays the lesson that the address names: whenever it names another, and at once unless a reload brings it back. */
export function followLessonOfAddress(session: Session, isAtOnce: boolean): void {
  const play = (): void =>
    void (namesLesson() && lessons().then(({ playLessonOfAddress }) => playLessonOfAddress(session)));
  if (new URLSearchParams(location.search).has('teach')) session.view.setState({ dialog: 'lessons' });
  if (isAtOnce && !location.hash.startsWith('#run=')) play();
  addEventListener('hashchange', play);
}

/** While a lesson leads, the keys that go on and back are its own; says whether one does. */
export function turnLesson(session: Session, way: 'next' | 'previous'): boolean {
  const stop = stopOf(lessonStore(session).getState());
  if (stop === undefined || stop.goal !== undefined || lessonStore(session).getState().isHeld) return false;
  void import('../lesson/runner.ts').then((runner) => runner[way](session));
  return true;
}
