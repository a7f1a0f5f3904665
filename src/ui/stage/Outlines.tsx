import type { ReactNode } from 'react';
import { isPartNamed } from '../../model/shown-parts.ts';
import { inset } from '../../scene/kit/geometry.ts';
import type { Scene } from '../../scene/kit/scene.ts';
import styles from './TrailLayer.module.css';

/** Outlines the boxes in which a lesson's reader can see the answer to a question. */
export default function Outlines({
  scene,
  names,
}: {
  readonly scene: Scene;
  readonly names: readonly string[];
}): ReactNode {
  return (
    <svg className={styles.layer} width={scene.width} height={scene.height} aria-hidden="true">
      {scene.boxes.map(
        (box) =>
          isPartNamed(names, box) && (
            <rect key={box.id} {...inset(box, -3)} rx={10} className={styles.evidence} data-outlined={box.id} />
          ),
      )}
    </svg>
  );
}
