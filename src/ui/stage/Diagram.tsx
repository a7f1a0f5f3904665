import { type CoordinateExtent, ReactFlow, ReactFlowProvider, ViewportPortal } from '@xyflow/react';
import type { FollowedRequest } from '../../model/views/users.ts';
import { Button } from '../kit/Button.tsx';
import { useSession } from '../session/context.ts';
import { useFollowed } from '../session/followed-request.ts';
import type { Session } from '../session/session.ts';
import { Scissors } from './hands/Scissors.tsx';
import { StrandLayer } from './requests/StrandLayer.tsx';
import { showWhole, useShowsWhole } from './whole.ts';
import { Wishes } from './wishes/Wishes.tsx';
import '@xyflow/react/dist/base.css';
import { lazy, type ReactNode, Suspense, useEffect, useId, useMemo, useRef } from 'react';
import { useIsDrawing } from '../session/partition-drawing.ts';
import { useIsReady, usePreferences } from '../session/selectors.ts';
import { select } from '../session/view.ts';
import { Controls } from './Controls.tsx';
import { DrawnContext, type StageActions } from './context.ts';
import styles from './Diagram.module.css';
import { EdgeLayer } from './edges/EdgeLayer.tsx';
import { FaultLayer } from './FaultLayer.tsx';
import { flowNodes } from './graph.ts';
import type { Size } from './layout/arrange.ts';
import { MessageLayer } from './messages/MessageLayer.tsx';
import { nodeTypes } from './nodes/node-types.ts';
import { Overview } from './Overview.tsx';
import { Sentence } from './Sentence.tsx';
import { ToldPanel } from './ToldPanel.tsx';
import { TrailLayer } from './TrailLayer.tsx';
import { useIsTelling, useTold, useToldParts } from './telling.ts';
import { TEXT } from './text.ts';
import { usePartEvents } from './use-part-events.ts';
import { usePicture } from './use-picture.ts';
import { useSize } from './use-size.ts';
import { useRoom, useScale, useViewport } from './use-viewport.ts';
import { Waiting } from './Waiting.tsx';

const Drawing = lazy(() => import('./Drawing.tsx').then(({ Drawing }) => ({ default: Drawing })));

export interface DiagramProps {
  readonly actions: StageActions;
  /** Draws the request that is being followed over the diagram, from `top` pixels down. */
  renderFollowed(request: FollowedRequest, top: number): ReactNode;
  /**
   * Inside another page: the wheel scrolls that page, and zooms only with Ctrl. What leads through the story stands below
   * the diagram.
   */
  readonly isEmbedded?: boolean;
  /** Whether the story is told in words too. */
  readonly hasWords?: boolean;
}

/** The cluster, drawn; takes the size of what it is in. */
export function Diagram({ isEmbedded = false, hasWords = true, ...rest }: DiagramProps) {
  return (
    <ReactFlowProvider>
      <Stage {...rest} isEmbedded={isEmbedded} hasWords={hasWords} />
    </ReactFlowProvider>
  );
}

/** Narrower than this, the sentence stands below the parts that it is about. */
const PHONE_WIDTH = 600;

function Stage({ isEmbedded, hasWords, ...rest }: Required<DiagramProps>) {
  const session = useSession();
  const element = useRef<HTMLDivElement>(null);
  const size = useSize(element);
  const isReady = useIsReady();
  const told = useTold();
  const isPhone = size !== undefined && size.width < PHONE_WIDTH;
  const showsWhole = useShowsWhole();
  const isFollowing = useFollowed() !== null;
  const isTelling = useIsTelling();
  useEffect(() => {
    // The story is what the phone shows; the guide that began it is one tap away.
    if (isPhone && isTelling) session.view.setState({ sheet: null });
  }, [session, isPhone, isTelling]);
  return (
    <div className={styles.stage}>
      <div ref={element} className={styles.room}>
        {isReady && size !== undefined ? (
          <Flow {...rest} size={size} isEmbedded={isEmbedded} hasWords={hasWords} isPhone={isPhone} />
        ) : (
          <p className={styles.starting}>{TEXT.starting}</p>
        )}
      </div>
      {isPhone && hasWords && !isFollowing && !showsWhole && told !== undefined && (
        <ToldPanel told={told} hasKeys={!isEmbedded} />
      )}
    </div>
  );
}

