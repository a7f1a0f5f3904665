import { memo } from 'react';
import { useUnboundPods } from '../session/selectors.ts';
import type { Layout } from './layout/types.ts';
import { Pod } from './nodes/Pod.tsx';
import styles from './Waiting.module.css';
import { waitingPlaces } from './waiting.ts';

/** Pods that have no node yet. */
export const Waiting = memo(function Waiting({ layout }: { readonly layout: Layout }) {
  const keys = useUnboundPods();
  if (keys.length === 0) return null;
  const { places, isNamed } = waitingPlaces(layout, keys);
  return (
    <div className={`nopan ${styles.waiting}`}>
      {places.map(({ id, rect }) => (
        <Pod key={id} podKey={id} {...rect} mode={isNamed ? 'short' : 'glyph'} />
      ))}
    </div>
  );
});
