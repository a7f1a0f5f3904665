import type { Lesson } from '../../../../lessons/format/lesson.ts';
import { goTo } from '../../../lessons/player/runner.ts';
import { TEXT as LESSON } from '../../../lessons/player/text.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { useSession } from '../../../session/context.ts';
import { unsolvedIn } from '../progress/solved.ts';
import styles from './header.module.css';
import { TEXT } from './text.ts';

interface ProgressProps {
  readonly lesson: Lesson;
  /** In homework, only the first `count` stops can be chosen, and the page has its own way to them. */
  readonly seen?: { readonly count: number; shareOf(index: number): number; onChoose(index: number): void };
}

/** A segment for each stop, filled as far as the stop is done. */
export function Progress({ lesson: { stops }, seen }: ProgressProps) {
  const session = useSession();
  const state = useLesson((all) => all);
  const { visits, index, preparing, phase } = state;
  const unsolved = unsolvedIn(state);
  const present = preparing ?? index;
  const shareOf = (i: number): number => {
    if (seen) return seen.shareOf(i);
    if ((i !== present || visits[i]?.isSkipped) && unsolved.includes(i)) return 0;
    if (i !== present) return Number(i < present);
    const marks = visits[i]?.marks ?? [];
    if (preparing === undefined && phase === 'reached') return 1;
    return marks.filter(({ isDone }) => isDone).length / Math.max(1, marks.length);
  };
  if (stops.length < 2) return null;
  return (
    <nav className={styles.progress} aria-label={TEXT.stops}>
      {stops.map(({ name }, i) => {
        const label = LESSON.place(i + 1, stops.length, name);
        return (
          <button
            key={label}
            type="button"
            title={label}
            aria-label={label}
            aria-current={i === present ? 'step' : undefined}
            disabled={seen && (i >= seen.count || i === present)}
            onClick={() => (seen ? seen.onChoose(i) : void goTo(session, i))}
          >
            <i style={{ backgroundSize: `${100 * shareOf(i)}% 100%` }} />
          </button>
        );
      })}
      {/* A narrow header has one bar for all stops. */}
      <span
        role="img"
        aria-label={LESSON.place(present + 1, stops.length, stops[present]?.name ?? '')}
        style={{ backgroundSize: `${(100 * (present + shareOf(present))) / stops.length}% 100%` }}
      />
    </nav>
  );
}
