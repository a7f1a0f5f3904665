import { lazy, type ReactNode, useEffect, useRef } from 'react';
import { isIdea, isMap } from '../../../model/view-addresses.ts';
import { ActionButton } from '../../features/actions/ActionButton.tsx';
import { isOpened } from '../../features/actions/lesson-actions.ts';
import { listenToKeys } from '../../features/actions/shortcuts.ts';
import { ClusterDiagram } from '../../features/diagram/ClusterDiagram.tsx';
import { DropZone } from '../../features/editor/DropZone.tsx';
import { ActionBar } from '../../features/free-play/ActionBar.tsx';
import { useLesson } from '../../features/lesson/use-lesson.ts';
import { Timeline } from '../../features/timeline/Timeline.tsx';
import { AfterPaint } from '../../kit/AfterPaint.tsx';
import { Button } from '../../kit/Button.tsx';
import { Drawer } from '../../kit/Drawer.tsx';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { Handle } from '../../kit/Handle.tsx';
import { Explanation } from '../../kit/terms/Explanation.tsx';
import {
  MEDIUM,
  PHONE,
  ROOMY,
  ROOMY_WITHOUT_GUIDE,
  useMedia,
  WIDE,
  WIDE_AND_LOW,
  WIDE_AND_LOWER,
} from '../../kit/use-media.ts';
import { useSession } from '../../session/context.ts';
import { useIsDrawing } from '../../session/partition-drawing.ts';
import { preferences, showTheme } from '../../session/preferences.ts';
import { useComparison, useDrawnView, useMirror, usePreferences, useView } from '../../session/selectors.ts';
import styles from './App.module.css';
import { closeDetails, useShowsDetails } from './details.ts';
import { Dialogs } from './dialogs/Dialogs.tsx';
import { Dock, DockOnPhone, PanelButtons } from './parts/Dock.tsx';
import { EndsDifferently, Notices } from './parts/Notices.tsx';
import { TEXT } from './parts/text.ts';
import { TimeControls } from './TimeControls.tsx';
import { TopBar, WITH_BREADCRUMB } from './TopBar.tsx';

const Inspector = lazy(() =>
  import('../../features/inspector/Inspector.tsx').then(({ Inspector }) => ({ default: Inspector })),
);
const Guide = lazy(() =>
  import('../../features/guide/OpenLesson.tsx').then(({ OpenLesson }) => ({ default: OpenLesson })),
);
const AtRest = lazy(() => import('../../features/health/AtRest.tsx'));
const Presenter = lazy(() => import('./presenter/Presenter.tsx').then(({ Presenter }) => ({ default: Presenter })));
const DrawingBar = lazy(() =>
  import('../../features/faults/DrawingBar.tsx').then(({ DrawingBar }) => ({ default: DrawingBar })),
);
const ContextMenu = lazy(() => import('./ContextMenu.tsx').then(({ ContextMenu }) => ({ default: ContextMenu })));
const Furniture = lazy(() => import('../learn/step/Furniture.tsx'));
const Compare = lazy(() => import('../../features/compare/Compare.tsx').then(({ Compare }) => ({ default: Compare })));

