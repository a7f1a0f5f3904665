import { type MouseEvent, type ReactNode, useEffect, useLayoutEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { Workbench } from '../../../features/dock/Workbench.tsx';
import { CommandNote } from '../../../features/selection/CommandNote.tsx';
import { followEngine, terminalsStore } from '../../../features/terminal/terminals.ts';
import { keepWholeCopyQuietly } from '../../../kit/offline/whole-copy.tsx';
import { useSize } from '../../../kit/use-size.ts';
import { Problems } from '../../../lessons/player/Problems.tsx';
import { skip } from '../../../lessons/player/runner.ts';
import { isAsking } from '../../../lessons/player/standing.ts';
import { lessonStore } from '../../../lessons/player/store.ts';
import { useMarking } from '../../../lessons/tasks/use-marking.ts';
import { Experiment } from '../../../lessons/teach/Experiment.tsx';
import { Spotlight } from '../../../lessons/teach/Spotlight.tsx';
import { experimentNow } from '../../../lessons/teach/scene.ts';
import { wallStore } from '../../../lessons/teach/wall.ts';
import { useSession } from '../../../session/context.ts';
import { putToolsAway } from '../../../session/dock.ts';
import { preferences } from '../../../session/preferences.ts';
import { useComparison, useMirror, useView } from '../../../session/selectors.ts';
import type { Session } from '../../../session/session.ts';
import { useCrop } from '../../learn/stop/crop.ts';
import { Notices } from '../parts/Notices.tsx';
import { Bar } from './Bar.tsx';
import { LEAST_DOCK, useDockHeight } from './dock-height.ts';
import { ComingHead, Head } from './Head.tsx';
import { LiveBar } from './LiveBar.tsx';
import { setBlank, showQuestion, watchSkipping } from './moves.ts';
import { Narration } from './Narration.tsx';
import { serveNotes } from './notes.ts';
import { Overview } from './Overview.tsx';
import { Bullets, Listing, ShowOfHands } from './Pages.tsx';
import { Pen } from './Pen.tsx';
import styles from './Presenter.module.css';
import { StopStage } from './StopStage.tsx';
import { type ShownStop, shownStop } from './shown-stop.ts';
import { TEXT } from './text.ts';
import { fullScreen, listenToPresenterKeys } from './tools.ts';
import { useRehearsal } from './use-rehearsal.ts';
import { isLive, narrateDemo, watchForDetours } from './what-if.ts';

const WIDEST_WITH_MARGIN = 1.87;

interface PresenterProps {
  /** The two diagrams of a comparison, which bring their own sentence. */
  readonly comparison: ReactNode;
  readonly below: ReactNode;
  readonly details: ReactNode;
}

/** The arrangement for a room: full screen, a sentence and one large thing below it. Driven by keys or a clicker. */
export default function Presenter({ comparison, below, details }: PresenterProps) {
  const session = useSession();
  const element = useRef<HTMLElement>(null);
  const { isBlank, isSkipping = false, tool, spot } = useStore(wallStore(session));
  const lesson = useStore(lessonStore(session));
  // A room's network may fail in the middle of a lecture.
  useEffect(() => void keepWholeCopyQuietly(), []);
  const current = useShownStop();
  const { stop, hasNothingToTell } = current;
  // While a stop is being prepared, nothing of the one before stays on the wall.
  const coming = lesson.preparing === undefined ? undefined : lesson.lesson?.stops[lesson.preparing];
  const live = isLive(lesson);
  const page = coming ? undefined : current.page;
  const showsStops = useView((state) => state.dialog === 'stops');
  const isComparing = useComparison((state) => state.what !== null);
  const hasDock = useView(({ dock }) => dock.isOpen);
  const { width = innerWidth, height = innerHeight } = useSize(element) ?? {};
  // The same as --u in the styles.
  const unit = Math.max(0.6, Math.min(width / 1280, height / 720));
  const dockHeight = { wanted: useDockHeight() * unit, least: LEAST_DOCK * unit };
  // A picture that fills the slide's width leaves no margin for the buttons in its corner.
  const crop = useCrop();
  const isLow = crop !== undefined && crop.width > WIDEST_WITH_MARGIN * crop.height;
  useMarking(isAsking(lesson));
  useRehearsal();
  useLayoutEffect(() => clearWall(session), [session]);
  useEffect(() => element.current?.focus(), []);
  useEffect(() => fullScreen(session), [session]);
  useEffect(() => listenToPresenterKeys(session), [session]);
  useEffect(() => serveNotes(session), [session]);
  useEffect(() => watchForDetours(session), [session]);
  useEffect(() => narrateDemo(session), [session]);
  useEffect(() => watchSkipping(session), [session]);
  useEffect(() => (page === 'question' ? showQuestion(session) : undefined), [session, page]);
  useEffect(() => followEngine(session), [session]);
  useEffect(() => void (hasNothingToTell && skip(session)), [session, hasNothingToTell]);
  // The terminal then appears at once.
  useEffect(() => void import('../../../features/terminal/CoachedTerminal.tsx'), []);
  const isAsked = page === 'question' || page === 'answer';
  const bar = (
    <>
      {below}
      {live && <LiveBar />}
    </>
  );
  return (
    <main
      ref={element}
      tabIndex={-1}
      className={styles.presenter}
      aria-busy={lesson.isBusy || isSkipping}
      data-phase={lesson.phase}
      data-has-dock={hasDock || undefined}
    >
      <h1 className="visually-hidden">{TEXT.title}</h1>
      {coming && <ComingHead stop={coming} />}
      {live && !isComparing && <Narration />}
      {!(live || coming || isComparing || isAsked || page === 'bullets') && <Head current={current} />}
      {live && (
        <div className={styles.command}>
          <CommandNote />
        </div>
      )}
      <Workbench bar={bar} ledHeight={dockHeight}>
        <div className={styles.columns} data-low-picture={isLow}>
          <div
            className={styles.diagram}
            onClickCapture={tool === 'spotlight' ? (event) => aim(session, event) : undefined}
          >
            {isComparing ? (
              comparison
            ) : (
              <>
                <div className={styles.picture} data-covered={page !== 'picture'}>
                  {experimentNow(session) ? <Experiment /> : <StopStage stop={stop} />}
                </div>
                {(page === 'output' || page === 'example') && <Listing current={current} />}
                {stop && page === 'bullets' && <Bullets stop={stop} />}
                {isAsked && <ShowOfHands />}
                <Notices addressProblems={[]} isFloating />
              </>
            )}
            {spot !== undefined && <Spotlight part={spot} />}
            {tool === 'pen' && <Pen />}
          </div>
          {details}
          {!live && <Bar />}
        </div>
      </Workbench>
      {showsStops && <Overview />}
      <Problems />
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

function useShownStop(): ShownStop {
  const session = useSession();
  const { mirror } = session;
  useView(({ dock }) => dock.isOpen);
  useStore(terminalsStore(session), ({ shown }) => shown?.text);
  useMirror('frame', () => mirror.marks.findLast(({ at }) => at <= mirror.now)?.at);
  return shownStop(session);
}

/** Puts away what is not the stage and lets all type grow, for it is read from the last row; what comes back undoes that. */
function clearWall(session: Session): () => void {
  const { dataset } = document.documentElement;
  const { detailsOpen } = preferences.getState();
  const { dock } = session.view.getState();
  const lesson = lessonStore(session);
  if (lesson.getState().lesson) lesson.setState({ saysOnStage: false });
  dataset.presenting = '';
  preferences.setState({ detailsOpen: false });
  putToolsAway(session);
  session.view.setState({ selection: null, sheet: null });
  return () => {
    delete dataset.presenting;
    setBlank(session, false);
    wallStore(session).setState({ tool: undefined, spot: undefined });
    preferences.setState({ detailsOpen });
    session.view.setState({ dock: { ...dock, takesKeyboard: false } });
    if (lesson.getState().lesson) lesson.setState({ saysOnStage: true });
  };
}

function aim(session: Session, event: MouseEvent): void {
  event.stopPropagation();
  wallStore(session).setState({ spot: (event.target as Element).closest<HTMLElement>('[data-part]')?.dataset.part });
}
