import { memo } from 'react';
import { Icon } from '../kit/icons.tsx';
import { STORY_TEXT } from '../kit/story-text.ts';
import { Explained } from '../kit/terms/Term.tsx';
import { durationText } from '../kit/time.ts';
import { useSession } from '../session/context.ts';
import { nextBeat, previousBeat } from '../session/story.ts';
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
        <Halves lead={lead} rest={rest} />
      </p>
      {told !== undefined && hasKeys && !told.isDirected && <Keys told={told} />}
    </div>
  );
});

function Keys({ told: { place, count, hasNext, hasPrevious, beat } }: { readonly told: Told }) {
  const session = useSession();
  return (
    <div className={styles.keys}>
      <button
        type="button"
        className={styles.key}
        aria-label={STORY_TEXT.previous}
        disabled={!hasPrevious}
        onClick={() => previousBeat(session)}
      >
        <Icon name="arrowLeft" size={14} />
      </button>
      <button
        type="button"
        className={styles.key}
        aria-label={STORY_TEXT.next}
        disabled={!hasNext}
        onClick={() => nextBeat(session)}
      >
        <Icon name="arrowRight" size={14} />
      </button>
      {STORY_TEXT.placeOf(place, count)}
      <Later beat={beat} />
    </div>
  );
}

/** The time that was skipped before a beat, and what it has cost the users. */
export function Later({ beat: { laterMs, meanwhile } }: Pick<Told, 'beat'>) {
  if (laterMs === undefined) return null;
  return (
    <>
      <span className={styles.later}>{TEXT.later(durationText(laterMs))}</span>{' '}
      {meanwhile && (
        <span className={meanwhile.unanswered > 0 ? styles.cost : undefined}>{TEXT.meanwhile(meanwhile)}</span>
      )}
    </>
  );
}

/** A sentence whose first half stands out; no name is broken at its hyphen. */
export function Halves({ lead, rest }: Pick<Told, 'lead' | 'rest'>) {
  const set = (text: string) =>
    [...text.split(/(\S+-\S+)/).entries()].map(([place, piece]) => (
      <span key={place} className={place % 2 === 1 ? styles.whole : undefined}>
        <Explained text={piece} />
      </span>
    ));
  return (
    <>
      <span className={styles.lead}>{set(lead)}</span> <span className={styles.rest}>{set(rest)}</span>
    </>
  );
}
