/** The picture of the first visit. React Flow is loaded only when a plug has been pulled and the engine is there. */
import { lazy, type ReactNode, useDeferredValue, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { useSize } from '../../kit/use-size.ts';
import { OpeningPicture } from './OpeningPicture.tsx';
import { isOnMap } from './steps.ts';
import type { Controls } from './Targets.tsx';
import { TEXT } from './text.ts';
import type { Tour } from './tour.ts';
import styles from './visit.module.css';

const FlowStage = lazy(() => import('./FlowStage.tsx'));

interface VisitStageProps extends Controls {
  readonly tour: Tour;
  /** The engine has taken over from the recording. */
  readonly isLive: boolean;
}

export function VisitStage({ tour, isLive, ...controls }: VisitStageProps): ReactNode {
  const element = useRef<HTMLDivElement>(null);
  const room = useDeferredValue(useSize(element));
  const step = useStore(tour.store, (state) => state.step);
  const [isDrawn, setDrawn] = useState(false);
  const hasFlow = isLive && step !== 'start';
  const showsFlow = hasFlow && (isDrawn || isOnMap(step));
  return (
    <div ref={element} className={styles.room}>
      {room && !showsFlow && <OpeningPicture step={step} room={room} {...controls} />}
      {room && hasFlow && (
        <div className={styles.flow} inert={!showsFlow} aria-hidden={!showsFlow}>
          <Boundary resetKey={step} fallback={<p className={styles.starting}>{TEXT.opening}</p>}>
            <FlowStage tour={tour} room={room} onDrawn={setDrawn} {...controls} />
          </Boundary>
        </div>
      )}
    </div>
  );
}
