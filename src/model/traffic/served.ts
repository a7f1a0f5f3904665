/** The share of requests that are served now. The engine works it out once, and every view reads `UsersView.served`. */
import { hasCondition } from '../api/conditions.ts';
import type { Pod } from '../api/generated/types.ts';
import type { PastRequest } from '../pictures/past.ts';
import type { SecondTally, Served } from '../views/users.ts';
import { percentNow } from './tallies.ts';

/** So many of the latest requests are looked at. */
export const MOST_JUDGED = 30;
/** So many of them are drawn, and decide the share after an error page. */
export const LATEST = 12;

/** So many failures in a row are rarely chance. */
const ENOUGH_FAILURES = 8;

export interface JudgedRequest
  extends Pick<PastRequest, 'sentAt' | 'service' | 'endpoint' | 'pod' | 'end' | 'status' | 'failure'> {
  /** The node whose rules chose its endpoint. */
  readonly routedBy?: string;
  /** The rules chose its endpoint, but it never got there. */
  readonly isStoppedOnWay?: boolean;
}

/** What could answer the next request. Pods and Services are named by their keys. */
export interface Backends {
  pod(key: string): Pod | undefined;
  /** An endpoint that is no pod is undefined. */
  readyPodsOf(service: string): readonly (string | undefined)[];
  /** The same according to a node's rules, which are empty while it has no power. */
  podsInRulesOf(service: string, node: string): readonly (string | undefined)[];
  /** Since when some node's rules have not been updated. */
  readonly rulesFrozenAt?: number;
  /** When the latest fault began. */
  readonly brokenAt?: number;
  /** A change has just closed the way that the latest requests or their calls took. */
  readonly isWayClosed?: boolean;
}

/** An answer that is not in HTTP has no status. */
export const isGood = ({ end, status }: JudgedRequest): boolean =>
  status === undefined ? end === 'answered' : status < 400;

/** Undefined before any request has ended, and while the answers so far say nothing of the next. `past` are the latest requests, oldest first. */
export function servedOf(
  seconds: readonly SecondTally[],
  past: readonly JudgedRequest[],
  backends: Backends,
): Served | undefined {
  const counted = percentNow(seconds);
  if (counted === undefined) return undefined;
  const percent = percentServed(past, counted, backends);
  if (percent === 100 && hasLostItsPods(past, backends)) return undefined;
  const bad = percent < 100 ? past.findLast((one) => !isGood(one)) : undefined;
  const { brokenAt = Number.NEGATIVE_INFINITY } = backends;
  const isUntried = past.length > 0 && past.every(({ sentAt }) => sentAt <= brokenAt);
  const isOutdated = percent === 100 && (isUntried || backends.isWayClosed === true);
  return {
    percent,
    ...(isOutdated && { isOutdated }),
    ...(bad?.failure?.because === 'call-failed' && { failingCall: bad.failure.service }),
    ...((bad?.status === 502 || bad?.status === 504) && { isBadGateway: true }),
    ...(bad?.end === 'answered' && { errorStatus: bad.status }),
  };
}

/** The tallies' share lags behind an outage and its end. The latest requests correct it. */
function percentServed(past: readonly JudgedRequest[], counted: number, backends: Backends): number {
  if (past.at(-1)?.failure?.because === 'no-address' || hasNoPodLeft(past, backends)) return 0;
  // The second in which a fault begins also has the answers from before it.
  const sinceFault = past.filter(({ sentAt }) => sentAt > (backends.brokenAt ?? Number.POSITIVE_INFINITY));
  if (sinceFault.length >= ENOUGH_FAILURES && !sinceFault.some(isGood)) return 0;
  // Rules that nobody updates go on failing a share of the requests, however the last few have fared.
  if (past.some((one) => metStaleRule(one, backends))) return percentGood(past);
  if (hasRecovered(past, backends)) return 100;
  if (past.length > 2 && past.slice(-3).every(foundNoPod)) return 0;
  const latest = past.slice(-LATEST);
  // Error pages end with a new route or file, which no pod's state shows.
  const hasErrorPage = past.some((one) => one.end === 'answered' && !isGood(one));
  return hasErrorPage || (counted === 0 && sparesSomePod(latest, backends)) ? percentGood(latest) : counted;
}

