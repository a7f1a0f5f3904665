import { useStore as useFlowStore } from '@xyflow/react';
import { type ReactNode, useEffect } from 'react';
import { useStore } from 'zustand';
import { sideOfPart } from '../../../model/state/links.ts';
import { bottom, type Rect, right } from '../../../scene/kit/geometry.ts';
import type { Scene } from '../../../scene/kit/scene.ts';
import { useSession } from '../../session/context.ts';
import { drawingStore, sideOf } from '../../session/partition-drawing.ts';
import { tabStopStore } from '../keyboard.ts';
import styles from './cutting.module.css';
import { Stroke } from './Stroke.tsx';

/** Marks the two sides of a cut while they are chosen, by outline and letter. */
export default function Sides({ scene }: { readonly scene: Scene }): ReactNode {
  const session = useSession();
  const form = useStore(drawingStore(session), (state) => state.form);
  const stage = useFlowStore(({ domNode }) => domNode);
  useEffect(() => {
    // The keys go on from where they were before the dialog, the menu or the bar.
    const focus = (): void => {
      const { id } = tabStopStore(session).getState();
      stage?.querySelector<HTMLElement>(`[data-part="${CSS.escape(id)}"]`)?.focus({ preventScroll: true });
    };
    focus();
    return focus;
  }, [session, stage]);
  if (form === undefined) return null;
  const all = scene.boxes.flatMap((box) => {
    const side = box.label === undefined ? undefined : sideOf(form, sideOfPart(box.id, session.mirror.addresses()));
    return side === undefined ? [] : { box, side };
  });
  // What stands inside something on the same side is not marked again.
  const marks = all.filter(
    (one) => !all.some((other) => other !== one && other.side === one.side && isInside(one.box, other.box)),
  );
  return (
    <>
      <Stroke scene={scene} />
      {marks.map(({ box: { id, x, y, width, height }, side }) => (
        <div
          key={id}
          className={side === 'b' ? `${styles.mark} ${styles.b}` : styles.mark}
          style={{ transform: `translate(${x}px, ${y}px)`, width: width + 8, height: height + 8 }}
          aria-hidden="true"
        >
          <span className={styles.letter}>{side.toUpperCase()}</span>
        </div>
      ))}
    </>
  );
}

const isInside = (inner: Rect, outer: Rect): boolean =>
  inner.x >= outer.x && inner.y >= outer.y && right(inner) <= right(outer) && bottom(inner) <= bottom(outer);
