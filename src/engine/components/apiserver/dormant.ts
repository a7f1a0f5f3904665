import type { ApiRequest, WatchEvents } from '../../api/client/messages.ts';
import { KINDS } from '../../api/kinds/index.ts';
import type { Kind } from '../../api/kinds/kind.ts';
import { collectionPath } from '../../api/resources.ts';
import { extended } from '../../api/share.ts';
import { type Address, type Effect, send } from '../../kernel/types.ts';
import type { ApiServerState, Watcher } from './state.ts';
import { existing, resourceOfPrefix, watcherKey } from './watch.ts';
import type { WatchFilter } from './watch-filter.ts';

const PREFIXES = new Map(KINDS.map((kind) => [collectionPath(kind), kind.storage]));
const EVERYTHING: WatchFilter = { namespace: '', labels: [], fields: [] };

/**
 * Notes the dormant informers that a watch tells of. Real clients watch every kind from their start; a watch of a kind
 * without objects says nothing, so here it is opened with the first one.
 */
export function noteDormant(state: ApiServerState, from: Address, request: ApiRequest): Effect[] {
  const key = watcherKey(from, request.requestId);
  const carrier = state.watchers.get(key);
  if (carrier === undefined || request.dormant === undefined) return [];
  const dormant = request.dormant.map((path) => PREFIXES.get(path) ?? '');
  state.watchers.set(key, { ...carrier, dormant });
  return dormant.flatMap((prefix) => wakeDormant(state, prefix));
}

/** Opens the watches that wait for a kind, if it has objects. */
export function wakeDormant(state: ApiServerState, prefix: string): Effect[] {
  if (state.watchers.keysBy('dormant', prefix).size === 0 || !hasObjects(state, prefix)) return [];
  const events = existing(state, resourceOfPrefix(prefix) as Kind, EVERYTHING)
    .sort((a, b) => Number(a.metadata.resourceVersion) - Number(b.metadata.resourceVersion))
    .map((object) => ({ type: 'ADDED', object }) as const);
  return state.watchers.by('dormant', prefix).map((carrier) => {
    const { peer, until, bookmarks, dormant = [] } = carrier;
    const place = dormant.indexOf(prefix);
    const watchId = carrier.watchId + 1 + place;
    state.watchers.set(watcherKey(peer, carrier.watchId), { ...carrier, dormant: dormant.with(place, '') });
    const watcher: Watcher = {
      peer,
      watchId,
      prefix,
      topic: prefix,
      filter: EVERYTHING,
      bookmarks,
      until,
      columnsSent: false,
    };
    state.watchers.set(watcherKey(peer, watchId), watcher);
    const body: WatchEvents = { type: 'watchEvents', reply: true, watchId, events, isFirst: true };
    return send(peer, body);
  });
}

/** The answer to a list, which also says what its client has to list beside it before it may begin to work. */
export function withInUse(state: ApiServerState, { dormant }: ApiRequest, response: Effect): Effect {
  const inUse = dormant?.filter((path) => hasObjects(state, PREFIXES.get(path) ?? ''));
  if (!inUse?.length || response.effect !== 'send') return response;
  return { ...response, body: extended(response.body, { inUse }) };
}

function hasObjects({ objects }: ApiServerState, prefix: string): boolean {
  return objects.keysBy('resource', prefix).size > 0 || objects.keysBy('collection', prefix).size > 0;
}
