import type { CompareWith, Difference } from '../../model/protocol/comparison.ts';
import { createImmerStore } from '../kit/immer-store.ts';
import { createSession } from './create-session.ts';
import { perSession } from './per-session.ts';
import { createReadOnlySource } from './read-only-source.ts';
import type { Session } from './session.ts';

export interface Comparison {
  /** Null when nothing is compared. */
  readonly what: CompareWith | null;
  readonly title: string;
  /** The second cluster, which can only be looked at. */
  readonly other: Session | undefined;
  /** Time at which the list was made; undefined before the first. */
  readonly at: number | undefined;
  readonly list: readonly Difference[];
  readonly more: number;
  /** The other cluster is on its way to this time; 0 to 1. */
  readonly catchingUp: number | undefined;
  readonly error: string | undefined;
}

const NOTHING: Comparison = {
  what: null,
  title: '',
  other: undefined,
  at: undefined,
  list: [],
  more: 0,
  catchingUp: undefined,
  error: undefined,
};

export const comparisonStore = perSession(() => createImmerStore(NOTHING));

/** Gets ready for the frames of a second cluster, which the session's own engine runs on the same clock. */
export function beginComparison(session: Session, what: CompareWith, title: string): void {
  endComparison(session);
  const store = comparisonStore(session);
  const source = createReadOnlySource();
  const other = createSession(source);
  const { run } = session.mirror;
  const stop = session.source.subscribe((event) => {
    if (event.type === 'otherFrame') {
      const { playing, speed, rate } = session.playback.getState();
      source.emit({ ...event, type: 'frame', playback: { playing, speed, rate } });
    } else if (event.type === 'compared') {
      const { type: _, ...news } = event;
      store.setState({ catchingUp: undefined, ...news });
    } else if (session.mirror.run !== run) endComparison(session);
  });
  other.closed.addEventListener('abort', stop);
  session.closed.addEventListener('abort', other.close, { signal: other.closed });
  store.setState({ what, title, other });
}

export function endComparison(session: Session): void {
  const store = comparisonStore(session);
  store.getState().other?.close();
  store.setState(NOTHING);
}
