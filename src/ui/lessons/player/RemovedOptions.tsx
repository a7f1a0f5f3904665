import { lazy, type ReactNode } from 'react';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { usePast } from '../../session/selectors.ts';
import { useLesson } from './use-lesson.ts';

const RemovedOptionsNotice = lazy(() => import('./RemovedOptionsNotice.tsx'));

/** For pages without notices of their own: the options of an old lesson or run that no longer exist. */
export function RemovedOptions(): ReactNode {
  const isInLesson = useLesson(({ notes = [] }) => notes.length > 0);
  const isInRun = usePast(({ loaded }) => loaded?.removed !== undefined);
  if (!isInLesson && !isInRun) return null;
  return (
    <Boundary isFloating>
      <RemovedOptionsNotice />
    </Boundary>
  );
}
