import type { Event } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { withoutDrafts } from '../../kernel/draft.ts';
import { defineTable, type Table } from '../../kernel/table.ts';
import type { Effect, Env } from '../../kernel/types.ts';
import { joined } from '../share.ts';
import { toRFC3339 } from '../time.ts';
import { type CallOptions, call } from './client.ts';
import type { Call } from './messages.ts';
import type { ClientState } from './state.ts';

/** What an event is about. */
export interface Involved {
  readonly apiVersion: string;
  readonly kind: string;
  readonly namespace?: string;
  readonly name: string;
  readonly uid?: string;
  readonly resourceVersion?: string;
  readonly fieldPath?: string;
}

/** An Event that was sent, and is counted up when it happens again. */
interface Seen {
  readonly reason: string;
  readonly fieldPath: string;
  /** Null for the one Event that stands for many messages. */
  readonly text: string | null;
  readonly name: string;
  readonly count: number;
  readonly firstTimestamp: string;
}

/** The different messages of one reason, unless there was none for ten minutes. */
interface Similar {
  readonly reason: string;
  readonly messages: readonly string[];
  readonly lastAt: number;
}

/** What is remembered of one object's events of one type. Upstream has a cache for each of the three parts. */
interface History {
  readonly seen: readonly Seen[];
  readonly similar: readonly Similar[];
  /** The spam filter's tokens, and when they were counted. */
  readonly tokens: number;
  readonly at: number;
}

/**
 * Sends Events and counts repeated ones up, as client-go's recorder with its correlator.
 * Source: staging/src/k8s.io/client-go/tools/record/events_cache.go
 */
export interface Recorder {
  readonly source: { readonly component: string; readonly host?: string };
  /** By the object's uid, for each type of event. */
  readonly histories: { Normal?: Table<History>; Warning?: Table<History> };
  made: number;
}

const newHistories = defineTable<History>('events/histories');

/** The size of upstream's caches; the objects that were told of longest ago go first. */
const MAX_OBJECTS = 4096;
const MAX_SEEN_OF_OBJECT = 100;
/** So many different messages of one reason are told one by one; then they share one Event. */
const MAX_SIMILAR = 10;
const SIMILAR_MS = 600_000;
const SPAM_BURST = 25;
const SPAM_REFILL_MS = 300_000;

export function newRecorder(component: string, host?: string): Recorder {
  return { source: Object.freeze(host ? { component, host } : { component }), histories: {}, made: 0 };
}

export function involvedOf(object: KubernetesObject, fieldPath?: string): Involved {
  const { namespace, name, uid, resourceVersion } = object.metadata;
  const { apiVersion, kind } = object as { apiVersion: string; kind: string };
  if (fieldPath) return { kind, namespace, name, uid, apiVersion, resourceVersion, fieldPath };
  return { kind, namespace, name, uid, apiVersion, resourceVersion };
}

/** Upstream appends the time in nanoseconds, in hex; the count of Events stands for the digits below a microsecond. */
export function eventName(about: string, wallNow: number, made: number): string {
  const micros = (0x18000000000000 + Math.round(wallNow * 1000)).toString(16);
  return joined(about, '.', micros, (made & 0xfff).toString(16).padStart(3, '0'));
}

/** Tag of the answers to event writes: nobody acts on them. */
export const EVENT_TAG = 'event';

