import type { ReactNode } from 'react';
import { commandLineOfAll } from '../../../model/protocol/command-line.ts';
import type { Repair } from '../../../model/protocol/diagnosis.ts';
import { TEXT } from '../../../scene/health/text.ts';
import { findingIn, type Said } from '../../../scene/health/what-is-said.ts';
import { Button } from '../../kit/Button.tsx';
import { useSession } from '../../session/context.ts';
import { useDiagnosis } from '../../session/diagnosis/use-diagnosis.ts';
import { useProspect } from '../../session/diagnosis/use-prospect.ts';
import { answerStore } from '../../session/narration/answer.ts';
import { carryOut } from './last-act.ts';
import styles from './RepairButton.module.css';

interface RepairButtonProps {
  readonly repair: Repair;
  readonly title?: string;
  readonly small?: boolean;
  onAct?(): void;
}

/** The page's one control for repairing. It stands beside the finding that it repairs. */
export function RepairButton({ repair, title, small, onAct }: RepairButtonProps): ReactNode {
  const session = useSession();
  const run = (): void => {
    onAct?.();
    void carryOut(session, { acts: repair.acts });
  };
  return (
    <Button
      look={small ? 'outlined' : 'primary'}
      small={small}
      icon="repair"
      className={styles.repair}
      title={title}
      data-repair=""
      onClick={run}
    >
      {TEXT.repair}
    </Button>
  );
}

interface RepairOfSaidProps {
  readonly said: Said;
  /** It gets the equivalent command, which is empty if there is none. */
  onRepair?(command: string): void;
}

/** The repair of the finding that a sentence is about, if there is one. */
export function RepairOfSaid({ said, onRepair }: RepairOfSaidProps): ReactNode {
  const { answer } = answerStore(useSession()).getState();
  const { repair } = useProspect(findingIn(said, useDiagnosis().findings, answer?.findings));
  if (repair === undefined) return null;
  const onAct = (): void => onRepair?.(repair.command ?? commandLineOfAll(repair.acts));
  return <RepairButton repair={repair} title={repair.command} onAct={onAct} />;
}
