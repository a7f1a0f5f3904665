import { type PointerEvent, useEffect, useState } from 'react';
import styles from './Presenter.module.css';
import { TEXT } from './text.ts';

/** What was drawn stands so long after the last stroke, its fading included. */
const STANDS_MS = 4_000;

/** Draws over the stage with ink that vanishes. */
export function Pen() {
  const [path, setPath] = useState('');
  const [isDown, setDown] = useState(false);
  useEffect(() => {
    if (isDown) return;
    const timer = setTimeout(() => setPath(''), STANDS_MS);
    return () => clearTimeout(timer);
  }, [isDown]);
  const add = (command: 'M' | 'L', { nativeEvent: { offsetX, offsetY } }: PointerEvent): void =>
    setPath((drawn) => `${drawn}${command}${offsetX} ${offsetY}h0`);
  const begin = (event: PointerEvent): void => {
    event.currentTarget.setPointerCapture(event.pointerId);
    setDown(true);
    add('M', event);
  };
  return (
    <svg
      role="img"
      aria-label={TEXT.drawing}
      className={styles.pen}
      onPointerDown={begin}
      onPointerMove={(event) => isDown && add('L', event)}
      onLostPointerCapture={() => setDown(false)}
    >
      {path !== '' && <path d={path} data-fades={!isDown} />}
    </svg>
  );
}
