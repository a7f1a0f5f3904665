/** Says whose work the page shows, and what it did not earn. */

import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { itemsOf } from '../../../lessons/format/homework.ts';
import { isUnread, possibleOf, totalOf } from '../../../lessons/homework/gradebook.ts';
import { TEXT as HOMEWORK } from '../../../lessons/homework/homework-text.ts';
import { listed } from '../../../words/lists.ts';
import { Button } from '../../kit/Button.tsx';
import { useSession } from '../../session/context.ts';
import { useMirror } from '../../session/selectors.ts';
import styles from './homework.module.css';
import { markingStore } from './marking.ts';
import { TEXT } from './text.ts';

/** The column is still scrolled to “Mark homework…”, at its end. */
const reveal = (element: HTMLElement | null): void => void element?.scrollIntoView({ block: 'nearest' });

export default function ShownWork(): ReactNode {
  const session = useSession();
  const { of, rows, shown } = useStore(markingStore(session));
  const run = useMirror('place', () => session.mirror.run);
  const row = rows.find(({ file }) => file === shown?.file);
  if (of === undefined || row === undefined || shown?.run !== run) return null;
  const { student, file, points } = row;
  const items = itemsOf(of.lesson);
  const missed = items.filter((item, i) => points?.[i] === 0 && item.points > 0 && !isUnread(row, item));
  const unread = items.filter((item) => isUnread(row, item));
  const namesOf = (some: typeof items): string =>
    listed(some.map(({ kind, label }) => HOMEWORK.items[kind](label).replace(' ', '\u00a0')));
  return (
    <p ref={reveal} role="status" className={styles.shownWork}>
      <b>{TEXT.mark.opened(student || file)}</b> {points && TEXT.mark.earned(totalOf(points), possibleOf(items))}{' '}
      {missed.length > 0 && TEXT.mark.missed(namesOf(missed))}{' '}
      {unread.length > 0 && TEXT.mark.unmarked(namesOf(unread))}{' '}
      <Button small onClick={() => session.view.setState({ dialog: 'marking' })}>
        {TEXT.mark.back}
      </Button>
    </p>
  );
}
