import type { NodeProps } from '@xyflow/react';
import { memo } from 'react';
import { hueOf } from '../../kit/hues.ts';
import type { FlowNode } from '../graph.ts';
import { Part } from '../Part.tsx';
import { TEXT } from '../text.ts';
import card from './card.module.css';
import styles from './clients.module.css';

/** The upper edge of the stage: wishes come from here. */
export const ClientNode = memo(function ClientNode(_: NodeProps<FlowNode>) {
  return (
    <Part
      id="kubectl"
      label={TEXT.kubectlLabel}
      className={`${card.card} ${styles.client}`}
      style={{ '--hue': hueOf('user') }}
    >
      <i className={card.mark} />
      <b className={card.name}>{TEXT.kubectl}</b>
      <span>{TEXT.you}</span>
    </Part>
  );
});
