import type { ReactNode } from 'react';
import type { Scene } from '../../../../scene/scene.ts';
import { useLesson } from '../../../features/lesson/use-lesson.ts';
import { OwnPieces } from '../stars/OwnShop.tsx';
import styles from './picture.module.css';

/** The width of the shop in the units of `Furnishing.beside`, and the room that the pieces need around it. */
const [SHOP_WIDTH, ROOM_LEFT, ROOM_ABOVE] = [320, 300, 100];

/** What the reader's stars have bought, around the shop of a picture that has a street with room for it. */
export function Furniture({ scene }: { readonly scene: Scene }): ReactNode {
  const isHomework = useLesson((state) => state.isHomework);
  const [shop, street] = ['browser', 'street'].map((name) => scene.boxes.find(({ id }) => id === name));
  if (shop === undefined || street === undefined || isHomework) return null;
  const scale = shop.width / SHOP_WIDTH;
  if (shop.x - street.x < ROOM_LEFT * scale || shop.y - street.y < ROOM_ABOVE * scale) return null;
  return (
    <svg className={styles.furniture} style={{ left: shop.x, top: shop.y }} width={1} height={1} aria-hidden="true">
      <g transform={`scale(${scale})`}>
        <OwnPieces hasPavement />
      </g>
    </svg>
  );
}
