import { lazy, useEffect, useState } from 'react';
import { type Lesson, objectsAt, type Stop } from '../../../model/lessons/lesson.ts';
import { Onward } from '../../features/lesson/Onward.tsx';
import { Printed } from '../../features/lesson/Printed.tsx';
import { Problems } from '../../features/lesson/Problems.tsx';
import { Question } from '../../features/lesson/Question.tsx';
import { answer, previous } from '../../features/lesson/runner.ts';
import { Paragraphs, Said } from '../../features/lesson/Said.tsx';
import { evidenceOf, lessonStore, stopOf } from '../../features/lesson/store.ts';
import { marksOf } from '../../features/lesson/task-steps.ts';
import { TEXT as LESSON } from '../../features/lesson/text.ts';
import { useLesson } from '../../features/lesson/use-lesson.ts';
import { Feedback } from '../../features/tasks/Feedback.tsx';
import { StepPicture } from '../../features/tasks/StepPicture.tsx';
import { TaskList } from '../../features/tasks/TaskList.tsx';
import { TEXT as TASKS } from '../../features/tasks/text.ts';
import { mark, useMarking } from '../../features/tasks/use-marking.ts';
import { runInTerminal } from '../../features/terminal/run.ts';
import { Button } from '../../kit/Button.tsx';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { Tabs } from '../../kit/Tabs.tsx';
import { useSession } from '../../session/context.ts';
import { isPast } from '../../session/playback.ts';
import { usePlayback, useView } from '../../session/selectors.ts';
import type { Session } from '../../session/session.ts';
import { commandFor } from './commands.ts';
import { HandsOnBar } from './HandsOnBar.tsx';
import styles from './hands-on.module.css';
import { beatSentence } from './Spoken.tsx';
import { TEXT } from './text.ts';

const Terminal = lazy(() =>
  import('../../features/terminal/Terminal.tsx').then(({ Terminal }) => ({ default: Terminal })),
);
const Events = lazy(() => import('../../features/events/Events.tsx').then(({ Events }) => ({ default: Events })));
const ManifestEditor = lazy(() =>
  import('../../features/tasks/ManifestEditor.tsx').then(({ ManifestEditor }) => ({ default: ManifestEditor })),
);

const WAIT_SECONDS = 30;

interface HandsOnProps {
  readonly lesson: Lesson;
  onFinish(): void;
  /** Plays the lesson up to the present step in a new cluster. */
  onAfresh(): void;
}

/** A lesson with tasks: the text, the tasks and the manifest on one side, the picture and the terminal on the other. */
export function HandsOn({ lesson, onFinish, onAfresh }: HandsOnProps) {
  const session = useSession();
  const state = useLesson((all) => all);
  const index = state.preparing ?? state.index;
  const isSet = state.preparing === undefined && state.visits[index] !== undefined;
  const stop = stopOf(state, index) as Stop;
  const { tasks } = stop;
  const marks = marksOf(state);
  useMarking();
  useEffect(() => listenToDigits(session), [session]);
  useStepFocus(isSet ? `${index} ${tasks ? '' : state.phase}` : '');
  return (
    <div className={styles.page}>
      <HandsOnBar lesson={lesson} present={index} />
      <main className={styles.work} data-edits={stop.edit !== undefined}>
        <div key={index} className={styles.words}>
          <h1 tabIndex={-1}>{stop.name}</h1>
          {isSet && <Paragraphs text={stop.intro} />}
          {isSet && state.phase !== 'before' && <Said className={styles.asked} text={stop.question?.ask} />}
          {isSet && (tasks ? <TaskList tasks={tasks} marks={marks} /> : <Question />)}
          <Problems />
          {state.problems.length > 0 && <Button onClick={onAfresh}>{TASKS.fresh}</Button>}
        </div>
        {isSet && stop.edit !== undefined && (
          <div className={styles.manifest}>
            <Boundary resetKey={index}>
              <ManifestEditor key={index} />
            </Boundary>
          </div>
        )}
      </main>
      <section className={styles.cluster} aria-label={TEXT.cluster}>
        {state.visits.length === 0 ? (
          <p className="starting">{TEXT.starting}</p>
        ) : (
          <>
            <Dock isOwn={tasks !== undefined} />
            <StepPicture objects={objectsAt(lesson, index)}>
              <StepButtons stop={stop} isSet={isSet} />
            </StepPicture>
            {isSet && tasks ? (
              <Feedback className={styles.band} />
            ) : (
              <div className={styles.band} data-tone={isSet && state.phase === 'reached' ? 'said' : 'plain'}>
                {!isSet && <p>{LESSON.preparing}</p>}
                {isSet && state.phase === 'playing' && <Said text={beatSentence(state)} />}
                {isSet && state.phase === 'reached' && <Said text={stop.say} />}
              </div>
            )}
          </>
        )}
      </section>
      <footer className={styles.foot}>
        <Button icon="chevronLeft" disabled={index === 0} onClick={() => void previous(session)}>
          {TASKS.back}
        </Button>
        <span className={styles.count}>
          {isSet && tasks && TASKS.count(marks.filter(({ isDone }) => isDone).length, tasks.length)}
        </span>
        {isSet && <Onward onFinish={onFinish} />}
      </footer>
    </div>
  );
}

