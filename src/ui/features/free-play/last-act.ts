import { createImmerStore } from '../../kit/immer-store.ts';
import { attemptAll } from '../../session/cluster.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import type { Offer } from '../inspector/offers/offer.ts';

/** What the reader has just done, as the bar shows it. */
export interface LastAct {
  readonly line?: string;
  /** What the command alone does not make clear. */
  readonly remark?: string;
  /** The manifest that it has applied. */
  readonly manifest?: string;
  /** Why it was not done. */
  readonly refusal?: string;
}

export const lastActStore = perSession(
  () => createImmerStore<{ readonly last?: LastAct }>({}),
  // After an undo, or in another run, it has not happened.
  (session) => session.past.subscribe(({ view }, before) => view?.current === before.view?.current || show(session)),
);

export const show = (session: Session, last?: LastAct): void => lastActStore(session).setState({ last });

export async function carryOut(
  session: Session,
  { line, acts, remark }: Pick<Offer, 'line' | 'acts'> & Pick<LastAct, 'remark'>,
): Promise<void> {
  const manifest = acts.findLast((act) => act.act === 'apply')?.text;
  show(session, line === '' ? undefined : { line, manifest, remark });
  const refusal = await attemptAll(session, acts);
  if (refusal !== undefined) show(session, { line, manifest, refusal });
}
