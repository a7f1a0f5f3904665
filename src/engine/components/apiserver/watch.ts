import type { Status } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { LARGE } from '../../../model/runs/sizes.ts';
import { type ApiRequest, PROTOBUF, type WatchEvent } from '../../api/client/messages.ts';
import { KINDS } from '../../api/kinds/index.ts';
import type { Kind } from '../../api/kinds/kind.ts';
import type { Resource } from '../../api/resources.ts';
import { expired, tooLargeResourceVersion, untypedError } from '../../api/status.ts';
import { folderOf } from '../../api/storage-keys.ts';
import { isFlagSet } from '../../api/strconv.ts';
import { part } from '../../kernel/parts.ts';
import { type Address, type Effect, type Env, send, timer } from '../../kernel/types.ts';
import { asServed } from './conversion.ts';
import { servedAt } from './extensions/served.ts';
import { CONVERT_TIMER } from './full-api/entry-points.ts';
import { knownTo } from './history.ts';
import { listOptionsProblem, versionProblem } from './list-options.ts';
import { negotiate } from './negotiation.ts';
import { partialOf, wantsMetadata } from './partial-metadata.ts';
import type { RequestInfo } from './request-info.ts';
import { withRootCaHint } from './root-ca-hint.ts';
import { asCurrent } from './shortcuts/current.ts';
import { allChangesAfter, wouldMissRenewals } from './shortcuts/skipped-renewals.ts';
import type { ApiServerState, Change, Watcher } from './state.ts';
import { columnsOf, rowOf } from './tables/table.ts';
import { filterOf, hasSelector, isWanted, nodeTopic, topicOf, type WatchFilter } from './watch-filter.ts';

/** Bookmarks come about once a minute. */
const BOOKMARK_MS = 60_000;
/** The server ends a watch after a random time between this and twice this. */
const MIN_WATCH_MS = 1_800_000;
/** Longer than anybody watches the watch. */
const MAX_WATCH_MS = 1e12;
export const BOOKMARKS = 'bookmarks';
const CLOSE = 'close/';
const byPrefix = new Map(KINDS.map((resource) => [resource.storage, resource]));

/** The built-in kind whose objects are there; undefined for those of a custom resource. */
export function resourceOfPrefix(prefix: string): Kind | undefined {
  return byPrefix.get(prefix);
}

/** Undefined when its definition has gone. */
function kindWatched(state: ApiServerState, { of, prefix }: Watcher): Kind | undefined {
  return of ? servedAt(state, ...of) : byPrefix.get(prefix);
}

/**
 * Opens a watch: sends what happened since the client's resourceVersion (or everything there is, as ADDED, without one)
 * and then every change. A Status means that it was refused.
 * Source: staging/src/k8s.io/apiserver/pkg/storage/cacher/cacher.go
 */
