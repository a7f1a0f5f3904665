import type { APIService, EndpointSlice } from '../../../model/api/generated/types.ts';
import type { ApiRequest, ApiResponse } from '../../api/client/messages.ts';
import { CREATED_AT } from '../../api/kinds/columns.ts';
import { kinds } from '../../api/kinds/index.ts';
import { type Kind, kind } from '../../api/kinds/kind.ts';
import { METRICS_VERSION, metricsTarget } from '../../api/metrics.ts';
import { serviceUnavailable } from '../../api/status.ts';
import { type Address, type Effect, type Env, send } from '../../kernel/types.ts';
import { userOf } from './authentication.ts';
import { authorize, speakFor } from './authorization/index.ts';
import { ask } from './etcd-requests.ts';
import { watchDeadline } from './etcd-trouble.ts';
import { respond } from './respond.ts';
import { refuse } from './server.ts';
import type { ApiServerState } from './state.ts';

const REGISTRATION = `${kinds.apiservices.storage}v1beta1.metrics.k8s.io`;
const UNAVAILABLE = refuse(serviceUnavailable('the server is currently unable to handle the request'));
const METRICS: readonly Kind[] = ['Node', 'Pod'].map((of) => ({
  ...kind(METRICS_VERSION, `${of}Metrics`, {
    plural: `${of.toLowerCase()}s`,
    namespaced: of === 'Pod',
    verbs: ['get', 'list'],
    checks: {},
    columns: CREATED_AT,
  }),
  singular: '',
}));

/** For discovery: what another server answers for, while it does. */
export function aggregatedKinds(state: ApiServerState): readonly Kind[] {
  return serverOf(state) === undefined ? [] : METRICS;
}

/**
 * Passes a request for metrics on to the Service that the group's APIService names; undefined for any other request.
 * Source: staging/src/k8s.io/kube-aggregator/pkg/apiserver/handler_proxy.go
 */
export function passOn(state: ApiServerState, env: Env, from: Address, request: ApiRequest): Effect[] | undefined {
  const target = state.objects.has(REGISTRATION) ? metricsTarget(request.path) : undefined;
  if (target === undefined) return undefined;
  const { plural, namespace, name } = target;
  const asker = userOf(request.user);
  const asked = {
    verb: name ? 'get' : 'list',
    resource: { group: 'metrics.k8s.io', plural },
    namespace,
    name,
    subresource: '',
  };
  const user = speakFor(state, from, asker, request, asked);
  const refused = 'groups' in user ? authorize(state, user, asked, request) : user;
  const server = serverOf(state);
  if (refused || server === undefined) return [respond(from, request, refused ? refuse(refused) : UNAVAILABLE, [])];
  const requestId = ask(state, { wait: 'aggregated', from, request, since: env.now });
  return [send(server, { ...request, requestId }), ...watchDeadline(state)];
}

/** Hands that server's answer back, or that there was none. */
export function passBack(state: ApiServerState, requestId: number, response?: ApiResponse): Effect[] {
  const waiting = state.take(requestId);
  if (waiting?.wait !== 'aggregated') return [];
  return [
    respond(waiting.from, waiting.request, response ? { code: response.status, body: response.body } : UNAVAILABLE, []),
  ];
}

function serverOf({ objects }: ApiServerState): Address | undefined {
  const service = (objects.get(REGISTRATION) as APIService | undefined)?.spec.service;
  if (service === undefined) return undefined;
  const slices = objects.by('collection', `${kinds.endpointslices.storage}${service.namespace}/`) as EndpointSlice[];
  const ready = slices
    .filter(({ metadata }) => metadata.labels?.['kubernetes.io/service-name'] === service.name)
    .flatMap(({ endpoints }) => endpoints ?? [])
    .find(({ conditions }) => conditions?.ready);
  return ready?.nodeName && `metrics-server@${ready.nodeName}`;
}
