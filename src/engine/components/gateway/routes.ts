/** Attaches HTTPRoutes to listeners. Source: kubernetes-sigs/gateway-api apis/v1/httproute_types.go and shared_types.go */
import {
  type BackendReference,
  GATEWAY_GROUP,
  type Gateway,
  type HTTPRoute,
  type ParentReference,
  type ParentStatus,
  type RouteMatch,
  type RouteRule,
} from '../../../model/api/gateway.ts';
import type { Namespace, Service } from '../../../model/api/generated/types.ts';
import { selects } from '../../../model/api/selectors.ts';
import { objectKey } from '../../api/client/index.ts';
import { goRegex, PatternError } from '../../api/regex/go.ts';
import { deepEqual } from '../../api/share.ts';
import { cached, readyAddresses } from '../../os/network/add-on.ts';
import { byHostname, coversHost } from '../../os/network/http-proxy/matching.ts';
import type { ProxyBackend, ProxyRule } from '../../os/network/proxy-config.ts';
import { type Context, conditionsOf, isPermitted, type Problem, targetOf, type Verdict } from './context.ts';
import type { CheckedListener } from './listeners.ts';

export interface CheckedGateway {
  readonly gateway: Gateway;
  readonly listeners: readonly CheckedListener[];
}

/** Adds a route's rules to the listeners that take it, and returns its status for each parent of this controller. */
export function attach(
  context: Context,
  gateways: ReadonlyMap<string, CheckedGateway>,
  route: HTTPRoute,
): ParentStatus[] {
  const { controllerName, messages } = context.implementation;
  return (route.spec.parentRefs ?? []).flatMap((parentRef) => {
    const { group = GATEWAY_GROUP, kind = 'Gateway' } = parentRef;
    const parent = group === GATEWAY_GROUP && kind === 'Gateway' ? gateways.get(targetOf(route, parentRef)) : undefined;
    if (parent === undefined) return [];
    const problems: Problem[] = [];
    const rules = (route.spec.rules ?? []).flatMap((rule, index) => rulesOf(context, route, rule, index, problems));
    const notAccepted = badPatternIn(rules) ?? attachTo(context, parent, parentRef, route, rules);
    const before = route.status?.parents.find(
      (one) => one.controllerName === controllerName && deepEqual(one.parentRef, parentRef),
    );
    const conditions = conditionsOf(context, route, before?.conditions, [
      ['Accepted', notAccepted, messages.routeAccepted],
      ['ResolvedRefs', problems[0], messages.routeResolved],
      ...(notAccepted ? [] : ignoredFilters(rules)),
    ]);
    return [{ parentRef, controllerName, conditions }];
  });
}

function attachTo(
  context: Context,
  { gateway, listeners }: CheckedGateway,
  { sectionName, port }: ParentReference,
  route: HTTPRoute,
  rules: readonly ProxyRule[],
): Problem | undefined {
  const named = listeners.filter(
    ({ listener }) => (sectionName ?? listener.name) === listener.name && (port ?? listener.port) === listener.port,
  );
  const allowing = named.filter((one) => allows(context, gateway, one, route));
  const taking = allowing.filter((one) => hostnamesFor(one, route).length > 0);
  for (const one of taking.filter(({ routes }) => !routes.has(objectKey(route)))) {
    one.routes.add(objectKey(route));
    for (const hostname of hostnamesFor(one, route)) one.rules.push(...rules.map((rule) => ({ ...rule, hostname })));
  }
  if (taking.length > 0) return undefined;
  const reason =
    named.length === 0
      ? 'NoMatchingParent'
      : allowing.length === 0
        ? 'NotAllowedByListeners'
        : 'NoMatchingListenerHostname';
  return { reason, message: context.implementation.messages[reason] };
}

function allows(
  { client }: Context,
  gateway: Gateway,
  { listener, supportedKinds }: CheckedListener,
  route: HTTPRoute,
): boolean {
  const { from = 'Same', selector } = listener.allowedRoutes?.namespaces ?? {};
  const { namespace = '' } = route.metadata;
  if (supportedKinds.length === 0) return false;
  if (from === 'Selector')
    return selects(selector, cached<Namespace>(client, 'namespaces', namespace)?.metadata.labels);
  return from === 'All' || namespace === gateway.metadata.namespace;
}

/** The names that both the listener and the route stand for. An empty one stands for all. */
function hostnamesFor({ listener: { hostname: own = '' } }: CheckedListener, { spec }: HTTPRoute): string[] {
  const wanted = spec.hostnames?.length ? spec.hostnames : [''];
  return wanted.filter((name) => coversHost(own, name) || coversHost(name, own));
}

