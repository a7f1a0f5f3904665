import type { Event } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import type { Frame, ObjectRef } from '../../model/cluster.ts';
import { eventSubject } from '../api/client/shortcuts.ts';
import {
  keyOfEvent,
  objectOfEvent,
  storedEvent,
  subjectsOf,
} from '../components/apiserver/shortcuts/deferred-events.ts';
import { stamped } from '../components/apiserver/watch-cache.ts';
import type { Store } from '../components/etcd/state.ts';
import { expiryOf } from '../kernel/backlog.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Deferred, Deferring } from '../kernel/types.ts';
import { messagesOfDeferred } from './deferred-messages.ts';
import { keyOf } from './frames.ts';

/**
 * The stored Events together with those of the backlog, in the order of their keys. `about` limits the latter to the
 * objects of one name.
 */
export function withDeferredEvents(
  written: readonly KubernetesObject[],
  backlog: Deferring | undefined,
  { namespace, about }: { namespace: string; about?: string | undefined },
): KubernetesObject[] {
  const deferred = backlog ? subjectsOf(backlog, namespace, about).flatMap((subject) => backlog.of(subject)) : [];
  if (deferred.length === 0) return written.slice();
  return [...written, ...deferred.map(unstored)]
    .map((event) => ({ key: keyOfEvent(event), event }))
    .sort((a, b) => (a.key < b.key ? -1 : 1))
    .map(({ event }) => event);
}

/** The transaction that would have stored an Event that was deferred. */
export function writeOfDeferred(kernel: Kernel, { namespace, name }: ObjectRef): number | undefined {
  const deferred = kernel.backlog
    ?.allOf(eventSubject(namespace ?? 'default', objectOfEvent(name)))
    .find((one) => storedEvent(one).metadata.name === name);
  return (
    deferred && (messagesOfDeferred(kernel, deferred).find(({ body }) => body.type === 'txn')?.id ?? deferred.cause)
  );
}

/** Until it is stored, an Event has the version of the object that it is about. */
function unstored(deferred: Deferred): KubernetesObject {
  const event = storedEvent(deferred) as Event;
  return stamped(event, Number(event.involvedObject.resourceVersion ?? 1));
}

/** Adds the Events that were deferred before an observer came to its frames, and takes them out when they expire. */
export function deferredEventsFor({ backlog }: Kernel, store: () => Store | undefined): (frame: Frame) => Frame {
  let shown: Deferred[] = [];
  return (frame) => {
    const objects: Frame['objects'][number][] = [];
    if (frame.full) {
      shown = backlog?.subjects().flatMap((subject) => backlog.of(subject)) ?? [];
      shown.sort((a, b) => b.at - a.at);
      for (const event of shown.map(unstored)) objects.push([keyOf(event), event]);
    }
    while (shown.length > 0 && frame.now >= expiryOf(shown.at(-1) as Deferred)) {
      const event = storedEvent(shown.pop() as Deferred);
      if (!store()?.keys.has(keyOfEvent(event))) objects.push([keyOf(event), null]);
    }
    return objects.length === 0 ? frame : { ...frame, objects: [...frame.objects, ...objects] };
  };
}