/** The whole page; the embed and the presenter are other arrangements of the same parts. */
export function App({ addressProblems }: { readonly addressProblems: readonly string[] }) {
  const session = useSession();
  const isPresenting = useView((state) => state.presenting);
  const theme = usePreferences((state) => state.theme);
  const isPhone = useMedia(PHONE);
  const showsGuide = useShowsGuide();
  const hasLesson = useLesson(isOpened);
  useEffect(() => showTheme(document.documentElement, theme), [theme]);
  useEffect(() => listenToKeys(session, document), [session]);
  // A phone has no room for layers that nobody has asked for.
  useEffect(() => session.view.setState({ keepsLayers: isPhone && !hasLesson }), [session, isPhone, hasLesson]);
  const stage = (
    <div className={styles.stage}>
      <Stage />
      <Boundary isFloating>
        <Notices addressProblems={addressProblems} />
      </Boundary>
    </div>
  );
  if (isPresenting) {
    return (
      <>
        <Late>
          <Presenter comparison={stage} below={<Below />} details={<Details isOver />} />
        </Late>
        <Dialogs />
        <LateContextMenu />
        <Boundary isFloating>
          <DropZone />
        </Boundary>
        <Boundary isFloating>
          <Explanation />
        </Boundary>
      </>
    );
  }
  return (
    <div className={styles.page}>
      <Boundary>
        <TopBar guide={hasLesson ? (showsGuide ? 'shown' : 'hidden') : undefined} />
      </Boundary>
      {isPhone ? <OnPhone stage={stage} /> : <OnDesk stage={stage} showsGuide={showsGuide} />}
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
  const isDockBeside = useIsDockBeside();
  if (!useLesson(isOpened)) return undefined;
  if (isMedium && !isComparing && !isDockBeside) return isOpen ? 'column' : undefined;
  return sheet === 'guide' ? 'over' : undefined;
}

const WIDE_FOR_MAP = '(min-width: 1400px)';

/** Whether the open panel stands beside the diagram. A map can be laid out for a lower room than the picture of an idea. */
function useIsDockBeside(): boolean {
  const isOpen = usePreferences((state) => state.dockOpen);
  const showsIdea = useView(({ address }) => isIdea(address));
  // It would take the place of the guide, which has the lesson's tasks and marks them.
  const hasLesson = useLesson(({ lesson }) => lesson !== undefined);
  // A program needs the full height of any window.
  const hasCode = useView(({ editorText }) => editorText?.text.includes('controller.js') === true);
  const showsMap = isMap(useDrawnView());
  const forOthers = showsMap ? `${WIDE_AND_LOWER}, ${WIDE_FOR_MAP}` : WIDE_AND_LOWER;
  return useMedia(showsIdea ? (hasCode ? WIDE : WIDE_AND_LOW) : forOthers) && isOpen && !hasLesson;
}

interface ArrangementProps {
  readonly stage: ReactNode;
}

function OnDesk({ stage, showsGuide }: ArrangementProps & { readonly showsGuide: 'column' | 'over' | undefined }) {
  const isDockBeside = useIsDockBeside();
  // In a narrower room, the cards of the graph would change places.
  const keepsLayout = useView(({ address }) => address === 'apps');
  const hasRoom = useMedia(showsGuide === 'column' ? ROOMY : ROOMY_WITHOUT_GUIDE) && !isDockBeside && !keepsLayout;
  // A map can be moved out from under the details, so beside one the lists and the editor keep their full height.
  const isStacked = useView(({ address, dockTab }) => isIdea(address) || dockTab === 'terminal') && isDockBeside;
  // The keys keep both mounted when they change places.
  const picture = (
    <div key="picture" className={styles.upper}>
      <main className={styles.middle}>
        <EndsDifferently />
        {stage}
        <Below />
      </main>
      {!isStacked && <Details isOver={!hasRoom} />}
    </div>
  );
  const panel = (
    <div key="panel" className={styles.panel}>
      {isStacked && <Details isStacked />}
      <Boundary>
        <Dock isBeside={isDockBeside} />
      </Boundary>
    </div>
  );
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
      <div className={styles.rest}>
        <div className={isDockBeside ? `${styles.work} ${styles.beside}` : styles.work}>
          {isDockBeside ? [panel, picture] : [picture, panel]}
        </div>
        <Boundary>
          <DockedTimeline />
        </Boundary>
      </div>
    </div>
  );
}

function DockedTimeline() {
  const isOpen = usePreferences((state) => state.dockOpen);
  return (
    <Timeline start={<TimeControls />}>
      <PanelButtons isOpen={isOpen} />
    </Timeline>
  );
}

const LEAST_WIDTH = 300;
const MOST_WIDTH = 720;

/** What is selected; it comes and goes with that. */
function Details({ isOver, isStacked }: { readonly isOver?: boolean; readonly isStacked?: boolean }) {
  const session = useSession();
  const isShown = useShowsDetails();
  const width = usePreferences((state) => state.inspectorWidth);
  const scrolled = useRef<HTMLDivElement>(null);
  useEffect(
    () =>
      session.view.subscribe((now, before) => now.selection === before.selection || scrolled.current?.scrollTo(0, 0)),
    [session],
  );
  if (!isShown) return null;
  return (
    <aside
      className={isOver ? `${styles.right} ${styles.over} ${styles.overRight}` : styles.right}
      aria-label={TEXT.inspector}
      style={isStacked ? undefined : { width: `${width / 16}rem` }}
    >
      {!isStacked && (
        <Handle
          edge="left"
          label={TEXT.resizeInspector}
          size={width}
          least={LEAST_WIDTH}
          most={MOST_WIDTH}
          onResize={(inspectorWidth) => preferences.setState({ inspectorWidth })}
        />
      )}
      <Button
        className={styles.closeRight}
        small
        look="plain"
        icon="close"
        label={TEXT.close}
        onClick={() => closeDetails(session)}
      />
      <div ref={scrolled} className={styles.scrolls}>
        <LateInspector />
      </div>
    </aside>
  );
}

