import { lazy, useEffect, useRef, useState } from 'react';
import { TEXT } from '../../../scene/kit/diagram-text.ts';
import { Button } from '../../kit/Button.tsx';
import { Boundary } from '../../kit/failures/Boundary.tsx';
import { useOutside } from '../../kit/use-outside.ts';
import styles from './Legend.module.css';

export const LegendPanel = lazy(() => import('./LegendPanel.tsx'));

/** The legend's button, and what it opens. */
export function Legend() {
  const [isOpen, setOpen] = useState(false);
  const root = useRef<HTMLDivElement>(null);
  useOutside(root, isOpen, () => setOpen(false));
  useEffect(() => {
    if (!isOpen) return;
    const onKeyDown = (event: KeyboardEvent): void => {
      if (event.key === 'Escape') setOpen(false);
    };
    document.addEventListener('keydown', onKeyDown);
    return () => document.removeEventListener('keydown', onKeyDown);
  }, [isOpen]);
  return (
    <div ref={root}>
      <Button
        look="plain"
        small
        icon="info"
        label={TEXT.legend}
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      />
      <Boundary isFloating>
        {isOpen && (
          <div className={styles.popup}>
            <LegendPanel />
          </div>
        )}
      </Boundary>
    </div>
  );
}
