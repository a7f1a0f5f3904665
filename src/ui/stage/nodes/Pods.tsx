import { type MouseEvent, memo, useEffect, useRef } from 'react';
import type { Pod as PodObject } from '../../../model/api/generated/types.ts';
import { podState } from '../../../model/pod-status.ts';
import { onColoursChanged } from '../../kit/colours.ts';
import { useSession } from '../../session/context.ts';
import type { Mirror } from '../../session/mirror.ts';
import { useMirror } from '../../session/selectors.ts';
import { selectObject } from '../../session/view.ts';
import type { Rect } from '../geometry.ts';
import { isNotHeardOf } from '../node-status.ts';
import { podLabel } from '../pod-status.ts';
import type { Seats } from '../seats.ts';
import type { PodMode } from '../slots.ts';
import { TEXT } from '../text.ts';
import { drawDots } from './draw-dots.ts';
import { Pod } from './Pod.tsx';
import styles from './Pods.module.css';

interface PodsProps {
  readonly node: string;
  readonly seats: Seats;
  /** The card that they are on. */
  readonly origin: Rect;
}

/** A node's pods: with names, as dots, or as a number, as there is room. */
export function Pods({ node, seats, origin }: PodsProps) {
  const { mode } = seats.grid;
  if (seats.slots.length === 0) return null;
  if (mode === 'density') return <Density node={node} seats={seats} origin={origin} />;
  if (mode === 'dots') return <Dots node={node} seats={seats} origin={origin} />;
  return <Named seats={seats} origin={origin} mode={mode} />;
}

interface NamedProps extends Omit<PodsProps, 'node'> {
  readonly mode: Exclude<PodMode, 'dots' | 'density'>;
}

const Named = memo(function Named({ seats: { area, slots, grid }, origin, mode }: NamedProps) {
  return slots.map((key, slot) => {
    if (key === undefined) return null;
    const x = area.x - origin.x - 1 + (slot % grid.columns) * grid.cell.width;
    const y = area.y - origin.y - 1 + Math.floor(slot / grid.columns) * grid.cell.height;
    const { width, height } = grid.cell;
    return (
      <Pod key={key} podKey={key} x={x} y={y} width={width} height={height - (mode === 'tag' ? 2 : 4)} mode={mode} />
    );
  });
});

/** Sharp when zoomed in a little, and no larger than needed. */
const SCALE = 2;

/** Many pods: one canvas, redrawn at most once per frame when one of them changes. */
function Dots({ node, seats, origin }: PodsProps) {
  const session = useSession();
  const canvas = useRef<HTMLCanvasElement>(null);
  const isLost = useMirror(`object:Node//${node}`, () => isNotHeardOf(session.mirror, node));
  const { area, slots, grid } = seats;
  useEffect(() => {
    let frame = 0;
    const draw = (): void => {
      frame = 0;
      if (canvas.current !== null) drawDots(session.mirror, canvas.current, { slots, grid, isLost }, SCALE);
    };
    const schedule = (): void => {
      if (frame === 0) frame = requestAnimationFrame(draw);
    };
    schedule();
    const stops = [session.mirror.subscribe(`node-pod-status:${node}`, schedule), onColoursChanged(schedule)];
    return () => {
      for (const stop of stops) stop();
      cancelAnimationFrame(frame);
    };
  }, [session, node, slots, grid, isLost]);

  const keyAt = (event: MouseEvent<HTMLCanvasElement>): string | undefined => {
    const bounds = event.currentTarget.getBoundingClientRect();
    const x = ((event.clientX - bounds.left) / bounds.width) * area.width;
    const y = ((event.clientY - bounds.top) / bounds.height) * area.height;
    const column = Math.floor(x / grid.cell.width);
    return column < grid.columns ? slots[Math.floor(y / grid.cell.height) * grid.columns + column] : undefined;
  };
  const onClick = (event: MouseEvent<HTMLCanvasElement>): void => {
    const key = keyAt(event);
    if (key === undefined) return;
    event.stopPropagation();
    selectObject(session, key);
  };
  const onMouseMove = (event: MouseEvent<HTMLCanvasElement>): void => {
    const key = keyAt(event);
    const pod = key === undefined ? undefined : session.mirror.object<PodObject>(key);
    event.currentTarget.title = pod === undefined ? '' : podLabel(pod, isLost);
  };

  return (
    <>
      <canvas
        ref={canvas}
        className={styles.dots}
        width={area.width * SCALE}
        height={area.height * SCALE}
        style={{ left: area.x - origin.x, top: area.y - origin.y, width: area.width, height: area.height }}
        onClick={onClick}
        onMouseMove={onMouseMove}
      />
      <Summary node={node} slots={slots} />
    </>
  );
}

/** The same in words, for those who do not see the dots. */
function Summary({ node, slots }: { readonly node: string; readonly slots: Seats['slots'] }) {
  const { mirror } = useSession();
  const text = useMirror(`node-pod-status:${node}`, () => summaryOf(mirror, slots));
  return <span className="visually-hidden">{text}</span>;
}

function summaryOf(mirror: Mirror, slots: Seats['slots']): string {
  const counts = new Map<string, number>();
  for (const key of slots) {
    const pod = key === undefined ? undefined : mirror.object<PodObject>(key);
    if (pod === undefined) continue;
    const { look } = podState(pod);
    counts.set(look, (counts.get(look) ?? 0) + 1);
  }
  return [...counts].map(([look, count]) => `${count} ${look}`).join(', ');
}

/** More than can be drawn: how many there are, and how many of them run. */
function Density({ node, seats: { area, slots }, origin }: PodsProps) {
  const { mirror } = useSession();
  const text = useMirror(`node-pod-status:${node}`, () => summaryOf(mirror, slots));
  const running = useMirror(
    `node-pod-status:${node}`,
    () => slots.filter((key) => key !== undefined && isRunning(mirror, key)).length,
  );
  const count = slots.filter((key) => key !== undefined).length;
  const style = { left: area.x - origin.x - 1, top: area.y - origin.y - 1, width: area.width, height: area.height };
  return (
    <div className={styles.density} style={style} title={text}>
      <b>{count}</b>
      {TEXT.podsOf(count, running)}
    </div>
  );
}

function isRunning(mirror: Mirror, key: string): boolean {
  const pod = mirror.object<PodObject>(key);
  return pod !== undefined && podState(pod).look === 'running';
}
