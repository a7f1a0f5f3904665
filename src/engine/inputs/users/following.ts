import type { ActiveFault, Fault } from '../../../model/cluster.ts';
import { BROWSER_AGENT } from '../../../model/laptop.ts';
import type { About, BrowserRequest, Failure, FollowedRequest, RequestLike, Stop } from '../../../model/views/users.ts';
import type { Kernel } from '../../kernel/kernel.ts';
import type { MachineConfig } from '../../os/node/config.ts';
import { networkOf } from '../../packets/machine-network.ts';
import type { Site } from '../../packets/site.ts';
import { OUTSIDE } from '../../packets/wires.ts';
import { LAPTOP } from '../../setup/machines.ts';
import { isServed } from './counting.ts';
import { placesOf } from './request.ts';
import type { AppCall, Request, UsersState } from './state.ts';
import { heldUpOf } from './tallies.ts';
import { stopsOf } from './times.ts';

/** A request with its whole way; without an id the newest that is over. Undefined when it is not kept any more. */
export function followRequest(
  usersState: UsersState,
  site: Site,
  faults: readonly ActiveFault[],
  id: number | RequestLike = {},
): FollowedRequest | undefined {
  const { over, underWay } = usersState;
  const key = String(id);
  const found = typeof id === 'object' ? newestLike(usersState, id) : (over.get(key) ?? underWay.get(key));
  return found && followed(usersState, site, faults, found);
}

/** The last request of the page's Browser that has gone through the cluster's network. */
export function browserRequest({ over }: UsersState): BrowserRequest | undefined {
  const found = [...over.values()].findLast(
    ({ script }) => script?.terminal !== undefined && script.sent?.headers['user-agent'] === BROWSER_AGENT,
  );
  if (found === undefined) return undefined;
  // A proxy answers by itself if its own request has failed.
  const { endpoint } = found.inner?.status == null ? found : found.inner;
  return { id: found.id, failure: found.inner?.failure ?? found.failure, ...(endpoint && { endpoint }) };
}

function followed(usersState: UsersState, site: Site, faults: readonly ActiveFault[], found: Request): FollowedRequest {
  const { sentAt, target, tries, endpoint, endsAt, end, status, isLost, isKept } = found;
  // What has stopped the request of an Ingress controller has stopped the one that it was sent for.
  const failure = found.inner?.failure ?? found.failure;
  const known = end ?? (isLost ? 'lost' : undefined);
  const stops = stopsOf(found);
  const calls = (found.inner ?? found).calls?.map((call) => {
    const { from, to } = call.call as AppCall;
    return { from, to, request: followed(usersState, site, faults, call) };
  });
  const about =
    failure?.because === 'call-failed'
      ? calls?.find(({ to }) => to === failure.service)?.request.about
      : failure && (staleBy(site.kernel, faults, found, stops) ?? aboutOf(site, failure, found));
  const users = found.call ? undefined : usersState.users.find((one) => one.id === found.users);
  return {
    id: found.id,
    users: users?.name ?? '',
    sentAt,
    host: target.host,
    path: target.path,
    tries,
    isKept,
    stops,
    ...(found.lookUp && { lookUp: found.lookUp }),
    ...(endpoint && { endpoint: endpoint.address }),
    ...(endsAt !== null && { endsAt }),
    ...(known && { end: known }),
    ...(status !== null && { status }),
    ...(failure && { failure }),
    ...(about !== undefined && { about }),
    ...(calls && { calls }),
  };
}

