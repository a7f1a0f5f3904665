import { memo } from 'react';
import { Icon } from '../shared/icons.tsx';
import { Explained } from '../shared/terms/Term.tsx';
import { durationText } from '../shared/time.ts';
import { nextBeat, previousBeat } from '../store/story.ts';
import type { Rect } from './geometry.ts';
import styles from './Sentence.module.css';
import type { Told } from './telling.ts';
import { TEXT } from './text.ts';

interface SentenceProps {
  /** Undefined before anything has happened. */
  readonly told: Told | undefined;
  readonly place: Rect;
  /** The way to the next beat and to the one before stands below it. */
  readonly hasKeys: boolean;
}

/** What is told, beside the part that acts. */
export const Sentence = memo(function Sentence({ told, place, hasKeys }: SentenceProps) {
  const { lead, rest } = told ?? { lead: TEXT.idleLead, rest: TEXT.idleRest };
  return (
    <div
      className={`nopan ${styles.sentence}`}
      style={{ transform: `translate(${place.x}px, ${place.y}px)`, width: place.width }}
    >
      <p key={`${lead} ${rest}`} className={`${styles.words} ${styles.come}`}>
        <Explained text={lead} />{' '}
        <span className={styles.rest}>
          <Explained text={rest} />
        </span>
      </p>
      {told !== undefined && hasKeys && !told.isDirected && <Keys told={told} />}
    </div>
  );
});

function Keys({ told: { place, count, hasNext, hasPrevious, beat } }: { readonly told: Told }) {
  return (
    <div className={styles.keys}>
      <button
        type="button"
        className={styles.key}
        aria-label={TEXT.previous}
        disabled={!hasPrevious}
        onClick={previousBeat}
      >
        <Icon name="arrowLeft" size={14} />
      </button>
      <button type="button" className={styles.key} aria-label={TEXT.next} disabled={!hasNext} onClick={nextBeat}>
        <Icon name="arrowRight" size={14} />
      </button>
      {TEXT.placeOf(place, count)}
      {beat.laterMs !== undefined && <span>· {TEXT.later(durationText(beat.laterMs))}</span>}
    </div>
  );
}
