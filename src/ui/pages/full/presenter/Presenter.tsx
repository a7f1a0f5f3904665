import { type MouseEvent, type ReactNode, useEffect, useLayoutEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { Goal } from '../../../features/lesson/Goal.tsx';
import { lessonStore, stopOf } from '../../../features/lesson/store.ts';
import { TasksInGuide } from '../../../features/tasks/TasksInGuide.tsx';
import { Experiment } from '../../../features/teach/Experiment.tsx';
import { Poll } from '../../../features/teach/Poll.tsx';
import { roomStore } from '../../../features/teach/room.ts';
import { Spotlight } from '../../../features/teach/Spotlight.tsx';
import { experimentNow, questionNow } from '../../../features/teach/scene.ts';
import { POLL } from '../../../features/teach/text.ts';
import { wallStore } from '../../../features/teach/wall.ts';
import { useSession } from '../../../session/context.ts';
import { preferences } from '../../../session/preferences.ts';
import { usePreferences } from '../../../session/selectors.ts';
import type { Session } from '../../../session/session.ts';
import { Dock } from '../parts/Dock.tsx';
import { Notices } from '../parts/Notices.tsx';
import { Bar } from './Bar.tsx';
import { setBlank, tellAsides } from './moves.ts';
import { serveNotes } from './notes.ts';
import { Pen } from './Pen.tsx';
import styles from './Presenter.module.css';
import { TEXT } from './text.ts';
import { fullScreen, listenToPresenterKeys } from './tools.ts';

interface PresenterProps {
  /** The diagram, or the two of a comparison. */
  readonly stage: ReactNode;
  readonly caption: ReactNode;
  readonly details: ReactNode;
}

/** The arrangement for a room: full screen, large type, the stage and its sentence. Driven by keys or a clicker. */
export function Presenter({ stage, caption, details }: PresenterProps) {
  const session = useSession();
  const element = useRef<HTMLElement>(null);
  const { isBlank, tool, spot } = useStore(wallStore(session));
  const lesson = useStore(lessonStore(session));
  const { problems } = lesson;
  const goal = stopOf(lesson)?.goal;
  usePreferences((state) => state.dockOpen);
  const says = useStore(session.direction, (state) => state.says);
  useLayoutEffect(() => clearWall(session), [session]);
  useEffect(() => element.current?.focus(), []);
  useEffect(() => fullScreen(session), [session]);
  useEffect(() => listenToPresenterKeys(session), [session]);
  useEffect(() => serveNotes(session), [session]);
  useEffect(() => tellAsides(session), [session]);
  // What is typed right after T must not be taken for more keys of the presenter.
  useEffect(() => void import('../../../features/terminal/CoachedTerminal.tsx'), []);
  return (
    <main ref={element} tabIndex={-1} className={styles.presenter}>
      <h1 className="visually-hidden">{TEXT.title}</h1>
      <Bar />
      <div className={styles.columns}>
        <div
          className={styles.diagram}
          onClickCapture={tool === 'spotlight' ? (event) => aim(session, event) : undefined}
        >
          {experimentNow(session) ? (
            <>
              <Experiment sentence={says?.lead} />
              <Notices addressProblems={[]} />
            </>
          ) : (
            stage
          )}
          {spot !== undefined && <Spotlight part={spot} />}
          {tool === 'pen' && <Pen />}
        </div>
        {details}
      </div>
      <p className="visually-hidden" aria-live="polite">
        {says?.lead}
      </p>
      {says === undefined && caption}
      {problems.length > 0 && (
        <p role="alert" className={styles.problem}>
          {problems.join(' ')}
        </p>
      )}
      {goal !== undefined && (
        <div className={styles.goal}>
          <Goal goal={goal} />
        </div>
      )}
      {stopOf(lesson)?.tasks !== undefined && (
        <div className={styles.goal}>
          <TasksInGuide />
        </div>
      )}
      <ShowOfHands />
      <div className={styles.dock}>
        <Dock />
      </div>
      {isBlank && (
        <div
          className={styles.blank}
          role="status"
          aria-label={TEXT.blank}
          onPointerUp={() => setBlank(session, false)}
        />
      )}
    </main>
  );
}

/** Puts away what is not the stage and lets all type grow, for it is read from the last row; what comes back undoes that. */
function clearWall(session: Session): () => void {
  const { dataset } = document.documentElement;
  const { dockOpen } = preferences.getState();
  const { saysOnStage = true } = lessonStore(session).getState();
  dataset.presenting = '';
  preferences.setState({ dockOpen: false });
  session.view.setState({ selection: null, sheet: null });
  lessonStore(session).setState({ saysOnStage: true });
  return () => {
    delete dataset.presenting;
    setBlank(session, false);
    wallStore(session).setState({ tool: undefined, spot: undefined });
    preferences.setState({ dockOpen });
    lessonStore(session).setState({ saysOnStage });
  };
}

function aim(session: Session, event: MouseEvent): void {
  event.stopPropagation();
  wallStore(session).setState({ spot: (event.target as Element).closest<HTMLElement>('[data-part]')?.dataset.part });
}

/** The question waits here until the teacher goes on. Hands are seen by all anyway; votes are not shown before that. */
function ShowOfHands() {
  const session = useSession();
  const { hands, votes } = useStore(wallStore(session));
  const students = useStore(roomStore(session), (state) => state.students);
  const question = questionNow(session);
  if (question === undefined) return null;
  const { id, answers } = question;
  const raise = (answer: number): void =>
    wallStore(session).setState({
      hands: { ...hands, [id]: answers.map((_, i) => (hands[id]?.[i] ?? 0) + Number(i === answer)) },
    });
  const voted = votes[id]?.reduce((sum, count) => sum + count, 0) ?? 0;
  return (
    <Poll
      question={{ counts: hands[id], ...question }}
      hint={students > 0 ? POLL.answered(voted, Math.max(voted, students)) : POLL.hands}
      onChoose={raise}
    />
  );
}
