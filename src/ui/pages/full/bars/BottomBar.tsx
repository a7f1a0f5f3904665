import { createContext, lazy, type ReactNode, use, useState } from 'react';
import { createPortal } from 'react-dom';
import type { Said } from '../../../../scene/health/what-is-said.ts';
import { TEXT as DIAGRAM } from '../../../../scene/kit/diagram-text.ts';
import { OpenDock } from '../../../features/dock/OpenDock.tsx';
import { Timeline, TimelineLanes } from '../../../features/timeline/Timeline.tsx';
import { Boundary } from '../../../kit/failures/Boundary.tsx';
import { PHONE, useMedia } from '../../../kit/use-media.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { useFollowed } from '../../../session/followed-request.ts';
import { useMirror, useView } from '../../../session/selectors.ts';
import { HowItHappened, Words } from '../../../stage/Diagram.tsx';
import { TEXT } from '../parts/text.ts';
import styles from './BottomBar.module.css';
import { NextThing } from './NextThing.tsx';
import { TimeControls } from './TimeControls.tsx';

const loadVerdict = () => import('./Verdict.tsx');
const AtRest = lazy(loadVerdict);
const RepairOfSaid = lazy(async () => ({ default: (await loadVerdict()).RepairOfSaid }));

/** The one thing to do stands after the bar's other buttons. A phone has room for it only beside the sentence. */
const RepairSlot = createContext<HTMLElement | null>(null);

function Repair({ said }: { readonly said: Said }): ReactNode {
  const slot = use(RepairSlot);
  return slot ? createPortal(<RepairOfSaid said={said} showsSearch />, slot) : <RepairOfSaid said={said} />;
}

const INVITATION = { lead: DIAGRAM.idleLead, rest: DIAGRAM.idleRest };

interface BottomBarProps {
  readonly hasLesson: boolean;
  /** Whether the lesson's present stop has any. */
  readonly hasTasks: boolean;
}

/** The timeline, the clock, the sentence and one next thing to do. Its height is the same whatever it says. */
export function BottomBar({ hasLesson, hasTasks }: BottomBarProps): ReactNode {
  // The recorded first frame has neither apps nor the words for their health.
  const isRunning = useMirror('place', (mirror) => mirror.run > 0);
  // A request that is being followed has its own sentence and its own steps.
  const isFollowing = useFollowed() !== null;
  // Until the tasks are done, the sentence is only the name of their stop.
  const isWorking = useLesson(({ phase }) => phase === 'before');
  // A phone has the tools in its menu.
  const isPhone = useMedia(PHONE);
  const hasPanel = useView(({ sheet }) => sheet === 'dock' || (hasTasks && (isWorking || sheet === 'guide')));
  const [repairSlot, setRepairSlot] = useState<HTMLElement | null>(null);
  return (
    <section aria-label={TEXT.lowerBar}>
      <TimelineLanes />
      <div className={styles.bar} data-has-panel={hasPanel} data-following={isFollowing}>
        <Timeline />
        <TimeControls hasLesson={hasLesson} />
        <div className={styles.words}>
          <RepairSlot value={repairSlot}>
            <Words
              invitation={INVITATION}
              AtRest={isRunning ? AtRest : undefined}
              Beside={isRunning && !hasLesson ? Repair : undefined}
              isScripted={hasLesson}
            />
          </RepairSlot>
        </div>
        <div className={styles.onwards}>
          {!isPhone && <OpenDock />}
          <HowItHappened />
          {!isPhone && <div ref={setRepairSlot} className={styles.repair} />}
          <Boundary isFloating>
            <NextThing hasLesson={hasLesson} />
          </Boundary>
        </div>
      </div>
    </section>
  );
}
