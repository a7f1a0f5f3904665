import { useEffect, useState } from 'react';
import { useSession } from '../../session/context.ts';
import styles from './DropZone.module.css';
import { listenToDrops } from './files.ts';
import { TEXT } from './text.ts';

/** Says, while files are held over the page, that it takes them. */
export function DropZone() {
  const session = useSession();
  const [isOver, setOver] = useState(false);
  useEffect(() => listenToDrops(session, document, setOver), [session]);
  if (!isOver) return null;
  return <div className={styles.zone}>{TEXT.dropHere}</div>;
}
