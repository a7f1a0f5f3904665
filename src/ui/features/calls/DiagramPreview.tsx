import type { CSSProperties, MouseEvent, ReactNode } from 'react';
import { callersAt, tailOf } from '../../../scene/graph/callers-at.ts';
import type { Scene } from '../../../scene/kit/scene.ts';
import { useSvgUrl } from '../export/preview.ts';
import { TEXT } from '../export/text.ts';
import styles from './Calls.module.css';

interface DiagramPreviewProps {
  readonly scene: Scene;
  readonly svg: string;
  readonly isFullSize: boolean;
  readonly selected: readonly string[];
  onSelect(keys: readonly string[]): void;
}

/** The file that is saved, under a layer that takes clicks. With a keyboard, the list beside it selects the same. */
export function DiagramPreview({ scene, svg, isFullSize, selected, onSelect }: DiagramPreviewProps): ReactNode {
  const url = useSvgUrl(svg);
  const { width, height } = scene;
  const select = ({ target }: MouseEvent): void => onSelect(callersAt(scene, (target as SVGElement).dataset.part));
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls.
    <section className={styles.preview} tabIndex={0} aria-label={TEXT.picture}>
      <div data-full={isFullSize} style={{ '--width': `${width}px`, '--ratio': width / height } as CSSProperties}>
        {url && <img src={url} alt={TEXT.preview} />}
        <svg viewBox={`0 0 ${width} ${height}`} aria-hidden="true" onClick={select}>
          {scene.wires.map((wire) => (
            <polyline
              key={wire.id}
              points={wire.points.map(({ x, y }) => `${x},${y}`).join(' ')}
              data-part={tailOf(wire)}
              data-selected={callersAt(scene, tailOf(wire)).some((key) => selected.includes(key))}
            />
          ))}
          {scene.boxes
            .filter(({ layer }) => layer === 'card')
            .map(({ id, x, y, width, height }) => (
              <rect
                key={id}
                {...{ x, y, width, height }}
                rx={id === 'users' ? height / 2 : 10}
                data-part={id}
                data-selected={selected.includes(id)}
              />
            ))}
        </svg>
      </div>
    </section>
  );
}
