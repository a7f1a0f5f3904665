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
  /** Those that a proxy has passed on, and for which a packet behind that proxy was lost. Each is marked as lost. */
  readonly stalled: readonly Request[];
}

/** A request that hangs on a lost call counts as lost at once, like one whose own packet was lost. */
export function talliesOf(users: Users, state: UsersState): Tallies {
  const { hanging, stalled } = heldUpOf(users, state);
  const lost = lastTriesAmong(hanging.keys());
  const within = (requests: readonly Request[], at: number): number =>
    requests.filter((request) => askedAt(request) >= at && askedAt(request) < at + 1_000).length;
  return {
    hanging,
    stalled,
    total: shown(users.total, lost.length, stalled.length, users.forDisplay?.errorPages),
    seconds: users.seconds.map(({ at, all, tookMs, retries, forDisplay: errorPages }) => ({
      at,
      ...shown(all, within(lost, at), within(stalled, at), errorPages),
      ...(retries && { retries }),
      ...(tookMs > 0 && { meanMs: tookMs / (all.answered + all.failed) }),
    })),
  };
}

/** Only the total, which a story reads after every message. */
export function totalOf(users: Users, state: UsersState): Tally {
  const { hanging, stalled } = heldUpOf(users, state);
  const lost = users.spec.followsCalls ? lastTriesAmong(hanging.keys()).length : 0;
  return shown(users.total, lost, stalled.length, users.forDisplay?.errorPages);
}

const shown = (count: Tally, hanging: number, stalled: number, errorPages = 0): Tally => ({
  ...count,
  lost: count.lost + hanging,
  ...(stalled > 0 && { stalled }),
  ...(errorPages > 0 && { errorPages }),
});

/** The requests that wait for another one whose packet was lost. A story asks after every step, so one pass finds both. */
export function heldUpOf({ id }: Users, { underWay }: UsersState): Pick<Tallies, 'hanging' | 'stalled'> {
  const hanging = new Map<Request, string>();
  const stalled = new Map<number, Request>();
  const rootOf = ({ call }: Request): Request | undefined => call && underWay.get(String(call.root));
  let root: Request | undefined;
  for (const lost of underWay.values()) {
    if (!lost.isLost) continue;
    const { users, call } = lost;
    // The calls for one request mostly follow each other.
    if (call?.root !== root?.id) root = rootOf(lost);
    if (users === id && call && root && root.outer === undefined && !root.isLost) hanging.set(root, call.to);
    let first = lost;
    let isPassedOn = passedOnFor(lost) !== undefined;
    for (let next = passedOnFor(lost) ?? root; next !== undefined; next = passedOnFor(next) ?? rootOf(next)) {
      first = next;
      isPassedOn ||= passedOnFor(next) !== undefined;
    }
    if (!isPassedOn || first.users !== id || first.isLost) continue;
    const failure = call && ({ because: 'call-failed', service: call.to } as const);
    stalled.set(first.id, { ...first, isLost: true, failure, ...(lost.outer === first && { inner: lost }) });
  }
  return { hanging, stalled: lastTriesAmong(stalled.values()) };
}

const passedOnFor = ({ outer, script }: Request): Request | undefined => outer ?? script?.waiting;

const lastTriesAmong = (requests: Iterable<Request>): Request[] =>
  [...requests].filter((request) => !isRetried(request, 'lost'));
