/** Records how the users' requests end, and what has stopped each one that fails. */
import { unservedOf } from '../../../model/traffic/tallies.ts';
import type { Tally } from '../../../model/views/users.ts';
import { isServed } from '../../inputs/users/counting.ts';
import type { Request, UsersState } from '../../inputs/users/state.ts';
import type { Loss, Traffic, Write } from './happening.ts';
import { LossCauses, type Surroundings } from './loss-causes.ts';

/** What has to be asked of a cluster to tell how its users fare. */
export interface Asked extends Surroundings {
  /** @internal */
  usersState(): UsersState | undefined;
  usersTotal(): Tally;
  shownTotal(names?: readonly string[]): Tally;
}

/** A request that begins to hang changes no counter. Looking for those is costly, so it is done only this often. */
const HANGING_MS = 100;

/** A request, the one that was sent for it, and so on, up to the one that has failed by itself. */
type Chain = readonly [Request, ...Request[]];

export class RequestLog {
  private readonly cluster: Asked;
  private readonly causes: LossCauses;
  private readonly began: number;
  /** The ids of the requests whose loss has been recorded. */
  private readonly lost: Set<number>;
  /** The last look, with the number of requests that the users' own counters had as ended. */
  private last: { readonly at: number; readonly ended: number; readonly total: Tally };

  /** It goes on where `previous` has stopped. */
  constructor(cluster: Asked, previous?: RequestLog) {
    const { now } = cluster.kernel;
    this.cluster = cluster;
    this.causes = new LossCauses(cluster, previous?.causes);
    this.began = previous?.began ?? now;
    this.lost = new Set(previous?.lost);
    this.last = previous?.last ?? { at: now, ended: endedIn(cluster.usersTotal()), total: cluster.shownTotal() };
    const state = cluster.usersState();
    // Requests that hang already have been counted before.
    if (state && !previous) this.newLosses(state);
  }

  /** Call it with every write, because an earlier one may be why a request fails. */
  note(write: Write): void {
    this.causes.note(write);
  }

  /** What has become of requests since the last look, if anything. */
  look(): Traffic | undefined {
    const { cluster, last } = this;
    const state = cluster.usersState();
    if (state === undefined) return undefined;
    const at = cluster.kernel.now;
    const ended = endedIn(cluster.usersTotal());
    if (ended === last.ended && at < last.at + HANGING_MS) return undefined;
    const total = cluster.shownTotal();
    this.last = { at, ended, total };
    const more = unservedOf(total) - unservedOf(last.total);
    if (more === 0 && total.answered === last.total.answered) return undefined;
    return { total, losses: more > 0 ? this.newLosses(state) : [] };
  }

  private newLosses(state: UsersState): Loss[] {
    const losses: Loss[] = [];
    /** By the id of a request: a failed one that its server has sent. That has ended first. */
    const relayed = new Map<number, Chain>();
    const ended = [...state.over.values()].filter((one) => !isServed(one) && (one.endsAt ?? 0) >= this.began);
    const hanging = [...state.underWay.values()].filter(({ isLost }) => isLost);
    for (const request of [...ended, ...hanging]) {
      if (this.lost.has(request.id) && !request.script?.waiting) continue;
      const own = chainFrom(request);
      let chain: Chain | undefined = own.at(-1)?.failure
        ? own
        : [request, ...(relayed.get(request.id) ?? own.slice(1))];
      // Whoever waits for a lost request has failed with it.
      while (chain !== undefined) {
        const loss = this.record(chain, state);
        if (loss) losses.push(loss);
        const waiting = waitingFor(chain[0], state);
        if (waiting) relayed.set(waiting.id, chain);
        chain = waiting && request.isLost ? [waiting, ...chain] : undefined;
      }
    }
    return losses;
  }

  /** Users count neither what a proxy passes on nor the calls between apps. */
  private record(chain: Chain, state: UsersState): Loss | undefined {
    const [{ id, outer, call, users, sentAt, status, endpoint }] = chain;
    const name = outer || call || this.lost.has(id) ? undefined : state.users.find((one) => one.id === users)?.name;
    if (name === undefined) return undefined;
    this.lost.add(id);
    const stopped = chain.at(-1) as Request;
    return {
      users: name,
      sentAt,
      status: status ?? undefined,
      node: endpoint?.node,
      call: chain.findLast((one) => one.call)?.call,
      isRelayed: chain.slice(1).some(({ script }) => script?.waiting),
      failure: stopped.failure,
      cause: this.causes.causeOf(stopped),
      lacking: this.causes.lackingFor(stopped),
    };
  }
}

const endedIn = (total: Tally): number => total.answered + unservedOf(total);

/** Follows a failure into what a proxy has passed on, and into the call that has failed. */
function chainFrom(request: Request): Chain {
  const { inner, failure, calls } = request;
  const failedCall = failure?.because === 'call-failed' && calls?.find(({ call }) => call?.to === failure.service);
  const next = inner?.failure ? inner : failedCall;
  return next ? [request, ...chainFrom(next)] : [request];
}

/** The request for whose sake a proxy or a program has sent this one. */
const waitingFor = ({ outer, script, call }: Request, { underWay }: UsersState): Request | undefined =>
  outer ?? script?.waiting ?? (call && underWay.get(String(call.root)));
