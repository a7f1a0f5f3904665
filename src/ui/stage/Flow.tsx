/** The picture on the stage. It arrives after the rest of a page, together with React Flow and the first view. */
import { type CoordinateExtent, ReactFlow, ReactFlowProvider, ViewportPortal } from '@xyflow/react';
import { lazy, type ReactNode, useEffect, useId, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { isInside } from '../../model/view-addresses.ts';
import { TEXT } from '../../scene/kit/diagram-text.ts';
import { rect, type Size } from '../../scene/kit/geometry.ts';
import { showsHops } from '../../scene/kit/hops.ts';
import type { Action, Scene } from '../../scene/kit/scene.ts';
import { Boundary } from '../kit/failures/Boundary.tsx';
import { BeadLayer } from '../session/BeadLayer.tsx';
import { useSession } from '../session/context.ts';
import { useIsDrawing } from '../session/partition-drawing.ts';
import { useIsOpening, useMirror, usePreferences, useView } from '../session/selectors.ts';
import { select, selectionId } from '../session/view.ts';
import { BoxNode } from './BoxNode.tsx';
import { useSituation } from './band/use-situation.ts';
import styles from './Diagram.module.css';
import { MotionLayer } from './motion/MotionLayer.tsx';
import { Overview } from './Overview.tsx';
import { SpokenTable } from './SpokenTable.tsx';
import { useBoxEvents } from './use-box-events.ts';
import { useCamera } from './use-camera.ts';
import { useFlowElements } from './use-flow-elements.ts';
import { useRoom } from './use-room.ts';
import { useScene } from './use-scene.ts';
import { WireEdge } from './WireEdge.tsx';

export { prepareView } from './use-scene.ts';

const Sides = lazy(() => import('./cutting/Sides.tsx'));
const Outlines = lazy(() => import('./Outlines.tsx'));

const Beside = lazy(() => import('./Beside.tsx'));
const Tools = lazy(() => import('./Tools.tsx'));
const Connecting = lazy(() => import('./Connecting.tsx'));
const PictureLayer = lazy(() => import('./pictures/PictureLayer.tsx'));
const TileLayer = lazy(() => import('./tiles/TileLayer.tsx'));
const RequestLayer = lazy(() => import('./motion/RequestLayer.tsx'));

const NODE_TYPES = { box: BoxNode };
const EDGE_TYPES = { wire: WireEdge };
/** The Orrery menu and the manual credit React Flow, so that its link does not stand in every picture. */
const CREDITED_ELSEWHERE = { hideAttribution: true };

export interface FlowProps {
  readonly size: Size;
  readonly isEmbedded: boolean;
  readonly scrollsWithPage?: boolean;
  perform(action: Action): void;
  renderOver?(scene: Scene): ReactNode;
  /** It stands beside the selected box. Only a close-up then keeps the button that looks further inside. */
  readonly beside?: ReactNode;
}

export function Flow(props: FlowProps): ReactNode {
  return (
    <ReactFlowProvider>
      <Canvas {...props} />
    </ReactFlowProvider>
  );
}

function Canvas({ size, isEmbedded, scrollsWithPage, perform, renderOver, beside }: FlowProps): ReactNode {
  const session = useSession();
  const room = useRoom(size);
  const hasControls = !isEmbedded && session.source.isConnected();
  const { scene, position } = useScene(room, hasControls);
  const scale = room.scale * (scene.zoom ?? 1);
  const address = useView((state) => state.address);
  useFlowElements(scene, address, position.epoch);
  const camera = useCamera(scene, scale);
  const events = useBoxEvents(scene, camera, perform);
  const isPresenting = useView((state) => state.presenting);
  const showsMap = usePreferences((state) => state.showMinimap) && session.source.isConnected() && !isPresenting;
  const hasUsers = useMirror('users', () => session.mirror.users.length > 0);
  const isDrawing = useIsDrawing();
  const isOpening = useIsOpening();
  const [isTouched, setTouched] = useState(false);
  const hasTrail = useStore(session.trail, ({ hops }) => hops.length > 0);
  const isPointedAt = useView(({ selection }) => selection !== null) || hasTrail;
  const subject = useView(({ connecting, selection }) => connecting ?? selectionId(selection));
  const outlined = useStore(session.direction, (direction) => direction.outlined);
  // React Flow derives element ids from it, and a page may have two diagrams.
  const id = useId();
  const width = Math.max(scene.width, size.width / scale);
  const height = Math.max(scene.height, size.height / scale);
  const extent = useMemo(
    (): CoordinateExtent => [
      [0, 0],
      [width, height],
    ],
    [width, height],
  );
  useSituation(scene);
  // On the map, a step moves one message at a time.
  const isOneByOne = showsHops(scene);
  useEffect(() => {
    session.source.oneByOne?.(isOneByOne);
    return () => session.source.oneByOne?.(false);
  }, [session, isOneByOne]);
  const hasTiles = scene.boxes.some(({ tiles }) => tiles);
  // A finger on a picture that is whole scrolls the page around its frame.
  const isInFrame = useView((state) => state.ledBy === 'frame') || scrollsWithPage === true;
  const isMoved = useStore(session.camera, (state) => state.shown !== undefined);
  const isWhole = isInFrame && !isMoved && width * scale <= size.width + 2 && height * scale <= size.height + 2;
  const inSight = useMemo(() => rect(0, 0, size.width, size.height), [size]);
  const diagram = (
    <div
      role="application"
      aria-label={TEXT.diagram}
      className={styles.flow}
      data-view={address}
      data-waiting={!position.ready || isOpening || undefined}
      data-map={scene.table && true}
      data-whole={isWhole || undefined}
      data-lens={scene.boxes.some((box) => box.id === 'lens') || undefined}
      onPointerMoveCapture={() => setTouched(true)}
      {...events}
    >
      <ReactFlow
        id={id}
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
        panOnDrag={!(isDrawing || isWhole)}
        zoomOnScroll={false}
        panOnScroll={!isEmbedded}
        preventScrolling={!isEmbedded}
        zoomActivationKeyCode="Control"
        selectionKeyCode={null}
        multiSelectionKeyCode={null}
        deleteKeyCode={null}
        panActivationKeyCode={null}
        proOptions={CREDITED_ELSEWHERE}
      >
        <ViewportPortal>
          <Boundary isFloating>{hasTiles && <TileLayer scene={scene} camera={camera} />}</Boundary>
          <Boundary isFloating>
            {scene.live && <PictureLayer scene={scene} live={scene.live} perform={perform} />}
          </Boundary>
          <Boundary isFloating>
            {(isTouched || isPointedAt) && (
              <Tools
                scene={scene}
                hasControls={hasControls}
                isDrawing={isDrawing}
                hasMagnifier={beside === undefined || isInside(address)}
              />
            )}
          </Boundary>
          <Boundary isFloating>
            {scene.boxes.some(({ connectsTo }) => connectsTo) && !isDrawing && (
              <Connecting scene={scene} perform={perform} />
            )}
          </Boundary>
          <Boundary isFloating>{isDrawing && <Sides scene={scene} />}</Boundary>
          <Boundary isFloating>{outlined && <Outlines scene={scene} names={outlined} />}</Boundary>
          {scene.beads && <BeadLayer beads={scene.beads} stopsWithClock />}
          {renderOver?.(scene)}
        </ViewportPortal>
        <Boundary isFloating>{hasUsers && !scene.live && !scene.beads && <RequestLayer scene={scene} />}</Boundary>
        <MotionLayer scene={scene} />
        {showsMap && !scene.table && <Overview scene={scene} />}
      </ReactFlow>
    </div>
  );
  return (
    <>
      {diagram}
      <Boundary isFloating>
        {beside && subject !== '' && !isDrawing && (
          <Beside key={subject} scene={scene} room={inSight}>
            {beside}
          </Beside>
        )}
      </Boundary>
      {scene.table && !isOpening && <SpokenTable table={scene.table} />}
    </>
  );
}
