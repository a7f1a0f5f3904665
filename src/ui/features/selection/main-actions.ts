/** Chooses the few actions that stand beside a selection. */
import type { Selection } from '../../../model/protocol/selection.ts';
import { TEXT } from '../../kit/free-play-text.ts';
import type { IconName } from '../../kit/icons.tsx';
import type { Session } from '../../session/session.ts';
import type { Choice } from './choice.ts';
import { subjectOf } from './subject.ts';
import { choicesFor, type GroupedChoice, MAIN } from './table.ts';

/** The row that scales counts as one of them, and Details does not. */
const MOST_ROWS = 3;

interface Row {
  readonly choice: Choice;
  readonly icon: IconName;
}

export interface MainActions {
  readonly scaling?: { readonly label: string; readonly fewer: Choice; readonly more: Choice };
  readonly rows: readonly Row[];
}

export function mainActions(session: Session, selection: Selection): MainActions {
  const all = choicesFor(session, selection);
  const withId = (id: string): Choice[] => all.filter((choice) => choice.id.split(' ')[0] === id);
  const { workload, owner = workload, isUsers } = subjectOf(session, selection);
  const [fewer, more] = withId('scale');
  const label = owner && TEXT.changes.replicas(owner.metadata.name, owner.spec.replicas ?? 1);
  const scaling = label && fewer && more ? { label, fewer, more } : undefined;
  const main = Object.entries(MAIN).flatMap(([id, icon]) => withId(id).map((choice) => ({ choice, icon })));
  const rows = isUsers && main.length === 0 ? all.flatMap(sendingTo) : main;
  const details = withId('details').map((choice): Row => ({ choice, icon: 'info' }));
  return { scaling, rows: [...rows.slice(0, scaling ? MOST_ROWS - 1 : MOST_ROWS), ...details] };
}

/** Users who call nothing yet are offered the workloads. */
function sendingTo(choice: GroupedChoice): Row[] {
  if (choice.group !== 'connect') return [];
  return [{ choice: { ...choice, label: TEXT.traffic.sendTo(choice.label) }, icon: 'arrowRight' }];
}
