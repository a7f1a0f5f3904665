import { type AnimationEvent, type ReactNode, useEffect, useState } from 'react';
import type { Drawing } from '../../../../scene/figure/drawing.ts';
import { PAGE_TRANSLATION } from '../../../../words/catalogue.ts';
import { loadData } from '../../../kit/load-data.ts';
import { Shapes } from '../../../kit/Shapes.tsx';
import { lessonStore } from '../../../lessons/player/store.ts';
import { useSession } from '../../../session/context.ts';
import styles from './side.module.css';
import { stillScriptsOf } from './stills.ts';
import { TEXT } from './text.ts';
import { STACKED } from './use-tools.ts';

/** Lies over the first stop's room until the stage has drawn the same picture. Without its script, nothing is shown. */
export function Still({ id }: { readonly id: string }): ReactNode {
  const session = useSession();
  const [drawing, setDrawing] = useState<Drawing>();
  useEffect(() => {
    const layout = matchMedia(STACKED).matches ? 'narrow' : 'wide';
    const isWaiting = (): boolean => lessonStore(session).getState().visits.length === 0;
    const show = (still: Drawing): void => setDrawing(isWaiting() ? still : undefined);
    if (isWaiting()) loadData<Drawing>('', ...stillScriptsOf(id, PAGE_TRANSLATION.code, layout)).then(show, () => {});
  }, [session, id]);
  if (drawing === undefined) return null;
  const leave = ({ target, currentTarget }: AnimationEvent): void => {
    if (target === currentTarget) setDrawing(undefined);
  };
  return (
    <div className={styles.still} data-still="" onAnimationEnd={leave} aria-hidden="true">
      <small>{TEXT.starting}</small>
      <svg viewBox={`0 0 ${drawing.width} ${drawing.height}`} aria-hidden="true">
        {drawing.groups.map(([, x, y, shapes], i) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the drawing never changes.
          <g key={i} transform={`translate(${x} ${y})`}>
            <Shapes shapes={shapes.map(([tag, attributes, text]) => ({ tag, attributes, text }))} />
          </g>
        ))}
      </svg>
    </div>
  );
}
