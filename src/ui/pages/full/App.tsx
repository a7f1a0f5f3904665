import { lazy, type MouseEvent, type ReactNode, useEffect, useLayoutEffect, useRef } from 'react';
import { useStore } from 'zustand';
import { drawsMap, isIdea } from '../../../model/view-addresses.ts';
import { listenToKeys } from '../../features/actions/shortcuts.ts';
import { ClusterDiagram } from '../../features/diagram/ClusterDiagram.tsx';
import { DropZone } from '../../features/editor/DropZone.tsx';
import { OpenHealth } from '../../features/health/Health.tsx';
import { CommandNote } from '../../features/selection/CommandNote.tsx';
import { TimelineNotice } from '../../features/timeline/Timeline.tsx';
import { AfterPaint } from '../../kit/AfterPaint.tsx';
import { Button } from '../../kit/Button.tsx';
import { Drawer } from '../../kit/Drawer.tsx';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { TEXT as FREE_PLAY } from '../../kit/free-play-text.ts';
import { Handle } from '../../kit/Handle.tsx';
import { Explanation } from '../../kit/terms/Explanation.tsx';
import { MEDIUM, PHONE, useMedia, WIDE, WIDE_AND_LOW, WIDE_AND_LOWER } from '../../kit/use-media.ts';
import { useSize } from '../../kit/use-size.ts';
import { LESSON_SUPPORT } from '../../lessons/guide/support.ts';
import { useLesson } from '../../lessons/player/use-lesson.ts';
import { useSession } from '../../session/context.ts';
import { guideStore, supportLessons } from '../../session/guide.ts';
import { useIsDrawing } from '../../session/partition-drawing.ts';
import { preferences, showTheme } from '../../session/preferences.ts';
import { useComparison, useDrawnView, usePast, usePreferences, useView } from '../../session/selectors.ts';
import type { Panels } from '../../stage/Diagram.tsx';
import styles from './App.module.css';
import { BottomBar } from './bars/BottomBar.tsx';
import { TopBar, WIDE_BAR } from './bars/TopBar.tsx';
import { Dialogs } from './dialogs/Dialogs.tsx';
import { Dock, DockOnPhone } from './parts/Dock.tsx';
import { closeDetails, useDetailsOver, useIsMapSteady, useShowsDetails } from './parts/details.ts';
import { EndsDifferently, Notices } from './parts/Notices.tsx';
import { useOverMap } from './parts/over-map.ts';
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
  if (isPresenting) {
    return (
      <>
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
      </>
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
  return (
    <div className={styles.page}>
      <Boundary>
        <TopBar showsGuide={hasLesson ? showsGuide !== undefined : undefined} notices={notices} />
      </Boundary>
      <Boundary isFloating>{isPhone && hasTasks && <TaskOnPhone />}</Boundary>
      {isPhone ? <OnPhone hasTasks={hasTasks} /> : <OnDesk showsGuide={showsGuide} />}
      <Boundary>
        <BottomBar hasLesson={hasLesson} hasTasks={hasTasks} />
      </Boundary>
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
  if (!useStore(guideStore(useSession()), ({ hasLesson }) => hasLesson)) return undefined;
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
  const showsMap = drawsMap(useDrawnView());
  const isSteady = useIsMapSteady();
  const forOthers = showsMap ? `${WIDE_AND_LOWER}, ${WIDE_FOR_MAP}` : WIDE_AND_LOWER;
  const hasRoom = useMedia(showsIdea && hasCode ? WIDE : showsIdea ? WIDE_AND_LOW : forOthers);
  return hasRoom && isOpen && !hasLesson && !isSteady;
}

function OnDesk({ showsGuide }: { readonly showsGuide: 'column' | 'over' | undefined }) {
  const isDockBeside = useIsDockBeside();
  const over = useDetailsOver();
  const work = useRef<HTMLDivElement>(null);
  const size = useSize(work);
  const fullHeight = useIsMapSteady() ? size?.height : undefined;
  const detailsWidth = usePreferences((state) => state.inspectorWidth);
  const [overMap, onPlace] = useOverMap(size);
  const isStacked = isDockBeside || (overMap !== undefined && over === 'left');
  const hidden = useShowsDetails() && !isStacked ? Math.min(detailsWidth, (size?.width ?? 0) / 2) : 0;
  // A menu needs some room, even beside a panel that was dragged across the map.
  const underPanel = overMap ? Math.min(overMap.left + overMap.width, (size?.width ?? 0) / 2) : 0;
  const [left, right] = over === 'left' ? [Math.max(hidden, underPanel), 0] : [underPanel, hidden];
  useRoomForEditor(overMap !== undefined);
  // The keys keep both mounted when they change places.
  const picture = (
    <div key="picture" className={styles.upper}>
      <main className={styles.middle}>
        <EndsDifferently />
        <Stage panels={fullHeight === undefined ? undefined : { fullHeight, left, right, onPlace }} />
        <Below />
      </main>
      {!isStacked && <Details over={over} />}
    </div>
  );
  const panel = (
    <div
      key="panel"
      className={overMap ? `${styles.panel} ${styles.overMap}` : styles.panel}
      style={overMap && { left: overMap.left, bottom: overMap.foot, width: overMap.width }}
    >
      <Boundary>
        <Dock isBeside={isDockBeside} sharedHeight={fullHeight} over={overMap} hasTabs />
      </Boundary>
      {isStacked && <Details isStacked />}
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
      <div ref={work} className={isDockBeside ? `${styles.work} ${styles.beside}` : styles.work}>
        {isDockBeside ? [panel, picture] : [picture, panel]}
      </div>
    </div>
  );
}

/** Over the map, the details would take half of the editor's height, so they close when it opens or gets a new text. */
function useRoomForEditor(isOverMap: boolean): void {
  const { view } = useSession();
  const text = useView(({ editorText }) => editorText?.seq);
  const isDockOpen = usePreferences(({ dockOpen }) => dockOpen);
  const isOpen = useView(({ dockTab }) => dockTab === 'yaml') && isDockOpen;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new text is a reason to close them, and another view is none.
  useEffect(() => {
    if (isOverMap && isOpen)
      view.setState(({ sheet }) => ({ selection: null, sheet: sheet === 'health' ? null : sheet }));
  }, [view, isOpen, text]);
}

const LEAST_WIDTH = 300;
const MOST_WIDTH = 720;
const OVER = { left: styles.overLeft, right: styles.overRight };

/** What is selected, or the cluster's health; it comes and goes with that. */
function Details({ over, isStacked }: { readonly over?: keyof typeof OVER; readonly isStacked?: boolean }) {
  const session = useSession();
  const isShown = useShowsDetails();
  const showsHealth = useView(({ sheet }) => sheet === 'health');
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
      className={over ? `${styles.right} ${styles.over} ${OVER[over]}` : styles.right}
      aria-label={TEXT.inspector}
      data-findings={showsHealth || undefined}
      style={isStacked ? undefined : { width: `${width / 16}rem` }}
    >
      {!isStacked && (
        <Handle
          edge={over === 'left' ? 'right' : 'left'}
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
      <div key={String(showsHealth)} ref={scrolled} className={styles.scrolls}>
        <LateInspector />
      </div>
    </aside>
  );
}

/** The diagram, or two of them. */
function Stage({ panels }: { readonly panels?: Panels }) {
  const isComparing = useComparison((state) => state.what !== null);
  const hasBreadcrumb = !useMedia(WIDE_BAR);
  const menu = useSelectionMenu();
  const picture = usePast((state) => state.picture);
  return (
    <div className={styles.stage}>
      <Late resetKey={isComparing}>
        {isComparing ? (
          <Compare />
        ) : (
          <ClusterDiagram
            hasBreadcrumb={hasBreadcrumb}
            hasWords={false}
            beside={menu}
            panels={panels}
            renderOver={(scene) => <Late>{scene.live && <Furniture scene={scene} />}</Late>}
          />
        )}
        <Boundary isFloating>{picture && <LinkPicture drawing={picture} />}</Boundary>
      </Late>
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
  const main = useRef<HTMLElement>(null);
  const size = useSize(main);
  const isSteady = useIsMapSteady();
  return (
    <main ref={main} className={styles.middle}>
      <EndsDifferently />
      <Stage panels={isSteady && size ? { fullHeight: size.height, left: 0, right: 0 } : undefined} />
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
      {shown === 'dock' && <DockOnPhone />}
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
