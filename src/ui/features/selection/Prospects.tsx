import type { ReactNode } from 'react';
import { type Finding, MANIFEST } from '../../../model/protocol/diagnosis.ts';
import { TEXT } from '../../../scene/health/text.ts';
import { Button } from '../../kit/Button.tsx';
import { useSession } from '../../session/context.ts';
import { dismissRefusals } from '../../session/diagnosis/use-diagnosis.ts';
import { useProspect } from '../../session/diagnosis/use-prospect.ts';
import styles from './Prospects.module.css';
import { RepairButton } from './RepairButton.tsx';

/** What becomes of a finding if it is left alone, and its repair. */
export function Prospects({ finding, onAct }: { readonly finding: Finding; onAct?(): void }): ReactNode {
  const session = useSession();
  const { outlook, repair, isTested } = useProspect(finding);
  if (finding.subject === MANIFEST)
    return (
      <div className={styles.prospects}>
        <Button small onClick={() => dismissRefusals(session)}>
          {TEXT.dismiss}
        </Button>
      </div>
    );
  return (
    <div className={styles.prospects}>
      {outlook !== '' && <span>{outlook}</span>}
      {repair?.command !== undefined && <code>{repair.command}</code>}
      {repair && (
        <RepairButton
          small
          repair={repair}
          finding={finding}
          title={isTested ? TEXT.repairWorked : undefined}
          onAct={onAct}
        />
      )}
    </div>
  );
}
