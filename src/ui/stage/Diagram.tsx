/** The stage: it draws a view's scene with React Flow, and tells the story in a band below it. */
import { type CoordinateExtent, ReactFlow, ReactFlowProvider, ViewportPortal } from '@xyflow/react';
import '@xyflow/react/dist/base.css';
import { lazy, type ReactNode, useEffect, useId, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import type { FollowedRequest } from '../../model/views/users.ts';
import type { Size } from '../../scene/geometry.ts';
import type { Action, Scene } from '../../scene/scene.ts';
import { Boundary } from '../kit/failures/Boundary.tsx';
import { useSession } from '../session/context.ts';
import { useFollowed } from '../session/followed-request.ts';
import { leaveView } from '../session/inside.ts';
import { useIsDrawing } from '../session/partition-drawing.ts';
import { useIsReady, usePreferences, useView } from '../session/selectors.ts';
import { select } from '../session/view.ts';
import { BoxNode } from './BoxNode.tsx';
import { Breadcrumb } from './Breadcrumb.tsx';
import { Band } from './band/Band.tsx';
import { Controls } from './band/Controls.tsx';
import { Scissors } from './cutting/Scissors.tsx';
import styles from './Diagram.module.css';
import { type FlowGraph, toFlow } from './flow.ts';
import { LookInside } from './LookInside.tsx';
import { MotionLayer } from './motion/MotionLayer.tsx';
import { Overview } from './Overview.tsx';
import { TrailLayer } from './TrailLayer.tsx';
import { TEXT } from './text.ts';
import { useBoxEvents } from './use-box-events.ts';
import { useCamera, useRoom } from './use-camera.ts';
import { useFocus, useScene } from './use-scene.ts';
import { useSize } from './use-size.ts';
import { WireEdge } from './WireEdge.tsx';

export { useSentence } from './use-sentence.ts';
export { Band, Breadcrumb, useFocus, useRoom };

const Sides = lazy(() => import('./cutting/Sides.tsx').then(({ Sides }) => ({ default: Sides })));
const Outlines = lazy(() => import('./Outlines.tsx').then(({ Outlines }) => ({ default: Outlines })));

const TileLayer = lazy(() => import('./tiles/TileLayer.tsx').then(({ TileLayer }) => ({ default: TileLayer })));

const NOTHING: never[] = [];
const NODE_TYPES = { box: BoxNode };
const EDGE_TYPES = { wire: WireEdge };

export interface DiagramProps {
  /** Carries out what a control in the picture asks for. */
  perform(action: Action): void;
  /** Draws the request that is being followed over the diagram. */
  renderFollowed(request: FollowedRequest): ReactNode;
  /** Draws controls of a page over the picture, in the scene's coordinates. */
  renderOver?(scene: Scene): ReactNode;
  /** Inside another page the cluster is only shown. The wheel scrolls that page, and zooms only with Ctrl. */
  readonly isEmbedded?: boolean;
  /** Whether the band with the story's sentence stands below the picture. */
  readonly hasWords?: boolean;
  /** False where the top bar has it. */
  readonly hasBreadcrumb?: boolean;
  /** What the band says while no story is told. */
  readonly caption?: ReactNode;
}

/** Below this width the guide covers the picture, so it gives way when the story begins. */
const PHONE_WIDTH = 600;

/** Takes the size of the element that it is in. */
export function Diagram({
  isEmbedded = false,
  hasWords = true,
  hasBreadcrumb = true,
  caption,
  perform,
  renderFollowed,
  renderOver,
}: DiagramProps): ReactNode {
  const session = useSession();
  const element = useRef<HTMLDivElement>(null);
  const size = useSize(element);
  const isReady = useIsReady();
  const request = useFollowed();
  const address = useView((state) => state.address);
  const isPhone = size !== undefined && size.width < PHONE_WIDTH;
  const isTelling = useStore(session.story, ({ told }) => told !== undefined);
  useEffect(() => {
    if (isPhone && isTelling) session.view.setState({ sheet: null });
  }, [session, isPhone, isTelling]);
  useEffect(() => {
    // The full page has its own table of keys.
    if (!isEmbedded) return;
    const leave = ({ key, defaultPrevented }: KeyboardEvent): void => {
      if (key === 'Escape' && !defaultPrevented) leaveView(session);
    };
    addEventListener('keydown', leave);
    return () => removeEventListener('keydown', leave);
  }, [session, isEmbedded]);
  const starting = <p className={styles.starting}>{TEXT.starting}</p>;
  return (
    <ReactFlowProvider>
      <div className={styles.stage} data-stage="">
        {hasBreadcrumb && <Breadcrumb />}
        <div ref={element} className={styles.room} inert={request !== null}>
          <Boundary fallback={starting} resetKey={address}>
            {isReady && size !== undefined ? (
              <Flow size={size} isEmbedded={isEmbedded} perform={perform} renderOver={renderOver} />
            ) : (
              starting
            )}
          </Boundary>
        </div>
        {hasWords && (
          <Band isEmbedded={isEmbedded} isInert={request !== null} controls={<Controls />}>
            {caption}
          </Band>
        )}
        {request !== null && renderFollowed(request)}
      </div>
    </ReactFlowProvider>
  );
}

interface FlowProps extends Pick<DiagramProps, 'perform' | 'renderOver'> {
  readonly size: Size;
  readonly isEmbedded: boolean;
}

function Flow({ size, isEmbedded, perform, renderOver }: FlowProps): ReactNode {
  const session = useSession();
  const { room, scale } = useRoom(size);
  const hasControls = !isEmbedded && session.source.isConnected();
  const { scene, position } = useScene(room, hasControls);
  const { nodes, edges } = useFlowGraph(scene, position.epoch);
  // React Flow, the boxes and the wires each take long enough for a task of their own.
  const tasks = useTasksSinceMount(2);
  const camera = useCamera(scene, scale);
  const events = useBoxEvents(scene, camera, perform);
  const showsMap = usePreferences((state) => state.showMinimap) && session.source.isConnected();
  const isDrawing = useIsDrawing();
  const outlined = useStore(session.direction, (direction) => direction.outlined);
  // React Flow derives element ids from it, and a page may have two diagrams.
  const id = useId();
  const address = useView((state) => state.address);
  const [width, height] = [Math.max(scene.width, size.width / scale), Math.max(scene.height, size.height / scale)];
  const extent = useMemo(
    (): CoordinateExtent => [
      [0, 0],
      [width, height],
    ],
    [width, height],
  );
  const hasTiles = scene.boxes.some(({ tiles }) => tiles);
  return (
    <div
      role="application"
      aria-label={TEXT.diagram}
      className={styles.flow}
      data-view={address}
      data-tiles={hasTiles || undefined}
      {...events}
    >
      <ReactFlow
        id={id}
        nodes={tasks > 0 ? nodes : NOTHING}
        edges={tasks > 1 ? edges : NOTHING}
        nodeTypes={NODE_TYPES}
        edgeTypes={EDGE_TYPES}
        zIndexMode="manual"
        onMove={camera.onMove}
        onPaneClick={() => select(session, null)}
        defaultViewport={{ x: 0, y: 0, zoom: scale }}
        translateExtent={extent}
        minZoom={scale / 4}
        maxZoom={scale * 3}
        nodesDraggable={false}
        nodesConnectable={false}
        nodesFocusable={false}
        edgesFocusable={false}
        elementsSelectable={false}
        autoPanOnNodeFocus={false}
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
          <Boundary isFloating>{hasTiles && <TileLayer scene={scene} camera={camera} />}</Boundary>
          <TrailLayer scene={scene} />
          {!isDrawing && <LookInside scene={scene} />}
          {hasControls && !isDrawing && <Scissors scene={scene} />}
          <Boundary isFloating>{isDrawing && <Sides scene={scene} />}</Boundary>
          <Boundary isFloating>{outlined && <Outlines scene={scene} names={outlined} />}</Boundary>
          {renderOver?.(scene)}
        </ViewportPortal>
        <MotionLayer scene={scene} />
        {showsMap && <Overview scene={scene} />}
      </ReactFlow>
    </div>
  );
}

function useFlowGraph(scene: Scene, epoch: number): FlowGraph {
  const shown = useRef<{ graph: FlowGraph; epoch: number }>(undefined);
  const graph = useMemo(() => toFlow(scene, shown.current?.graph, shown.current?.epoch === epoch), [scene, epoch]);
  useEffect(() => {
    shown.current = { graph, epoch };
  }, [graph, epoch]);
  return graph;
}

/** Counts up to `most`, with a render in a new task for each number. */
function useTasksSinceMount(most: number): number {
  const [count, setCount] = useState(0);
  useEffect(() => {
    const timer = count < most ? setTimeout(() => setCount(count + 1)) : undefined;
    return () => clearTimeout(timer);
  }, [count, most]);
  return count;
}