export function openWatch(
  state: ApiServerState,
  env: Env,
  from: Address,
  request: ApiRequest,
  { resource, namespace }: RequestInfo,
): Effect[] | Status {
  const query = request.query ?? {};
  const problem = listOptionsProblem(query);
  if (problem !== undefined) return problem;
  const filter = filterOf(resource, namespace, query);
  if ('kind' in filter) return filter;
  const prefix = resource.storage;
  const known = knownTo(state, prefix);
  const wanted = request.accept === PROTOBUF ? undefined : negotiate(request.accept);
  const version = query.resourceVersion ?? '';
  const unreadable = versionProblem(version);
  if (unreadable !== undefined) return untypedError(unreadable);
  // Without a beginning in the past, a watch begins with what there is, unless it says that it does not want it.
  const asked = query.sendInitialEvents;
  const withInitial = asked === undefined ? Number(version) === 0 : isFlagSet(asked);
  const seconds = Number(query.timeoutSeconds ?? 0);
  const lifeMs =
    seconds !== 0 ? Math.max(0, Math.min(seconds * 1000, MAX_WATCH_MS)) : MIN_WATCH_MS * (1 + env.random());
  const watcher: Watcher = {
    peer: from,
    watchId: request.requestId,
    prefix,
    topic: topicOf(resource, filter),
    filter,
    bookmarks: isFlagSet(query.allowWatchBookmarks),
    after: !withInitial && Number(version) > known ? Number(version) : undefined,
    until: env.now + lifeMs,
    table: wanted === 'table' ? ((query.includeObject as Watcher['table']) ?? 'Metadata') : undefined,
    columnsSent: false,
    ...(wantsMetadata(request.accept) && { isPartial: true }),
    of: resource.conversion && [resource.apiVersion, resource.plural],
  };
  const key = watcherKey(from, request.requestId);
  // Ordinary watches are closed with the next bookmarks; a short one asked for its end to the second.
  const closing = seconds === 0 ? [] : [timer(CLOSE + key, lifeMs, { periodic: true })];
  let events: WatchEvent[];
  if (withInitial) {
    if (Number(version) > known) {
      const object = tooLargeResourceVersion(Number(version), known);
      return [send(from, errorEvent(object, request.requestId))];
    }
    events = existing(state, resource, filter).map((object) => ({
      type: 'ADDED',
      object: asCurrent(state, env, request, object),
    }));
    if (watcher.bookmarks && wanted !== 'table') events.push(initialBookmark(resource, known));
  } else if (Number(version) === 0) events = [];
  else {
    const changes = allChangesAfter(state, env, prefix, Number(version));
    // The cluster's own informers ask for skipped renewals themselves.
    const isIncomplete =
      resource.kind === 'Lease' &&
      request.accept !== PROTOBUF &&
      wouldMissRenewals(
        state,
        env,
        [...existing(state, resource, filter), ...deletedIn(changes, filter)],
        Number(version),
      );
    if (changes === undefined || isIncomplete) return [send(from, tooOld(state, prefix, version, request.requestId))];
    // While a cluster boots, thousands of changes have come since each kubelet's list, and hardly any is for it.
    const { topic } = watcher;
    const [key, node] = topic.startsWith('/') ? [topic] : [undefined, topic.slice(nodeTopic('').length)];
    const isForIt = (row: Change): boolean =>
      row.key === key ||
      (node !== undefined && (nodeNameOf(row.object) === node || (!!row.old && nodeNameOf(row.old) === node)));
    events = (topic.endsWith('/') ? changes : changes.filter(isForIt)).flatMap(
      (row) => eventFor(filter, row, {}) ?? [],
    );
  }
  if (resource.custom?.conversionWebhook)
    return [
      ...part('full-api').openWatch(state, env, watcher, withInitial ? undefined : Number(version) || known),
      ...closing,
    ];
  state.watchers.set(key, watcher);
  return events.length > 0 ? [deliver(state, env.wallNow, watcher, events), ...closing] : closing;
}

const deletedIn = (changes: readonly Change[] | undefined, filter: WatchFilter): KubernetesObject[] =>
  (changes ?? []).filter(({ deleted, object }) => deleted && isWanted(filter, object)).map(({ object }) => object);

export function closeWatch(state: ApiServerState, from: Address, watchId: number): void {
  state.watchers.delete(watcherKey(from, watchId));
}

/** A client is gone, and its watches with it. */
export function closeWatchesOf(state: ApiServerState, peer: Address): void {
  for (const key of [...state.watchers.keysBy('peer', peer)]) state.watchers.delete(key);
}

/** Ends all watches of a resource (of every resource, without a prefix): what comes now is no continuation. */
export function endWatches(state: ApiServerState, prefix?: string): Effect[] {
  const effects: Effect[] = [];
  for (const [key, { peer, watchId, prefix: own }] of [...state.watchers.entries()]) {
    if (prefix !== undefined && own !== prefix) continue;
    state.watchers.delete(key);
    effects.push(send(peer, { type: 'watchClosed', reply: true, watchId } as never));
  }
  return effects;
}

