import { foldersOf } from '../../api/storage-keys.ts';
import type { Effect } from '../../kernel/types.ts';
import type { EtcdEvent, EtcdWatchResponse } from './messages.ts';
import type { EtcdState, Store, Watcher } from './state.ts';

/** Those of some prefixes that have keys. */
export function filledOf({ keys }: Store, prefixes: readonly string[]): string[] {
  const folders = [...keys.indexValues('folder')];
  return prefixes.filter((prefix) => folders.some((folder) => folder.startsWith(prefix)));
}

/** A new key ends the wait for its prefix. Who watches the prefix itself by now has heard of it already. */
export function tellAwaiting(state: EtcdState, key: string, origin: object, effects: Effect[]): void {
  const { watchers } = state;
  for (const prefix of foldersOf(key)) {
    for (const watcher of watchers.by('awaits', prefix)) {
      const awaits = watcher.awaits?.filter((one) => one !== prefix);
      watchers.set(`${watcher.peer} ${watcher.requestId}`, { ...watcher, awaits });
      if (!watchers.by('prefix', prefix).some(({ peer }) => peer === watcher.peer))
        effects.push({ ...tellFilled(state, watcher, [prefix], []), ...origin });
    }
  }
}

/** Tells a watcher that prefixes which it awaits have keys, with the events that it is due. */
export function tellFilled(
  { store }: EtcdState,
  { peer, requestId }: Watcher,
  filled: readonly string[],
  events: readonly EtcdEvent[],
): Effect {
  const body: EtcdWatchResponse = {
    type: 'watchResponse',
    reply: true,
    requestId,
    revision: store.revision,
    events,
    filled,
  };
  return { effect: 'send', to: peer, body };
}