/** What the way of one request needs. */
const FOLLOWED_HEIGHT = 600;

const clearSelection = (session: Session): void => select(session, null);

interface FlowProps extends Required<DiagramProps> {
  readonly size: Size;
  readonly isPhone: boolean;
}

function Flow({ actions, renderFollowed, size, isEmbedded, hasWords, isPhone }: FlowProps) {
  const session = useSession();
  // React Flow derives element ids from it, and a page may have two diagrams.
  const id = useId();
  const scale = useScale();
  const picture = usePicture(useRoom(size, scale), isPhone, hasWords ? (isEmbedded ? 'story' : 'all') : 'nothing');
  const { layout, told, composition, words } = picture;
  const hasHands = !isEmbedded && session.source.isConnected();
  const { structure } = picture;
  const drawn = useMemo(() => ({ actions, layout, structure, hasHands }), [actions, layout, structure, hasHands]);
  const showsMap = usePreferences((state) => state.showMinimap) && session.source.isConnected();
  const nodes = useMemo(() => [...flowNodes(layout)], [layout]);
  const { onMove, fit } = useViewport(layout, scale);
  const events = usePartEvents(layout);
  const recedes = useToldParts().size > 0 || (told !== undefined && !told.isDirected);
  const request = useFollowed();
  // The control plane stays in view where there is room: that it has no part in a request is worth seeing.
  const followsFrom =
    !isPhone && size.height / scale - layout.gutter.y >= FOLLOWED_HEIGHT ? layout.gutter.y * scale : 0;
  const isWhole = layout.cards['system-services'] !== undefined;
  const isDrawing = useIsDrawing();
  const extent: CoordinateExtent = [
    [0, 0],
    [Math.max(layout.width, size.width / scale), Math.max(layout.height, size.height / scale)],
  ];
  return (
    <DrawnContext value={drawn}>
      <div
        role="application"
        aria-label={TEXT.diagram}
        className={styles.flow}
        data-stage=""
        data-type={layout.measures.type}
        data-telling={recedes ? '' : undefined}
        data-moves=""
        inert={request !== null}
        {...events}
      >
        <ReactFlow
          id={id}
          nodes={nodes}
          nodeTypes={nodeTypes}
          onMove={onMove}
          onPaneClick={() => clearSelection(session)}
          defaultViewport={{ x: 0, y: 0, zoom: scale }}
          translateExtent={extent}
          minZoom={scale / 4}
          maxZoom={scale * 3}
          nodesDraggable={false}
          nodesConnectable={false}
          nodesFocusable={false}
          elementsSelectable={false}
          disableKeyboardA11y
          zoomOnDoubleClick={false}
          panOnDrag={!isDrawing}
          zoomOnScroll={false}
          panOnScroll={!isEmbedded}
          preventScrolling={!isEmbedded}
          zoomActivationKeyCode="Control"
          selectionKeyCode={null}
          multiSelectionKeyCode={null}
          deleteKeyCode={null}
          panActivationKeyCode={null}
          attributionPosition="bottom-right"
        >
          <ViewportPortal>
            <EdgeLayer layout={layout} recedes={told !== undefined} words={words} />
            <StrandLayer layout={layout} words={words} />
            <FaultLayer layout={layout} />
            <TrailLayer layout={layout} />
            {hasHands && !isDrawing && <Scissors layout={layout} />}
            <Waiting layout={layout} />
            <Wishes layout={layout} />
            {words !== undefined && <Sentence told={told} place={words} hasKeys={!isEmbedded} />}
          </ViewportPortal>
          <MessageLayer layout={layout} composition={composition} words={words} />
          {isDrawing && (
            <Suspense>
              <Drawing layout={layout} />
            </Suspense>
          )}
          {isWhole && (hasWords || !isEmbedded) && <Controls onFit={fit} />}
          {!isWhole && hasHands && !isPhone && (
            <Button small look="plain" className={styles.whole} onClick={() => showWhole(session)}>
              {TEXT.showWhole}
            </Button>
          )}
          {showsMap && <Overview />}
        </ReactFlow>
      </div>
      {request !== null && renderFollowed(request, followsFrom)}
    </DrawnContext>
  );
}
