/** The counts that are shown: the counters, the chart and the share of served requests all come from here. */
import type { SecondTally, Tally } from '../../../model/views/users.ts';
import { askedAt } from './counting.ts';
import { isRetried } from './retries.ts';
import type { Request, Users, UsersState } from './state.ts';

export interface Tallies {
  readonly total: Tally;
  /** The last minute. */
  readonly seconds: SecondTally[];
  /** The requests that wait for a call whose packet was lost, each with the key of the Service that was called. */
  readonly hanging: ReadonlyMap<Request, string>;
}

/** A request that hangs on a lost call counts as lost at once, like one whose own packet was lost. */
export function talliesOf(users: Users, state: UsersState): Tallies {
  const { total, seconds } = users;
  const hanging = hangingOf(users, state);
  const times = lostAmong(hanging).map(askedAt);
  return {
    hanging,
    total: { ...total, lost: total.lost + times.length },
    seconds: seconds.map(({ at, all, tookMs, retries }) => ({
      at,
      ...all,
      lost: all.lost + times.filter((time) => time >= at && time < at + 1_000).length,
      ...(retries && { retries }),
      ...(tookMs > 0 && { meanMs: tookMs / (all.answered + all.failed) }),
    })),
  };
}

/** Only the total, which a story reads after every message. */
export function totalOf(users: Users, state: UsersState): Tally {
  const { total, spec } = users;
  return spec.followsCalls ? { ...total, lost: total.lost + lostAmong(hangingOf(users, state)).length } : total;
}

function hangingOf({ id }: Users, { underWay }: UsersState): Tallies['hanging'] {
  const hanging = new Map<Request, string>();
  for (const { users, call, isLost } of underWay.values()) {
    if (users !== id || call === undefined || !isLost) continue;
    const root = underWay.get(String(call.root));
    if (root && root.outer === undefined && !root.isLost) hanging.set(root, call.to);
  }
  return hanging;
}

const lostAmong = (hanging: Tallies['hanging']): Request[] =>
  [...hanging.keys()].filter((request) => !isRetried(request, 'lost'));
