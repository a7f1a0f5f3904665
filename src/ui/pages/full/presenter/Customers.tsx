import { useState } from 'react';
import { useStore } from 'zustand';
import { drawsMap } from '../../../../model/view-addresses.ts';
import { markShapes } from '../../../../scene/kit/drawing/shapes.ts';
import { point } from '../../../../scene/kit/geometry.ts';
import type { Answers } from '../../../../scene/kit/questions.ts';
import { customers } from '../../../../scene/kit/sheet/customers.ts';
import { marksOf } from '../../../../scene/kit/sheet/marks.ts';
import { Sheet } from '../../../../scene/kit/sheet/sheet.ts';
import { pageOf, shopfrontOf, verdictText } from '../../../../scene/kit/sheet/shopfront.ts';
import { Shapes } from '../../../kit/Shapes.tsx';
import { useSession } from '../../../session/context.ts';
import { useDrawnView, useNow } from '../../../session/selectors.ts';
import { useAnswers } from '../../../stage/Diagram.tsx';
import styles from './stop.module.css';

const HAS_OWN_USERS = /^(architecture$|idea\/(quorum$|entrances))/;

/** The users stand beside the headline, unless the picture draws them. */
export function CustomersBeside() {
  const view = useDrawnView();
  const drawsUsers = useStore(
    useSession().direction,
    ({ only }) => only?.includes('users') && !only.includes('kubectl'),
  );
  const isInPicture = (drawsUsers && (view === 'idea/cluster' || drawsMap(view))) || HAS_OWN_USERS.test(view);
  return isInPicture ? null : <Customers />;
}

/** Whether the users are served, for as long as there are any. */
function Customers() {
  const { mirror } = useSession();
  const now = useNow(500);
  const [answers, setAnswers] = useState<Answers>();
  const sheet = new Sheet(mirror, { answers }, false);
  const shop = shopfrontOf(sheet);
  useAnswers(sheet.questions.queries, now, setAnswers);
  if (shop === undefined) return null;
  const marks = marksOf(customers(point(84, 32), shop.pleased)).flatMap(markShapes);
  return (
    <aside className={styles.customers} data-bad={shop.pleased < 100}>
      <svg viewBox="0 0 168 66" role="none">
        <Shapes shapes={marks} />
      </svg>
      <b>{verdictText(shop)}</b>
      {shop.percent === 100 && shop.shown?.status !== undefined && <span>{pageOf(shop.shown)}</span>}
    </aside>
  );
}
