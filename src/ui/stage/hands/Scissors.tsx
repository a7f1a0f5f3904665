import { useReactFlow, useStore } from '@xyflow/react';
import { useEffect, useState } from 'react';
import { Icon } from '../../kit/icons.tsx';
import { attempt } from '../../session/cluster.ts';
import { useSession } from '../../session/context.ts';
import { isBetween } from '../../session/fault-sides.ts';
import type { Link } from '../../session/view.ts';
import { type Point, svgPath } from '../geometry.ts';
import type { Edge, Layout } from '../layout/types.ts';
import { TEXT } from '../text.ts';
import styles from './hands.module.css';
import { wireAt } from './wires.ts';

/** Scissors come to the wire that the pointer is on; a press on them cuts it. */
export function Scissors({ layout }: { readonly layout: Layout }) {
  const session = useSession();
  const flow = useReactFlow();
  const stage = useStore(({ domNode }) => domNode);
  const [held, setHeld] = useState<{ readonly edge: Edge; readonly link: Link; readonly at: Point }>();
  useEffect(() => {
    const find = ({ target, clientX: x, clientY: y }: PointerEvent): void => {
      if (!(target instanceof Element) || target.closest('[data-scissors]') !== null) return;
      const at = flow.screenToFlowPosition({ x, y });
      const wire = target.matches('.react-flow__pane') ? wireAt(session.mirror, layout, at, flow.getZoom()) : undefined;
      const isWhole = wire !== undefined && !session.mirror.faults.some((fault) => isBetween(fault, wire.link));
      // They do not run away from the hand that reaches for them.
      setHeld((old) =>
        old && Math.hypot(at.x - old.at.x, at.y - old.at.y) < 20 ? old : isWhole ? { ...wire, at } : undefined,
      );
    };
    stage?.addEventListener('pointermove', find);
    stage?.addEventListener('pointerup', find);
    return () => {
      stage?.removeEventListener('pointermove', find);
      stage?.removeEventListener('pointerup', find);
      setHeld(undefined);
    };
  }, [session, stage, flow, layout]);
  if (held === undefined) return null;
  const { edge, link, at } = held;
  const cut = (): void => {
    setHeld(undefined);
    void attempt(session, { act: 'inject', fault: { kind: 'partition', target: link.from, to: link.to } });
  };
  return (
    <>
      <svg className={styles.line} aria-hidden="true">
        <path d={svgPath(edge.points)} />
      </svg>
      <button
        type="button"
        data-scissors=""
        className={`nopan ${styles.scissors}`}
        style={{ left: at.x, top: at.y }}
        aria-label={TEXT.cutWire}
        title={TEXT.cutWire}
        onClick={cut}
      >
        <Icon name="scissors" />
      </button>
    </>
  );
}
