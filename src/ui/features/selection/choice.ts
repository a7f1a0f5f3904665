import type { Act } from '../../../model/protocol/act.ts';
import { commandLineOfAll } from '../../../model/protocol/command-line.ts';
import type { MenuItem } from '../../kit/Menu.tsx';
import { diagnosisStore } from '../../session/diagnosis/store.ts';
import type { Session } from '../../session/session.ts';
import { carryOut } from './last-act.ts';
import { makeRepair } from './repair.ts';

interface Described {
  readonly id: string;
  readonly label: string;
  /** What is left of the label under its group's heading. */
  readonly shortLabel?: string;
  /** What comes of it. */
  readonly effect?: string;
  readonly isDanger?: boolean;
}

/** An action that consists of ordinary acts. */
export interface Offer extends Described {
  readonly acts: readonly Act[];
  /** What the command alone does not make clear. */
  readonly remark?: string;
  /** The key of the object whose finding it repairs. Like any repair, it corrects the file that has the mistake. */
  readonly repairs?: string;
}

/** What one click does. */
export type Change = Pick<Offer, 'acts' | 'remark'>;

/** An action as buttons, menus and the search box use it. */
export interface Choice extends Described {
  /** The command that does the same. */
  readonly line?: string;
  run(): void;
}

export function choiceOf(session: Session, action: Offer | Choice): Choice {
  if ('run' in action) return action;
  return { ...action, line: commandLineOfAll(action.acts), run: () => void take(session, action) };
}

function take(session: Session, offer: Offer): Promise<void> {
  if (offer.repairs === undefined) return carryOut(session, offer);
  const finding = diagnosisStore(session)
    .getState()
    .findings.find(({ subject }) => subject === offer.repairs);
  return makeRepair(session, { acts: offer.acts }, finding?.id);
}

export const itemOf = ({ id, label, shortLabel, isDanger, run }: Choice): MenuItem => ({
  id,
  label: shortLabel ?? label,
  isShort: shortLabel !== undefined,
  danger: isDanger,
  run,
});
