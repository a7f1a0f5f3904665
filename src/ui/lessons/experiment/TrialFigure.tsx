import { type ReactNode, useRef } from 'react';
import { type DrawnFigure, trialScene } from '../../../lessons/charts/trial/index.ts';
import type { Trial } from '../../../lessons/format/calls.ts';
import type { Control } from '../../../lessons/format/lesson.ts';
import { isNamed } from '../../../model/shown-parts.ts';
import { markShapes } from '../../../scene/kit/drawing/shapes.ts';
import { inset, rect } from '../../../scene/kit/geometry.ts';
import { Shapes } from '../../kit/Shapes.tsx';
import { useSize } from '../../kit/use-size.ts';
import { useView } from '../../session/selectors.ts';
import { useRoom } from '../../stage/Diagram.tsx';
import styles from './Control.module.css';

interface TrialFigureProps {
  readonly figure: DrawnFigure;
  readonly control: Control;
  readonly trial: Trial;
  /** The ids of the boxes that the lesson points at. */
  readonly outlined: readonly string[];
}

/** One figure of a control, as wide as the control. */
export function TrialFigure({ figure, control, trial, outlined }: TrialFigureProps): ReactNode {
  const element = useRef<HTMLDivElement>(null);
  const size = useSize(element) ?? { width: 0, height: 0 };
  const { room } = useRoom(size);
  const isPresenting = useView((state) => state.presenting);
  const { width, height, boxes } = trialScene(figure, trial, control, (isPresenting ? room : size).width);
  return (
    <div ref={element} className={styles.figure}>
      <svg viewBox={`0 0 ${width} ${height}`} role="none">
        {boxes.map((box) => (
          <g key={box.id} transform={`translate(${box.x} ${box.y})`} role={box.label && 'img'} aria-label={box.label}>
            <Shapes shapes={box.marks.flatMap(markShapes)} />
            {isNamed(outlined, box.id) && (
              <rect {...inset(rect(0, 0, box.width, box.height), -4)} rx={12} data-outlined={box.id} />
            )}
          </g>
        ))}
      </svg>
    </div>
  );
}
