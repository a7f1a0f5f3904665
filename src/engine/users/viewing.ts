import type { Site } from '../packets/site.ts';
import { OUTSIDE } from '../packets/wires.ts';
import type { Request, Users, UsersBook } from './book.ts';
import { sumOf } from './counting.ts';
import { latencyOf } from './latency.ts';
import { addressOfUsers, entryOf, targetOf, wantedBy } from './target.ts';
import { stopsOf } from './times.ts';
import type { EndpointTally, Failure, Flight, UsersView } from './view.ts';

/** What "lately" is. */
const LATELY_MS = 10_000;
/** Of each users so many requests are shown at most. */
const MAX_FLIGHTS = 40;

/** All users as the page sees them; `since` is when it was told last. */
export function viewUsers(book: UsersBook, site: Site, since: number): UsersView[] {
  return book.users.map((users) => viewOf(users, book, site, since));
}

function viewOf(of: Users, { underWay, over }: UsersBook, site: Site, since: number): UsersView {
  const { id, name, spec, isAsking, total, seconds } = of;
  const { kernel } = site;
  const { service } = wantedBy(spec);
  const latency = latencyOf(of.took);
  const { from = OUTSIDE } = spec;
  const target = targetOf(spec, site);
  const usual = from === OUTSIDE ? (spec.via ?? entryOf(kernel)) : undefined;
  const entry = 'because' in target ? usual : target.first;
  const ended: Request[] = [];
  for (const request of over.values()) if ((request.endsAt ?? 0) > since && request.users === id) ended.push(request);
  return {
    name,
    spec,
    isAsking,
    since: of.since,
    address: addressOfUsers(spec, site),
    ...(service && { service: `Service/${service.join('/')}` }),
    ...(entry && { entry }),
    total: { ...total },
    seconds: seconds.map(({ at, all }) => ({ at, ...all })),
    endpoints: endpointsOf(of, kernel.now),
    ...(latency && { latency }),
    inFlight: [...underWay.values()]
      .filter(({ users }) => users === id)
      .slice(-MAX_FLIGHTS)
      .map(flightOf),
    ended: ended.slice(-MAX_FLIGHTS).map(flightOf),
  };
}

function endpointsOf({ endpoints, seconds }: Users, now: number): EndpointTally[] {
  const recent = seconds.filter(({ at }) => at > now - LATELY_MS);
  const tallies = Object.values(endpoints).map(({ endpoint, count }): EndpointTally => {
    const { address, node, pod } = endpoint;
    const lately = sumOf(recent.map(({ byEndpoint }) => byEndpoint[address]));
    return { address, node, ...(pod && { pod }), ...count, lately };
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
    ...(status !== undefined && { status }),
  };
}

const placeOf = (failure: Failure): string | undefined => ('machine' in failure ? failure.machine : undefined);
