/** Events that a busy cluster has put into its backlog are written to etcd when a request could see them. */
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { eventOf, type Occurrence } from '../../../api/client/event-objects.ts';
import { eventSubject } from '../../../api/client/shortcuts.ts';
import { decode } from '../../../api/kinds/decode.ts';
import { kinds } from '../../../api/kinds/index.ts';
import { fieldTypeOf } from '../../../api/patch/field-type.ts';
import { extended } from '../../../api/share.ts';
import { storageKey } from '../../../api/storage-keys.ts';
import { toRFC3339 } from '../../../api/time.ts';
import { uidFrom } from '../../../api/uid.ts';
import { expiryOf } from '../../../kernel/backlog.ts';
import type { Deferred, Deferring, Effect } from '../../../kernel/types.ts';
import type { DeferredWrites } from '../../etcd/messages.ts';
import { askEtcd, bodyOf } from '../etcd-requests.ts';
import { entriesForCreate } from '../managed-fields.ts';
import { type Handling, resetting } from '../server.ts';

/** The subjects of the backlog that can have Events in a namespace ('' for all), or about the objects of one name there. */
export function subjectsOf(backlog: Deferring, namespace: string, about?: string): string[] {
  const isNear = (subject: string): boolean => namespace === '' || subject.startsWith(`${namespace}/`);
  const subjects =
    namespace === '' || about === undefined ? backlog.subjects().filter(isNear) : [eventSubject(namespace, about)];
  return subjects.filter((subject) => backlog.of(subject).length > 0);
}

/** An Event's name is that of its object, a dot and a number. */
export const objectOfEvent = (name: string): string => name.slice(0, Math.max(0, name.lastIndexOf('.')));

const SELECTED_OBJECT = /(?:^|,)(?:involvedObject|regarding)\.name==?([^,]+)/;

/** Writes the deferred Events that a request could see, and serves it again then; undefined if there are none. */
export function writeDeferredEvents(handling: Handling): Effect[] | undefined {
  const { state, env, from, request, since } = handling;
  const { resource, verb, namespace, name } = handling.info;
  const { backlog } = env;
  if (backlog === undefined || resource.storage !== kinds.events.storage || verb === 'create') return undefined;
  const about = name === '' ? SELECTED_OBJECT.exec(request.query?.fieldSelector ?? '')?.[1] : objectOfEvent(name);
  const subjects = subjectsOf(backlog, namespace, about);
  const { resourceVersion, continue: nextPage } = request.query ?? {};
  // Later pages show the moment of the first, and a read from the cache must not wait for an etcd that is away.
  if (subjects.length === 0 || nextPage || (state.etcdLost && resourceVersion)) return undefined;
  const deferred = deferredWrites(backlog, subjects, env.now);
  const waiting = { wait: 'list', from, request, since, deferred } as const;
  return askEtcd(state, waiting, bodyOf(state, waiting) as object);
}

export function deferredWrites(backlog: Deferring, subjects: readonly string[], now: number): DeferredWrites {
  const all = subjects.flatMap((subject) => backlog.of(subject));
  const events = all.map((one) => {
    const value = storedEvent(one);
    return { key: keyOfEvent(value), value, ttlMs: expiryOf(one) - now };
  });
  return { subjects, events, lastId: all.reduce((last, { id }) => Math.max(last, id), 0) };
}

export const keyOfEvent = ({ metadata }: KubernetesObject): string =>
  storageKey(kinds.events, metadata.namespace, metadata.name);

const NO_RESET = resetting([]);
const stored = new WeakMap<object, KubernetesObject>();

/** The Event as the API server would have stored it at the time. */
export function storedEvent({ at, by, value }: Deferred): KubernetesObject {
  let event = stored.get(value);
  if (event === undefined) {
    const { object } = decode(kinds.events, eventOf(value as Occurrence)) as { object: KubernetesObject };
    const time = toRFC3339(at);
    const writer = { manager: by, operation: 'Update', time, reset: NO_RESET } as const;
    const managedFields = [...entriesForCreate(object, fieldTypeOf(kinds.events.kind), writer)];
    const uid = uidFrom(keyOfEvent(object));
    event = extended(object, { metadata: extended(object.metadata, { uid, creationTimestamp: time, managedFields }) });
    stored.set(value, event);
  }
  return event;
}
