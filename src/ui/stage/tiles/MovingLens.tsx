import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { markShapes, wireShapes } from '../../../scene/drawing/shapes.ts';
import type { Scene } from '../../../scene/scene.ts';
import { Shapes } from '../../kit/Shapes.tsx';
import { useSession } from '../../session/context.ts';
import { pointingStore } from '../../session/pointing.ts';
import diagram from '../Diagram.module.css';
import styles from './TileLayer.module.css';

/**
 * The lens while the pointer moves over the tiles. It is only a picture, so a move costs neither a run of the view nor
 * a render of React Flow. Its boxes and buttons are back in the scene when the pointer leaves.
 */
export function MovingLens({ lensOn }: Required<Pick<Scene, 'lensOn'>>): ReactNode {
  const { boxes, wires } = lensOn(useStore(pointingStore(useSession()), ({ lens }) => lens));
  return (
    <svg className={`${diagram.picture} ${styles.lens}`} width={1} height={1} aria-hidden="true">
      <Shapes shapes={wires.flatMap(wireShapes)} />
      {boxes.map(({ x, y, marks }, place) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: another node's boxes take over the elements of this one's.
        <g key={place} transform={`translate(${x} ${y})`}>
          <Shapes shapes={marks.flatMap(markShapes)} />
        </g>
      ))}
    </svg>
  );
}