export function recordEvent(
  recorder: Recorder,
  client: ClientState,
  env: Env,
  about: Involved,
  type: 'Normal' | 'Warning',
  reason: string,
  text: string,
  options?: CallOptions,
): Effect[] {
  const { now } = env;
  recorder.histories[type] ??= newHistories();
  const histories = recorder.histories[type];
  const key = about.uid ?? `${about.namespace ?? ''}/${about.kind}/${about.name}`;
  const before = histories.delete(key) ?? { seen: [], similar: [], tokens: SPAM_BURST, at: now };
  const { similar, isFolded } = withMessage(before.similar, reason, text, now);
  const message = isFolded ? `(combined from similar events): ${text}` : text;
  const fieldPath = isFolded ? '' : (about.fieldPath ?? '');
  const told = isFolded ? null : text;
  const seen = before.seen.find((one) => one.reason === reason && one.text === told && one.fieldPath === fieldPath);
  const tokens = Math.min(SPAM_BURST, before.tokens + (now - before.at) / SPAM_REFILL_MS);
  const isSpam = tokens < 1;
  const remember = (all: readonly Seen[]): void => {
    histories.set(key, {
      seen: all,
      similar,
      tokens: isSpam ? before.tokens : tokens - 1,
      at: isSpam ? before.at : now,
    });
    if (histories.size > MAX_OBJECTS) histories.delete(histories.firstKey() as string);
  };
  if (isSpam && seen === undefined) {
    remember(before.seen);
    return [];
  }
  // Events of cluster-scoped objects live in the default namespace.
  const namespace = about.namespace ?? 'default';
  const events = `/api/v1/namespaces/${namespace}/events`;
  const at = toRFC3339(env.wallNow);
  const count = (seen?.count ?? 0) + 1;
  const name = seen?.name ?? eventName(about.name, env.wallNow, recorder.made++);
  const firstTimestamp = seen?.firstTimestamp ?? at;
  const newest = { reason, fieldPath, text: told, name, count, firstTimestamp };
  remember(replaced(before.seen, seen, newest).slice(-MAX_SEEN_OF_OBJECT));
  if (isSpam) return [];
  const body = {
    apiVersion: 'v1',
    kind: 'Event',
    metadata: { name, namespace },
    involvedObject: about,
    reason,
    message,
    source: withoutDrafts(recorder.source),
    firstTimestamp,
    lastTimestamp: at,
    count,
    type,
    eventTime: null,
    reportingComponent: recorder.source.component,
    reportingInstance: recorder.source.host ?? '',
  };
  const create: Call = { method: 'POST', path: events, body };
  if (seen === undefined) return isDeferred(client, env, create) ? [] : call(client, env, create, EVENT_TAG, options);
  const patch: Call = {
    method: 'PATCH',
    path: `${events}/${name}`,
    contentType: 'application/strategic-merge-patch+json',
    body: { count, lastTimestamp: at, ...(isFolded && { message }) },
  };
  // It may have expired, or never have come: then it is made anew.
  return call(client, env, patch, EVENT_TAG, { ...options, ifMissing: create });
}

/** What the backlog files the Events of an object under. Objects of different kinds may share it. */
export const eventSubject = (namespace: string, name: string): string => `${namespace}/${name}`;

/** Whether the backlog of a busy cluster has taken a new Event. It takes the normal ones about pods and nodes. */
export function isDeferred(client: ClientState, { backlog }: Env, { method, body }: Call): boolean {
  if (backlog === undefined || method !== 'POST' || !client.dialled) return false;
  const event = body as Event;
  const { kind, name = '' } = event.involvedObject;
  if (event.type !== 'Normal' || (kind !== 'Pod' && kind !== 'Node')) return false;
  return backlog.defer(eventSubject(event.metadata.namespace as string, name), client.agent, event);
}

/** The tenth different message of a reason is folded, and every one after it. */
function withMessage(all: readonly Similar[], reason: string, message: string, now: number) {
  const last = all.find((one) => one.reason === reason);
  const before = last === undefined || now - last.lastAt > SIMILAR_MS ? [] : last.messages;
  const messages = before.includes(message) ? before : before.concat(message);
  const isFolded = messages.length >= MAX_SIMILAR;
  const similar = replaced(all, last, { reason, messages: isFolded ? messages.slice(1) : messages, lastAt: now });
  return { similar, isFolded };
}

/** The list with the new item last. `concat` makes an array of the exact size, where a spread reserves room for 16 more. */
const replaced = <T>(list: readonly T[], old: T | undefined, item: T): T[] =>
  (old === undefined ? list : list.filter((one) => one !== old)).concat([item]);
