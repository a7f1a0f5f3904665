import { type ReactNode, useEffect, useState } from 'react';
import { markShapes, wireShapes } from '../../../scene/kit/drawing/shapes.ts';
import type { Scene } from '../../../scene/kit/scene.ts';
import { Shapes } from '../../kit/Shapes.tsx';
import { useSession } from '../../session/context.ts';
import { pointingStore } from '../../session/pointing.ts';
import diagram from '../Diagram.module.css';
import styles from './TileLayer.module.css';

/** Nobody reads more cards than this gives, and each takes a third of a frame's time. */
const EVERY_MS = 80;

/**
 * The lens while the pointer moves over the tiles. It is only a picture, so a move costs neither a run of the view nor
 * a render of React Flow. Its boxes and buttons are back in the scene when the pointer leaves.
 */
export function MovingLens({ lensOn }: Required<Pick<Scene, 'lensOn'>>): ReactNode {
  const { boxes, wires } = lensOn(useLensNowAndThen());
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

function useLensNowAndThen(): string | undefined {
  const pointing = pointingStore(useSession());
  const [lens, setLens] = useState(pointing.getState().lens);
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined;
    let shownAt = 0;
    const show = (): void => {
      [timer, shownAt] = [undefined, performance.now()];
      setLens(pointing.getState().lens);
    };
    const stop = pointing.subscribe(() => {
      timer ??= setTimeout(show, shownAt + EVERY_MS - performance.now());
    });
    show();
    return () => {
      stop();
      clearTimeout(timer);
    };
  }, [pointing]);
  return lens;
}
