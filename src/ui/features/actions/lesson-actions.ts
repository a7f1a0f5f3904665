import { TOUR } from '../../kit/first-visit.ts';
import { lessonSupport } from '../../session/guide.ts';
import type { Action } from './action.ts';
import { LABELS } from './labels.ts';

export const LESSON_ACTIONS: readonly Action[] = [
  {
    id: 'tour',
    label: LABELS.lessons.tour,
    enabled: () => true,
    run: () => location.assign(`index.html?${TOUR}`),
  },
  {
    id: 'learn',
    label: LABELS.lessons.learn,
    enabled: () => true,
    run: () => location.assign('learn/index.html'),
  },
  {
    id: 'architecture',
    label: LABELS.lessons.architecture,
    enabled: () => true,
    run: () => location.assign('learn/architecture.html'),
  },
  {
    id: 'figures',
    label: LABELS.lessons.figures,
    enabled: () => true,
    run: () => location.assign('figures/index.html'),
  },
  {
    id: 'teach',
    label: LABELS.lessons.teach,
    enabled: () => true,
    run: (session) => session.view.setState({ dialog: 'lessons' }),
  },
  {
    id: 'make-lesson',
    label: LABELS.lessons.make,
    enabled: (session) => session.source.isConnected(),
    run: (session) => void lessonSupport()?.draft(session),
  },
  {
    id: 'open-lesson',
    label: LABELS.lessons.open,
    enabled: (session) => session.source.isConnected(),
    run: (session) => void import('../editor/files.ts').then(({ chooseLesson }) => chooseLesson(session)),
  },
];
