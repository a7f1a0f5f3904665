import type { EndpointSlice } from '../../model/api/generated/types.ts';
import type { UsersView } from '../../model/cluster.ts';
import { unansweredOf } from '../../model/tallies.ts';
import { splitKey } from './keys.ts';
import type { Mirror } from './mirror.ts';
import { entryOf } from './users.ts';

/** Where requests end just now. */
export interface End {
  /** `10.244.1.2:80`; absent for those that no rule sends on. */
  readonly endpoint?: string;
  readonly node: string;
  readonly pod?: string;
  readonly isBad: boolean;
}

/** An address on the list of a Service. */
export interface Listed {
  readonly address: string;
  readonly node: string | undefined;
  readonly isReady: boolean;
}

/** What the EndpointSlices of the Service with this key say. */
export function listedBy(mirror: Mirror, service: string): readonly Listed[] {
  const { namespace, name } = splitKey(service);
  return mirror
    .slicesOfService(namespace, name)
    .flatMap((key) => mirror.object<EndpointSlice>(key)?.endpoints ?? [])
    .map(({ addresses, nodeName, conditions }) => ({
      address: addresses[0] ?? '',
      node: nodeName,
      isReady: conditions?.ready !== false,
    }));
}

/** An endpoint that is on no list is still drawn until its turn has failed to come so often. */
const TURNS = 6;

/** The endpoints that get requests, and whether the last ones were answered there. */
export function endsOf(mirror: Mirror, users: UsersView | undefined): readonly End[] {
  const last = users?.seconds.findLast((second) => second.answered + unansweredOf(second) > 0);
  if (users === undefined || last === undefined) return [];
  const asked = users.endpoints.filter(({ lately }) => lately.sent > 0);
  const quietMs = (1_000 * TURNS * asked.length) / (users.spec.perSecond ?? 1);
  const ready = (users.service === undefined ? [] : listedBy(mirror, users.service)).filter(({ isReady }) => isReady);
  const isSilent = users.seconds.slice(-2).every(({ answered }) => answered === 0);
  const listed = new Set(isSilent ? [] : ready.map(({ address }) => address));
  const ends: End[] = [];
  let unsent = unansweredOf(last);
  for (const { address, node, pod, newest } of asked) {
    if (newest === undefined || (last.at - newest.at > quietMs && !listed.has(address.split(':')[0]!))) continue;
    if (newest.at === last.at) unsent -= unansweredOf(newest);
    ends.push({ endpoint: address, node, pod, isBad: unansweredOf(newest) > 0 });
  }
  const entry = entryOf(mirror, users);
  if (unsent <= 0 || entry === undefined || !users.isAsking) return ends;
  return [...(isSilent ? [] : ends), { node: entry, isBad: true }];
}
