import type { ReactNode } from 'react';
import { previous } from '../../../lessons/player/runner.ts';
import { useLesson } from '../../../lessons/player/use-lesson.ts';
import { TEXT } from '../../../lessons/tasks/text.ts';
import { useSession } from '../../../session/context.ts';
import type { Leading } from './Card.tsx';
import styles from './card.module.css';

interface ActionsProps extends Pick<Leading, 'homework'> {
  /** Quiet ways aside, such as a hint. */
  readonly links?: ReactNode;
  /** The button of the stop itself, which homework has too. */
  readonly own?: ReactNode;
  /** What leads on. */
  readonly children?: ReactNode;
}

/** The last row of the card. */
export function Actions({ homework, links, own, children }: ActionsProps) {
  const session = useSession();
  const isFirst = useLesson(({ index }) => index === 0);
  return (
    <div className={styles.actions} data-actions="">
      <div className={styles.links}>
        {!homework && !isFirst && (
          <button type="button" onClick={() => void previous(session)}>
            {TEXT.back}
          </button>
        )}
        {!homework && links}
      </div>
      {own}
      {homework?.buttons ?? children}
    </div>
  );
}
