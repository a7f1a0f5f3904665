import type { Finding } from '../../../model/protocol/diagnosis.ts';
import type { Selection } from '../../../model/state/selection.ts';
import type { Session } from '../session.ts';
import { select, showDetails } from '../view.ts';

/** The thing that is nearest to the cause and can be selected. The subject itself may be missing, or be no object. */
export function placeOfCause({ mirror }: Session, { chain }: Finding): Selection | undefined {
  const key = chain.find((link) => mirror.object(link) !== undefined);
  const address = chain.find((link) => mirror.component(link) !== undefined);
  const isComponentFirst = address === chain[0] && !key?.startsWith('Node/');
  if (address !== undefined && (key === undefined || isComponentFirst)) return { type: 'component', address };
  return key === undefined ? undefined : { type: 'object', key };
}

/** Selects it, and opens its details at the explanation. */
export function showCause(session: Session, finding: Finding): void {
  const place = placeOfCause(session, finding);
  if (place === undefined) return;
  select(session, place);
  showDetails(session, true);
}
