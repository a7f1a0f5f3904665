import { useState } from 'react';
import { shopWindow } from '../../../../scene/close-ups/shop-window.ts';
import { markShapes } from '../../../../scene/kit/drawing/shapes.ts';
import type { Answers } from '../../../../scene/kit/questions.ts';
import { Shapes } from '../../../kit/Shapes.tsx';
import { useSession } from '../../../session/context.ts';
import { useNow, useView } from '../../../session/selectors.ts';
import { useAnswers } from '../../../stage/Diagram.tsx';
import { OwnPieces } from '../stars/OwnShop.tsx';
import styles from './picture.module.css';

const PHONE_WIDTH = 600;

/** The users' browser and their mood, above the picture. */
export default function Shop() {
  const { mirror } = useSession();
  const now = useNow(250);
  const address = useView((state) => state.address);
  const wrongPage = useView(({ staging }) => staging?.wrongPage);
  const [answers, setAnswers] = useState<Answers>();
  const isSlim = innerWidth < PHONE_WIDTH;
  const { width, height, boxes, queries = [] } = shopWindow(mirror, answers, isSlim, address, wrongPage);
  useAnswers(queries, now, setAnswers);
  const shop = boxes.find(({ id }) => id === 'browser');
  if (shop === undefined) return null;
  return (
    <svg className={styles.shop} viewBox={`0 0 ${width} ${height}`} role="none" data-shop={isSlim ? 'slim' : ''}>
      {boxes.map(({ id, label, marks }) => (
        <g key={id} {...(label && { role: 'img', 'aria-label': label })}>
          {id === shop.id && !isSlim && (
            <g transform={`translate(${shop.x} ${shop.y})`}>
              <OwnPieces />
            </g>
          )}
          <Shapes shapes={marks.flatMap(markShapes)} />
        </g>
      ))}
    </svg>
  );
}
