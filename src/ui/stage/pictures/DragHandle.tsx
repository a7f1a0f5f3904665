import { useReactFlow } from '@xyflow/react';
import { type KeyboardEvent, type PointerEvent, type ReactNode, useLayoutEffect, useRef } from 'react';
import { flushSync } from 'react-dom';
import { centre, type Point } from '../../../scene/kit/geometry.ts';
import type { Action, Box, DragStop } from '../../../scene/kit/scene.ts';
import { useSession } from '../../session/context.ts';
import { setChoice } from '../../session/view.ts';
import styles from './pictures.module.css';

const STEPS: Readonly<Partial<Record<string, number>>> = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1 };

interface DragHandleProps {
  readonly box: Box;
  readonly action: Extract<Action, { do: 'drag' }>;
  perform(action: Action): void;
}

/**
 * Moves a box among its stops, by pointer or with the arrow keys and Enter. The view draws each stop as it is reached.
 * With only two stops, a click or a tap moves it too.
 */
export function DragHandle({ box, action, perform }: DragHandleProps): ReactNode {
  const session = useSession();
  const flow = useReactFlow();
  const grip = useRef<{ readonly offset: Point; hasMoved: boolean }>(undefined);
  const wasDragged = useRef(false);
  const { name, value, stops } = action;
  const place = stops.findIndex((stop) => stop.value === value);
  const isSwitch = stops.length === 2;
  const goTo = (stop: DragStop | undefined): void => stop && setChoice(session, name, stop.value);
  const pointOf = ({ clientX, clientY }: PointerEvent): Point => flow.screenToFlowPosition({ x: clientX, y: clientY });
  const cancel = (): void => {
    grip.current = undefined;
    setChoice(session, name, undefined);
  };
  const grab = (event: PointerEvent): void => {
    event.currentTarget.setPointerCapture(event.pointerId);
    const at = pointOf(event);
    const middle = centre(box);
    grip.current = { offset: { x: middle.x - at.x, y: middle.y - at.y }, hasMoved: false };
  };
  const move = (event: PointerEvent): void => {
    if (grip.current === undefined) return;
    const at = pointOf(event);
    const { offset } = grip.current;
    const distance = ({ x, y }: Point): number => Math.hypot(x - at.x - offset.x, y - at.y - offset.y);
    const nearest = stops.toSorted((one, other) => distance(one) - distance(other))[0];
    if (nearest?.value === value) return;
    grip.current.hasMoved = true;
    goTo(nearest);
  };
  const letGo = (): void => {
    const { hasMoved } = grip.current ?? {};
    grip.current = undefined;
    wasDragged.current = hasMoved === true;
    if (hasMoved) perform(action);
  };
  const latest = useRef(action);
  useLayoutEffect(() => {
    latest.current = action;
  });
  const flip = (): void => {
    if (!isSwitch || wasDragged.current) return;
    // The view has to draw the other stop before the action has the acts for it.
    flushSync(() => goTo(stops[1 - place]));
    perform(latest.current);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const by = STEPS[event.key];
    const isMoved = session.view.getState().choices[name] !== undefined;
    if (by !== undefined) goTo(stops[Math.max(0, place + by)]);
    else if (event.key === 'Enter' && isMoved) perform(action);
    else if (event.key === 'Escape' && isMoved) cancel();
    else return;
    event.preventDefault();
  };
  return (
    <div
      role="slider"
      tabIndex={0}
      className={`nopan ${styles.handle}`}
      style={{ left: box.x, top: box.y, width: box.width, height: box.height }}
      data-part={box.id}
      data-switch={isSwitch}
      aria-label={box.label}
      aria-valuemin={0}
      aria-valuemax={stops.length - 1}
      aria-valuenow={Math.max(0, place)}
      aria-valuetext={stops[place]?.label}
      onPointerDown={grab}
      onPointerMove={move}
      onPointerUp={letGo}
      onPointerCancel={cancel}
      onClick={flip}
      // A finger that rests before it moves would open the browser's menu, which ends the drag.
      onContextMenu={(event) => event.preventDefault()}
      onBlur={cancel}
      onKeyDown={onKeyDown}
    />
  );
}
