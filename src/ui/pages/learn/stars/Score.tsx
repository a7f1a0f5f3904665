import { type CSSProperties, type ReactNode, useMemo } from 'react';
import { useStore } from 'zustand';
import type { Lesson, Stop } from '../../../../lessons/format/lesson.ts';
import { errorIn } from '../../../../model/text/common-mistakes.ts';
import { useEndedAsScripted } from '../../../lessons/player/off-script.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { areCustomersFailing } from '../../../lessons/tasks/until-shown.ts';
import { latestStore } from '../../../lessons/tasks/use-marking.ts';
import { useSession } from '../../../session/context.ts';
import { progress, progressIdOf } from '../progress/progress.ts';
import { earnedIn, type Feat, featsOf, isWon, parOf, starsOf } from '../progress/stars.ts';
import { Cheer } from './Cheer.tsx';
import styles from './stars.module.css';
import { TEXT } from './text.ts';

function Star({ isEarned = true, turn = 0 }: { readonly isEarned?: boolean; readonly turn?: number }): ReactNode {
  return (
    <svg
      className={styles.star}
      viewBox="0 0 24 24"
      data-earned={isEarned}
      style={{ '--turn': turn } as CSSProperties}
      aria-hidden="true"
    >
      <path d="M12 2l3.2 6.2 6.8 1.1-4.9 4.9 1.1 6.8-6.2-3.1-6.2 3.1 1.1-6.8-4.9-4.9 6.8-1.1z" />
    </svg>
  );
}

function useStars(lesson: Lesson): { readonly all: readonly string[]; readonly count: number } {
  const id = useLesson(progressIdOf);
  const kept = useStore(progress, ({ lessons }) => lessons[id]?.earned);
  const all = starsOf(lesson);
  return { all, count: all.filter((star) => kept?.includes(star)).length };
}

/** The lesson's stars so far, for its header. */
export function Score({ lesson }: { readonly lesson: Lesson }): ReactNode {
  const { all, count } = useStars(lesson);
  if (all.length === 0) return null;
  return (
    <span
      className={styles.score}
      role="img"
      aria-label={TEXT.count(count, all.length)}
      title={lesson.topic ? undefined : TEXT.rule}
    >
      <Star key={count} isEarned={count > 0} /> <b>{count}</b> <span>/ {all.length}</span>
    </span>
  );
}

/** The same in a row, for its last page. */
export function FinalScore({ lesson }: { readonly lesson: Lesson }): ReactNode {
  const { all, count } = useStars(lesson);
  if (all.length === 0) return null;
  return (
    <>
      {' '}
      <p className={styles.final} role="img" aria-label={TEXT.count(count, all.length)} title={TEXT.rule}>
        {all.map((star, i) => (
          <Star key={star} isEarned={i < count} turn={i} />
        ))}
      </p>
    </>
  );
}

/** The praise for a solved stop takes turns among this many. */
const PRAISES = 4;

function nameOf(feat: Feat, { goal, question }: Stop, index: number, par?: number): string {
  if (feat === 'solved') return question ? TEXT.foundOut : TEXT.solved(index % PRAISES);
  return feat === 'par' ? TEXT.par(goal ? parOf(goal, par) : 0) : TEXT.feats[feat];
}

/** The stars of a challenge: what there is to aim for, and then which of them were earned. */
export function Aims({ stop }: { readonly stop: Stop }): ReactNode {
  const state = useLesson((all) => all);
  const earned = earnedIn(state);
  return (
    <p className={styles.aims}>
      {featsOf(stop).map((feat, i) => (
        <span key={feat}>
          <Star isEarned={earned.includes(feat)} turn={i} /> {nameOf(feat, stop, 0, state.par)}
          {earned.includes(feat) && <span className="visually-hidden">{TEXT.earned}</span>}
        </span>
      ))}
    </p>
  );
}

/** Whether customers were being turned away when the stop ended, which is nothing to cheer. */
function useEndedBadly(): boolean {
  const { mirror } = useSession();
  const isOver = useLesson(({ phase }) => phase === 'reached');
  return useMemo(() => isOver && areCustomersFailing(mirror), [mirror, isOver]);
}

/** The stars of a stop that is over, with a word of praise. */
export function Praise({ stop }: { readonly stop: Stop }): ReactNode {
  const earned = earnedIn(useLesson((all) => all));
  const index = useLesson((state) => state.index);
  const [feat] = earned;
  const hasFailed = useStore(latestStore(useSession()), ({ output = '' }) => errorIn(output) !== undefined);
  const isSober = (useEndedBadly() || hasFailed) && feat === 'solved';
  const isTrue = useEndedAsScripted();
  if (feat === undefined) return null;
  const praise = earned.length > 1 && feat === 'predicted' ? TEXT.both : nameOf(earned.at(-1) ?? feat, stop, index);
  return (
    <span className={styles.praise}>
      {earned.map((one, i) => (
        <Star key={one} turn={i + 1} />
      ))}
      {isTrue && <b>{isSober ? TEXT.foundOut : praise}</b>}
    </span>
  );
}

/** Celebrates over the picture for a moment. The card and the header say the same to a screen reader. */
export function Win(): ReactNode {
  const hasWon = useLesson(isWon);
  const isSober = useEndedBadly();
  const isTrue = useEndedAsScripted();
  return (
    hasWon &&
    isTrue &&
    !isSober && (
      <div className={styles.win} aria-hidden="true">
        <Cheer />
      </div>
    )
  );
}
