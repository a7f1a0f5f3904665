import type { ReactNode } from 'react';
import { useStore } from 'zustand';
import { isDumped } from '../../../model/api/unvalidated.ts';
import { Button } from '../../kit/Button.tsx';
import { useSession } from '../../session/context.ts';
import styles from './DumpPane.module.css';
import { outlineStore } from './outline.ts';
import { TEXT } from './text.ts';

/** A text that was read from a cluster cannot be applied as it is, but it can be imported. */
export function DumpPane({ onImport }: { onImport(): void }): ReactNode {
  const outline = useStore(outlineStore(useSession()), (state) => state.outline);
  if (!outline?.objects.some(isDumped)) return null;
  return (
    <div className={styles.dump}>
      <p>{TEXT.fromCluster}</p>
      <Button small look="primary" onClick={onImport}>
        {TEXT.importDump}
      </Button>
    </div>
  );
}
