/** The picture of the cluster as plain SVG, so that a first visit needs neither the stage nor React Flow. */
import { memo, type ReactNode, useMemo, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { markShapes } from '../../../scene/drawing/shapes.ts';
import type { Focus } from '../../../scene/focus.ts';
import { picture } from '../../../scene/ideas/cluster/picture.ts';
import { line, placed } from '../../../scene/ideas/kit/marks.ts';
import { NARROW, Sheet, WIDE } from '../../../scene/ideas/kit/sheet.ts';
import type { Answers } from '../../../scene/questions.ts';
import type { Box, Layer } from '../../../scene/scene.ts';
import { Shapes } from '../../kit/Shapes.tsx';
import { useSize } from '../../kit/use-size.ts';
import { BeadLayer } from '../../session/BeadLayer.tsx';
import { useSession } from '../../session/context.ts';
import { useAnswers } from '../../session/use-answers.ts';
import { TEXT } from './text.ts';
import styles from './visit.module.css';

interface PictureProps {
  readonly focus: Focus;
  onPlug(node: string): void;
}

/** The room that the picture has. It takes the sheet that can be drawn larger. */
export function Picture({ focus, onPlug }: PictureProps): ReactNode {
  const { mirror, playback } = useSession();
  const element = useRef<HTMLDivElement>(null);
  const room = useSize(element);
  const position = useStore(mirror.store);
  const [answers, setAnswers] = useState<Answers>();
  const [wide, narrow] = [WIDE, NARROW].map(({ width, height }) =>
    Math.min((room?.width ?? 0) / width, (room?.height ?? 0) / height),
  ) as [number, number];
  const isNarrow = narrow > wide;
  // biome-ignore lint/correctness/useExhaustiveDependencies: the position stands for the mirror's contents.
  const sheet = useMemo(() => {
    const own = new Sheet(mirror, { ...focus, answers, isLive: true }, isNarrow);
    picture.draw(own);
    return own;
  }, [mirror, position, focus, answers, isNarrow]);
  useAnswers(sheet.questions.queries, position, setAnswers);
  const isMoving = useStore(playback, ({ playing }) => playing);
  const { width, height, boxes, wires, beads } = sheet;
  const of = (...layers: readonly Layer[]): ReactNode =>
    layers.flatMap((layer) => boxes.filter((box) => box.layer === layer)).map((box) => <Part key={box.id} box={box} />);
  return (
    <div ref={element} className={styles.room}>
      {room && (
        <div className={styles.sheet} style={{ width, height, scale: Math.max(wide, narrow) }}>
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
          {boxes
            .filter(({ id, action }) => id.startsWith('plug/') && action)
            .map(({ id, label, x, y, width: side }) => (
              <button
                key={id}
                type="button"
                className={styles.plug}
                style={{ left: x + side / 2, top: y + side / 2 }}
                aria-label={label}
                title={label}
                onClick={() => onPlug(id.slice('plug/'.length))}
              />
            ))}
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
        <Shapes shapes={marks.flatMap((mark) => markShapes(placed(mark, box, 1)))} />
      </g>
    );
  },
  (one, other) => JSON.stringify(one.box.marks) === JSON.stringify(other.box.marks),
);
