import { SITE_ADDRESSES } from '../../../words/site-pages.ts';
import { siteHas } from '../../kit/site-parts.ts';
import { lessonSupport } from '../../session/guide.ts';
import type { Action } from './action.ts';
import { LABELS } from './labels.ts';

export const LESSON_ACTIONS: readonly Action[] = [
  {
    id: 'tour',
    label: LABELS.lessons.tour,
    enabled: () => true,
    run: () => location.assign(SITE_ADDRESSES.tour),
  },
  {
    id: 'learn',
    label: LABELS.lessons.learn,
    enabled: () => true,
    run: () => location.assign(SITE_ADDRESSES.learn),
  },
  {
    id: 'architecture',
    label: LABELS.lessons.architecture,
    enabled: () => true,
    run: () => location.assign(SITE_ADDRESSES.architecture),
  },
  {
    id: 'figures',
    label: LABELS.lessons.figures,
    enabled: () => siteHas('manual'),
    run: () => location.assign(SITE_ADDRESSES.figures),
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