/** The diagram, or two of them. */
function Stage() {
  const isComparing = useComparison((state) => state.what !== null);
  const hasBreadcrumb = !useMedia(WITH_BREADCRUMB);
  const isFreePlay = !useLesson(isOpened);
  // The recorded first frame has neither apps nor the words for their health.
  const { mirror } = useSession();
  const isRunning = useMirror('place', () => mirror.run > 0);
  return (
    <Late resetKey={isComparing}>
      {isComparing ? (
        <Compare />
      ) : (
        <ClusterDiagram
          hasBreadcrumb={hasBreadcrumb}
          bar={isFreePlay && <ActionBar />}
          AtRest={isFreePlay && isRunning ? AtRest : undefined}
          renderOver={(scene) => <Late>{scene.live && <Furniture scene={scene} />}</Late>}
        />
      )}
    </Late>
  );
}

/** The sides of a cut, while it is being drawn. */
function Below() {
  const isDrawing = useIsDrawing();
  return <Late resetKey={isDrawing}>{isDrawing && <DrawingBar />}</Late>;
}

function OnPhone({ stage }: ArrangementProps) {
  const session = useSession();
  const sheet = useView((state) => state.sheet);
  const hasLesson = useLesson(isOpened);
  const showsDetails = useShowsDetails();
  const closeDrawer = (): void => session.view.setState({ sheet: null, selection: null });
  const shown = sheet ?? (showsDetails ? 'inspector' : null);
  return (
    <div className={styles.phone}>
      <main className={styles.middle}>
        {/* The caption is the story: what is read or worked on lies above it, but for what needs all the room. */}
        <div className={styles.middle}>
          <EndsDifferently />
          {stage}
          {shown === 'guide' && hasLesson && (
            <Drawer title={TEXT.guide} closeLabel={TEXT.close} onClose={closeDrawer}>
              <Boundary>
                <AfterPaint>
                  <Guide />
                </AfterPaint>
              </Boundary>
            </Drawer>
          )}
          {shown === 'inspector' && (
            <Drawer title={TEXT.inspector} closeLabel={TEXT.close} onClose={() => closeDetails(session)}>
              <LateInspector />
            </Drawer>
          )}
        </div>
        <Below />
        {shown === 'dock' && (
          <Drawer title={TEXT.panels} closeLabel={TEXT.close} isTall onClose={closeDrawer}>
            <Boundary>
              <Timeline />
            </Boundary>
            <DockOnPhone />
          </Drawer>
        )}
      </main>
      <nav className={styles.tabBar} aria-label={TEXT.besideDiagram}>
        <TimeControls />
        {PHONE_TABS.filter(({ sheet: tab }) => hasLesson || tab !== 'guide').map(({ sheet: tab, label }) => (
          <Button
            key={tab}
            look="plain"
            aria-expanded={tab === shown}
            className={styles.phoneTab}
            onClick={() => (tab === shown ? closeDrawer() : session.view.setState({ sheet: tab }))}
          >
            {label}
          </Button>
        ))}
        <ActionButton id="search" look="plain" icon="search" iconOnly className={styles.phoneTab} />
      </nav>
    </div>
  );
}

const PHONE_TABS = [
  { sheet: 'guide', label: TEXT.guide },
  { sheet: 'dock', label: TEXT.panels },
] as const;

function LateContextMenu() {
  const isOpen = useView((state) => state.contextMenu !== null);
  return <Boundary isFloating>{isOpen && <ContextMenu />}</Boundary>;
}

function LateInspector() {
  const selection = useView((state) => state.selection);
  return (
    <Late resetKey={selection}>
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
