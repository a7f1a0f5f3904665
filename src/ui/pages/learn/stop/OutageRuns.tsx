import { type PointerEvent, useState } from 'react';
import { useStore } from 'zustand';
import { outageRuns } from '../../../../lessons/charts/outage-runs.ts';
import type { Outage } from '../../../../lessons/format/lesson.ts';
import { markShapes } from '../../../../scene/kit/drawing/shapes.ts';
import type { Answers } from '../../../../scene/kit/questions.ts';
import { Shapes } from '../../../kit/Shapes.tsx';
import { useSession } from '../../../session/context.ts';
import { useNow } from '../../../session/selectors.ts';
import { useAnswers } from '../../../stage/Diagram.tsx';
import styles from './outage.module.css';
import { presentRun, runsStore } from './outage-runs.ts';

const PHONE_WIDTH = 600;

/** The runs side by side, below the picture. While none is under way, the picture goes to the moment that is pointed at. */
export default function OutageRuns({ outage }: { readonly outage: Outage }) {
  const { mirror, source } = useSession();
  const runs = useStore(runsStore(useSession()));
  const now = useNow(250);
  const [answers, setAnswers] = useState<Answers>();
  const kept = runs.fix === undefined ? [runs.first] : [runs.first, runs.second];
  const isOver = presentRun(runs)?.result !== undefined;
  const shown = isOver ? kept.findIndex((run) => run?.branch === mirror.branch) : undefined;
  const { scene, momentAt } = outageRuns(mirror, answers, {
    outage,
    runs: kept,
    shown,
    isSlim: innerWidth < PHONE_WIDTH,
  });
  useAnswers(scene.queries ?? [], now, setAnswers);
  const seek = ({ currentTarget: svg, clientX, buttons }: PointerEvent<SVGSVGElement>): void => {
    if (!isOver || buttons !== 1) return;
    const { place, at } = momentAt(new DOMPoint(clientX).matrixTransform(svg.getScreenCTM()?.inverse()).x);
    source.seek(at, kept[place]?.branch);
  };
  return (
    <svg
      className={styles.runs}
      viewBox={`0 0 ${scene.width} ${scene.height}`}
      role="none"
      data-runs={isOver ? 'over' : ''}
      onPointerDown={seek}
      onPointerMove={seek}
    >
      {scene.boxes.map(({ id, label, marks }) => (
        <g key={id} {...(label ? { role: 'img', 'aria-label': label } : { 'aria-hidden': true })}>
          <Shapes shapes={marks.flatMap(markShapes)} />
        </g>
      ))}
    </svg>
  );
}