export function StepButtons({ stop: { tasks, request }, isSet }: { readonly stop: Stop; readonly isSet: boolean }) {
  const session = useSession();
  const isEarlier = usePlayback(isPast);
  return (
    <>
      {tasks && (
        <Button
          look="plain"
          icon="idle"
          title={TASKS.waitHelp(WAIT_SECONDS)}
          disabled={!isSet || isEarlier}
          onClick={() => void mark(session, WAIT_SECONDS * 1000)}
        >
          {TASKS.wait(WAIT_SECONDS)}
        </Button>
      )}
      {request !== undefined && (
        <Button title={request} disabled={!isSet} onClick={() => void runInTerminal(session, request)}>
          {TASKS.sendRequest}
        </Button>
      )}
    </>
  );
}

const TABS = ['terminal', 'events'] as const;

/** In a step without tasks the lesson types, so the reader sees its commands instead of a prompt. */
export function Dock({ isOwn }: { readonly isOwn: boolean }) {
  const session = useSession();
  const tab = useView(({ dockTab }) => (dockTab === 'events' ? dockTab : 'terminal'));
  const printed = useLesson(({ visits, index, phase }) => (phase === 'before' ? undefined : visits[index]?.stopRun));
  const evidence = useLesson(evidenceOf);
  const [isLarge, setIsLarge] = useState(false);
  // The commands themselves could give the answer away.
  const waiting = [{ text: `# ${TASKS.lessonTypes}`, isCommand: true }];
  const isPlaying = useLesson(({ phase }) => phase === 'playing');
  // A click in the picture asks kubectl, which shows the command along with the details.
  useEffect(
    () =>
      session.view.subscribe(({ selection }, before) => {
        if (isOwn && selection !== before.selection && selection?.type === 'object')
          void runInTerminal(session, commandFor('describe', selection.key));
      }),
    [session, isOwn],
  );
  return (
    <div className={styles.dock} data-large={isLarge}>
      <Tabs
        label={TEXT.panels.label}
        tabs={TABS.map((id) => ({ id, label: TEXT.panels[id] }))}
        selected={tab}
        extra={
          <Button small look="plain" icon={isLarge ? 'chevronDown' : 'chevronUp'} onClick={() => setIsLarge(!isLarge)}>
            {isLarge ? TASKS.smaller : TASKS.larger}
          </Button>
        }
        onSelect={(dockTab) => session.view.setState({ dockTab })}
      >
        <Boundary resetKey={tab}>
          {tab === 'events' ? (
            <Events />
          ) : isOwn ? (
            <Terminal takesFocus={false} />
          ) : (
            <Printed mark={evidence?.mark} lines={printed?.printed.slice(0, isPlaying ? 1 : undefined) ?? waiting} />
          )}
        </Boundary>
      </Tabs>
    </div>
  );
}

/** A step with tasks is read from its heading on. In any other the keyboard goes to what leads on. */
export function useStepFocus(step: string): void {
  useEffect(() => {
    if (step === '') return;
    document.querySelector<HTMLElement>(step.endsWith(' ') ? 'h1' : '[data-focus]')?.focus({ preventScroll: true });
  }, [step]);
}

/** The digits answer an open question. The arrow keys belong to the editor and the terminal. */
export function listenToDigits(session: Session): () => void {
  const onKey = ({ key, altKey, ctrlKey, metaKey }: KeyboardEvent): void => {
    const state = lessonStore(session).getState();
    const question = state.phase === 'before' && state.preparing === undefined ? stopOf(state)?.question : undefined;
    if (question && !(altKey || ctrlKey || metaKey) && /^\d$/.test(key) && Number(key) <= question.answers.length)
      void answer(session, Number(key) - 1);
  };
  addEventListener('keydown', onKey);
  return () => removeEventListener('keydown', onKey);
}
