import type { KubernetesObject } from '../../../../model/api/object.ts';
import type { WatchEvent } from '../../../api/client/messages.ts';
import type { Kind } from '../../../api/kinds/kind.ts';
import { untypedError } from '../../../api/status.ts';
import { type Effect, type Env, send } from '../../../kernel/types.ts';
import { servedAt } from '../extensions/served.ts';
import { changesAfter, knownTo } from '../history.ts';
import type { ApiServerState, Change, Watcher, WebhookReply } from '../state.ts';
import { deliver, errorEvent, eventFor, existing, initialBookmark, watcherKey } from '../watch.ts';
import { type Held, sendCalls } from './calls.ts';
import { conversionCall, convertedIn } from './conversion.ts';

/**
 * A watch whose objects a webhook converts cannot be told of a change at once. It keeps a place in the history of its
 * resource, and works through the changes after it in batches, with one call for each.
 */
export function openWatch(state: ApiServerState, env: Env, watcher: Watcher, after: number | undefined): Effect[] {
  const { peer, watchId, prefix, filter, bookmarks } = watcher;
  const key = watcherKey(peer, watchId);
  const revision = knownTo(state, prefix);
  // A regular bookmark could overtake the changes that are being converted.
  state.watchers.set(key, { ...watcher, bookmarks: false, convertedTo: after ?? revision });
  if (after !== undefined) return catchUp(state, env, key);
  const objects = existing(state, kindOf(state, watcher) as Kind, { ...filter, fields: [] });
  const changes = objects.map((object) => ({ revision, at: env.now, key: '', object, deleted: false }));
  return convert(state, env, { watcher: key, changes, ...(bookmarks && { endsInitialAt: revision }) });
}

const kindOf = (state: ApiServerState, { of }: Watcher): Kind | undefined => of && servedAt(state, ...of);

/** Takes the next batch, unless one is being converted. */
export function catchUp(state: ApiServerState, env: Env, key: string): Effect[] {
  const watcher = state.watchers.get(key);
  if (watcher === undefined || watcher.isConverting) return [];
  const { prefix, convertedTo = 0, filter } = watcher;
  const all = changesAfter(state, prefix, convertedTo);
  if (all === undefined) return end(state, key, watcher);
  const last = all.at(-1);
  if (last === undefined) return [];
  state.watchers.set(key, { ...watcher, convertedTo: last.revision });
  const changes = all.filter(({ object }) => filter.namespace === '' || object.metadata.namespace === filter.namespace);
  return convert(state, env, { watcher: key, changes });
}

type Batch = Pick<Extract<Held, { watcher: string }>, 'watcher' | 'changes' | 'endsInitialAt'>;

/** The objects of the changes that are in another version. */
const toConvert = ({ apiVersion }: Kind, changes: readonly Change[]): KubernetesObject[] =>
  changes.flatMap(({ object, old }) => (old ? [object, old] : object)).filter((one) => one.apiVersion !== apiVersion);

function convert(state: ApiServerState, env: Env, batch: Batch): Effect[] {
  const watcher = state.watchers.get(batch.watcher) as Watcher;
  const kind = kindOf(state, watcher);
  if (kind === undefined) return end(state, batch.watcher, watcher);
  const objects = toConvert(kind, batch.changes);
  if (objects.length === 0) return deliverConverted(state, env, batch);
  state.watchers.set(batch.watcher, { ...watcher, isConverting: true });
  return sendCalls(state, env, [conversionCall(kind, objects, kind.apiVersion)], { wait: 'webhook', ...batch });
}

/** Sends the events of a batch, and goes on with the next. */
export function deliverConverted(
  state: ApiServerState,
  env: Env,
  batch: Batch & Partial<Pick<Held, 'calls'>>,
): Effect[] {
  const { watcher: key, changes, endsInitialAt, calls } = batch;
  const before = state.watchers.get(key);
  const kind = before && kindOf(state, before);
  if (!before || !kind) return [];
  const sent = toConvert(kind, changes);
  const converted = calls ? convertedIn(calls[0]?.reply as WebhookReply, sent, kind.apiVersion) : [];
  if (typeof converted === 'string') return end(state, key, before, converted);
  const watcher = { ...before, isConverting: false };
  state.watchers.set(key, watcher);
  let next = 0;
  const served = (one: KubernetesObject): KubernetesObject =>
    one.apiVersion === kind.apiVersion ? one : (converted[next++] as KubernetesObject);
  const events: WatchEvent[] = changes.flatMap(
    (row) =>
      eventFor(watcher.filter, { ...row, object: served(row.object), old: row.old && served(row.old) }, {}) ?? [],
  );
  if (endsInitialAt !== undefined && !watcher.table) events.push(initialBookmark(kind, endsInitialAt));
  return [...(events.length > 0 ? [deliver(state, env.wallNow, watcher, events)] : []), ...catchUp(state, env, key)];
}

function end(state: ApiServerState, key: string, { peer, watchId }: Watcher, error?: string): Effect[] {
  state.watchers.delete(key);
  return [send(peer, error ? errorEvent(untypedError(error), watchId) : { type: 'watchClosed', reply: true, watchId })];
}
