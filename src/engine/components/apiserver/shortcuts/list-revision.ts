import { kinds } from '../../../api/kinds/index.ts';
import { withSkippedRenewal } from '../../../api/shortcuts/skipped-renewals.ts';
import type { Effect } from '../../../kernel/types.ts';
import { askEtcd, bodyOf } from '../etcd-requests.ts';
import type { Handling } from '../server.ts';
import { existing } from '../watch.ts';
import { filterOf, type WatchFilter } from '../watch-filter.ts';

const MARK_MS = 1_000;

/**
 * A list that shows skipped renewals needs a revision of its own, because a list of another kind may have handed out the
 * present one before them. A short-lived key outside the API's prefix advances it, and the list is served after that.
 */
export function advanceRevision({ state, env, from, request, since, info }: Handling): Effect[] | undefined {
  if (
    info.resource.storage !== kinds.leases.storage ||
    info.verb !== 'list' ||
    request.query?.continue ||
    state.etcdLost
  )
    return undefined;
  if (env.heartbeats?.shown?.listedAt !== undefined) return undefined;
  const leases = existing(state, info.resource, filterOf(info.resource, '', {}) as WatchFilter);
  if (leases.every((lease) => withSkippedRenewal(lease, env) === lease)) return undefined;
  const value = { apiVersion: 'v1', kind: 'Status', metadata: { name: 'skipped-renewals' } };
  const mark = { key: `skipped-renewals/${env.now}`, value, ttlMs: MARK_MS };
  const waiting = {
    wait: 'list',
    from,
    request,
    since,
    deferred: { subjects: [], lastId: 0, events: [mark] },
  } as const;
  return askEtcd(state, waiting, bodyOf(state, waiting) as object);
}
