import type { Repair } from '../../../model/protocol/diagnosis.ts';
import type { Session } from '../../session/session.ts';
import { carryOut } from './last-act.ts';

/** With the id of its finding, a repair is made in the file that has the mistake. Without such a file, it changes only the cluster. */
export async function makeRepair(session: Session, repair: Repair, finding?: string): Promise<void> {
  const isCorrected =
    finding !== undefined && (await (await import('../editor/correct.ts')).correctLine(session, finding, repair));
  if (!isCorrected) await carryOut(session, { acts: repair.acts });
}