/** Neither the API nor the rules that routed the latest request have a pod for the next one. */
function hasLostItsPods(past: readonly JudgedRequest[], backends: Backends): boolean {
  const { service, routedBy } = past.at(-1) ?? {};
  if (service === undefined || routedBy === undefined) return false;
  return backends.readyPodsOf(service).length + backends.podsInRulesOf(service, routedBy).length === 0;
}

const percentGood = (requests: readonly JudgedRequest[]): number =>
  Math.round((100 * requests.filter(isGood).length) / requests.length);

/** Whether the latest request has failed, and so has the last one to each pod that could get the next. */
function hasNoPodLeft(past: readonly JudgedRequest[], backends: Backends): boolean {
  const newest = past.at(-1);
  if (newest?.service === undefined || !wouldFailAgain(newest)) return false;
  // A pod that the Service no longer lists as ready may still be in a node's rules, and answer.
  const answering = past.flatMap((one) => (isGood(one) && isServing(backends.pod(one.pod ?? '')) ? one.pod : []));
  return [...backends.readyPodsOf(newest.service), ...answering].every((pod) => {
    const last = past.findLast((one) => one.pod === pod);
    return last !== undefined && wouldFailAgain(last);
  });
}

const isServing = (pod: Pod | undefined): boolean =>
  pod !== undefined && pod.metadata.deletionTimestamp === undefined && hasCondition(pod, 'Ready');

/** An overloaded pod or a lossy network fails only some requests. */
const wouldFailAgain = ({ end, failure }: JudgedRequest): boolean =>
  end === 'refused' || failure?.because === 'no-power' || failure?.because === 'nobody-there';

const metStaleRule = (request: JudgedRequest, { rulesFrozenAt = Number.POSITIVE_INFINITY }: Backends): boolean =>
  !isGood(request) && request.endpoint !== undefined && rulesFrozenAt <= request.sentAt;

/** The first second of failures may have no other request, although the Service's other pods still answer. */
function sparesSomePod(latest: readonly JudgedRequest[], backends: Backends): boolean {
  const failing = new Set(latest.filter((one) => !isGood(one)).map((one) => one.pod));
  const service = latest[0]?.service;
  if (failing.size === 0 || failing.has(undefined) || service === undefined) return false;
  return backends.readyPodsOf(service).some((one) => !failing.has(one));
}

/** Its Service had no pod to send it to. */
const foundNoPod = (request: JudgedRequest): boolean =>
  !isGood(request) && request.service !== undefined && request.pod === undefined;

/** Its name was unknown, or its Service had no external address. */
const foundNoAddress = ({ failure }: JudgedRequest): boolean =>
  failure?.because === 'no-name' || failure?.because === 'no-address';

/** The EndpointSlice follows a pod a moment later, and then the rules do. A story pauses in between. */
function isStillRouted({ service, pod, routedBy }: JudgedRequest, backends: Backends): boolean {
  if (service === undefined) return false;
  if (backends.readyPodsOf(service).includes(pod)) return true;
  return routedBy !== undefined && backends.podsInRulesOf(service, routedBy).includes(pod);
}

/** Whether the latest request was answered, and no earlier failure could happen again. */
function hasRecovered(past: readonly JudgedRequest[], backends: Backends): boolean {
  const isOver = (request: JudgedRequest, i: number): boolean => {
    if (foundNoAddress(request)) return true;
    if (request.pod === undefined) return foundNoPod(request);
    if (!isServing(backends.pod(request.pod))) return !isStillRouted(request, backends);
    if (request.isStoppedOnWay) return past.slice(i).some((one) => one.pod === request.pod && isGood(one));
    // The pod has been out of its Service since, was still starting, or has been repaired.
    if (past.slice(i).some(foundNoPod)) return true;
    return i < past.findIndex((one) => one.pod === request.pod && isGood(one));
  };
  return past.slice(-1).some(isGood) && past.every((one, i) => isGood(one) || isOver(one, i));
}
