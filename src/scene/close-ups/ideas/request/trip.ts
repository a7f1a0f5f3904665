/** The latest request, and how far it got. */
import type { Pod, Service, ServicePort } from '../../../../model/api/generated/types.ts';
import { keyIn } from '../../../../model/objects/keys.ts';
import type { PastRequest } from '../../../../model/pictures/past.ts';
import { endpointsOf } from '../../../../model/traffic/requests.ts';
import { type App, byAge } from '../../../kit/apps.ts';
import { fewOf } from '../../../kit/sheet/pods.ts';
import type { Sheet } from '../../../kit/sheet/sheet.ts';
import { appOf, fittest, serviceSubject } from '../../../kit/sheet/subjects.ts';
import { callerFor, keepsTyped, podsBehind, serviceOf, type Traffic, trafficOf } from '../../../kit/sheet/traffic.ts';
import { isActive } from '../../../kit/sheet/workloads.ts';
import { secretsIn } from '../../../kit/staging.ts';
import { TEXT } from './text.ts';

/** Where a request ended: at DNS, on its way to a Service, at its port, for want of pods, on its way to a pod, at the pod's port, or in the app. */
export type Stage = 'name' | 'before' | 'port' | 'pods' | 'way' | 'door' | 'app';

export interface Trip extends Traffic {
  readonly sender: string;
  readonly last?: PastRequest;
  readonly stage?: Stage;
  /** Absent if the request went straight to its address. */
  readonly service?: Service;
  readonly port?: ServicePort;
  /** Whose pods are shown where no Service is. */
  readonly app?: App;
  readonly pods: readonly Pod[];
  readonly more: number;
  /** A new request would fare differently: the last one's pod is gone, or its Service or the endpoints have changed. */
  readonly isOutdated: boolean;
  /** The Service's `targetPort` has changed since the last request. */
  readonly isRedirected: boolean;
}

const MOST_PODS = 2;

/** A proxy is the end of the way here: the picture of routes shows what comes after it. */
export const podOf = ({ places, pod }: PastRequest): string | undefined =>
  places.find((place) => place.startsWith('Pod/')) ?? pod;

function portOf({ spec }: Service, { port }: PastRequest): ServicePort | undefined {
  return spec?.ports?.find((one) => one.port === port || one.nodePort === port);
}

export function stageOf(sheet: Sheet, request: PastRequest): Stage {
  const { failure, names, lookUp, status, places, service: taken, endpoint } = request;
  if (status !== undefined) return 'app';
  if (failure?.because === 'no-name' || (names !== undefined && !lookUp?.records.length)) return 'name';
  const service = sheet.state.object<Service>(serviceOf(sheet, request) ?? '');
  const hasRules = service !== undefined && service.spec?.clusterIP !== 'None';
  if (places.length === 0) return 'before';
  if (hasRules && portOf(service, request) === undefined) return 'port';
  if (failure?.because === 'rejected' && failure.service !== undefined) return 'pods';
  if (failure?.because === 'nobody-listens' && podOf(request) !== undefined) return 'door';
  return endpoint !== undefined && (taken !== undefined || podOf(request) !== undefined) ? 'way' : 'before';
}

export function tripOf(sheet: Sheet): Trip | undefined {
  const named = sheet.subject === undefined ? undefined : serviceSubject(sheet, TEXT.lack);
  if (sheet.lack !== undefined) return undefined;
  // With `requests: own`, a lesson's stop begins without those of the stops before it.
  const notBefore = sheet.choice('requests') === 'own' ? (secretsIn(sheet.focus).before ?? 0) : 0;
  const traffic = trafficOf(sheet, (one) => {
    const key = named && serviceOf(sheet, one);
    const isMeant = named === undefined || key === undefined || key === keyIn(named);
    return one.sender !== '' && one.sentAt >= notBefore && isMeant;
  });
  const last = traffic.requests.at(-1);
  const stage = last && stageOf(sheet, last);
  const asked = last && sheet.state.object<Service>(serviceOf(sheet, last) ?? '');
  // A request that has found no Service leaves the one in its place that it was probably meant for.
  const hasServices = sheet.state
    .keysOfKind('Service')
    .some((key) => !/^Service\/(kube-system\/|default\/kubernetes$)/.test(key));
  const isUnplaced = hasServices ? last === undefined || stage === 'name' : last === undefined && !keepsTyped(sheet);
  const meant = asked ?? (isUnplaced ? (named ?? serviceSubject(sheet, TEXT.lack)) : undefined);
  if (last === undefined && sheet.lack !== undefined) return undefined;
  const key = meant && keyIn(meant);
  // A request whose name was not found has only been to a pod of DNS.
  const reached = stage === 'name' ? undefined : last && podOf(last);
  const app = key === undefined ? calledApp(sheet, last, reached) : undefined;
  const service = meant?.spec?.clusterIP === 'None' || meant?.spec?.type === 'ExternalName' ? undefined : meant;
  const port = service && ((last && portOf(service, last)) ?? service.spec?.ports?.[0]);
  const isRedirected =
    typeof port?.targetPort === 'number' && last?.endpoint?.endsWith(`:${port.targetPort}`) === false;
  const isGone = meant === undefined && reached !== undefined && sheet.state.object(reached) === undefined;
  const hasReady = service !== undefined && endpointsOf(sheet.state, keyIn(service)).some(({ isReady }) => isReady);
  const hasChanged = service?.spec?.selector !== undefined && (isRedirected || !hasReady);
  // During a fault, the rules that have refused a request may not follow the endpoints.
  const isOpenNow = hasReady && sheet.state.faults.length === 0;
  const outdatedAt: Partial<Record<Stage, boolean>> = {
    app: isGone || hasChanged,
    door: isRedirected,
    pods: isOpenNow,
  };
  return {
    ...traffic,
    last,
    stage,
    service,
    port,
    isRedirected,
    app,
    sender: last?.sender ?? callerFor(sheet, key ?? app?.key ?? '') ?? 'outside',
    isOutdated: stage !== undefined && outdatedAt[stage] === true,
    ...(key === undefined ? podsOf(app, reached) : podsBehind(sheet, key, MOST_PODS, reached)),
  };
}

/** Without a Service: the app that the request has reached or named, or else the largest one beside its sender. */
function calledApp(sheet: Sheet, last: PastRequest | undefined, reached: string | undefined): App | undefined {
  if (reached !== undefined) return appOf(sheet, reached);
  if (last?.status !== undefined) return undefined;
  const others = sheet.apps.all.filter((one) => !one.isSystem && one !== sheet.apps.of(last?.sender ?? ''));
  return others.find(({ object }) => object.metadata.name === last?.host) ?? fittest(others, ({ pods }) => pods.length);
}

function podsOf(app: App | undefined, reached: string | undefined): Pick<Trip, 'pods' | 'more'> {
  const isReached = (pod: Pod): boolean => keyIn(pod) === reached;
  const all = (app?.pods ?? []).filter((pod) => isActive(pod) || isReached(pod));
  const pods = fewOf(all, MOST_PODS, isReached).sort(byAge);
  return { pods, more: all.length - pods.length };
}
