import { useReactFlow, useStore } from '@xyflow/react';
import { useEffect, useEffectEvent, useState } from 'react';
import { sideOfPart } from '../../../model/state/links.ts';
import { type Point, pathOf, svgPath } from '../../../scene/kit/geometry.ts';
import type { Scene } from '../../../scene/kit/scene.ts';
import { listed } from '../../../words/lists.ts';
import { TEXT } from '../../kit/fault-text.ts';
import { useSession } from '../../session/context.ts';
import { spokenSide } from '../../session/fault-sides.ts';
import { drawingStore, putOn } from '../../session/partition-drawing.ts';
import type { Session } from '../../session/session.ts';
import styles from './cutting.module.css';
import { cutBy } from './wires.ts';

/** A shorter one is a press. */
const LEAST_LENGTH = 16;

function putOnSide(session: Session, stroke: readonly Point[], scene: Scene): void {
  const { form, side } = drawingStore(session).getState();
  if (form === undefined || pathOf(stroke).length < LEAST_LENGTH) return;
  const names = [...new Set(cutBy(stroke, scene).flatMap((part) => sideOfPart(part, session.mirror.addresses())))];
  const said = names.length === 0 ? TEXT.cutsNothing : TEXT.wasPut(listed(spokenSide(names)), side);
  drawingStore(session).setState({ form: { ...form, ...putOn(form, names, side) }, said });
}

/** A cut that is drawn by hand: what it cuts off goes to the chosen side. */
export function Stroke({ scene }: { readonly scene: Scene }) {
  const session = useSession();
  const flow = useReactFlow();
  const stage = useStore(({ domNode }) => domNode);
  const [shown, setShown] = useState<readonly Point[]>([]);
  const finish = useEffectEvent((stroke: readonly Point[]): void => putOnSide(session, stroke, scene));
  useEffect(() => {
    let stroke: readonly Point[] | undefined;
    const goOn = ({ type, button, clientX: x, clientY: y }: PointerEvent): void => {
      if (type === 'pointerdown' && button === 0) stroke = [];
      if (stroke === undefined) return;
      stroke = [...stroke, flow.screenToFlowPosition({ x, y })];
      setShown(stroke);
    };
    const end = (): void => {
      if (stroke !== undefined) finish(stroke);
      stroke = undefined;
    };
    const listening = new AbortController();
    const { signal } = listening;
    stage?.addEventListener('pointerdown', goOn, { signal });
    addEventListener('pointermove', goOn, { signal });
    addEventListener('pointerup', end, { signal });
    return () => listening.abort();
  }, [stage, flow]);
  return (
    <svg className={`${styles.line} ${styles.stroke}`} aria-hidden="true">
      <path d={svgPath(shown)} />
    </svg>
  );
}
