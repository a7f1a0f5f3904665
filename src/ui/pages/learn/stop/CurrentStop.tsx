import { lazy, type ReactNode, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { isWorkedOn } from '../../../../lessons/format/homework.ts';
import type { Lesson, Stop } from '../../../../lessons/format/lesson.ts';
import { Button } from '../../../kit/Button.tsx';
import { Boundary } from '../../../kit/failures/Boundary.tsx';
import { Icon } from '../../../kit/icons.tsx';
import { BulletList, Prose } from '../../../kit/Prose.tsx';
import { Control } from '../../../lessons/experiment/Control.tsx';
import { useAwaitsConclusion, useComparing } from '../../../lessons/player/off-script.ts';
import { Problems } from '../../../lessons/player/Problems.tsx';
import { noteOnReplaced } from '../../../lessons/player/replaced.ts';
import { restartStop } from '../../../lessons/player/runner.ts';
import { Said } from '../../../lessons/player/Said.tsx';
import { isAsking } from '../../../lessons/player/standing.ts';
import { stopOf } from '../../../lessons/player/store.ts';
import { openTaskOf } from '../../../lessons/player/task-stops.ts';
import { TEXT as LESSON } from '../../../lessons/player/text.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { TEXT as TASKS } from '../../../lessons/tasks/text.ts';
import { useMarking } from '../../../lessons/tasks/use-marking.ts';
import { useSession } from '../../../session/context.ts';
import { OwnShop } from '../stars/OwnShop.tsx';
import { Aims, Win } from '../stars/Score.tsx';
import { Card, type Leading } from './Card.tsx';
import { Cook } from './Cook.tsx';
import { Frame } from './Frame.tsx';
import bar from './header.module.css';
import { listenToKeys, useStopFocus } from './keys.ts';
import { Introduction } from './OffScript.tsx';
import { isOwnFixOpen, rewind, runsStore } from './outage-runs.ts';
import { Record } from './Record.tsx';
import { StopPicture } from './StopPicture.tsx';
import side from './side.module.css';
import { AtWork, StopTools } from './Tools.tsx';
import { TEXT } from './text.ts';
import { needsMoreRoom, useTools, workIn } from './use-tools.ts';
import styles from './words.module.css';
import { isYourTurn } from './YourTurn.tsx';

const OutageCard = lazy(() => import('./OutageCard.tsx'));

interface CurrentStopProps extends Leading {
  readonly lesson: Lesson;
  /** All of the header but the switch to the whole cluster. */
  readonly header: ReactNode;
  /** In place of the stop's name. */
  readonly heading?: string;
  /** A link below the introduction of a challenge that is still open. */
  readonly beforeGoal?: ReactNode;
  /** The picture of the first stop, until the cluster is there. */
  readonly still?: ReactNode;
}

/** The present stop of a lesson, a chapter, a path, a challenge or homework. */
export function CurrentStop({ lesson, header, heading, beforeGoal, still, ...leading }: CurrentStopProps) {
  const session = useSession();
  const state = useLesson((all) => all);
  const index = state.preparing ?? state.index;
  const isSet = state.preparing === undefined && state.visits[index] !== undefined;
  const stop = stopOf(state, index) as Stop;
  const isAtWork = isSet && isWorkedOn(stop) && !isAsking(state);
  const outage = isSet ? stop.outage : undefined;
  const isFixing = useStore(runsStore(session), isOwnFixOpen) && outage !== undefined;
  const hasTools = isAtWork || isFixing;
  const isWide = needsMoreRoom(state, stop);
  const tools = useTools(stop, index, Boolean(leading.homework), hasTools);
  /** The stop in which the reader has asked for the whole cluster. */
  const [wholeAt, setWholeAt] = useState<number>();
  const isWhole = wholeAt === index;
  const { onFinish, onAfresh } = leading;
  // While a question is open the cluster stands still, or it would give the answer.
  useMarking(isAsking(state), !leading.homework);
  useEffect(() => listenToKeys(session, onFinish), [session, onFinish]);
  const isAwaited = useAwaitsConclusion();
  const moment = `${index} ${state.phase} ${isYourTurn(state)} ${openTaskOf(state)}`;
  useStopFocus(isSet && !isAwaited ? moment : '', isAtWork && index);
  useComparing();
  const replaced = isSet && noteOnReplaced(stop, state.visits.slice(0, index + 1), state.isHomework);
  // The introduction can be read while the cluster starts, unless it names something in that cluster.
  const isReadable = isSet || !(leading.homework || stop.intro?.includes('$'));
  const hasControl = isSet && stop.control !== undefined && !isWhole;
  // A picture that was not chosen for a plain question might label the answer.
  const isQuiz =
    leading.homework &&
    (stop.question ?? stop.writtenAnswer) &&
    !(isWorkedOn(stop) || stop.do || stop.control || stop.view);
  const restart = (): void => void (outage ? rewind(session, 'own') : restartStop(session));
  const onAgain = leading.homework ? undefined : stop.goal ? onAfresh : restart;
  const words = (
    <div key={`words ${index}`} className={styles.words} ref={toTop}>
      <h1 tabIndex={-1}>{heading ?? stop.name}</h1>
      {isReadable && <Introduction text={stop.intro} onAfresh={onAfresh} />}
      {isSet && <BulletList lines={stop.bullets} />}
      {isSet && stop.docker && (
        <p className={styles.docker}>
          {!stop.docker.startsWith('Docker') && <b>Docker</b>}{' '}
          <span>
            <Prose text={stop.docker} />
          </span>
        </p>
      )}
      {stop.goal && state.phase !== 'reached' && beforeGoal}
      <Problems />
      {state.problems.length > 0 && onAfresh && <Button onClick={onAfresh}>{TASKS.fresh}</Button>}
    </div>
  );
  const frame = (
    <Frame
      words={words}
      index={index}
      holds={leading.homework ? 'homework' : workIn(stop)}
      isWide={isWide}
      turn={!tools.isDocked ? undefined : tools.tab === 'picture' || !hasTools ? 'picture' : 'tool'}
      work={hasTools ? { ...tools, isMet: state.phase === 'reached' } : undefined}
      below={hasTools && <AtWork key={index} />}
      over={
        !leading.homework && (
          <>
            {index === 0 && state.problems.length === 0 && still}
            {isSet && stop.goal && state.phase !== 'reached' && !tools.isDocked && (
              <div className={side.aims}>
                <Aims stop={stop} />
              </div>
            )}
            {isSet && <Win key={index} />}
          </>
        )
      }
      header={
        <>
          {header}
          {/* The whole cluster marks what is broken, which homework may ask for. */}
          {!leading.homework && (
            <button type="button" className={bar.whole} onClick={() => setWholeAt(isWhole ? undefined : index)}>
              <Icon name={isWhole ? 'close' : 'map'} /> <span>{isWhole ? TASKS.own : TASKS.whole}</span>
            </button>
          )}
        </>
      }
      picture={
        isQuiz ? null : hasControl ? (
          <div className={side.control}>
            <Boundary resetKey={index}>
              <Control />
            </Boundary>
          </div>
        ) : isSet ? (
          <StopPicture isWhole={isWhole} isEarlier={tools.tab === 'cause'} offersFreePlay />
        ) : (
          state.isBusy && (
            <div className={side.waiting}>
              {state.id !== undefined && <OwnShop />}
              <p className="starting">{state.visits.length > 0 ? LESSON.preparing : TEXT.starting}</p>
            </div>
          )
        )
      }
    >
      {replaced && !(isAtWork && state.phase === 'reached') && <Said className={styles.replaced} text={replaced} />}
      {isAtWork && stop.cook && <Cook lines={stop.cook} />}
      {outage && (
        <Boundary resetKey={index}>
          <OutageCard key={index} stop={stop} outage={outage} tools={tools} {...leading} />
        </Boundary>
      )}
      {(isSet || (leading.homework && !state.isBusy)) && !outage && (
        <Card key={`card ${index}`} stop={stop} isSet={isSet} tools={tools} {...leading} />
      )}
      {isSet && !isAtWork && !outage && <Record stop={stop} files={lesson.files} />}
    </Frame>
  );
  return (
    <StopTools stop={stop} tools={tools} onAgain={onAgain}>
      {frame}
    </StopTools>
  );
}

function toTop(words: HTMLElement | null): void {
  words?.parentElement?.scrollTo(0, 0);
}
