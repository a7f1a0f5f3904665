import { type ReactNode, useState } from 'react';
import { useStore } from 'zustand';
import { Button } from '../Button.tsx';
import { unsavedWork, type Work } from '../unsaved.ts';
import styles from './Boundary.module.css';
import { warnedInPlace, warningAbout } from './StorageWarning.tsx';
import { TEXT } from './text.ts';

/** Warns above the page about all unsaved work that has no `StorageWarning`, until the reader closes it. */
export function StorageNotice(): ReactNode {
  const inPlace = useStore(warnedInPlace);
  const unsaved = useStore(unsavedWork);
  const [closed, setClosed] = useState<readonly Work[]>([]);
  // If work is saved again and then fails again, that is news.
  if (closed.some((work) => !unsaved.includes(work))) setClosed(closed.filter((work) => unsaved.includes(work)));
  const shown = unsaved.filter((work) => !closed.includes(work) && !inPlace.some((entry) => entry.work === work));
  if (shown.length === 0) return null;
  return (
    <div role="alert" className={`${styles.floating} ${styles.storage}`}>
      <p>{warningAbout(shown)}</p>
      <Button small look="plain" icon="close" label={TEXT.close} onClick={() => setClosed([...closed, ...shown])} />
    </div>
  );
}
