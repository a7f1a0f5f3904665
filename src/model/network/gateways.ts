/** What the page and the stories read from Gateways and HTTPRoutes. */
import {
  GATEWAY_GROUP,
  type Gateway,
  type HTTPRoute,
  type ParentReference,
  type RouteMatch,
  type RouteRule,
} from '../api/gateway.ts';
import type { Condition } from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';
import { keyOf } from '../objects/keys.ts';

/** Istio has a kind named Gateway too. */
const isKind = (object: KubernetesObject | undefined, kind: string): boolean =>
  object?.kind === kind && object.apiVersion.startsWith(`${GATEWAY_GROUP}/`) && 'spec' in object;

export const isGateway = (object: KubernetesObject | undefined): object is Gateway => isKind(object, 'Gateway');
export const isHttpRoute = (object: KubernetesObject | undefined): object is HTTPRoute => isKind(object, 'HTTPRoute');

export const parentKey = (
  { metadata }: HTTPRoute,
  { kind = 'Gateway', namespace = metadata.namespace, name }: ParentReference,
): string => keyOf(kind, namespace, name);

/** What controllers say of a route, for one Gateway or for all. */
export const routeConditions = (route: HTTPRoute, gateway?: string): Condition[] =>
  (route.status?.parents ?? []).flatMap(({ parentRef, conditions }) =>
    (gateway ?? parentKey(route, parentRef)) === parentKey(route, parentRef) ? conditions : [],
  );

export const isTrue = (conditions: readonly Condition[] | undefined, type: string): boolean =>
  conditions?.some((one) => one.type === type && one.status === 'True') ?? false;

/** A Gateway passes through these on its way to being programmed. */
export const isStarting = ({ reason }: Condition): boolean =>
  reason === 'AddressNotAssigned' || reason === 'NoResources';

/** The first thing that is wrong with each listener. That it is not programmed only follows from the others. */
export const listenerProblems = ({ status }: Gateway): { readonly listener: string; readonly condition: Condition }[] =>
  (status?.listeners ?? []).flatMap(({ name, conditions }) => {
    const condition = conditions.find(
      (one) => one.status === 'False' && (one.type === 'Accepted' || one.type === 'ResolvedRefs'),
    );
    return condition ? [{ listener: name, condition }] : [];
  });

export interface Share {
  /** The key of the backend. */
  readonly service: string;
  readonly name: string;
  /** Of the rule's requests, from 0 to 100. */
  readonly percent: number;
}

export function sharesOf({ metadata }: HTTPRoute, { backendRefs = [] }: RouteRule): Share[] {
  const sum = backendRefs.reduce((all, { weight = 1 }) => all + weight, 0);
  return backendRefs.map(({ kind = 'Service', namespace = metadata.namespace, name, weight = 1 }) => ({
    service: keyOf(kind, namespace, name),
    name,
    percent: sum === 0 ? 0 : Math.round((1000 * weight) / sum) / 10,
  }));
}

/** `POST /api* version: two ?debug=1`. A prefix ends in a star, and a regular expression follows a tilde. */
export function matchText({
  method,
  path = { type: 'PathPrefix', value: '/' },
  headers = [],
  queryParams = [],
}: RouteMatch): string {
  const shown = { Exact: path.value, PathPrefix: `${path.value}*`, RegularExpression: `~${path.value}` }[path.type];
  const wanted = (match: { type?: string; value: string }): string =>
    match.type === 'RegularExpression' ? `~${match.value}` : match.value;
  const others = [
    ...headers.map((one) => `${one.name}: ${wanted(one)}`),
    ...queryParams.map((one) => `?${one.name}=${wanted(one)}`),
  ];
  return [method, shown === '/*' && others.length > 0 ? '' : shown, ...others].filter(Boolean).join(' ');
}

/** `https://shop.test:8443/new`, with only what the rule changes; undefined if it does not redirect. */
export function redirectText({ filters = [] }: RouteRule): string | undefined {
  const redirect = filters.find(({ requestRedirect }) => requestRedirect)?.requestRedirect;
  if (redirect === undefined) return undefined;
  const { scheme, hostname = '', port, path, statusCode = 302 } = redirect;
  return `${statusCode} ${scheme ? `${scheme}://` : ''}${hostname}${port ? `:${port}` : ''}${path?.replaceFullPath ?? path?.replacePrefixMatch ?? ''}`.trim();
}
