/** The latest request, and how far it got. */
import type { Pod, Service, ServicePort } from '../../../model/api/generated/types.ts';
import type { PastRequest } from '../../../model/pictures/past.ts';
import { endpointsOf } from '../../../model/requests.ts';
import { keyOfObject } from '../../apps.ts';
import type { Sheet } from '../kit/sheet.ts';
import { serviceSubject } from '../kit/subjects.ts';
import { callerFor, podsBehind, serviceOf, type Traffic, trafficOf } from '../kit/traffic.ts';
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
  readonly pods: readonly Pod[];
  readonly more: number;
  /** The last request was answered, but the Service has since lost its ready pods, or is redirected. */
  readonly isOutdated: boolean;
  /** The Service's `targetPort` has changed since the last request. */
  readonly isRedirected: boolean;
}

const MOST_PODS = 2;

/** A proxy is the end of the way here: the picture of routes shows what comes after it. */
export const podOf = ({ places, pod }: PastRequest): string | undefined =>
  places.find((place) => place.startsWith('Pod/')) ?? pod;

function portOf({ spec }: Service, { port }: PastRequest, isByNode: boolean): ServicePort | undefined {
  return spec?.ports?.find((one) => one.port === port || (isByNode && one.nodePort === port));
}

export function stageOf(sheet: Sheet, request: PastRequest): Stage {
  const { failure, names, lookUp, status, places, service: taken, endpoint } = request;
  if (status !== undefined) return 'app';
  if (failure?.because === 'no-name' || (names !== undefined && !lookUp?.records.length)) return 'name';
  const service = sheet.state.object<Service>(serviceOf(sheet, request) ?? '');
  const hasRules = service !== undefined && service.spec?.clusterIP !== 'None';
  if (places.length === 0) return 'before';
  if (hasRules && portOf(service, request, true) === undefined) return 'port';
  if (failure?.because === 'rejected' && failure.service !== undefined) return 'pods';
  if (failure?.because === 'nobody-listens' && podOf(request) !== undefined) return 'door';
  return endpoint !== undefined && (taken !== undefined || podOf(request) !== undefined) ? 'way' : 'before';
}

export function tripOf(sheet: Sheet): Trip | undefined {
  const named = sheet.subject === undefined ? undefined : serviceSubject(sheet, TEXT.lack);
  if (sheet.lack !== undefined) return undefined;
  const traffic = trafficOf(sheet, (one) => {
    const key = named && serviceOf(sheet, one);
    return one.sender !== '' && (named === undefined || key === undefined || key === keyOfObject(named));
  });
  const last = traffic.requests.at(-1);
  const stage = last && stageOf(sheet, last);
  const asked = last && sheet.state.object<Service>(serviceOf(sheet, last) ?? '');
  // A request that has found no Service leaves the one in its place that it was probably meant for.
  const hasServices = sheet.state
    .keysOfKind('Service')
    .some((key) => !/^Service\/(kube-system\/|default\/kubernetes$)/.test(key));
  const isUnplaced = last === undefined || (stage === 'name' && hasServices);
  const meant = asked ?? (isUnplaced ? (named ?? serviceSubject(sheet, TEXT.lack)) : undefined);
  if (last === undefined && meant === undefined) return undefined;
  const key = meant && keyOfObject(meant);
  // A request whose name was not found has only been to a pod of DNS.
  const reached = stage === 'name' ? undefined : last && podOf(last);
  const namesake = sheet.apps.all.find(({ isSystem, object }) => !isSystem && object.metadata.name === last?.host);
  const alone = stage === 'name' ? namesake?.pods[0] : sheet.state.object<Pod>(reached ?? '');
  const service = meant?.spec?.clusterIP === 'None' || meant?.spec?.type === 'ExternalName' ? undefined : meant;
  const port = service && ((last && portOf(service, last, true)) ?? service.spec?.ports?.[0]);
  const isRedirected =
    typeof port?.targetPort === 'number' && last?.endpoint?.endsWith(`:${port.targetPort}`) === false;
  return {
    ...{ ...traffic, last, stage, service, sender: last?.sender ?? callerFor(sheet, key ?? '') ?? 'outside' },
    isOutdated:
      stage === 'app' &&
      service?.spec?.selector !== undefined &&
      (isRedirected || !endpointsOf(sheet.state, keyOfObject(service)).some(({ isReady }) => isReady)),
    port,
    isRedirected,
    ...(key === undefined ? { pods: alone ? [alone] : [], more: 0 } : podsBehind(sheet, key, MOST_PODS, reached)),
  };
}
