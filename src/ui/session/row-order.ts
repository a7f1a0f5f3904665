/** The map's rows keep the order in which the reader has seen them, and its columns keep their nodes. */
import type { Memory } from '../../scene/kit/focus.ts';
import type { Scene } from '../../scene/kit/scene.ts';
import { perSession } from './per-session.ts';
import type { Session } from './session.ts';

type RowOrder = Pick<Memory, 'order' | 'arrivals' | 'homes' | 'columns'>;

interface Seen extends RowOrder {
  /** All rows from the top, also those that may still move. */
  readonly drawn?: readonly string[];
  /** How many acts the run had by then. */
  readonly acts?: number;
}

const seenIn = perSession(() => new Map<number, Seen>());

/** A row may move while the rest of its file is applied, but not because of a later act. */
export function rowOrderOf(session: Session): RowOrder {
  const { run, marks } = session.mirror;
  const { order, arrivals, homes, columns, drawn = order, acts } = seenIn(session).get(run) ?? {};
  return { order: acts === marks.length ? order : drawn, arrivals, homes, columns };
}

export function keepRowOrder(
  session: Session,
  { order, arrivals, homes, columns, rows }: Pick<Scene, keyof RowOrder | 'rows'>,
): void {
  const { run, marks } = session.mirror;
  if (order !== undefined)
    seenIn(session).set(run, { order, arrivals, homes, columns, drawn: rows, acts: marks.length });
}
