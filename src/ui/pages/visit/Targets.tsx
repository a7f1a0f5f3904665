/** The buttons over a picture: its plugs, the numbers of its steps, and the boxes that can be chosen. */
import type { CSSProperties, ReactNode } from 'react';
import { inset } from '../../../scene/kit/geometry.ts';
import type { Box } from '../../../scene/kit/scene.ts';
import { TEXT } from './text.ts';
import type { Option } from './turns.ts';
import styles from './visit.module.css';

export interface Controls {
  /** Those that name a box can be clicked. */
  readonly options: readonly Option[];
  readonly tried: Option | undefined;
  onPlug(node: string): void;
  onChoose(option: Option): void;
  onStep(place: number): void;
}

export function Targets({
  boxes,
  options,
  tried,
  onPlug,
  onChoose,
  onStep,
}: Controls & { readonly boxes: readonly Box[] }): ReactNode {
  return boxes.map((box) => {
    const { id, label, action } = box;
    if (action?.do === 'go-to-step')
      return (
        <button
          key={id}
          type="button"
          className={styles.number}
          style={{ left: box.x, top: box.y, width: box.width, height: box.height }}
          aria-label={label}
          // The keyboard reaches each step once, in the list.
          tabIndex={id.startsWith('chain/') ? undefined : -1}
          onClick={() => onStep(action.place)}
        />
      );
    // A node's ring is around its plate, but it is chosen anywhere in its column.
    const tray = boxes.find((one) => one.id === `tray/${id}`);
    // The ring around a pod keeps clear of its captions.
    const { x, y, width, height } = box.pods ? inset(box, -3, -1) : box;
    const option = options.find((one) => one.id === id && one.caption === undefined);
    const isPlug = id.startsWith('plug/') && action !== undefined;
    return (
      (isPlug || option) && (
        <button
          key={id}
          type="button"
          className={isPlug ? styles.plug : styles.target}
          style={{ left: x, top: y, width, height, '--above': tray && `${y - tray.y}px` } as CSSProperties}
          aria-label={label}
          title={isPlug ? label : undefined}
          data-tried={id === tried?.id}
          onClick={() => (option ? onChoose(option) : onPlug(id.slice('plug/'.length)))}
        />
      )
    );
  });
}

export const descriptionOf = (boxes: readonly Box[]): string =>
  TEXT.picture(boxes.flatMap(({ id, label }) => (/^(users|node\/|rule-card$)/.test(id) && label) || []).join('. '));
