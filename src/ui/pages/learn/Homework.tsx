import { lazy, useEffect } from 'react';
import { useStore } from 'zustand';
import { isWorkedOn } from '../../../model/lessons/homework.ts';
import { type Lesson, objectsAt, type Stop } from '../../../model/lessons/lesson.ts';
import { createWorkerSource } from '../../../worker/client.ts';
import { Control } from '../../features/experiment/Control.tsx';
import { openHomework, workStore } from '../../features/hand-in/work.ts';
import { TEXT as HOMEWORK } from '../../features/homework/text.ts';
import { Goal } from '../../features/lesson/Goal.tsx';
import { Problems } from '../../features/lesson/Problems.tsx';
import { Question } from '../../features/lesson/Question.tsx';
import { closeLesson } from '../../features/lesson/runner.ts';
import { Paragraphs, Said } from '../../features/lesson/Said.tsx';
import { stopOf } from '../../features/lesson/store.ts';
import { marksOf } from '../../features/lesson/task-steps.ts';
import { TEXT as LESSON } from '../../features/lesson/text.ts';
import { useLesson } from '../../features/lesson/use-lesson.ts';
import { Feedback } from '../../features/tasks/Feedback.tsx';
import { StepPicture } from '../../features/tasks/StepPicture.tsx';
import { TaskList } from '../../features/tasks/TaskList.tsx';
import { useMarking } from '../../features/tasks/use-marking.ts';
import { Button } from '../../kit/Button.tsx';
import { Boundary, ReloadButton } from '../../kit/failures/Boundary.tsx';
import { Explanation } from '../../kit/terms/Explanation.tsx';
import { SessionContext, useSession } from '../../session/context.ts';
import { createSession } from '../../session/create-session.ts';
import { usePlayback } from '../../session/selectors.ts';
import { Dock, listenToDigits, StepButtons, useStepFocus } from './HandsOn.tsx';
import { HomeworkBar, HomeworkFoot } from './HomeworkBars.tsx';
import styles from './hands-on.module.css';
import own from './homework.module.css';
import { Sheet } from './Sheet.tsx';
import { beatSentence, Spoken } from './Spoken.tsx';
import { TEXT } from './text.ts';

const ManifestEditor = lazy(() =>
  import('../../features/tasks/ManifestEditor.tsx').then(({ ManifestEditor }) => ({ default: ManifestEditor })),
);

const pageSession = createSession(createWorkerSource());

/** The homework of a student's link or of a SCORM package. It leads one way, from step to step. */
export function Homework() {
  return (
    <SessionContext value={pageSession}>
      <Opened />
    </SessionContext>
  );
}

function Opened() {
  const session = useSession();
  const { state, problem } = useStore(workStore(session));
  const lesson = useLesson((all) => all.lesson);
  const failure = usePlayback(({ missing, stopped }) => missing ?? stopped);
  useEffect(() => {
    const shown = new AbortController();
    void openHomework(session, shown.signal);
    return () => {
      shown.abort();
      closeLesson(session);
    };
  }, [session]);
  if (problem ?? failure)
    return (
      <Sheet title={HOMEWORK.work.cannotOpen}>
        <p role="alert">
          {problem ?? failure} <ReloadButton />
        </p>
      </Sheet>
    );
  if (lesson === undefined || state !== 'open')
    return <p className="starting">{state === 'restoring' ? HOMEWORK.work.restoring : TEXT.starting}</p>;
  return (
    <>
      <Step lesson={lesson} />
      <Spoken isOver={false} />
      <Boundary isFloating>
        <Explanation />
      </Boundary>
    </>
  );
}

function Step({ lesson }: { readonly lesson: Lesson }) {
  const session = useSession();
  const state = useLesson((all) => all);
  const index = state.preparing ?? state.index;
  const isSet = state.preparing === undefined && state.visits[index] !== undefined;
  const stop = stopOf(state, index) as Stop;
  const { tasks, goal, control } = stop;
  useMarking();
  useEffect(() => listenToDigits(session), [session]);
  useStepFocus(isSet ? `${index} ${isWorkedOn(stop) ? '' : state.phase}` : '');
  return (
    <div className={styles.page}>
      <HomeworkBar lesson={lesson} present={index} />
      <main className={styles.work} data-edits={stop.edit !== undefined}>
        <div key={index} className={styles.words}>
          <h1 tabIndex={-1}>{stop.name}</h1>
          {isSet && <Paragraphs text={stop.intro} />}
          {isSet && state.phase !== 'before' && <Said className={styles.asked} text={stop.question?.ask} />}
          {isSet && tasks && <TaskList tasks={tasks} marks={marksOf(state)} />}
          {isSet && goal && <Goal goal={goal} />}
          {isSet && <Question />}
          <Problems />
        </div>
        {isSet && stop.edit !== undefined && (
          <div className={styles.manifest}>
            <Boundary resetKey={index}>
              <ManifestEditor key={index} />
            </Boundary>
          </div>
        )}
      </main>
      {control && isSet ? (
        <section className={own.control} aria-label={TEXT.cluster}>
          <Boundary resetKey={index}>
            <Control />
          </Boundary>
          {state.phase === 'reached' && <Band stop={stop} isSet />}
        </section>
      ) : (
        <section className={styles.cluster} aria-label={TEXT.cluster}>
          <Dock isOwn={isSet && isWorkedOn(stop)} />
          <StepPicture objects={objectsAt(lesson, index)}>
            {isWorkedOn(stop) && <StepButtons stop={stop} isSet={isSet} />}
          </StepPicture>
          <Band stop={stop} isSet={isSet} />
        </section>
      )}
      <HomeworkFoot isSet={isSet} />
    </div>
  );
}

/** One sentence about the present state of the step. */
function Band({ stop, isSet }: { readonly stop: Stop; readonly isSet: boolean }) {
  const session = useSession();
  const state = useLesson((all) => all);
  const isStopped = usePlayback(({ playing }) => !playing) && isSet && !state.isBusy && isWorkedOn(stop);
  const isOver = isSet && state.phase === 'reached';
  if (isStopped && !isOver)
    return (
      <div className={`${styles.band} ${own.stopped}`} data-tone="plain">
        <p>{HOMEWORK.work.paused}</p>
        <Button icon="play" onClick={() => session.source.play()}>
          {HOMEWORK.work.play}
        </Button>
      </div>
    );
  if (isSet && stop.tasks && !isOver) return <Feedback className={styles.band} />;
  const { goalIdle, goalMet, tasksDone, answered } = HOMEWORK.work;
  const ending = stop.say ?? (stop.goal ? goalMet : stop.tasks ? tasksDone : stop.question && answered);
  const text = !isSet
    ? LESSON.preparing
    : isOver
      ? ending
      : state.phase === 'playing'
        ? beatSentence(state)
        : stop.goal && goalIdle;
  return (
    <div className={styles.band} data-tone={isOver ? (isWorkedOn(stop) ? 'done' : 'said') : 'plain'}>
      <Said text={text} />
    </div>
  );
}
