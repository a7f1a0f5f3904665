import { useReactFlow, useStore } from '@xyflow/react';
import { useEffect, useState } from 'react';
import { TEXT } from '../../kit/fault-text.ts';
import { useSession } from '../../session/context.ts';
import { sideOfPart, spokenSide } from '../../session/fault-sides.ts';
import { drawingStore, putOn } from '../../session/partition-drawing.ts';
import type { Session } from '../../session/session.ts';
import { type Point, pathOf, svgPath } from '../geometry.ts';
import type { Layout } from '../layout/types.ts';
import { cutBy } from './cut-by.ts';
import styles from './hands.module.css';

/** A shorter one is a press. */
const LEAST_LENGTH = 16;

function putOnSide(session: Session, stroke: readonly Point[], layout: Layout): void {
  const { form, side } = drawingStore(session).getState();
  if (form === undefined || pathOf(stroke).length < LEAST_LENGTH) return;
  const names = [...new Set(cutBy(stroke, layout).flatMap((part) => sideOfPart(part, session.mirror.addresses())))];
  const said = names.length === 0 ? TEXT.cutsNothing : TEXT.wasPut(spokenSide(names).join(', '), side);
  drawingStore(session).setState({ form: { ...form, ...putOn(form, names, side) }, said });
}

/** A cut that is drawn by hand: what it cuts off goes to the chosen side. */
export function Stroke({ layout }: { readonly layout: Layout }) {
  const session = useSession();
  const flow = useReactFlow();
  const stage = useStore(({ domNode }) => domNode);
  const [shown, setShown] = useState<readonly Point[]>([]);
  useEffect(() => {
    let stroke: readonly Point[] | undefined;
    const goOn = ({ type, button, clientX: x, clientY: y }: PointerEvent): void => {
      if (type === 'pointerdown' && button === 0) stroke = [];
      if (stroke === undefined) return;
      stroke = [...stroke, flow.screenToFlowPosition({ x, y })];
      setShown(stroke);
    };
    const end = (): void => {
      if (stroke !== undefined) putOnSide(session, stroke, layout);
      stroke = undefined;
    };
    const listening = new AbortController();
    const { signal } = listening;
    stage?.addEventListener('pointerdown', goOn, { signal });
    addEventListener('pointermove', goOn, { signal });
    addEventListener('pointerup', end, { signal });
    return () => listening.abort();
  }, [session, stage, flow, layout]);
  return (
    <svg className={`${styles.line} ${styles.stroke}`} aria-hidden="true">
      <path d={svgPath(shown)} />
    </svg>
  );
}