export function newestLike(state: UsersState, like: RequestLike): Request | undefined {
  const { over, underWay, users } = state;
  const senders = users.find(({ name }) => name === like.users)?.id;
  const isLike = (request: Request): boolean =>
    request.outer === undefined &&
    request.call === undefined &&
    (like.users === undefined || request.users === senders) &&
    (like.endpoint === undefined || like.endpoint === request.endpoint?.address) &&
    (like.isBad === undefined || like.isBad !== isServed(request));
  // Whoever asks for a certain one does not want to wait until a lost one is given up.
  const lost = like.isBad || like.endpoint ? [...underWay.values()].filter(({ isLost }) => isLost) : [];
  const stalled = like.isBad && like.asUsersSee ? users.flatMap((one) => heldUpOf(one, state).stalled) : [];
  return [...over.values(), ...lost, ...stalled].findLast(isLike);
}

/** The stop of a kube-proxy whose old rules have sent a request to nobody, or turned it away. */
function staleBy(
  kernel: Kernel,
  faults: readonly ActiveFault[],
  request: Request,
  stops: readonly Stop[],
): number | undefined {
  const { failure, sentAt } = request;
  if (!['nobody-there', 'rejected', 'dropped'].includes(failure?.because ?? '')) return undefined;
  const chooser = stops.find(({ matches }) => matches.length > 0)?.place ?? '';
  const stop = faults.find(
    ({ fault, since }) => fault.kind === 'kube-proxy-stop' && fault.target === chooser && since <= sentAt,
  );
  return stop && newestFault(kernel, request, [stop.fault.kind], [chooser]);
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
function aboutOf(site: Site, failure: Failure, request: Request): About | undefined {
  const { kernel } = site;
  const pod = request.endpoint?.pod ?? '';
  const fault = (kinds: readonly string[], targets: readonly string[]): number | undefined =>
    newestFault(kernel, request, kinds, targets);
  switch (failure.because) {
    case 'no-power':
      return (
        fault(['node-power-off', 'node-reboot', 'cloud-vm-gone'], [failure.machine]) ??
        fault(['zone-outage'], [(kernel.machine(failure.machine).config as MachineConfig).zone ?? ''])
      );
    case 'wire-cut':
      return fault(['partition'], [failure.from, failure.to]);
    case 'too-late':
      if (failure.slowedBy && pod !== '') return refOf(pod);
      return fault(['link-latency', 'message-drop'], placesOf(request.inner ?? request));
    case 'balancer':
      return failure.why === 'stopped'
        ? fault(['cloud-lb-stop'], [failure.service])
        : refOf(`Service/${failure.service}`);
    case 'no-route': {
      const owner = [...kernel.machines.keys()].filter((name) => networkOf(kernel, name).isOwnRange(failure.address));
      return fault(['cloud-route-gone'], owner);
    }
    case 'policy':
      return refOf(`NetworkPolicy/${failure.namespace}/${failure.policies[0]}`);
    case 'no-address':
    case 'no-sender':
      return refOf(failure.name);
    case 'no-backend':
    case 'rejected':
      return failure.service === undefined ? undefined : listOf(site, failure.service);
    case 'dropped':
      return failure.service === undefined ? undefined : refOf(`Service/${failure.service}`);
    case 'nobody-listens':
    case 'nobody-there':
    case 'reset':
    case 'shed':
      return pod === '' ? undefined : refOf(pod);
    default:
      return undefined;
  }
}

/** The newest fault of these kinds, before the request ended, that was done to one of the targets or to all. */
function newestFault(
  { log, now }: Kernel,
  { endsAt }: Request,
  kinds: readonly string[],
  targets: readonly string[],
): number | undefined {
  const isMeant = (name: string): boolean => targets.includes(name === LAPTOP ? OUTSIDE : name);
  return log.acts.findLast(({ body, sentAt }) => {
    const { fault } = body as { fault?: Fault };
    if (body.type !== 'fault' || fault === undefined || !kinds.includes(fault.kind) || sentAt > (endsAt ?? now))
      return false;
    return fault.target === undefined || [fault.target, fault.to ?? []].flat().some(isMeant);
  })?.id;
}

function refOf(key: string): About {
  const [kind = '', namespace = '', name = ''] = key.split('/');
  return { kind, namespace, name };
}
