import { ViewportPortal } from '@xyflow/react';
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { useSession } from '../session/context.ts';
import type { BreakForm } from '../session/fault-form.ts';
import { sideOfPart } from '../session/fault-sides.ts';
import { drawingStore, type Side, sideOf } from '../session/partition-drawing.ts';
import { useAddresses } from '../session/selectors.ts';
import type { Session } from '../session/session.ts';
import styles from './Drawing.module.css';
import { focusStore } from './focus.ts';
import { bottom, type Rect, right } from './geometry.ts';
import { Stroke } from './hands/Stroke.tsx';
import type { Layout } from './layout/types.ts';
import { partsOf } from './parts.ts';

/** Marks two sides while they are chosen, by outline and letter. */
export function Drawing({ layout }: { readonly layout: Layout }) {
  const session = useSession();
  const form = useStore(drawingStore(session), (state) => state.form);
  const addresses = useAddresses();
  useEffect(() => {
    focusOnPart(session);
    return () => focusOnPart(session);
  }, [session]);
  if (form === undefined) return null;
  return (
    <ViewportPortal>
      <Stroke layout={layout} />
      {marksOf(layout, form, addresses).map(({ id, rect: { x, y, width, height }, side }) => (
        <div
          key={id}
          className={side === 'b' ? `${styles.mark} ${styles.b}` : styles.mark}
          style={{ transform: `translate(${x}px, ${y}px)`, width: width + 8, height: height + 8 }}
          aria-hidden="true"
        >
          <span className={styles.letter}>{LETTERS[side]}</span>
        </div>
      ))}
    </ViewportPortal>
  );
}

const LETTERS = { a: 'A', b: 'B' } as const;

/** Keys go on where they were before the dialog, the menu or the bar. */
function focusOnPart(session: Session): void {
  const { part } = focusStore(session).getState();
  document.querySelector<HTMLElement>(`[data-part="${CSS.escape(part)}"]`)?.focus({ preventScroll: true });
}

interface SideMark {
  readonly id: string;
  readonly rect: Rect;
  readonly side: Side;
}

/** What is on a side; what stands inside of something that is on the same side is not marked again. */
function marksOf(layout: Layout, form: BreakForm, addresses: readonly string[]): readonly SideMark[] {
  const whole = new Map(layout.machines.map(({ name, rect }) => [`node/${name}`, rect]));
  const marks = partsOf(layout).flatMap(({ id, rect }): SideMark[] => {
    const side = sideOf(form, sideOfPart(id, addresses));
    return side === undefined ? [] : [{ id, rect: whole.get(id) ?? rect, side }];
  });
  return marks.filter(
    (mark) => !marks.some((other) => other !== mark && other.side === mark.side && isInside(mark.rect, other.rect)),
  );
}

const isInside = (inner: Rect, outer: Rect): boolean =>
  inner.x >= outer.x && inner.y >= outer.y && right(inner) <= right(outer) && bottom(inner) <= bottom(outer);
