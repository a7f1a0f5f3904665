import { MiniMap, useStore } from '@xyflow/react';
import type { ReactNode } from 'react';
import { TEXT } from '../../scene/kit/diagram-text.ts';
import type { Size } from '../../scene/kit/geometry.ts';
import type { FlowNode } from './flow.ts';
import styles from './Overview.module.css';

const colourOf = ({ id, data: { box } }: FlowNode): string =>
  id === 'apiserver' ? 'var(--brand)' : box.layer === 'card' ? 'var(--line-strong)' : 'transparent';

/** On a phone, or in the low room above a panel, a map would hide what it maps. */
const LEAST_WIDTH = 640;
const LEAST_HEIGHT = 420;

/** A small map of the whole scene. It is there only while much of the scene is out of sight. */
export function Overview({ scene: { width, height } }: { readonly scene: Size }): ReactNode {
  const isNeeded = useStore(
    ({ transform: [, , zoom], width: wide, height: high }) =>
      wide >= LEAST_WIDTH && high >= LEAST_HEIGHT && (width * zoom > wide * 1.3 || height * zoom > high * 1.3),
  );
  if (!isNeeded) return null;
  return (
    <MiniMap<FlowNode>
      className={styles.map}
      position="bottom-left"
      ariaLabel={TEXT.minimap}
      pannable
      zoomable
      nodeColor={colourOf}
      nodeBorderRadius={6}
    />
  );
}
