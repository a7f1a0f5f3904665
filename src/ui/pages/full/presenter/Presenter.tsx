import { type MouseEvent, type ReactNode, useEffect, useLayoutEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { Goal } from '../../../features/lesson/Goal.tsx';
import { lessonStore, stopOf } from '../../../features/lesson/store.ts';
import { Experiment } from '../../../features/teach/Experiment.tsx';
import { Poll } from '../../../features/teach/Poll.tsx';
import { room } from '../../../features/teach/room.ts';
import { Spotlight } from '../../../features/teach/Spotlight.tsx';
import { experimentNow, questionNow } from '../../../features/teach/scene.ts';
import { POLL } from '../../../features/teach/text.ts';
import { wall } from '../../../features/teach/wall.ts';
import { direction } from '../../../session/direction.ts';
import { preferences } from '../../../session/preferences.ts';
import { usePreferences } from '../../../session/selectors.ts';
import { view } from '../../../session/view.ts';
import { Dock } from '../Dock.tsx';
import { Notices } from '../Notices.tsx';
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
  const element = useRef<HTMLElement>(null);
  const { isBlank, tool, spot } = useStore(wall);
  const lesson = useStore(lessonStore);
  const { problems } = lesson;
  const goal = stopOf(lesson)?.goal;
  usePreferences((state) => state.dockOpen);
  const says = useStore(direction, (state) => state.says);
  useLayoutEffect(clearWall, []);
  useEffect(() => element.current?.focus(), []);
  useEffect(fullScreen, []);
  useEffect(listenToPresenterKeys, []);
  useEffect(serveNotes, []);
  useEffect(tellAsides, []);
  // What is typed right after T must not be taken for more keys of the presenter.
  useEffect(() => void import('../../../features/terminal/Terminal.tsx'), []);
  return (
    <main ref={element} tabIndex={-1} className={styles.presenter}>
      <h1 className="visually-hidden">{TEXT.title}</h1>
      <Bar />
      <div className={styles.columns}>
        <div className={styles.diagram} onClickCapture={tool === 'spotlight' ? aim : undefined}>
          {experimentNow() ? (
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
      <ShowOfHands />
      <div className={styles.dock}>
        <Dock />
      </div>
      {isBlank && (
        <div className={styles.blank} role="status" aria-label={TEXT.blank} onPointerUp={() => setBlank(false)} />
      )}
    </main>
  );
}

/** Puts away what is not the stage and lets all type grow, for it is read from the last row; what comes back undoes that. */
function clearWall(): () => void {
  const { dataset } = document.documentElement;
  const { dockOpen } = preferences.getState();
  const { saysOnStage = true } = lessonStore.getState();
  dataset.presenting = '';
  preferences.setState({ dockOpen: false });
  view.setState({ selection: null, sheet: null });
  lessonStore.setState({ saysOnStage: true });
  return () => {
    delete dataset.presenting;
    setBlank(false);
    wall.setState({ tool: undefined, spot: undefined });
    preferences.setState({ dockOpen });
    lessonStore.setState({ saysOnStage });
  };
}

function aim(event: MouseEvent): void {
  event.stopPropagation();
  wall.setState({ spot: (event.target as Element).closest<HTMLElement>('[data-part]')?.dataset.part });
}

/** The question waits here until the teacher goes on. Hands are seen by all anyway; votes are not shown before that. */
function ShowOfHands() {
  const { hands, votes } = useStore(wall);
  const students = useStore(room, (state) => state.students);
  const question = questionNow();
  if (question === undefined) return null;
  const { id, answers } = question;
  const raise = (answer: number): void =>
    wall.setState({ hands: { ...hands, [id]: answers.map((_, i) => (hands[id]?.[i] ?? 0) + Number(i === answer)) } });
  const voted = votes[id]?.reduce((sum, count) => sum + count, 0) ?? 0;
  return (
    <Poll
      question={{ counts: hands[id], ...question }}
      hint={students > 0 ? POLL.answered(voted, students) : POLL.hands}
      onChoose={raise}
    />
  );
}
