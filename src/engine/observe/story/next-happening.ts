import type { Message } from '../../kernel/types.ts';
import { Witness, type Witnessed } from '../happenings/witness.ts';

/** Gives a function that is shown each message from now on, and says whether it brings more than a heartbeat or an Event. */
export function watchForHappening(cluster: Witnessed): (message: Message) => boolean {
  const witness = new Witness(cluster);
  const past = cluster.store()?.revision ?? 0;
  // What has just been done is not the next thing.
  witness.acts();
  return (message) =>
    witness
      .see(message)
      .some(({ what, isRoutine, write }) => !isRoutine && what !== 'event' && write?.revision !== past);
}
