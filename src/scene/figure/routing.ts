/** How weights, endpoints and the nodes' rules divide a flow of requests. */
import type { Service } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { isHttpRoute } from '../../model/network/gateways.ts';
import { keyOf } from '../../model/objects/keys.ts';
import { referencesOf } from '../../model/objects/references.ts';
import { objectsOf } from '../../model/state/cluster-state.ts';
import { endpointsOf, entryOf } from '../../model/traffic/requests.ts';
import type { UsersView } from '../../model/views/users.ts';
import { workersOf } from '../kit/sheet/nodes.ts';
import type { Sheet } from '../kit/sheet/sheet.ts';

/** A part of a flow, with the keys of its Service and its pod. A Service without endpoints gets its part too. */
export interface Portion {
  readonly service?: string;
  readonly pod?: string;
  readonly amount: number;
}

/** The amounts add up to 1. Undefined where more than the routing decides, as with connections that are kept open. */
export const portionsOf = (sheet: Sheet, flow: UsersView): Portion[] | undefined =>
  flow.route ? byRoute(sheet, flow, flow.route) : flow.service ? byRules(sheet, flow, flow.service) : undefined;

const evenly = (service: string, pods: readonly (string | undefined)[], amount: number): Portion[] =>
  pods.length === 0 ? [{ service, amount }] : pods.map((pod) => ({ service, pod, amount: amount / pods.length }));

function byRules(sheet: Sheet, flow: UsersView, service: string): Portion[] | undefined {
  const { state, questions } = sheet;
  const { spec, metadata } = state.object<Service>(service) ?? {};
  const entry = entryOf(state, flow);
  const isLocal = [spec?.externalTrafficPolicy, spec?.internalTrafficPolicy].includes('Local');
  const isZonal = spec?.trafficDistribution || /topology/.test(Object.keys(metadata?.annotations ?? {}).join());
  if (flow.spec.keepAlive || (entry === 'cloud' && (isLocal || isZonal))) return undefined;
  const node = entry === 'cloud' ? workersOf(sheet).find((one) => state.machine(one)?.powered) : entry;
  if (node === undefined || !state.machine(node)?.powered) return undefined;
  const [tree] = questions.ask({ ask: 'serviceRules', node, service: service.slice('Service/'.length) }) ?? [];
  if (tree === undefined || tree.stickySeconds > 0) return undefined;
  const policy =
    (flow.spec.from ?? 'outside') === 'outside' ? spec?.externalTrafficPolicy : spec?.internalTrafficPolicy;
  const rules = tree.pickers.find((one) => one.isLocal === (policy === 'Local'))?.endpoints ?? [];
  const podAt = (address: string): string | undefined =>
    endpointsOf(state, service).find(({ ip }) => address.startsWith(`${ip}:`))?.pod ??
    flow.endpoints.find((one) => one.address === address)?.pod;
  return evenly(
    service,
    rules.map(({ address }) => podAt(address)),
    1,
  );
}

function byRoute({ state }: Sheet, flow: UsersView, key: string): Portion[] | undefined {
  const route = state.object(key);
  const isTuned = objectsOf(state, state.keysOfKind('Ingress')).some(({ metadata }) =>
    /canary|affinity|upstream|load-balance/.test(Object.keys(metadata.annotations ?? {}).join()),
  );
  if (route === undefined || (route.kind === 'Ingress' && isTuned)) return undefined;
  // Of several rules, the flow follows the only one that leads to all the pods that it has reached.
  const reached = flow.endpoints.flatMap(({ pod, lately }) => (lately.sent > 0 && pod) || []);
  const [rule = [], other] = backendsOf(route).filter(
    (backends, _, { length }) =>
      length === 1 ||
      reached.every((pod) => backends.some(([service]) => endpointsOf(state, service).some((one) => one.pod === pod))),
  );
  const all = rule.reduce((sum, [, weight]) => sum + weight, 0);
  if (other || all === 0) return undefined;
  return rule.flatMap(([service, weight]) => {
    const pods = endpointsOf(state, service).flatMap(({ pod, isReady }) => (isReady ? [pod] : []));
    return evenly(service, pods, weight / all);
  });
}

type Backend = readonly [service: string, weight: number];

const servicesOf = (route: KubernetesObject): string[] =>
  referencesOf(route).flatMap(({ kind, namespace, name }) => (kind === 'Service' ? keyOf(kind, namespace, name) : []));

/** Of each rule of an HTTPRoute or an Ingress, by the key of each Service. */
function backendsOf(route: KubernetesObject): Backend[][] {
  if (!isHttpRoute(route)) return servicesOf(route).map((service) => [[service, 1]]);
  return (route.spec.rules ?? []).map(({ backendRefs = [] }) =>
    backendRefs.map(({ namespace = route.metadata.namespace, name, weight = 1 }) => [
      keyOf('Service', namespace, name),
      weight,
    ]),
  );
}
