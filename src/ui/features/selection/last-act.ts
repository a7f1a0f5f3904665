import type { Act } from '../../../model/protocol/act.ts';
import { commandLineOfAll } from '../../../model/protocol/command-line.ts';
import { createImmerStore } from '../../kit/immer-store.ts';
import { attemptAll } from '../../session/cluster.ts';
import { perSession } from '../../session/per-session.ts';
import { isInPast } from '../../session/seek.ts';
import type { Session } from '../../session/session.ts';

/** What the reader has just done, as the upper bar shows it. */
export interface LastAct {
  readonly line: string;
  /** What the command alone does not make clear. */
  readonly remark?: string;
  /** The manifest that it has applied. */
  readonly manifest?: string;
}

export const lastActStore = perSession(
  () => createImmerStore<{ readonly last?: LastAct; readonly pointed?: string }>({}),
  (session) => {
    // After an undo, or in another run, it has not happened. But a click in the past begins its own branch.
    session.past.subscribe(({ view }, before) => {
      if (view?.current === before.view?.current) return;
      if (!branching(session).isAwaited) show(session);
      branching(session).isAwaited = false;
    });
    // The bar has room for one of them, so the command gives way to a newer remark such as "The link is copied".
    session.said.subscribe(({ text }) => {
      if (text !== undefined) show(session);
    });
  },
);

const branching = perSession(() => ({ isAwaited: false }));

export const show = (session: Session, last?: LastAct): void => lastActStore(session).setState({ last });

/** Shows the command of the button that is pointed at. */
export const preview = (session: Session, pointed: string | undefined): void =>
  lastActStore(session).setState({ pointed });

/** The acts that the cluster has not answered yet. */
const underWay = perSession(() => new Set<Act>());

/** Whether a manifest is on its way to the cluster, so that the page does not know its objects yet. */
export const isBeingApplied = (session: Session, title: string | undefined): boolean =>
  [...underWay(session)].some((act) => act.act === 'apply' && act.title === title);

/** Sends the acts of one click, and shows the commands that the cluster records for them. */
export async function carryOut(
  session: Session,
  { acts: wanted, remark }: { readonly acts: readonly Act[]; readonly remark?: string },
): Promise<void> {
  // Two applies of one manifest would race to create its objects, and the API server would refuse the second.
  const acts = wanted.filter((act) => act.act !== 'apply' || !isBeingApplied(session, act.title));
  const [first] = acts;
  if (first === undefined) return;
  session.view.setState({ refusal: null });
  const line = commandLineOfAll(acts);
  const manifest = acts.findLast((act) => act.act === 'apply')?.text;
  show(session, line === '' ? undefined : { line, manifest, remark });
  branching(session).isAwaited ||= isInPast(session);
  for (const act of acts) underWay(session).add(act);
  const refusal = await attemptAll(session, acts).finally(() => {
    for (const act of acts) underWay(session).delete(act);
  });
  if (refusal === undefined) return;
  branching(session).isAwaited = false;
  show(session);
  session.view.setState({ refusal: { act: first.act, message: refusal } });
}
