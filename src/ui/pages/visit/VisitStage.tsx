/** The picture of the cluster as plain SVG, so that a first visit needs neither the stage nor React Flow. */
import { memo, type ReactNode, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { markShapes } from '../../../scene/kit/drawing/shapes.ts';
import type { Focus } from '../../../scene/kit/focus.ts';
import type { Answers } from '../../../scene/kit/questions.ts';
import type { Box, Layer } from '../../../scene/kit/scene.ts';
import { pictureView } from '../../../scene/kit/sheet/frame.ts';
import { line } from '../../../scene/kit/sheet/marks.ts';
import { picture } from '../../../scene/map/plain/picture.ts';
import { Shapes } from '../../kit/Shapes.tsx';
import { useSize } from '../../kit/use-size.ts';
import { BeadLayer } from '../../session/BeadLayer.tsx';
import { useSession } from '../../session/context.ts';
import { useAnswers } from '../../session/use-answers.ts';
import { TEXT } from './text.ts';
import type { Option } from './turns.ts';
import styles from './visit.module.css';

interface VisitStageProps {
  readonly focus: Focus;
  /** Those that name a box can be clicked. */
  readonly options: readonly Option[];
  readonly tried: Option | undefined;
  onPlug(node: string): void;
  onChoose(option: Option): void;
}

const view = pictureView(picture, '');

export function VisitStage({ focus, options, tried, onPlug, onChoose }: VisitStageProps): ReactNode {
  const { mirror, playback } = useSession();
  const element = useRef<HTMLDivElement>(null);
  const room = useSize(element);
  const position = useStore(mirror.store);
  const [answers, setAnswers] = useState<Answers>();
  // biome-ignore lint/correctness/useExhaustiveDependencies: the position stands for the mirror's contents.
  const scene = useMemo(
    () => room && view(mirror, { ...focus, answers, isLive: true }, room),
    [mirror, position, focus, answers, room],
  );
  const { width, height, boxes = [], wires = [], queries = [], live } = scene ?? {};
  useAnswers(queries, position, setAnswers);
  const isMoving = useStore(playback, ({ playing }) => playing);
  const of = (...layers: readonly Layer[]): ReactNode =>
    layers.flatMap((layer) => boxes.filter((box) => box.layer === layer)).map((box) => <Part key={box.id} box={box} />);
  return (
    <div ref={element} className={styles.room}>
      {scene && (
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
          {isMoving && <BeadLayer beads={live?.beads ?? []} />}
          <svg width={width} height={height} role="img" aria-label={descriptionOf(boxes)}>
            {of('item', 'control')}
          </svg>
          {boxes.map(({ id, label, action, x, y, width, height }) => {
            const option = options.find((one) => one.id === id && one.caption === undefined);
            const isPlug = id.startsWith('plug/') && action !== undefined;
            return (
              (isPlug || option) && (
                <button
                  key={id}
                  type="button"
                  className={isPlug ? styles.plug : styles.target}
                  style={{ left: x, top: y, width, height }}
                  aria-label={label}
                  title={isPlug ? label : undefined}
                  data-tried={id === tried?.id}
                  onClick={() => (option ? onChoose(option) : onPlug(id.slice('plug/'.length)))}
                />
              )
            );
          })}
        </div>
      )}
    </div>
  );
}

const descriptionOf = (boxes: readonly Box[]): string =>
  TEXT.picture(boxes.flatMap(({ id, label }) => (/^(users|node\/|card\/)/.test(id) && label) || []).join('. '));

/** A pod glides to its new place, and everything else takes it at once. */
const Part = memo(
  function Part({ box }: { readonly box: Box }): ReactNode {
    const { id, x, y, marks, isFixed } = box;
    return (
      <g data-part={id} className={isFixed ? undefined : styles.glides} style={{ translate: `${x}px ${y}px` }}>
        <Shapes shapes={marks.flatMap(markShapes)} />
      </g>
    );
  },
  ({ box: one }, { box: other }) =>
    one.x === other.x && one.y === other.y && JSON.stringify(one.marks) === JSON.stringify(other.marks),
);
