import { TOUR } from '../../kit/first-visit.ts';
import { lessonSupport } from '../../session/guide.ts';
import type { Action } from './action.ts';
import { LABELS } from './labels.ts';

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
    run: (session) => void lessonSupport()?.draft(session),
  },
  {
    id: 'open-lesson',
    label: LABELS.lessons.open,
    group: 'cluster',
    enabled: (session) => session.source.isConnected(),
    run: (session) => void import('../editor/files.ts').then(({ chooseLesson }) => chooseLesson(session)),
  },
];
