import { useStoreApi } from '@xyflow/react';
import { type KeyboardEvent, type PointerEvent, useRef } from 'react';
import { attempt } from '../../session/cluster.ts';
import { useSession } from '../../session/context.ts';
import { splitKey } from '../../session/keys.ts';
import { TEXT } from '../text.ts';
import { CELL } from './places.ts';
import styles from './Wishes.module.css';

interface EdgeProps {
  /** The key of what is scaled. */
  readonly of: string;
  readonly replicas: number;
  /** The number that the edge has been moved to, and that is not asked for yet. */
  readonly dragged: number | undefined;
  onDrag(replicas: number | undefined): void;
}

const STEPS: Readonly<Partial<Record<string, number>>> = { ArrowRight: 1, ArrowUp: 1, ArrowLeft: -1, ArrowDown: -1 };
/** So many more can be asked for with one move. */
const REACH = 50;

/** The edge of a workload's pods: dragged, or moved with the arrow keys and Enter, it asks for another number. */
export function Edge({ of, replicas, dragged, onDrag }: EdgeProps) {
  const session = useSession();
  const flow = useStoreApi();
  const grabbedAt = useRef<number>(undefined);
  const ref = splitKey(of);
  const value = dragged ?? replicas;
  const moveTo = (wanted: number): void => onDrag(Math.min(replicas + REACH, Math.max(0, wanted)));
  const letGo = (): void => {
    grabbedAt.current = undefined;
    onDrag(undefined);
  };
  const ask = (): void => {
    if (value !== replicas) void attempt(session, { act: 'scale', ref, replicas: value });
    letGo();
  };
  const grab = (event: PointerEvent): void => {
    event.currentTarget.setPointerCapture(event.pointerId);
    grabbedAt.current = event.clientX;
  };
  const move = ({ clientX }: PointerEvent): void => {
    if (grabbedAt.current === undefined) return;
    moveTo(replicas + Math.round((clientX - grabbedAt.current) / CELL / flow.getState().transform[2]));
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    const step = STEPS[event.key];
    if (step !== undefined) moveTo(value + step);
    else if (event.key === 'Enter') ask();
    else if (event.key === 'Escape') letGo();
    else return;
    event.preventDefault();
  };
  return (
    <div
      role="slider"
      tabIndex={0}
      className={styles.edge}
      aria-label={TEXT.copiesOf(ref.name)}
      title={TEXT.dragToScale}
      aria-valuemin={0}
      aria-valuemax={replicas + REACH}
      aria-valuenow={value}
      onPointerDown={grab}
      onPointerMove={move}
      onPointerUp={ask}
      onPointerCancel={letGo}
      onBlur={letGo}
      onKeyDown={onKeyDown}
    />
  );
}
