import styles from './DropZone.module.css';
import { TEXT } from './text.ts';

export default function DropHint() {
  return <div className={styles.zone}>{TEXT.dropHere}</div>;
}
