import type { KubernetesObject } from '../../model/api/object.ts';
import { keyOfEvent, storedEvent, subjectsOf } from '../components/apiserver/deferred-events.ts';
import { stamped } from '../components/apiserver/watch-cache.ts';
import type { Deferring } from '../kernel/types.ts';

/**
 * The stored Events together with those of the backlog, in the order of their keys. `about` limits the latter to the
 * objects of one name. They have the version that they would get if they were written now.
 */
export function withDeferredEvents(
  written: readonly KubernetesObject[],
  backlog: Deferring | undefined,
  { revision, namespace, about }: { revision: number; namespace: string; about?: string | undefined },
): KubernetesObject[] {
  const deferred = backlog ? subjectsOf(backlog, namespace, about).flatMap((subject) => backlog.of(subject)) : [];
  if (deferred.length === 0) return written.slice();
  return [...written, ...deferred.map((one) => stamped(storedEvent(one), revision + 1))]
    .map((event) => ({ key: keyOfEvent(event), event }))
    .sort((a, b) => (a.key < b.key ? -1 : 1))
    .map(({ event }) => event);
}
