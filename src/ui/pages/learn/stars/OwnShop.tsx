import type { CSSProperties, ReactNode } from 'react';
import { useStore } from 'zustand';
import { ON_APP } from '../../../../scene/kit/colours.ts';
import { markShapes } from '../../../../scene/kit/drawing/shapes.ts';
import { point } from '../../../../scene/kit/geometry.ts';
import { customers } from '../../../../scene/kit/sheet/customers.ts';
import { marksOf } from '../../../../scene/kit/sheet/marks.ts';
import { Shapes } from '../../../kit/Shapes.tsx';
import { progress } from '../progress/progress.ts';
import { BARE_SHOP, FURNISHINGS, type Piece } from './furnishings.ts';
import styles from './stars.module.css';
import { TEXT } from './text.ts';

const drawn = (piece: Piece): ReactNode => piece.map(([fill, path]) => <path key={path} d={path} fill={fill} />);

const PEN = { stroke: ON_APP, strokeWidth: 1.8, strokeLinejoin: 'round', strokeLinecap: 'round' } as const;

const useStars = (): number =>
  useStore(progress, ({ lessons }) => Object.values(lessons).flatMap(({ earned = [] }) => earned).length);

/** The reader's pieces in a lesson's picture, whose origin is the upper left corner of the shop. */
export function OwnPieces({ hasPavement = false }: { readonly hasPavement?: boolean }): ReactNode {
  const total = useStars();
  return FURNISHINGS.map(({ stars, piece, own, onRoof, beside }) => {
    const spot = onRoof ?? (hasPavement ? beside : undefined);
    if (spot === undefined || stars > total) return null;
    const [x, y, size] = spot;
    const scale = size / own[2];
    return (
      <g
        key={stars}
        {...PEN}
        className={styles.placed}
        transform={`translate(${x} ${y}) scale(${scale} ${Math.abs(scale)}) translate(${-own[0]} ${-own[1]})`}
      >
        <g data-owned="true">{drawn(piece)}</g>
      </g>
    );
  });
}

/** The shop as the stars of all lessons have furnished it, with the outline of the next piece. */
export function OwnShop(): ReactNode {
  const total = useStars();
  const next = FURNISHINGS.find(({ stars }) => stars > total)?.stars ?? total;
  return (
    <figure className={styles.store}>
      <svg viewBox="0 0 560 200" aria-hidden="true">
        <g {...PEN}>
          {drawn(BARE_SHOP)}
          {FURNISHINGS.filter(({ stars }) => stars <= next).map(({ stars, piece }, i) => (
            <g key={stars} data-owned={stars <= total} style={{ '--turn': i + 2 } as CSSProperties}>
              {drawn(piece)}
            </g>
          ))}
        </g>
        <Shapes shapes={marksOf(customers(point(254, 137), 100, 0.8)).flatMap(markShapes)} />
      </svg>
      <figcaption>{TEXT.shop(total, next - total)}</figcaption>
    </figure>
  );
}
