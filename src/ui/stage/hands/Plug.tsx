import { useRef, useState } from 'react';
import { useDrawn } from '../context.ts';
import { TEXT } from '../text.ts';
import styles from './hands.module.css';

/** So far a plug follows the hand. */
const CORD = 22;

/** The plug on a machine's card: pulled or pressed, it cuts the power, and put back it gives it again. */
export function Plug({ name, isIn }: { readonly name: string; readonly isIn: boolean }) {
  const { actions } = useDrawn();
  const grabbedAt = useRef(0);
  const [pulled, setPulled] = useState<number>();
  const label = isIn ? TEXT.pullPlug(name) : TEXT.plugIn(name);
  return (
    <button
      type="button"
      // The keyboard has the machine's menu.
      tabIndex={-1}
      className={`nopan ${styles.plug}`}
      data-in={isIn}
      style={{ translate: `0 ${pulled ?? 0}px` }}
      aria-label={label}
      title={label}
      onPointerDown={({ currentTarget, pointerId, clientY }) => {
        currentTarget.setPointerCapture(pointerId);
        grabbedAt.current = clientY;
        setPulled(0);
      }}
      onPointerMove={({ clientY }) => {
        if (pulled !== undefined) setPulled(Math.max(-CORD, Math.min(isIn ? 0 : 8, clientY - grabbedAt.current)));
      }}
      onLostPointerCapture={() => setPulled(undefined)}
      onClick={() => actions.setPower(name, !isIn)}
    >
      <svg width="28" height="24" viewBox="0 0 28 24" aria-hidden="true">
        <path d="M14 8V6q0-4 5-4h3M11.5 17v5m5-5v5" />
        <path d="M8 17v-4q0-5 6-5t6 5v4z" fill="currentColor" />
      </svg>
    </button>
  );
}
