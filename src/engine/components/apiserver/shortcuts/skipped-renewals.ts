/** The history of Leases lacks the renewals that a quiet cluster has skipped, so no watch may begin before one. */
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { kinds } from '../../../api/kinds/index.ts';
import { leaseHeartbeat } from '../../../api/shortcuts/skipped-renewals.ts';
import type { Env } from '../../../kernel/types.ts';
import { changesAfter } from '../history.ts';
import type { ApiServerState, Change } from '../state.ts';

/**
 * Like `changesAfter`, but a revision before a skipped renewal is too old. It would be without shortcuts too, because
 * the skipping goes on only when the history has forgotten the last read of Leases.
 */
export function allChangesAfter(
  state: ApiServerState,
  { heartbeats }: Env,
  prefix: string,
  revision: number,
): Change[] | undefined {
  const changes = changesAfter(state, prefix, revision);
  if (heartbeats === undefined || prefix !== kinds.leases.storage || changes === undefined) return changes;
  const isBeforeSkip = ({ at, object: { metadata } }: Change): boolean =>
    heartbeats.skippedAt(leaseHeartbeat(metadata.namespace, metadata.name)) > at;
  const outdated = changes.filter(isBeforeSkip);
  if (outdated.length === 0) return changes;
  // A Lease keeps its version while its renewals are skipped, so that version stands for the last of them.
  const own = changesAfter(state, prefix, revision - 1)?.[0];
  const isRecent = own?.revision === revision && isBeforeSkip(own) && !outdated.some(({ key }) => key === own.key);
  return isRecent ? changes.filter((change) => !isBeforeSkip(change)) : undefined;
}

/**
 * Whether one of these Leases may have skipped a renewal since a client got this revision. Any kind of object hands
 * revisions out, and one can last for minutes in a quiet cluster. It is safe if it was written after the skip, or if
 * it is that of a list that has shown the skipped renewals. A Lease's own version is not: it stays the same through
 * all of them, so it does not tell which ones the client has seen.
 */
export function wouldMissRenewals(
  state: ApiServerState,
  { heartbeats }: Env,
  leases: readonly KubernetesObject[],
  revision: number,
): boolean {
  if (heartbeats === undefined || revision >= (heartbeats.shown?.listedAt ?? Number.POSITIVE_INFINITY)) return false;
  const latest = [...state.caches.values()].flatMap(
    ({ changes }) => changes.findLast((change) => change.revision <= revision) ?? [],
  );
  const writtenAt = Math.max(...latest.map(({ at }) => at));
  return leases.some(
    ({ metadata }) => heartbeats.skippedAt(leaseHeartbeat(metadata.namespace, metadata.name)) > writtenAt,
  );
}
