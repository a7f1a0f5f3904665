/** A task is done in the engine a moment before the picture has shown it, and before its customers notice. */
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import { mainUsers } from '../../../model/traffic/requests.ts';
import { isFailingNow } from '../../../model/traffic/tallies.ts';
import { perSession } from '../../session/per-session.ts';
import type { Session } from '../../session/session.ts';
import { lessonStore, stopOf } from '../player/store.ts';

const FIRST_LOOK_MS = 600;
const LOOK_EVERY_MS = 150;
/** Some tasks end with a broken shop on purpose. */
const MOST_LOOKS = 17;

export function areCustomersFailing({ users }: Pick<ClusterState, 'users'>): boolean {
  const main = mainUsers(users);
  return main !== undefined && isFailingNow(main);
}

const pictureOf = perSession(() => ({ isBehind: false }));

/** Says that the picture is behind the cluster, until the returned function is called. */
export function holdTicks(session: Session): () => void {
  pictureOf(session).isBehind = true;
  return () => {
    pictureOf(session).isBehind = false;
  };
}

/**
 * Waits until the picture has caught up, and after a stop's last task until the customers have had time to recover.
 * False if the reader has left or restarted the stop. `onSlow` hears that the wait is long enough to be noticed.
 */
export async function untilShown(session: Session, isLast: boolean, onSlow?: () => void): Promise<boolean> {
  const picture = pictureOf(session);
  if (!picture.isBehind && !(isLast && mainUsers(session.mirror.users)?.isAsking)) return true;
  const store = lessonStore(session);
  const begun = store.getState();
  let isSameStop = true;
  const stop = store.subscribe(({ isBusy, index, lesson }) => {
    if (isBusy || index !== begun.index || lesson !== begun.lesson) isSameStop = false;
  });
  for (let look = 0; look < MOST_LOOKS; look++) {
    await new Promise((resolve) => setTimeout(resolve, look === 0 ? FIRST_LOOK_MS : LOOK_EVERY_MS));
    // What a prediction is about may be over in a few seconds.
    const isRecovering = isLast && !stopOf(begun)?.question && areCustomersFailing(session.mirror);
    if (!isSameStop || !(picture.isBehind || isRecovering)) break;
    onSlow?.();
  }
  stop();
  return isSameStop;
}
