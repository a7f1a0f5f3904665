import { memo, useState } from 'react';
import { workloadColour } from '../../kit/pod-colours.ts';
import { useSession } from '../../session/context.ts';
import { useRevision } from '../../session/selectors.ts';
import { type Cell, MOST_CELLS } from '../../session/summaries/summary.ts';
import { useDrawn } from '../context.ts';
import type { Layout, Part as PartBox } from '../layout/types.ts';
import card from '../nodes/card.module.css';
import { Part } from '../Part.tsx';
import { useToldParts } from '../telling.ts';
import { TEXT } from '../text.ts';
import { Edge } from './Edge.tsx';
import { CELL, type Wish, wishPlaces } from './places.ts';
import styles from './Wishes.module.css';

/** What was asked for, and how much of it is there. */
export const Wishes = memo(function Wishes({ layout }: { readonly layout: Layout }) {
  const session = useSession();
  useRevision();
  const { places, more, end } = wishPlaces(session.mirror, layout, useToldParts());
  const { y: top, height } = layout.cards.kubectl ?? {};
  return (
    <div className={`nopan ${styles.wishes}`}>
      {places.map((wish) => (
        <OneWish key={wish.id} wish={wish} />
      ))}
      {more > 0 && places.length > 0 && (
        <button
          type="button"
          className={styles.more}
          style={{ left: end, top, height }}
          onClick={() => session.view.setState({ selection: null, sheet: 'inspector' })}
        >
          {TEXT.more(more)}
        </button>
      )}
    </div>
  );
});

const MISSING: Cell = { state: 'missing' };

function OneWish({ wish }: { readonly wish: Wish & PartBox }) {
  const { id, kind, name, says, cells = [], replicas, isBad, isBrief, rect } = wish;
  const { hasHands } = useDrawn();
  const [dragged, setDragged] = useState<number>();
  const count = dragged === undefined || cells.length !== replicas ? cells.length : Math.min(dragged, MOST_CELLS);
  const width = rect.width + (count - cells.length) * CELL;
  const hue = wish.cells === undefined ? undefined : workloadColour(id);
  return (
    <div className={styles.place} style={{ left: rect.x, top: rect.y, width, height: rect.height, '--hue': hue }}>
      <Part id={id} label={`${kind} ${name}, ${says}`} className={`${card.card} ${styles.wish}`}>
        {!isBrief && <span>{kind}</span>}
        <b className={card.name}>{name}</b>
        <span className={isBad ? card.bad : undefined}>{dragged === undefined ? says : TEXT.askFor(dragged)}</span>
        <span className={replicas === undefined ? styles.cells : `${styles.cells} ${styles.beforeEdge}`}>
          {[...Array(count).keys()].map((place) => (
            <i key={place} data-state={(cells[place] ?? MISSING).state}>
              {cells[place]?.label}
            </i>
          ))}
        </span>
      </Part>
      {hasHands && replicas !== undefined && <Edge of={id} replicas={replicas} dragged={dragged} onDrag={setDragged} />}
    </div>
  );
}