function rulesOf(context: Context, route: HTTPRoute, rule: RouteRule, index: number, problems: Problem[]): ProxyRule[] {
  const { matches = [], filters = [], backendRefs = [], timeouts = {} } = rule;
  const backends = backendRefs.map((reference) => backendOf(context, route, reference, problems));
  const timeoutMs = millisecondsOf(timeouts.backendRequest) || millisecondsOf(timeouts.request);
  return (matches.length > 0 ? matches : [{}]).map((match, number) => ({
    source: `HTTPRoute/${objectKey(route)}`,
    name: `httproute/${objectKey(route)}/rule/${index}/match/${number}`,
    hostname: '',
    match,
    filters,
    backends,
    timeoutMs,
  }));
}

const UNITS: Readonly<Record<string, number>> = { ms: 1, s: 1000, m: 60_000, h: 3_600_000 };

const millisecondsOf = (duration = ''): number =>
  [...duration.matchAll(/(\d+)(ms|[smh])/g)].reduce(
    (sum, [, amount, unit = '']) => sum + Number(amount) * (UNITS[unit] ?? 0),
    0,
  );

/** An invalid backend keeps its share of the requests, and those get status 500. */
function backendOf(context: Context, route: HTTPRoute, reference: BackendReference, problems: Problem[]): ProxyBackend {
  const { group = '', kind = 'Service', port, weight = 1, filters = [] } = reference;
  const service = targetOf(route, reference);
  const invalid = (reason: string, message: string): ProxyBackend => {
    problems.push({ reason, message });
    return { service, weight };
  };
  if (group !== '' || kind !== 'Service')
    return invalid('InvalidKind', `Kind ${kind} is invalid, only Service is supported.`);
  if (!isPermitted(context, route, kind, reference))
    return invalid('RefNotPermitted', `Backend ref to Service ${service} not permitted by any ReferenceGrant.`);
  context.used.add(`Service/${service}`);
  const found = cached<Service>(context.client, 'services', service);
  if (found === undefined) return invalid('BackendNotFound', `Service ${service} not found.`);
  if (found.spec.type === 'ExternalName')
    return invalid(
      'UnsupportedValue',
      `Service ${service} is of type ExternalName, which is not supported as a backend.`,
    );
  const addresses = readyAddresses(context.client, service, port);
  if (addresses === undefined) return invalid('PortNotFound', `TCP Port ${port} not found on Service ${service}.`);
  return { service, weight, addresses, filters };
}

function badPatternIn(rules: readonly ProxyRule[]): Problem | undefined {
  const all = rules.flatMap(({ match: { path = [], headers = [], queryParams = [] } }) =>
    [path, headers, queryParams].flat(),
  );
  for (const { type, value } of all) {
    const regex = type === 'RegularExpression' && goRegex(value);
    if (regex instanceof PatternError)
      return { reason: 'UnsupportedValue', message: `Regex "${value}" is invalid: ${regex.message}.` };
  }
  return undefined;
}

const MODELLED = ['RequestHeaderModifier', 'ResponseHeaderModifier', 'RequestRedirect', 'URLRewrite'];

function ignoredFilters(rules: readonly ProxyRule[]): Verdict[] {
  const all = rules.flatMap(({ filters, backends }) => [
    ...filters,
    ...backends.flatMap((backend) => backend.filters ?? []),
  ]);
  const ignored = [...new Set(all.map(({ type }) => type))].filter((type) => !MODELLED.includes(type));
  const message = `Orrery does not model the filter ${ignored.join(', ')}. The rules work without it.`;
  return ignored.length === 0 ? [] : [['PartiallyInvalid', undefined, message, 'UnsupportedValue']];
}

const PATH_RANKS = { PathPrefix: 0, RegularExpression: 1, Exact: 2 };

function ranksOf({
  path = { type: 'PathPrefix', value: '/' },
  method,
  headers = [],
  queryParams = [],
}: RouteMatch): number[] {
  return [PATH_RANKS[path.type], path.value.length, Number(method !== undefined), headers.length, queryParams.length];
}

/**
 * The specified order of precedence, for rules that come from the oldest route first and in the order in which they
 * are written. The specification leaves regular expressions open; they stand where Envoy Gateway puts them.
 */
export function byPrecedence(one: ProxyRule, other: ProxyRule): number {
  const mine = ranksOf(one.match);
  const theirs = ranksOf(other.match);
  return byHostname(one, other) || (theirs.map((rank, i) => rank - (mine[i] as number)).find(Boolean) ?? 0);
}
