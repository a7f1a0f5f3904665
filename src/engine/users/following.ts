import type { ActiveFault, Fault } from '../door.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { Site } from '../packets/site.ts';
import type { Request, UsersBook } from './book.ts';
import { stopsOf } from './times.ts';
import type { About, Failure, FollowedRequest, RequestLike, Stop } from './view.ts';

/** A request with its whole way; without an id the newest that is over. Undefined when it is not kept any more. */
export function followRequest(
  book: UsersBook,
  site: Site,
  faults: readonly ActiveFault[],
  id: number | RequestLike = {},
): FollowedRequest | undefined {
  const { over, underWay, users } = book;
  const key = String(id);
  const found = typeof id === 'object' ? newestLike(book, id) : (over.get(key) ?? underWay.get(key));
  if (found === undefined) return undefined;
  const { sentAt, target, tries, endpoint, endsAt, end, status, failure, isLost, isKept } = found;
  const known = end ?? (isLost ? 'lost' : undefined);
  const stops = stopsOf(found);
  const about = failure && (staleBy(site.kernel, faults, found, stops) ?? aboutOf(site, failure, endpoint?.pod ?? ''));
  return {
    id: found.id,
    users: users.find((one) => one.id === found.users)?.name ?? '',
    sentAt,
    host: target.host,
    path: target.path,
    tries,
    isKept,
    stops,
    ...(found.lookUp && { lookUp: found.lookUp }),
    ...(endpoint && { endpoint: endpoint.address }),
    ...(endsAt !== undefined && { endsAt }),
    ...(known && { end: known }),
    ...(status !== undefined && { status }),
    ...(failure && { failure }),
    ...(about !== undefined && { about }),
  };
}

function newestLike({ over, underWay, users }: UsersBook, like: RequestLike): Request | undefined {
  const senders = users.find(({ name }) => name === like.users)?.id;
  const isLike = (request: Request): boolean =>
    request.outer === undefined &&
    (like.users === undefined || request.users === senders) &&
    (like.endpoint === undefined || like.endpoint === request.endpoint?.address) &&
    (like.isBad === undefined || like.isBad === (request.end !== 'answered'));
  // Whoever asks for a certain one does not want to wait until a lost one is given up.
  const lost = like.isBad || like.endpoint ? [...underWay.values()].filter(({ isLost }) => isLost) : [];
  return [...over.values(), ...lost].findLast(isLike);
}

/** The stop of a kube-proxy whose old rules have sent a request to nobody, or turned it away. */
function staleBy(
  kernel: Kernel,
  faults: readonly ActiveFault[],
  { failure, sentAt }: Request,
  stops: readonly Stop[],
): number | undefined {
  if (!['nobody-there', 'rejected', 'dropped'].includes(failure?.because ?? '')) return undefined;
  const chooser = stops.find(({ matches }) => matches.length > 0)?.place;
  const stop = faults.find(
    ({ fault, since }) => fault.kind === 'kube-proxy-stop' && fault.target === chooser && since <= sentAt,
  );
  return stop && newestFault(kernel, stop.fault.kind, chooser);
}

/** A Service that has nobody: its slice knows when and why the last one left. */
function listOf(site: Site, service: string): About {
  const [namespace, name] = service.split('/');
  const slice = site
    .list('EndpointSlice', namespace)
    .find(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === name);
  return refOf(slice ? `EndpointSlice/${namespace}/${slice.metadata.name}` : `Service/${service}`);
}

/** The act that broke something, or the object that is not as it should be. */
function aboutOf(site: Site, failure: Failure, pod: string): About | undefined {
  const { kernel } = site;
  switch (failure.because) {
    case 'no-power':
      return faultOn(kernel, [failure.machine]);
    case 'wire-cut':
      return faultOn(kernel, [failure.from, failure.to]);
    case 'balancer':
      return failure.why === 'stopped' ? newestFault(kernel, 'cloud-lb-stop') : refOf(`Service/${failure.service}`);
    case 'no-route':
      return newestFault(kernel, 'cloud-route-gone');
    case 'policy':
      return refOf(`NetworkPolicy/${failure.namespace}/${failure.policies[0]}`);
    case 'no-address':
    case 'no-sender':
      return refOf(failure.name);
    case 'rejected':
      return failure.service === undefined ? undefined : listOf(site, failure.service);
    case 'dropped':
      return failure.service === undefined ? undefined : refOf(`Service/${failure.service}`);
    case 'nobody-listens':
    case 'nobody-there':
    case 'reset':
      return pod === '' ? undefined : refOf(pod);
    default:
      return undefined;
  }
}

/** The newest fault that was done to one of the machines, or to a wire of theirs. */
function faultOn({ log }: Kernel, machines: readonly string[]): number | undefined {
  const isAbout = (name: string): boolean =>
    machines.some((machine) => name === machine || name.endsWith(`@${machine}`));
  return log.acts.findLast(({ body }) => {
    const { fault } = body as { fault?: Fault };
    return body.type === 'fault' && [fault?.target ?? [], fault?.to ?? []].flat().some(isAbout);
  })?.id;
}

function newestFault({ log }: Kernel, kind: string, target?: string): number | undefined {
  return log.acts.findLast(({ body }) => {
    const { fault } = body as { fault?: Fault };
    return body.type === 'fault' && fault?.kind === kind && (target === undefined || fault.target === target);
  })?.id;
}

function refOf(key: string): About {
  const [kind = '', namespace = '', name = ''] = key.split('/');
  return { kind, namespace, name };
}
