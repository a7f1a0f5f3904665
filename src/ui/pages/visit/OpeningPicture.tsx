/** The opening as plain SVG, so that the first load needs neither the stage nor React Flow. */
import { memo, type ReactNode, useDeferredValue, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import { markShapes } from '../../../scene/kit/drawing/shapes.ts';
import type { Size } from '../../../scene/kit/geometry.ts';
import type { Answers } from '../../../scene/kit/questions.ts';
import type { Box, Layer } from '../../../scene/kit/scene.ts';
import { line } from '../../../scene/kit/sheet/marks.ts';
import { Shapes } from '../../kit/Shapes.tsx';
import { BeadLayer } from '../../session/BeadLayer.tsx';
import { useSession } from '../../session/context.ts';
import { useAnswers } from '../../session/use-answers.ts';
import { mapView } from './map-view.ts';
import type { Step } from './steps.ts';
import { type Controls, descriptionOf, Targets } from './Targets.tsx';
import styles from './visit.module.css';

interface OpeningPictureProps extends Controls {
  readonly step: Step;
  readonly room: Size;
}

export function OpeningPicture({ step, room, ...controls }: OpeningPictureProps): ReactNode {
  const { mirror, playback } = useSession();
  const position = useStore(mirror.store);
  const [latest, setAnswers] = useState<Answers>();
  // React draws a deferred change in slices, so that no task is long while the engine starts on the other core.
  const answers = useDeferredValue(latest);
  // The customers never stop, so their requests arrive just after each frame. The frame is drawn once, together with them.
  const scene = useMemo(() => mapView({ step })(mirror, { answers }, room), [mirror, step, answers, room]);
  const { width, height, boxes, wires, queries = [], beads = [] } = scene;
  useAnswers(queries, position, setAnswers);
  const isMoving = useStore(playback, ({ playing }) => playing);
  const of = (...layers: readonly Layer[]): ReactNode =>
    layers
      .flatMap((layer) => boxes.filter((box) => box.layer === layer))
      .map((box) => <Part key={box.id} box={box} isNew={step !== 'start'} />);
  return (
    <div className={styles.sheet} style={{ width, height }}>
      <svg width={width} height={height} aria-hidden="true">
        {of('frame')}
        {wires.map(({ id, points, colour, width: strokeWidth }) => (
          <g key={id} data-part={`wire/${id}`}>
            <Shapes shapes={markShapes(line(points, { stroke: colour, strokeWidth }))} />
          </g>
        ))}
        {of('card')}
      </svg>
      {isMoving && <BeadLayer beads={beads} />}
      <svg width={width} height={height} role="img" aria-label={descriptionOf(boxes)}>
        {of('item', 'control')}
      </svg>
      <Targets boxes={boxes} {...controls} />
    </div>
  );
}

interface PartProps {
  readonly box: Box;
  /** Such a part fades in by itself. The first ones fade in with the whole picture, which costs the browser far less. */
  readonly isNew: boolean;
}

/** A pod glides to its new place, and everything else takes it at once. */
const Part = memo(
  function Part({ box, isNew }: PartProps): ReactNode {
    const [fadesIn] = useState(isNew);
    const { id, x, y, marks, isFixed } = box;
    return (
      <g
        data-part={id}
        data-new={fadesIn}
        className={isFixed ? undefined : styles.glides}
        style={{ translate: `${x}px ${y}px` }}
      >
        <Shapes shapes={marks.flatMap(markShapes)} />
      </g>
    );
  },
  ({ box: one }, { box: other }) =>
    one === other ||
    (one.x === other.x && one.y === other.y && JSON.stringify(one.marks) === JSON.stringify(other.marks)),
);
