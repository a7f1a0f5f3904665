import { type ReactNode, useEffect } from 'react';
import type { Scene } from '../../../../scene/kit/scene.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { readProgress } from '../progress/progress.ts';
import { OwnPieces } from '../stars/OwnShop.tsx';
import styles from './picture.module.css';

/** The width of the shop in the units of `Furnishing.beside`, and the room that the pieces need around it. */
const SHOP_WIDTH = 320;
const ROOM_LEFT = 300;
const ROOM_ABOVE = 32;

/** What the reader's stars have bought, around the shop of a picture that has a street with room for it. */
export default function Furniture({ scene }: { readonly scene: Scene }): ReactNode {
  const isHomework = useLesson((state) => state.isHomework);
  useEffect(readProgress, []);
  const [shop, street] = ['browser', 'street'].map((name) => scene.boxes.find(({ id }) => id === name));
  if (shop === undefined || street === undefined || isHomework) return null;
  const scale = shop.width / SHOP_WIDTH;
  const hasSky = shop.y - street.y >= ROOM_ABOVE * scale;
  // In a low street the words stand beside the shop, and only its roof is free.
  const hasPavement = hasSky && shop.x - street.x >= ROOM_LEFT * scale;
  if (shop.y < ROOM_ABOVE * scale) return null;
  return (
    <svg className={styles.furniture} style={{ left: shop.x, top: shop.y }} width={1} height={1} aria-hidden="true">
      <g transform={`scale(${scale})`}>
        <OwnPieces hasPavement={hasPavement} />
      </g>
    </svg>
  );
}
