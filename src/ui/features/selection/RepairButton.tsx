import type { ReactNode } from 'react';
import { splitKey } from '../../../model/objects/keys.ts';
import { commandLineOfAll } from '../../../model/protocol/command-line.ts';
import { type Finding, movesUsers, type Repair } from '../../../model/protocol/diagnosis.ts';
import { TEXT } from '../../../scene/health/text.ts';
import { findingIn, type Said } from '../../../scene/health/what-is-said.ts';
import { Button } from '../../kit/Button.tsx';
import { useSession } from '../../session/context.ts';
import { useFindingLines } from '../../session/diagnosis/finding-lines.ts';
import { useDiagnosis } from '../../session/diagnosis/use-diagnosis.ts';
import { useProspect } from '../../session/diagnosis/use-prospect.ts';
import { answerStore } from '../../session/narration/answer.ts';
import styles from './RepairButton.module.css';
import { makeRepair } from './repair.ts';

interface RepairButtonProps {
  readonly repair: Repair;
  /** With its finding, the repair is made in the file that has the mistake, if there is one. */
  readonly finding?: Finding;
  readonly title?: string;
  readonly small?: boolean;
  onAct?(): void;
}

/** The page's one control for repairing. It stands beside the finding that it repairs. */
export function RepairButton({ repair, finding, title, small, onAct }: RepairButtonProps): ReactNode {
  const session = useSession();
  const { lines, repairs } = useFindingLines();
  const { path, correction } = lines.find((line) => line.finding === finding?.id) ?? {};
  // The button must not change its meaning under the pointer.
  if (finding && finding.fault === undefined && repairs[finding.id] === undefined) return null;
  const run = (): void => {
    onAct?.();
    void makeRepair(session, repair, correction && finding?.id);
  };
  return (
    <Button
      look={small ? 'outlined' : 'primary'}
      small={small}
      icon={repair.isRollback && !correction ? 'undo' : 'repair'}
      className={styles.repair}
      title={correction ? path : title}
      data-repair=""
      onClick={run}
    >
      {correction ? TEXT.correct(correction.line) : labelOf(repair)}
    </Button>
  );
}

function labelOf(repair: Repair): string {
  if (!movesUsers(repair)) return repair.isRollback ? TEXT.rollBack : TEXT.repair;
  const [act] = repair.acts;
  return TEXT.sendUsers(act?.act === 'ask' ? splitKey(act.users.to).name : undefined);
}

interface RepairOfSaidProps {
  readonly said: Said;
  /** There is room to say that a repair is still being looked for. */
  readonly showsSearch?: boolean;
  /** It gets the equivalent command, which is empty if there is none. With it, no file is corrected. */
  onRepair?(command: string): void;
}

/** The repair of the finding that a sentence is about, if there is one. */
export function RepairOfSaid({ said, showsSearch, onRepair }: RepairOfSaidProps): ReactNode {
  const { answer } = answerStore(useSession()).getState();
  const { findings, isForecasting } = useDiagnosis();
  const finding = findingIn(said, findings, answer?.findings);
  const { repair } = useProspect(finding);
  const isSearching = showsSearch && isForecasting && finding !== undefined;
  if (repair === undefined)
    return (
      isSearching && (
        <span className={styles.searching} data-searching="">
          {TEXT.searchingRepair}
        </span>
      )
    );
  const onAct = (): void => onRepair?.(repair.command ?? commandLineOfAll(repair.acts));
  return <RepairButton repair={repair} finding={onRepair ? undefined : finding} title={repair.command} onAct={onAct} />;
}