/** Objects that a filter lets pass, in the order of their keys. */
export function existing(state: ApiServerState, resource: Resource, filter: WatchFilter): KubernetesObject[] {
  const { objects } = state;
  const topic = topicOf(resource, filter);
  let keys: Iterable<string>;
  if (topic.startsWith('node ')) keys = objects.keysBy('node', topic.slice(nodeTopic('').length));
  else if (!topic.endsWith('/')) keys = objects.has(topic) ? [topic] : [];
  else keys = objects.keysBy(filter.namespace === '' && resource.namespaced ? 'resource' : 'collection', topic);
  const found: KubernetesObject[] = [];
  const select = hasSelector(filter) || filter.namespace !== '';
  for (const key of [...keys].sort()) {
    const object = objects.get(key) as KubernetesObject;
    if (!select || isWanted(filter, object)) found.push(object);
  }
  return found;
}

/** Sends a change to every watch that may see it: those of its resource, its namespace, the object itself and its node. */
export function fanOut(state: ApiServerState, prefix: string, row: Change, now: number, effects: Effect[]): void {
  const { key, object, old } = row;
  const topics = [prefix];
  const collection = folderOf(key);
  if (collection !== prefix) topics.push(collection);
  topics.push(key);
  const node = nodeNameOf(object);
  const before = old === undefined ? node : nodeNameOf(old);
  if (node !== undefined) topics.push(nodeTopic(node));
  if (before !== undefined && before !== node) topics.push(nodeTopic(before));
  // Watches that see the same event share it.
  const shared: Events = { ADDED: undefined, MODIFIED: undefined, DELETED: undefined };
  for (const topic of topics)
    for (const watcher of state.watchers.by('topic', topic)) {
      if (watcher.after !== undefined && row.revision <= watcher.after) continue;
      if (watcher.convertedTo !== undefined) {
        effects.push(timer(CONVERT_TIMER + watcherKey(watcher.peer, watcher.watchId), 0));
        continue;
      }
      const events = eventFor(watcher.filter, row, shared);
      if (events !== undefined) effects.push(deliver(state, now, watcher, events));
    }
}

type Events = Partial<Record<WatchEvent['type'], readonly WatchEvent[]>>;

/** What a change is to a watch: objects that begin or cease to match are ADDED or DELETED to it. */
export function eventFor(filter: WatchFilter, row: Change, events: Events): readonly WatchEvent[] | undefined {
  const { old, object, deleted } = row;
  let before = old !== undefined;
  let after = !deleted;
  if (hasSelector(filter) || filter.namespace !== '') {
    before = old !== undefined && isWanted(filter, old);
    after = after && isWanted(filter, object);
  }
  if (!before && !after) return undefined;
  const type = !after ? 'DELETED' : before ? 'MODIFIED' : 'ADDED';
  let event = events[type];
  if (event === undefined) {
    // One that ceases to match is shown as it was, with the revision of the change.
    const shown = type === 'DELETED' && !deleted ? asBefore(old as KubernetesObject, row.revision) : object;
    event = [{ type, object: shown }];
    events[type] = event;
  }
  return event;
}

function asBefore(old: KubernetesObject, revision: number): KubernetesObject {
  return { ...old, metadata: { ...old.metadata, resourceVersion: String(revision) } };
}

export function deliver(state: ApiServerState, now: number, watcher: Watcher, events: readonly WatchEvent[]): Effect {
  const { peer, watchId, table } = watcher;
  const kind = (watcher.of || table) && kindWatched(state, watcher);
  let shown = events;
  if (kind?.conversion)
    shown = events.map((event) =>
      event.type === 'BOOKMARK' ? event : { ...event, object: asServed(kind, event.object) },
    );
  if (watcher.isPartial) shown = shown.map((event) => ({ ...event, object: partialOf(event.object) }));
  if (kind && table) {
    shown = shown.map((event, i) =>
      asTable(kind, event, table, now, !watcher.columnsSent && i === 0, state.config.version),
    );
    if (!watcher.columnsSent) state.watchers.set(watcherKey(peer, watchId), { ...watcher, columnsSent: true });
  }
  const sent = send(peer, { type: 'watchEvents', reply: true, watchId, events: shown } as never);
  if (!watcher.topic.startsWith('node ')) return sent;
  const added = events.filter(({ type }) => type === 'ADDED').map(({ object }) => object);
  return added.length === 0 ? sent : withRootCaHint(state, added, sent);
}

