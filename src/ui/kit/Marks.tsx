import styles from './Marks.module.css';
import { STORY_TEXT } from './story-text.ts';

/** More than these are a number, not a row of marks. */
const MOST = 16;

interface MarksProps {
  /** From 1. */
  readonly place: number;
  /** Undefined while that is still being found out. */
  readonly count: number | undefined;
}

/** How far a story is told: a mark for each beat. */
export function Marks({ place, count }: MarksProps) {
  if (count === undefined || count > MOST) return <p className={styles.place}>{STORY_TEXT.placeOf(place, count)}</p>;
  return (
    <div className={styles.marks} role="img" aria-label={STORY_TEXT.placeOf(place, count)}>
      {Array.from({ length: count }, (_, i) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a mark is its place.
        <i key={i} className={i < place ? styles.told : undefined} />
      ))}
    </div>
  );
}
