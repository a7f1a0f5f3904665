/** Draws a new call on the map: by a drag from one workload to another, or by a click on each. */
import { useReactFlow, useStore } from '@xyflow/react';
import { type ReactNode, useEffect, useEffectEvent, useState } from 'react';
import { bottom, centre, type Point, right } from '../../scene/kit/geometry.ts';
import type { Action, Box, Scene } from '../../scene/kit/scene.ts';
import { useSession } from '../session/context.ts';
import { useView } from '../session/selectors.ts';
import styles from './Connecting.module.css';

interface ConnectingProps {
  readonly scene: Scene;
  perform(action: Action): void;
}

interface Drag {
  readonly from: string;
  readonly start: Point;
  readonly end: Point;
}

/** A shorter move, in pixels, is an unsteady click. */
const LEAST_DRAG = 10;

export default function Connecting({ scene, perform }: ConnectingProps): ReactNode {
  const { view } = useSession();
  const flow = useReactFlow();
  const stage = useStore(({ domNode }) => domNode);
  const chosen = useView(({ connecting }) => connecting);
  const [drag, setDrag] = useState<Drag>();
  const placeOf = ({ clientX: x, clientY: y }: MouseEvent): Point => flow.screenToFlowPosition({ x, y });

  const connect = useEffectEvent((from: string, at: Point): void => {
    const to = targetsOf(scene, from).find((box) => contains(box, at))?.connectsTo;
    view.setState({ connecting: null });
    if (to !== undefined) perform({ do: 'connect', from, to });
  });

  const onPointerDown = useEffectEvent((down: PointerEvent): void => {
    const from = boxAt(scene, down)?.connectsFrom;
    if (from === undefined || down.button !== 0 || chosen !== null) return;
    const start = placeOf(down);
    const dragging = new AbortController();
    let hasMoved = false;
    const move = (event: PointerEvent): void => {
      hasMoved ||= Math.hypot(event.clientX - down.clientX, event.clientY - down.clientY) >= LEAST_DRAG;
      if (hasMoved) setDrag({ from, start, end: placeOf(event) });
    };
    const end = (event: PointerEvent): void => {
      dragging.abort();
      setDrag(undefined);
      if (hasMoved && event.type === 'pointerup') connect(from, placeOf(event));
    };
    addEventListener('pointermove', move, dragging);
    addEventListener('pointerup', end, dragging);
    addEventListener('pointercancel', end, dragging);
  });

  const onClick = useEffectEvent((event: MouseEvent): void => {
    if (chosen === null) return;
    event.stopPropagation();
    // A key has no place of its own.
    const pressed = event.detail === 0 ? boxAt(scene, event) : undefined;
    connect(chosen, pressed ? centre(pressed) : placeOf(event));
  });

  useEffect(() => {
    const listening = new AbortController();
    const { signal } = listening;
    stage?.addEventListener('pointerdown', onPointerDown, { signal });
    stage?.addEventListener('click', onClick, { signal, capture: true });
    return () => listening.abort();
  }, [stage]);

  const from = drag?.from ?? chosen;
  if (from === null) return null;
  return (
    <svg className={styles.layer} width={scene.width} height={scene.height} aria-hidden="true">
      {targetsOf(scene, from).map((box) => (
        <rect
          key={box.id}
          x={box.x}
          y={box.y}
          width={box.width}
          height={box.height}
          rx={10}
          data-aimed={drag !== undefined && contains(box, drag.end)}
        />
      ))}
      {drag && <line x1={drag.start.x} y1={drag.start.y} x2={drag.end.x} y2={drag.end.y} />}
    </svg>
  );
}

const targetsOf = ({ boxes }: Scene, from: string): Box[] =>
  boxes.filter(({ connectsTo }) => connectsTo !== undefined && connectsTo !== from);

const contains = (box: Box, { x, y }: Point): boolean =>
  x >= box.x && x <= right(box) && y >= box.y && y <= bottom(box);

function boxAt({ boxes }: Scene, { target }: Event): Box | undefined {
  const id = target instanceof Element ? target.closest<HTMLElement>('.react-flow__node')?.dataset.id : undefined;
  return boxes.find((box) => box.id === id);
}
