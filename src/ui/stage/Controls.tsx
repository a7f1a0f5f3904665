import { Panel, useReactFlow } from '@xyflow/react';
import { Button } from '../kit/Button.tsx';
import styles from './Controls.module.css';
import { Legend } from './Legend.tsx';
import { TEXT } from './text.ts';

/** What the shapes mean, and zoom, in the upper corner of the diagram. */
export function Controls({ onFit }: { onFit(): void }) {
  const flow = useReactFlow();
  return (
    <Panel position="top-right" className={styles.controls}>
      <Legend />
      <Button look="plain" small icon="minus" label={TEXT.zoomOut} onClick={() => void flow.zoomOut()} />
      <Button look="plain" small icon="plus" label={TEXT.zoomIn} onClick={() => void flow.zoomIn()} />
      <Button look="plain" small icon="fit" label={TEXT.fit} onClick={onFit} />
    </Panel>
  );
}
