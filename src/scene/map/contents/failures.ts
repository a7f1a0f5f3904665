import type { Pod } from '../../../model/api/generated/types.ts';
import { splitKey } from '../../../model/objects/keys.ts';
import type { PastRequest } from '../../../model/pictures/past.ts';
import type { ClusterState } from '../../../model/state/cluster-state.ts';
import { causeOfFailure } from '../../../model/traffic/failure-cause.ts';
import { endpointsOf } from '../../../model/traffic/requests.ts';
import { viewOf } from '../../../model/views/components.ts';
import type { Sheet } from '../../kit/sheet/sheet.ts';
import { resultOf, serviceOf } from '../../kit/sheet/traffic.ts';
import { TEXT } from '../text.ts';
import { shortNodeName } from './node-names.ts';

/** A failure is shown for this long after the last request to its place. */
const SHOWN_MS = 6_000;

/** The cause in a few words, by the key of the pod or the Service at which the latest request has failed. */
export function failuresOf(sheet: Sheet, requests: readonly PastRequest[]): Map<string, string> {
  const { state } = sheet;
  const failures = new Map<string, string>();
  /** A sender's own failure ends with its next request to the same place. One to another place says nothing about it. */
  const unreached = new Map<string, string>();
  for (const request of requests) {
    if (state.now - request.sentAt > SHOWN_MS) continue;
    const { pod, sender, failure, end } = request;
    const service = serviceOf(sheet, request);
    const destination = `${request.host}:${request.port}`;
    for (const key of [pod, service]) failures.delete(key ?? '');
    if (unreached.get(sender) === destination) failures.delete(sender);
    // A failed call is marked where it has failed, and not at each of its callers.
    if (end === 'answered' || failure?.because === 'call-failed' || hasLeftRules(state, request)) continue;
    const isAtSender =
      (failure?.because === 'no-power' && failure.machine === state.object<Pod>(sender)?.spec.nodeName) ||
      failure?.because === 'no-name' ||
      (failure?.because === 'policy' && failure.direction === 'Egress');
    const existing = isAtPod(state, request) ? pod : service;
    const place = isAtSender ? sender : failure?.because === 'no-backend' ? `Service/${failure.service}` : existing;
    if (place === undefined) continue;
    failures.set(place, causeOf(state, request));
    if (isAtSender) unreached.set(sender, destination);
    else unreached.delete(place);
  }
  return failures;
}

/** A pod is not to blame when it is another node that is off or cut off. */
function isAtPod(state: ClusterState, { pod = '', failure }: PastRequest): boolean {
  const node = state.object<Pod>(pod)?.spec.nodeName;
  if (node === undefined) return false;
  if (failure?.because === 'no-power') return failure.machine === node;
  return (
    failure?.because !== 'wire-cut' || state.faults.some(({ fault }) => [fault.target, fault.to].flat().includes(node))
  );
}

/** Whether the node that chose the request's endpoint would no longer choose it. */
function hasLeftRules(state: ClusterState, request: PastRequest): boolean {
  const { service, endpoint, isKept, pod = '' } = request;
  if (service === undefined || endpoint === undefined || isKept) return false;
  const rules = viewOf(state.component(`machine@${firstNodeOf(state, request)}`), 'machine')?.endpoints;
  const ip = endpoint.split(':')[0] ?? '';
  if (rules === undefined) return !endpointsOf(state, service).some((one) => one.pod === pod && one.isReady);
  return !Object.values(rules).some((addresses) => addresses.includes(ip));
}

/** The node whose rules the request has met. */
export const firstNodeOf = (state: ClusterState, { places }: PastRequest): string | undefined =>
  places.find((place) => state.object(`Node//${place}`) !== undefined);

export function causeOf(state: ClusterState, request: PastRequest): string {
  const { failure } = request;
  if (failure?.because === 'call-failed') return TEXT.callFails(splitKey(failure.service).name);
  if (failure?.because === 'rejected' && failure.service !== undefined) return TEXT.service.noneReady;
  if (failure?.because === 'no-power') return TEXT.isOff(shortNodeName(state, failure.machine));
  // The unused address is the one that the rules have chosen, and not the Service's own.
  if (failure?.because === 'nobody-there' && request.service && request.endpoint) {
    const isListed = endpointsOf(state, request.service).some(
      ({ ip, isReady }) => isReady && ip === failure.address.split(':')[0],
    );
    return isListed ? TEXT.podGone : TEXT.oldRules;
  }
  const cause = causeOfFailure(failure);
  return cause === undefined || cause === 'call-failed' ? resultOf(request) : TEXT.causes[cause];
}