function asTable(
  kind: Kind,
  event: WatchEvent,
  include: NonNullable<Watcher['table']>,
  now: number,
  columns: boolean,
  version: string | undefined,
): WatchEvent {
  const { object } = event;
  const table = {
    kind: 'Table',
    apiVersion: 'meta.k8s.io/v1',
    metadata: { resourceVersion: object.metadata.resourceVersion },
    ...(columns && { columnDefinitions: columnsOf(kind, version) }),
    rows: [rowOf(object, now, include, kind, version)],
  };
  return { type: event.type, object: table as unknown as KubernetesObject };
}

/** A client needs a bookmark only to continue after the end of its watch, and the API promises no interval. */
export const hasManyWatches = ({ watchers }: ApiServerState): boolean => watchers.size > LARGE.watches;

/** Once a minute: tells quiet watches how far they have seen, and ends those whose time is up. */
export function bookmark(state: ApiServerState, env: Env): Effect[] {
  const effects: Effect[] = [timer(BOOKMARKS, BOOKMARK_MS, { periodic: true })];
  const ended: string[] = [];
  const marks = new Map<Kind, readonly WatchEvent[]>();
  const isSparing = hasManyWatches(state);
  for (const [key, watcher] of state.watchers.entries()) {
    const { peer, watchId, prefix, table, topic } = watcher;
    const kind = kindWatched(state, watcher);
    const ends = kind === undefined || watcher.until <= env.now;
    const isMarked = isSparing && !topic.endsWith('/') ? ends : !ends;
    if (kind && isMarked && watcher.bookmarks && !table && (watcher.after ?? 0) <= knownTo(state, prefix)) {
      let events = marks.get(kind);
      if (events === undefined) {
        events = [{ type: 'BOOKMARK', object: mark(kind, knownTo(state, prefix)) }];
        marks.set(kind, events);
      }
      if (watcher.isPartial) events = events.map((event) => ({ ...event, object: partialOf(event.object) }));
      effects.push(send(peer, { type: 'watchEvents', reply: true, watchId, events } as never, { periodic: true }));
    }
    if (!ends) continue;
    ended.push(key);
    effects.push(send(peer, { type: 'watchClosed', reply: true, watchId } as never, { periodic: true }));
  }
  for (const key of ended) state.watchers.delete(key);
  return effects;
}

/** The end of a watch that asked for one. */
export function watchTimer(state: ApiServerState, timerKey: string): Effect[] {
  if (!timerKey.startsWith(CLOSE)) return [];
  const watcher = state.watchers.delete(timerKey.slice(CLOSE.length));
  if (watcher === undefined) return [];
  const { peer, watchId } = watcher;
  return [send(peer, { type: 'watchClosed', reply: true, watchId } as never, { periodic: true })];
}

export const FIRST_BOOKMARK = timer(BOOKMARKS, BOOKMARK_MS, { periodic: true });

const INITIAL_EVENTS_END = { annotations: { 'k8s.io/initial-events-end': 'true' } };

export const initialBookmark = (resource: Resource, revision: number): WatchEvent => ({
  type: 'BOOKMARK',
  object: mark(resource, revision, INITIAL_EVENTS_END),
});

function mark({ kind, apiVersion }: Resource, revision: number, more?: object): KubernetesObject {
  return { kind, apiVersion, metadata: { resourceVersion: String(revision), ...more } } as KubernetesObject;
}

/** Source: staging/src/k8s.io/apiserver/pkg/storage/cacher/watch_cache.go */
function tooOld(state: ApiServerState, prefix: string, version: string, watchId: number): never {
  const oldest = Math.max(state.caches.get(prefix)?.oldest ?? 0, Number(version) + 1);
  return errorEvent(expired(`too old resource version: ${version} (${oldest})`), watchId);
}

export function errorEvent(object: Status, watchId: number): never {
  return { type: 'watchEvents', reply: true, watchId, events: [{ type: 'ERROR', object }] } as never;
}

export function watcherKey(peer: Address, watchId: number): string {
  return `${peer} ${watchId}`;
}

function nodeNameOf(object: KubernetesObject): string | undefined {
  return object.kind === 'Pod' && object.apiVersion === 'v1'
    ? (object as { spec?: { nodeName?: string } }).spec?.nodeName || undefined
    : undefined;
}
