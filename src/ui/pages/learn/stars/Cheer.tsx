import type { CSSProperties } from 'react';
import styles from './cheer.module.css';

const PIECES = 28;
const COLOURS = ['--app-aqua', '--brand', '--app-lilac', '--good', '--ink-orange', '--app-ocean'];

/** Confetti that bursts once from the middle of its parent, unless the reader prefers less motion. */
export function Cheer() {
  return (
    <span className={styles.cheer} aria-hidden="true">
      {Array.from({ length: PIECES }, (_, i) => i).map((i) => {
        const style = {
          '--angle': `${(i * 360) / PIECES}deg`,
          '--far': `${5 + ((i * 7) % 9)}rem`,
          background: `var(${COLOURS[i % COLOURS.length]})`,
        };
        return <i key={i} style={style as CSSProperties} />;
      })}
    </span>
  );
}
