import type { NodeProps } from '@xyflow/react';
import { memo } from 'react';
import { useDrawn } from '../context.ts';
import type { FlowNode } from '../graph.ts';
import { TEXT } from '../text.ts';
import card from './card.module.css';
import { fitting } from './fitting.ts';
import styles from './Note.module.css';

/** Words in a place where there is nothing to press. */
export const NoteNode = memo(function NoteNode({ id }: NodeProps<FlowNode>) {
  const { cards, measures, more = 0 } = useDrawn().layout;
  if (id.startsWith('more-'))
    return <p className={styles.more}>{(id === 'more-nodes' ? TEXT.moreNodes : TEXT.moreServices)(more)}</p>;
  if (id === 'workers') {
    return (
      <div className={styles.head}>
        <b className={card.name}>{TEXT.workers}</b>
        {TEXT.workersAre}
      </div>
    );
  }
  return (
    <div className={`${card.card} ${card.ghost} ${styles.empty}`}>
      {fitting(TEXT.noService, (cards[id]?.width ?? 0) - 2 * measures.name)}
    </div>
  );
});
