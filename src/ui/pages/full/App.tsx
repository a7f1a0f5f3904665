import { lazy, type MouseEvent, type ReactNode, useEffect, useLayoutEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { isIdea } from '../../../model/view-addresses.ts';
import { listenToKeys } from '../../features/actions/shortcuts.ts';
import { ClusterDiagram } from '../../features/diagram/ClusterDiagram.tsx';
import { SolePane } from '../../features/dock/Dock.tsx';
import { type Tools, ToolsContext } from '../../features/dock/tools.ts';
import { USUAL_TOOLS } from '../../features/dock/usual-tools.tsx';
import { Workbench } from '../../features/dock/Workbench.tsx';
import { DropZone } from '../../features/editor/DropZone.tsx';
import { OpenHealth } from '../../features/health/Health.tsx';
import { CommandNote } from '../../features/selection/CommandNote.tsx';
import { TimelineNotice } from '../../features/timeline/Timeline.tsx';
import { AfterPaint } from '../../kit/AfterPaint.tsx';
import { Button } from '../../kit/Button.tsx';
import { Drawer } from '../../kit/Drawer.tsx';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { TEXT as FREE_PLAY } from '../../kit/free-play-text.ts';
import { Split } from '../../kit/Split.tsx';
import { Explanation } from '../../kit/terms/Explanation.tsx';
import { MEDIUM, PHONE, useMedia } from '../../kit/use-media.ts';
import { LESSON_SUPPORT } from '../../lessons/guide/support.ts';
import { useLesson } from '../../lessons/player/use-lesson.ts';
import { useSession } from '../../session/context.ts';
import { restoreDock, setUpDock } from '../../session/dock.ts';
import { guideStore, supportLessons } from '../../session/guide.ts';
import { useIsDrawing } from '../../session/partition-drawing.ts';
import { preferences, showTheme } from '../../session/preferences.ts';
import { useComparison, usePast, usePreferences, useView } from '../../session/selectors.ts';
import styles from './App.module.css';
import { BottomBar } from './bars/BottomBar.tsx';
import { TopBar } from './bars/TopBar.tsx';
import { Dialogs } from './dialogs/Dialogs.tsx';
import { closeDetails, useShowsDetails } from './parts/details.ts';
import { Earlier } from './parts/Earlier.tsx';
import { EndsDifferently, Notices } from './parts/Notices.tsx';
import { TEXT } from './parts/text.ts';
import { useSelectionMenu } from './parts/use-selection-menu.tsx';

supportLessons(LESSON_SUPPORT);

const Inspector = lazy(() =>
  import('../../features/inspector/Inspector.tsx').then(({ Inspector }) => ({ default: Inspector })),
);
const Guide = lazy(() => import('../../lessons/guide/OpenLesson.tsx'));
const TaskOnPhone = lazy(() => import('./parts/TaskOnPhone.tsx'));
const Presenter = lazy(() => import('./presenter/Presenter.tsx'));
const DrawingBar = lazy(() => import('../../features/faults/DrawingBar.tsx'));
const ContextMenu = lazy(() => import('./ContextMenu.tsx'));
const Furniture = lazy(() => import('../learn/stop/Furniture.tsx'));
const LinkPicture = lazy(() => import('./parts/LinkPicture.tsx'));
const Compare = lazy(() => import('../../features/compare/Compare.tsx'));

const TOOLS: Tools = { ...USUAL_TOOLS, editor: lazy(() => import('./parts/YamlPanel.tsx')) };
const LEAST_DETAILS = 300;

/** The whole page; the embed and the presenter are other arrangements of the same parts. */
export function App({ addressProblems }: { readonly addressProblems: readonly string[] }) {
  const session = useSession();
  const isPresenting = useView((state) => state.presenting);
  const theme = usePreferences((state) => state.theme);
  const isPhone = useMedia(PHONE);
  const showsGuide = useShowsGuide();
  const hasLesson = useStore(guideStore(useSession()), ({ hasLesson }) => hasLesson);
  const hasTasks = useLesson(({ lesson, index }) => lesson?.stops[index]?.tasks !== undefined);
  useEffect(() => showTheme(document.documentElement, theme), [theme]);
  useEffect(() => listenToKeys(session, document), [session]);
  const isFreePlay = !hasLesson && !isPresenting;
  const isBrisk = usePreferences((state) => state.resultsFirst) && isFreePlay;
  useEffect(() => session.source.freePlay?.(!hasLesson, isBrisk), [session, hasLesson, isBrisk]);
  useLayoutEffect(() => session.view.setState({ isFreePlay }), [session, isFreePlay]);
  // The picture of an idea needs the whole window, and a phone's tools would take the map's place.
  const wantsTools = useView(({ address }) => !isIdea(address)) && isFreePlay && !isPhone;
  useLayoutEffect(() => setUpDock(session, wantsTools), [session, wantsTools]);
  if (isPresenting) {
    return (
      <ToolsContext value={TOOLS}>
        <Late>
          <Presenter comparison={<Stage />} below={<Below />} details={<Details />} />
        </Late>
        <Dialogs />
        <LateContextMenu />
        <Boundary isFloating>
          <DropZone />
        </Boundary>
        <Boundary isFloating>
          <Explanation />
        </Boundary>
      </ToolsContext>
    );
  }
  const notices = (
    <Boundary isFloating>
      <Notices addressProblems={addressProblems}>
        <TimelineNotice />
        <CommandNote />
      </Notices>
    </Boundary>
  );
  const bar = (
    <Boundary>
      <BottomBar hasLesson={hasLesson} hasTasks={hasTasks} />
    </Boundary>
  );
  return (
    <div className={styles.page}>
      <Boundary>
        <TopBar showsGuide={hasLesson ? showsGuide !== undefined : undefined} notices={notices} />
      </Boundary>
      <Boundary isFloating>{isPhone && hasTasks && <TaskOnPhone />}</Boundary>
      <ToolsContext value={TOOLS}>
        {isPhone ? <OnPhone hasTasks={hasTasks} /> : <OnDesk showsGuide={showsGuide} bar={bar} />}
      </ToolsContext>
      {isPhone && bar}
      <Dialogs />
      <LateContextMenu />
      <Boundary isFloating>
        <DropZone />
      </Boundary>
      <Boundary isFloating>
        <Explanation />
      </Boundary>
    </div>
  );
}

/** Where a lesson's guide is: beside the diagram, over it on a small screen, or nowhere. */
function useShowsGuide(): 'column' | 'over' | undefined {
  const isMedium = useMedia(MEDIUM);
  const isOpen = usePreferences((state) => state.leftOpen);
  const sheet = useView((state) => state.sheet);
  // Two diagrams need the room.
  const isComparing = useComparison((state) => state.what !== null);
  if (!useStore(guideStore(useSession()), ({ hasLesson }) => hasLesson)) return undefined;
  if (isMedium && !isComparing) return isOpen ? 'column' : undefined;
  return sheet === 'guide' ? 'over' : undefined;
}

interface OnDeskProps {
  readonly showsGuide: 'column' | 'over' | undefined;
  readonly bar: ReactNode;
}

function OnDesk({ showsGuide, bar }: OnDeskProps) {
  const session = useSession();
  const showsDetails = useShowsDetails();
  const width = usePreferences((state) => state.inspectorWidth);
  const showsHealth = useView(({ sheet }) => sheet === 'health');
  // The findings are asked for in the top bar, which a maximised pane leaves in sight.
  useEffect(() => (showsHealth ? restoreDock(session) : undefined), [session, showsHealth]);
  return (
    <div className={styles.columns}>
      {showsGuide !== undefined && (
        <aside
          className={showsGuide === 'column' ? styles.left : `${styles.left} ${styles.over}`}
          aria-label={TEXT.guide}
        >
          <Boundary>
            <AfterPaint>
              <Guide />
            </AfterPaint>
          </Boundary>
        </aside>
      )}
      <main className={styles.middle}>
        <Workbench bar={bar}>
          <Split
            edge="right"
            pane={showsDetails && <Details />}
            label={TEXT.resizeInspector}
            size={width}
            least={LEAST_DETAILS}
            leastLeft="35%"
            onResize={(inspectorWidth) => preferences.setState({ inspectorWidth })}
          >
            <div className={styles.middle}>
              <EndsDifferently />
              <Stage />
              <Below />
            </div>
          </Split>
        </Workbench>
      </main>
    </div>
  );
}

/** What is selected, or the cluster's health; it comes and goes with that. */
function Details() {
  const session = useSession();
  const isShown = useShowsDetails();
  const showsHealth = useView(({ sheet }) => sheet === 'health');
  const scrolled = useRef<HTMLDivElement>(null);
  useEffect(
    () =>
      session.view.subscribe((now, before) => now.selection === before.selection || scrolled.current?.scrollTo(0, 0)),
    [session],
  );
  if (!isShown) return null;
  return (
    <aside className={styles.right} aria-label={TEXT.inspector}>
      <Button
        className={styles.closeRight}
        small
        look="plain"
        icon="close"
        label={TEXT.close}
        onClick={() => closeDetails(session)}
      />
      <div key={String(showsHealth)} ref={scrolled} className={styles.scrolls}>
        <LateInspector />
      </div>
    </aside>
  );
}

/** The diagram, or two of them. */
function Stage() {
  const isComparing = useComparison((state) => state.what !== null);
  const menu = useSelectionMenu();
  const picture = usePast((state) => state.picture);
  return (
    <div className={styles.stage}>
      <Late resetKey={isComparing}>
        {isComparing ? (
          <Compare />
        ) : (
          <ClusterDiagram
            hasWords={false}
            beside={menu}
            renderOver={(scene) => <Late>{scene.live && <Furniture scene={scene} />}</Late>}
          />
        )}
        <Boundary isFloating>{picture && <LinkPicture drawing={picture} />}</Boundary>
      </Late>
      <Earlier place="stage" />
    </div>
  );
}

/** The sides of a cut, while it is being drawn. */
function Below() {
  const isDrawing = useIsDrawing();
  return <Late resetKey={isDrawing}>{isDrawing && <DrawingBar />}</Late>;
}

function OnPhone({ hasTasks }: { readonly hasTasks: boolean }): ReactNode {
  const session = useSession();
  const sheet = useView((state) => state.sheet);
  const hasLesson = useStore(guideStore(useSession()), ({ hasLesson }) => hasLesson);
  const showsDetails = useShowsDetails();
  const closeDrawer = (): void => session.view.setState({ sheet: null, selection: null });
  const shown = sheet ?? (showsDetails ? 'inspector' : null);
  return (
    <main className={styles.middle}>
      <EndsDifferently />
      <Stage />
      <Below />
      {shown === 'guide' && hasLesson && (
        <Drawer
          title={TEXT.guide}
          isFull={hasTasks}
          closeLabel={hasTasks ? TEXT.showPicture : TEXT.close}
          onClose={closeDrawer}
        >
          <Boundary>
            <AfterPaint>
              <Guide />
            </AfterPaint>
          </Boundary>
        </Drawer>
      )}
      {(shown === 'inspector' || shown === 'health') && (
        <Drawer title={TEXT.inspector} closeLabel={TEXT.close} onClose={() => closeDetails(session)}>
          <LateInspector />
        </Drawer>
      )}
      {shown === 'dock' && (
        <div className={styles.inPlace}>
          <SolePane />
        </div>
      )}
    </main>
  );
}

function LateContextMenu() {
  const isOpen = useView((state) => state.contextMenu !== null);
  return <Boundary isFloating>{isOpen && <ContextMenu />}</Boundary>;
}

function LateInspector() {
  const selection = useView((state) => state.selection);
  const showsHealth = useView(({ sheet }) => sheet === 'health');
  const session = useSession();
  if (showsHealth) {
    return (
      <Late>
        <OpenHealth />
      </Late>
    );
  }
  const showActions = ({ currentTarget }: MouseEvent): void => {
    const { x, bottom } = currentTarget.getBoundingClientRect();
    session.view.setState({ contextMenu: { target: selection, x, y: bottom } });
  };
  return (
    <Late resetKey={selection}>
      {selection !== null && selection.type !== 'message' && (
        <Button
          className={styles.actions}
          small
          look="plain"
          icon="more"
          label={FREE_PLAY.actions}
          aria-haspopup="menu"
          onClick={showActions}
        />
      )}
      <Inspector />
    </Late>
  );
}

function Late({ resetKey, children }: { readonly resetKey?: unknown; readonly children: ReactNode }) {
  return (
    <Boundary resetKey={resetKey} fallback={<p className={styles.loading}>{TEXT.loading}</p>}>
      {children}
    </Boundary>
  );
}
