import { lazy } from 'react';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { useLesson } from '../lesson/use-lesson.ts';
import { FirstVisit } from './FirstVisit.tsx';
import styles from './Guide.module.css';

const OpenLesson = lazy(() => import('./OpenLesson.tsx').then(({ OpenLesson }) => ({ default: OpenLesson })));

/** The left column: the lesson that was opened, or else the first visit. */
export function Guide() {
  const isOpened = useLesson(({ lesson, problems }) => lesson !== undefined || problems.length > 0);
  return (
    <div className={styles.guide}>
      <Boundary>{isOpened ? <OpenLesson /> : <FirstVisit />}</Boundary>
    </div>
  );
}
