import type { ReactNode } from 'react';
import { type Finding, MANIFEST } from '../../../model/protocol/diagnosis.ts';
import { TEXT } from '../../../scene/health/text.ts';
import { Button } from '../../kit/Button.tsx';
import { useSession } from '../../session/context.ts';
import { dismissRefusals } from '../../session/diagnosis/use-diagnosis.ts';
import { useProspect } from '../../session/diagnosis/use-prospect.ts';
import { carryOut } from './last-act.ts';
import styles from './Prospects.module.css';

/** What becomes of a finding if it is left alone, and the repair that has worked in a copy of the cluster. */
export function Prospects({ finding, onAct }: { readonly finding: Finding; onAct?(): void }): ReactNode {
  const session = useSession();
  const { outlook, repair } = useProspect(finding);
  if (finding.subject === MANIFEST)
    return (
      <div className={styles.prospects}>
        <Button small onClick={() => dismissRefusals(session)}>
          {TEXT.dismiss}
        </Button>
      </div>
    );
  const carryOutRepair = (): void => {
    onAct?.();
    void carryOut(session, { acts: repair?.acts ?? [] });
  };
  return (
    <div className={styles.prospects}>
      {outlook !== '' && <span>{outlook}</span>}
      {repair?.command !== undefined && <code>{repair.command}</code>}
      {repair !== undefined && (
        <Button small title={TEXT.repairWorked} onClick={carryOutRepair}>
          {TEXT.repair}
        </Button>
      )}
    </div>
  );
}
