import { useReactFlow, useStore } from '@xyflow/react';
import { type ReactNode, useEffect, useEffectEvent, useState } from 'react';
import { isBetween } from '../../../model/state/links.ts';
import { TEXT } from '../../../scene/kit/diagram-text.ts';
import { type Point, svgPath } from '../../../scene/kit/geometry.ts';
import type { Scene, Wire } from '../../../scene/kit/scene.ts';
import { Icon } from '../../kit/icons.tsx';
import { attempt } from '../../session/cluster.ts';
import { useSession } from '../../session/context.ts';
import styles from './cutting.module.css';
import { wireAt } from './wires.ts';

/** Scissors appear at the wire under the pointer, and pressing them cuts it. */
export function Scissors({ scene }: { readonly scene: Scene }): ReactNode {
  const session = useSession();
  const flow = useReactFlow();
  const stage = useStore(({ domNode }) => domNode);
  const [held, setHeld] = useState<{ readonly wire: Wire; readonly at: Point }>();
  const find = useEffectEvent(({ target, clientX: x, clientY: y }: PointerEvent): void => {
    if (!(target instanceof Element) || target.closest('[data-scissors]') !== null) return;
    const at = flow.screenToFlowPosition({ x, y });
    const wire = target.closest('button') === null ? wireAt(scene, at, flow.getZoom()) : undefined;
    const link = wire?.link;
    const isWhole = wire && link && !session.mirror.faults.some((fault) => isBetween(fault, link));
    // They do not run away from the hand that reaches for them.
    setHeld((old) =>
      old && Math.hypot(at.x - old.at.x, at.y - old.at.y) < 22 ? old : isWhole ? { wire, at } : undefined,
    );
  });
  useEffect(() => {
    const listening = new AbortController();
    for (const type of ['pointermove', 'pointerup'] as const)
      stage?.addEventListener(type, (event) => find(event), listening);
    return () => listening.abort();
  }, [stage]);
  const link = held?.wire.link;
  if (held === undefined || link === undefined) return null;
  const cut = (): void => {
    setHeld(undefined);
    void attempt(session, { act: 'inject', fault: { kind: 'partition', target: link.from, to: link.to } });
  };
  return (
    <>
      <svg className={styles.line} aria-hidden="true">
        <path d={svgPath(held.wire.points)} />
      </svg>
      <button
        type="button"
        data-scissors=""
        className={`nopan ${styles.scissors}`}
        style={{ left: held.at.x, top: held.at.y }}
        aria-label={TEXT.cutWire}
        title={TEXT.cutWire}
        onClick={cut}
      >
        <Icon name="scissors" />
      </button>
    </>
  );
}
