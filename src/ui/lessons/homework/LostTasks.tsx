import { isOfEarlierRules } from '../../../lessons/format/homework.ts';
import { type Row, undecidedIn } from '../../../lessons/homework/gradebook.ts';
import { TEXT as HOMEWORK } from '../../../lessons/homework/homework-text.ts';
import type { LostTask } from '../../../lessons/homework/lost-tasks.ts';
import { Button } from '../../kit/Button.tsx';
import { useSession } from '../../session/context.ts';
import { award, awardAll, correct, tickedIn } from './marking.ts';
import styles from './marks.module.css';
import { TEXT } from './text.ts';

/** Says that some hand-ins are marked by other rules than their students saw. */
export function EarlierRules({ rows }: { readonly rows: readonly Row[] }) {
  const session = useSession();
  const earlier = rows.filter(({ work }) => work && isOfEarlierRules(work)).length;
  if (earlier === 0) return null;
  const count = rows.flatMap(tickedIn).length;
  return (
    <div className={styles.lost} data-undecided={count > 0}>
      <p>
        {HOMEWORK.earlierRules(earlier)} {count > 0 && TEXT.mark.lost(count)}
      </p>
      {count > 1 && (
        <Button small onClick={() => awardAll(session, rows)}>
          {TEXT.mark.awardAll(count)}
        </Button>
      )}
    </div>
  );
}

/** A task that today's rules have cost a student. Its button stays after a press, and so keeps the focus. */
export function LostTaskNote({ row, lost }: { readonly row: Row; readonly lost: LostTask }) {
  const session = useSession();
  const { item, note } = lost;
  const isUndecided = undecidedIn(row).includes(lost);
  return (
    <div className={styles.lost} data-undecided={isUndecided}>
      <p>{note}</p>
      <Button
        small
        onClick={() => (isUndecided ? award(session, row, [lost]) : correct(session, row, item, { points: undefined }))}
      >
        {isUndecided ? TEXT.mark.award(item.points) : TEXT.mark.reset(0)}
      </Button>
    </div>
  );
}
