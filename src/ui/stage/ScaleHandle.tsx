import { useStoreApi } from '@xyflow/react';
import { type KeyboardEvent, type PointerEvent, type ReactNode, useRef, useState } from 'react';
import { splitKey } from '../../model/keys.ts';
import type { Action, Box } from '../../scene/scene.ts';
import { attempt } from '../session/cluster.ts';
import { useSession } from '../session/context.ts';
import styles from './Diagram.module.css';
import { TEXT } from './text.ts';

const STEPS: Readonly<Partial<Record<string, number>>> = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1 };
/** One move can add this many replicas. */
const REACH = 50;

interface ScaleHandleProps {
  readonly box: Box;
  readonly action: Extract<Action, { do: 'scale' }>;
}

/** Dragged, or moved with the arrow keys and Enter, it changes the number of a workload's replicas. */
export function ScaleHandle({ box, action: { key, replicas, step } }: ScaleHandleProps): ReactNode {
  const session = useSession();
  const flow = useStoreApi();
  const grabbedAt = useRef<number>(undefined);
  const [wanted, setWanted] = useState<number>();
  const value = wanted ?? replicas;
  const moveTo = (count: number): void => setWanted(Math.min(replicas + REACH, Math.max(0, count)));
  const letGo = (): void => {
    grabbedAt.current = undefined;
    setWanted(undefined);
  };
  const apply = (): void => {
    if (value !== replicas) void attempt(session, { act: 'scale', ref: splitKey(key), replicas: value });
    letGo();
  };
  const grab = (event: PointerEvent): void => {
    event.currentTarget.setPointerCapture(event.pointerId);
    grabbedAt.current = event.clientX;
    setWanted(replicas);
  };
  const move = ({ clientX }: PointerEvent): void => {
    if (grabbedAt.current === undefined) return;
    moveTo(replicas + Math.round((clientX - grabbedAt.current) / step / flow.getState().transform[2]));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const by = STEPS[event.key];
    if (by !== undefined) moveTo(value + by);
    else if (event.key === 'Enter') apply();
    else if (event.key === 'Escape' && wanted !== undefined) letGo();
    else return;
    event.preventDefault();
  };
  return (
    <div
      role="slider"
      tabIndex={0}
      className={`nopan ${styles.target} ${styles.slider}`}
      data-moved={wanted !== undefined}
      aria-label={box.label}
      title={box.tooltip}
      aria-valuemin={0}
      aria-valuemax={replicas + REACH}
      aria-valuenow={value}
      onPointerDown={grab}
      onPointerMove={move}
      onPointerUp={apply}
      onPointerCancel={letGo}
      onBlur={letGo}
      onKeyDown={onKeyDown}
    >
      {wanted !== undefined && TEXT.replicas(wanted)}
    </div>
  );
}
