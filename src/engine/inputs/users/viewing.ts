import type { ActiveFault } from '../../../model/cluster.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import { unansweredOf } from '../../../model/traffic/tallies.ts';
import type { EndpointTally, Failure, Flight, Tally, UsersView } from '../../../model/views/users.ts';
import type { Site } from '../../packets/site.ts';
import { addressOfUsers, firstMachineOf, wantedBy } from '../../packets/target.ts';
import { optionalCallsOf, talliesOfCalls } from './app-calls.ts';
import { failedInOutage, sumOf } from './counting.ts';
import { newestLike } from './following.ts';
import { latencyOf } from './latency.ts';
import { isAskingAt } from './scripts.ts';
import { servedNow } from './served.ts';
import type { Count, Request, Users, UsersState } from './state.ts';
import { talliesOf, totalOf } from './tallies.ts';
import { stopsOf } from './times.ts';

/** What "lately" is. */
const LATELY_MS = 10_000;
/** Of each users so many requests are shown at most. */
const MAX_FLIGHTS = 40;
/** A pod that is applied together with its users exists after so long. */
const SENDER_DUE_MS = 1_000;

/** All users as the page sees them; `since` is when it was told last. */
export function viewUsers(
  usersState: UsersState,
  site: Site,
  faults: readonly ActiveFault[],
  since: number,
): UsersView[] {
  return usersState.users.map((users) => viewOf(users, usersState, site, faults, since));
}

export interface UsersCounts extends Pick<UsersView, 'name' | 'since' | 'total'> {
  readonly endpoints: readonly Pick<EndpointTally, 'address' | 'answered'>[];
}

export const countUsers = (usersState: UsersState): UsersCounts[] =>
  usersState.users.map((users) => ({
    name: users.name,
    since: users.since,
    total: totalOf(users, usersState),
    endpoints: Object.values(users.endpoints).map(({ endpoint, count }) => ({
      address: endpoint.address,
      answered: count.answered,
    })),
  }));

function viewOf(
  of: Users,
  usersState: UsersState,
  site: Site,
  faults: readonly ActiveFault[],
  since: number,
): UsersView {
  const { underWay, over } = usersState;
  const { id, name, spec, script, seconds } = of;
  const tallies = talliesOf(of, usersState);
  const { kernel } = site;
  const service = script ? script.service : wantedBy(spec).service?.join('/');
  const endpoints = endpointsOf(of, kernel.now);
  const nodes: Record<string, Tally> = {};
  for (const { endpoint, count } of Object.values(of.endpoints))
    nodes[endpoint.node] = sumOf([nodes[endpoint.node], count]);
  const latency = latencyOf(of.took);
  const entry = firstMachineOf(spec, site);
  const ended: Request[] = [];
  for (const request of over.values()) if ((request.endsAt ?? 0) > since && request.users === id) ended.push(request);
  const isFailing = seconds.some(({ at, all }) => at > kernel.now - LATELY_MS && unansweredOf(all) > 0);
  const bad = isFailing ? newestLike(usersState, { users: name, isBad: true }) : undefined;
  const failure = bad?.inner?.failure ?? bad?.failure;
  const hasSender = !hasLostSender(of, site);
  const served = hasSender ? servedNow(of, tallies, usersState, site, faults) : undefined;
  const optionalCalls = optionalCallsOf(of, kernel.now);
  const own = [...underWay.values()].filter((request) => request.users === id);
  return {
    name,
    spec,
    isAsking: hasSender && isAskingAt(of, kernel.now),
    ...(own.some(({ isLost }) => isLost) && { hasUndecided: true }),
    ...(script && { isScript: true }),
    since: of.since,
    address: addressOfUsers(spec, site),
    ...(service && { service: `Service/${service}` }),
    ...(of.route !== undefined && { route: of.route }),
    ...(entry && { entry }),
    total: tallies.total,
    unserved: of.forDisplay?.unserved ?? 0,
    ...(failedInOutage(of) > 0 && { failedInOutage: failedInOutage(of) }),
    ...(served && { served }),
    ...(of.retries && { retries: of.retries }),
    seconds: tallies.seconds,
    endpoints,
    nodes,
    ...(spec.followsCalls && { calls: talliesOfCalls(of, usersState, kernel.now) }),
    ...(optionalCalls.length > 0 && { optionalCalls }),
    ...(failure && { failure }),
    ...(latency && { latency }),
    inFlight: own
      .filter((request) => (request.outer ?? request).call === undefined)
      .slice(-MAX_FLIGHTS)
      .map(flightOf),
    ended: ended.slice(-MAX_FLIGHTS).map(flightOf),
  };
}

/** Requests that no pod sends say nothing about the app that they are meant for. */
function hasLostSender({ spec: { from = '' }, script, since }: Users, site: Site): boolean {
  if (script !== undefined || !from.startsWith('Pod/') || site.kernel.now < since + SENDER_DUE_MS) return false;
  const { namespace, name } = splitKey(from);
  return site.get('Pod', namespace, name) === undefined;
}

function endpointsOf({ endpoints, seconds }: Users, now: number): EndpointTally[] {
  const recent = seconds.filter(({ at }) => at > now - LATELY_MS);
  const tallies = Object.values(endpoints).map(({ endpoint, count }): EndpointTally => {
    const { address, node, pod } = endpoint;
    const lately = sumOf(recent.map(({ byEndpoint }) => byEndpoint[address]));
    const last = seconds.findLast(({ byEndpoint }) => hasEnds(byEndpoint[address]));
    const newest = last && { at: last.at, ...(last.byEndpoint[address] as Count) };
    return { address, node, ...(pod && { pod }), ...count, lately, ...(newest && { newest }) };
  });
  // What an Ingress controller has handed on is its pod's no more.
  return tallies.filter(({ sent }) => sent > 0).sort((a, b) => (a.address < b.address ? -1 : 1));
}

/** Where and when a request comes by: there within the time until it is served, and back until its end. */
function flightOf(request: Request): Flight {
  const { id, sentAt, endpoint, end, status, isLost, failure } = request;
  const stoppedAt = failure === undefined ? undefined : 'to' in failure ? failure.to : placeOf(failure);
  const known = end ?? (isLost ? 'lost' : undefined);
  return {
    id,
    sentAt,
    hops: stopsOf(request).map(({ place, at }) => ({ place, at })),
    ...(stoppedAt && { stoppedAt }),
    ...(endpoint && { endpoint: endpoint.address }),
    ...(known && { end: known }),
    ...(status !== null && { status }),
  };
}

const hasEnds = (count: Count | undefined): boolean =>
  count !== undefined && count.answered + count.failed + count.refused + count.lost > 0;

const placeOf = (failure: Failure): string | undefined => ('machine' in failure ? failure.machine : undefined);
