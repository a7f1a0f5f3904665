import type { KubernetesObject } from '../../../model/api/object.ts';
import { withoutDrafts } from '../../kernel/draft.ts';
import { defineTable, type Table } from '../../kernel/table.ts';
import type { Effect, Env } from '../../kernel/types.ts';
import { extended } from '../share.ts';
import { toRFC3339 } from '../time.ts';
import { type CallOptions, call } from './client.ts';
import { eventName, eventOf, type Involved, namespaceOfEvent, type Occurrence } from './event-objects.ts';
import type { Call } from './messages.ts';
import { isDeferred } from './shortcuts.ts';
import type { ClientState } from './state.ts';

export type { Involved };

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

/** Most objects have a few events that all differ. Those are only listed, newest first, until a history is needed. */
interface FirstEvents {
  readonly occurrence: Occurrence;
  readonly at: number;
  readonly previous: FirstEvents | undefined;
}

/**
 * Sends Events and counts repeated ones up, as client-go's recorder with its correlator.
 * Source: staging/src/k8s.io/client-go/tools/record/events_cache.go
 */
export interface Recorder {
  readonly source: Occurrence['source'];
  /** By the object's uid, for each type of event. */
  readonly histories: { Normal?: Table<History | FirstEvents>; Warning?: Table<History | FirstEvents> };
  made: number;
}

const newHistories = defineTable<History | FirstEvents>('events/histories');

/** The size of upstream's caches; the objects that were told of longest ago go first. */
const MAX_OBJECTS = 4096;
const MAX_SEEN_OF_OBJECT = 100;
/** After this many different messages with the same reason, further ones share one Event. */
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
  const { now, wallNow } = env;
  const { made } = recorder;
  recorder.histories[type] ??= newHistories();
  const histories = recorder.histories[type];
  const key = about.uid ?? `${about.namespace ?? ''}/${about.kind}/${about.name}`;
  const known = histories.delete(key);
  if (histories.size >= MAX_OBJECTS) histories.delete(histories.firstKey() as string);
  const source = withoutDrafts(recorder.source);
  const occurrence: Occurrence = {
    about,
    type,
    reason,
    message: text,
    source,
    wallNow,
    made,
    action: undefined,
    related: undefined,
  };
  if (known === undefined || ('occurrence' in known && isAnotherFirst(known, occurrence))) {
    recorder.made++;
    histories.set(key, { occurrence, at: now, previous: known });
    return create(client, env, occurrence, options);
  }
  const before = 'occurrence' in known ? historyOf(known) : known;
  const { similar, isFolded } = withMessage(before.similar, reason, text, now);
  const fieldPath = isFolded ? '' : (about.fieldPath ?? '');
  const told = isFolded ? null : text;
  const seen = before.seen.find((one) => one.reason === reason && one.text === told && one.fieldPath === fieldPath);
  const tokens = tokensAt(before, now);
  const isSpam = tokens < 1;
  let all = before.seen;
  if (seen !== undefined) all = replaced(all, seen, extended(seen, { count: seen.count + 1 }));
  else if (!isSpam) all = all.concat(seenOnce(occurrence, fieldPath, told)).slice(-MAX_SEEN_OF_OBJECT);
  histories.set(key, { seen: all, similar, tokens: isSpam ? before.tokens : tokens - 1, at: isSpam ? before.at : now });
  if (isSpam) return [];
  const sent = isFolded ? { ...occurrence, message: `(combined from similar events): ${text}` } : occurrence;
  if (seen === undefined) {
    recorder.made++;
    return create(client, env, sent, options);
  }
  const count = seen.count + 1;
  const patch: Call = {
    method: 'PATCH',
    path: `${pathOfEvents(about)}/${seen.name}`,
    contentType: 'application/strategic-merge-patch+json',
    body: { count, lastTimestamp: toRFC3339(wallNow), ...(isFolded && { message: sent.message }) },
  };
  // It may have expired, or never have come: then it is made anew.
  const ifMissing = creatingEvent(sent, seen.name, count, seen.firstTimestamp);
  return call(client, env, patch, EVENT_TAG, extended(options ?? {}, { ifMissing }));
}

function create(client: ClientState, env: Env, occurrence: Occurrence, options?: CallOptions): Effect[] {
  return isDeferred(client, env, occurrence, options?.cause ?? env.messageId)
    ? []
    : call(client, env, creatingEvent(occurrence), EVENT_TAG, options);
}

export const pathOfEvents = (about: Involved): string => `/api/v1/namespaces/${namespaceOfEvent(about)}/events`;

/** The call that creates an Event. */
export function creatingEvent(...parts: Parameters<typeof eventOf>): Call {
  return { method: 'POST', path: pathOfEvents(parts[0].about), body: eventOf(...parts) };
}

/** Whether an occurrence repeats none of the listed ones, and they are too few to be folded or to count as spam. */
function isAnotherFirst(first: FirstEvents, { about, reason, message }: Occurrence): boolean {
  let count = 1;
  for (let one: FirstEvents | undefined = first; one !== undefined; one = one.previous, count++) {
    const other = one.occurrence;
    const isAlike = other.reason === reason && (other.about.fieldPath ?? '') === (about.fieldPath ?? '');
    if (isAlike && other.message === message) return false;
  }
  return count < MAX_SIMILAR;
}

function historyOf({ occurrence, at, previous }: FirstEvents): History {
  const { about, reason, message } = occurrence;
  const before = previous ? historyOf(previous) : { seen: [], similar: [], tokens: SPAM_BURST, at };
  const seen = [...before.seen, seenOnce(occurrence, about.fieldPath ?? '', message)];
  return {
    seen,
    similar: withMessage(before.similar, reason, message, at).similar,
    tokens: tokensAt(before, at) - 1,
    at,
  };
}

function seenOnce(occurrence: Occurrence, fieldPath: string, text: string | null): Seen {
  const { reason, wallNow } = occurrence;
  return { reason, fieldPath, text, name: eventName(occurrence), count: 1, firstTimestamp: toRFC3339(wallNow) };
}

const tokensAt = ({ tokens, at }: History, now: number): number =>
  Math.min(SPAM_BURST, tokens + (now - at) / SPAM_REFILL_MS);

/** The tenth different message of a reason is folded, and every one after it. */
function withMessage(all: readonly Similar[], reason: string, message: string, now: number) {
  const last = all.find((one) => one.reason === reason);
  const before = last === undefined || now - last.lastAt > SIMILAR_MS ? [] : last.messages;
  const isNew = !before.includes(message);
  const isFolded = isNew && before.length + 1 >= MAX_SIMILAR;
  const messages = isNew ? appended(before, message, isFolded ? 0 : -1) : before;
  return { similar: replaced(all, last, { reason, messages, lastAt: now }), isFolded };
}

/** The list with the new item last. */
const replaced = <T>(list: readonly T[], old: T | undefined, item: T): T[] =>
  appended(list, item, old === undefined ? -1 : list.indexOf(old));

/** A copy without the item at `gone` and with a new last one. It has the exact size, whereas a spread reserves 16 more. */
function appended<T>(list: readonly T[], item: T, gone: number): T[] {
  const copy = new Array<T>(gone < 0 ? list.length + 1 : list.length);
  let at = 0;
  for (let i = 0; i < list.length; i++) if (i !== gone) copy[at++] = list[i] as T;
  copy[at] = item;
  return copy;
}
