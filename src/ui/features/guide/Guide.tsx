import { lazy } from 'react';
import { isFleet } from '../../../model/view-addresses.ts';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { useSession } from '../../session/context.ts';
import { useMirror, usePlayback, useView } from '../../session/selectors.ts';
import { useLesson } from '../lesson/use-lesson.ts';
import { FreePlayGuide } from './FreePlayGuide.tsx';
import styles from './Guide.module.css';

const OpenLesson = lazy(() => import('./OpenLesson.tsx').then(({ OpenLesson }) => ({ default: OpenLesson })));

const FleetGuide = lazy(() => import('./FleetGuide.tsx').then(({ FleetGuide }) => ({ default: FleetGuide })));

const RunGuide = lazy(() => import('./RunGuide.tsx').then(({ RunGuide }) => ({ default: RunGuide })));

/** The left column: the lesson or the run that was opened, or else what to try in free play. */
export function Guide() {
  const isOpened = useLesson(({ lesson, problems }) => lesson !== undefined || problems.length > 0);
  const { mirror } = useSession();
  const isComing = usePlayback(({ progress }) => progress?.isLarge === true && !mirror.ready);
  const isLarge = useMirror('machines', () => isFleet(mirror)) || isComing;
  const isGivenRun = useView((state) => state.isGivenRun);
  return (
    <div className={styles.guide}>
      <Boundary>
        {isOpened ? <OpenLesson /> : isLarge ? <FleetGuide /> : isGivenRun ? <RunGuide /> : <FreePlayGuide />}
      </Boundary>
    </div>
  );
}
