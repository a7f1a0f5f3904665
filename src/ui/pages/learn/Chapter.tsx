import { useEffect } from 'react';
import { useStore } from 'zustand';
import type { Lesson } from '../../../model/lessons/lesson.ts';
import { ClusterDiagram } from '../../features/diagram/ClusterDiagram.tsx';
import { Control } from '../../features/experiment/Control.tsx';
import { Onward } from '../../features/lesson/Onward.tsx';
import { Printed } from '../../features/lesson/Printed.tsx';
import { Problems } from '../../features/lesson/Problems.tsx';
import { Question } from '../../features/lesson/Question.tsx';
import { answer, goTo, next, previous } from '../../features/lesson/runner.ts';
import { Said } from '../../features/lesson/Said.tsx';
import { evidenceOf, isAtEnd, lessonStore, stopOf } from '../../features/lesson/store.ts';
import { TEXT as LESSON } from '../../features/lesson/text.ts';
import { useLesson } from '../../features/lesson/use-lesson.ts';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { Icon } from '../../kit/icons.tsx';
import { durationText } from '../../kit/time.ts';
import { useSession } from '../../session/context.ts';
import { useNow } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import { AppliedFiles } from './AppliedFiles.tsx';
import styles from './playing.module.css';
import { beatSentence } from './Spoken.tsx';
import { TEXT } from './text.ts';
import { useFocus } from './use-focus.ts';
import { ButtonInPicture, isByHand, isYourTurn, YourTurn } from './YourTurn.tsx';

/** One stop at a time: its words and its picture above, its question and what came of it below. */
export function Chapter({ lesson, onFinish }: { readonly lesson: Lesson; onFinish(): void }) {
  const session = useSession();
  const state = useLesson((all) => all);
  const isMoving = useStore(session.story, ({ told }) => told?.isShown === false);
  const isPreparing = state.preparing !== undefined;
  const index = state.preparing ?? state.index;
  const phase = isPreparing ? 'before' : state.phase;
  const stop = stopOf(state, index);
  const visit = isPreparing ? undefined : state.visits[index];
  const printed = visit?.stopRun?.printed ?? [];
  const turn = visit && isYourTurn(state) ? stop : undefined;
  useFocus(visit ? `${index} ${phase} ${turn !== undefined}` : '');
  useEffect(() => listenToKeys(session, onFinish), [session, onFinish]);
  return (
    <div className={styles.chapter}>
      <Steps lesson={lesson} present={index} />
      <main className={styles.stop} data-control={stop?.control !== undefined}>
        <div key={index} className={styles.words} ref={toTop}>
          <h1>{stop?.name}</h1>
          <Said text={visit && stop?.intro} />
          {visit && stop && phase === 'before' && <AppliedFiles stop={stop} files={lesson.files} />}
          {(phase !== 'before' || turn) && !stop?.control && (
            <Said className={styles.asked} text={stop?.question?.ask} />
          )}
          {phase !== 'before' && (
            <Printed
              mark={evidenceOf(state)?.mark}
              lines={
                phase === 'reached' ? printed : printed.slice(0, 1).filter(({ text }) => !text.startsWith('sleep'))
              }
            />
          )}
          {phase !== 'before' && visit?.stopRun && <Passed since={visit.stopRun.since} />}
          <Problems />
        </div>
        <div className={styles.picture}>
          {visit && stop?.control ? (
            <Boundary resetKey={index}>
              <Control />
            </Boundary>
          ) : visit ? (
            <Boundary resetKey={index}>
              <ClusterDiagram
                isEmbedded
                hasWords={false}
                renderOver={(scene) => turn?.buttonAt && <ButtonInPicture stop={turn} scene={scene} />}
              />
            </Boundary>
          ) : (
            state.isBusy && <p className="starting">{isPreparing ? LESSON.preparing : TEXT.starting}</p>
          )}
        </div>
        {visit && (
          <div className={styles.band}>
            <div className={styles.outcome}>
              <Question isHeld={isByHand(stop)} />
              {turn && <YourTurn key={index} stop={turn} />}
              {phase === 'before' && stop?.control && !stop.question && (
                <p className={styles.beat}>{LESSON.tryFirst}</p>
              )}
              {phase !== 'before' && (
                <Said
                  className={phase === 'playing' ? styles.beat : styles.say}
                  text={phase !== 'playing' ? stop?.say : isMoving ? LESSON.watch : beatSentence(state)}
                />
              )}
            </div>
            {!turn && <Onward onFinish={onFinish} />}
          </div>
        )}
      </main>
    </div>
  );
}

/** Long waits are shortened, and how long they are is often the lesson. */
function Passed({ since }: { readonly since: number }) {
  const seconds = Math.round((useNow(250) - since) / 1000);
  if (seconds < 2) return null;
  return (
    <p className={styles.passed}>
      <Icon name="clock" /> {LESSON.passed(seconds < 60 ? LESSON.seconds(seconds) : durationText(seconds * 1000))}
    </p>
  );
}

const toTop = (): void => void scrollTo(0, 0);

function Steps({ lesson: { stops, title }, present }: { readonly lesson: Lesson; readonly present: number }) {
  const session = useSession();
  return (
    <header className={styles.head}>
      <a href="index.html">
        <Icon name="chevronLeft" size={14} /> {TEXT.learn}
      </a>
      <nav aria-label={TEXT.steps}>
        {stops.map(({ name }, i) => {
          const label = LESSON.place(i + 1, stops.length, name);
          return (
            <button
              key={label}
              type="button"
              title={label}
              aria-label={label}
              aria-current={i === present ? 'step' : undefined}
              data-full={i <= present}
              onClick={() => void goTo(session, i)}
            />
          );
        })}
      </nav>
      <b>{title}</b>
    </header>
  );
}

/** Digits answer, arrows and a clicker go on and back; an open question has to be answered first. */
function listenToKeys(session: Session, onFinish: () => void): () => void {
  const onKey = (event: KeyboardEvent): void => {
    const { key, target } = event;
    if (event.defaultPrevented || event.altKey || event.ctrlKey || event.metaKey) return;
    const state = lessonStore(session).getState();
    if (state.preparing !== undefined) return;
    const question = state.phase === 'before' && !isYourTurn(state) ? stopOf(state)?.question : undefined;
    if (question && /^\d$/.test(key) && Number(key) <= question.answers.length)
      void answer(session, Number(key) - 1, isByHand(stopOf(state)));
    else if (
      (target as Element).closest(
        key.startsWith('Page') ? '[type=range], section[tabindex]' : 'input, section[tabindex]',
      )
    )
      return;
    else if (key === 'ArrowLeft' || key === 'PageUp') void previous(session);
    else if (question || (key !== 'ArrowRight' && key !== 'PageDown')) return;
    else if (isAtEnd(state)) onFinish();
    else if (!state.isBusy) void next(session);
    event.preventDefault();
  };
  addEventListener('keydown', onKey);
  return () => removeEventListener('keydown', onKey);
}
