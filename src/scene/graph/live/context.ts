import { type Gateway, gatewayServedBy } from '../../../model/api/gateway.ts';
import type { Ingress, IngressRule, Service } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { type ApiServerCall, apiServerCallsTo } from '../../../model/apps/api-clients.ts';
import { type AppMap, appMapOf, type Entrance } from '../../../model/apps/app-map.ts';
import { operatedAt } from '../../../model/apps/operated.ts';
import { usersPortOf } from '../../../model/apps/users-port.ts';
import { CUSTOM_ROUTE_KINDS } from '../../../model/network/custom-routes.ts';
import { isGateway } from '../../../model/network/gateways.ts';
import { rulesOf } from '../../../model/network/route-rules.ts';
import { runsIngressNginx } from '../../../model/network/routes.ts';
import { workloadsBehind } from '../../../model/network/service-workloads.ts';
import { keyIn, splitKey } from '../../../model/objects/keys.ts';
import { type ObjectStore, storeOf } from '../../../model/objects/object-store.ts';
import { withPreview } from '../../../model/objects/with-preview.ts';
import { isNamed } from '../../../model/shown-parts.ts';
import { type ClusterState, objectsOf } from '../../../model/state/cluster-state.ts';
import { mainUsers } from '../../../model/traffic/requests.ts';
import type { UsersView } from '../../../model/views/users.ts';
import { type Context, contextOf } from '../../kit/cards/context.ts';
import type { Focus } from '../../kit/focus.ts';
import { includes } from '../../kit/staging.ts';
import { summaryOf } from '../../kit/summaries.ts';
import { type Change, changesOf } from './changes.ts';
import { WORDS } from './text.ts';

export interface AppsContext extends Context {
  readonly store: ObjectStore;
  /** `state` without the preview. */
  readonly real: ClusterState;
  /** The keys of the objects in `state` that are not applied. */
  readonly previewed: ReadonlySet<string>;
  /** The key of the selected object. */
  readonly selected: string | undefined;
  /** The key of the Gateway, Ingress or Service at which users come in, or would. */
  readonly entrance: string | undefined;
  /** Where the users' line ends: at the entrance, or at a route in front of it whose proxy the model does not run. */
  readonly wayIn: string | undefined;
  /** Of all of people's workloads, also those in folded namespaces. */
  readonly map: AppMap;
  /** What controllers do in the current step, by the key of the object that shows it. */
  readonly changes: ReadonlyMap<string, Change>;
  /** It has more than a few workloads and is no lesson, so arrows are merged and add-ons folded. */
  readonly isLarge: boolean;
}

const isCustom = ({ key }: Entrance): boolean => CUSTOM_ROUTE_KINDS.includes(splitKey(key).kind);

/** So few workloads have room to be shown in detail. */
export const FEW_WORKLOADS = 3;

export function appsContextOf(real: ClusterState, focus: Focus): AppsContext {
  const state = focus.preview === undefined ? real : withPreview(real, focus.preview);
  const usual = contextOf(state, focus);
  const store = storeOf(state);
  const map = appMapOf(store);
  const isLarge = includes(focus, 'extras') && includes(focus, 'context') && map.workloads.length > FEW_WORKLOADS;
  // In a larger app, a pod that sends requests is a part of the app, and not its users.
  const context = isLarge ? { ...usual, users: mainUsers(state.users.filter(({ isScript }) => !isScript)) } : usual;
  const entrance = entranceOf(context, map.entrances);
  const route = entrance?.startsWith('Service/') ? undefined : state.object(context.users?.route || (entrance ?? ''));
  return {
    ...context,
    service: route
      ? rulesOf(route)[0]?.service
      : (entrance ?? frontOf(context, map.entrances, apiServerCallsTo(store, map), map)),
    store,
    real,
    map,
    isLarge,
    selected: focus.selection?.type === 'object' ? focus.selection.key : undefined,
    entrance,
    wayIn: map.entrances.find((way) => way.service === entrance && isCustom(way))?.key ?? entrance,
    previewed: new Set(focus.preview?.map(keyIn)),
    changes: changesOf(state, focus.step),
  };
}

/** The reader has selected the object, or a lesson points at it. */
export const isWanted = ({ selected, focus }: AppsContext, key: string): boolean =>
  key === selected || isNamed(focus.points ?? [], key);

/** A controller gives an Ingress its address when it begins to serve it. */
export const isServed = ({ status }: Ingress): boolean => Boolean(status?.loadBalancer?.ingress?.length);

/** Where nothing is open to the outside, users are offered a Service that no other server calls, and never a port for metrics or a webhook. */
function frontOf(
  { state, services }: Context,
  [best]: readonly Entrance[],
  hooks: readonly ApiServerCall[],
  map: AppMap,
): string | undefined {
  const { behind } = map;
  const calls = [...map.calls, ...map.guesses];
  if (best !== undefined && services.includes(best.service)) return best.service;
  const served = new Set([...behind.values()].flat().map(keyIn));
  const callsFrom = (key: string): number =>
    calls.filter(({ from }) => behind.get(key)?.some((one) => keyIn(one) === from)).length;
  const isCalled = (key: string): boolean => calls.some(({ from, service }) => service === key && served.has(from));
  return services
    .toSorted((a, b) => +isCalled(a) - +isCalled(b) || callsFrom(b) - callsFrom(a))
    .find(
      (key) =>
        !hooks.some(({ service }) => service === key) &&
        usersPortOf(state.object(key) as Service) !== undefined &&
        !operatedAt(storeOf(state), key),
    );
}

/** What users really call; or else a Gateway, a route that a controller serves, or the Service at the front. */
function entranceOf({ state, users }: Context, ways: readonly Entrance[]): string | undefined {
  const routes = objectsOf<Ingress>(state, state.keysOfKind('Ingress')).filter(isServed);
  const gateways = objectsOf(state, state.keysOfKind('Gateway')).filter(isGateway);
  if (users === undefined || users.spec.from?.startsWith('Pod/')) {
    const served = routes.map(keyIn);

    const way = ways.find(({ key, how }) => how !== 'route' || served.includes(key));
    // No proxy runs for such a route, so users call the Service behind it.
    const behind = ways.find(isCustom)?.service;
    return gateways.map(keyIn)[0] ?? way?.key ?? served[0] ?? behind;
  }
  const gateway = gateways.find((one) => isCalled(state, one, users));
  if (gateway !== undefined) return keyIn(gateway);
  if (users.route?.startsWith('Ingress/')) return users.route;
  if (users.service !== undefined && !leadsToIngressController(state, users.service)) return users.service;
  const host = users.spec.host || /^http:\/\/([^/:]*)/.exec(users.spec.to)?.[1];
  const isAsked = ({ spec }: Ingress): boolean =>
    (spec?.rules ?? [{}]).some((rule: IngressRule) => rule.host === undefined || rule.host === host);
  return routes.filter(isAsked).map(keyIn)[0] ?? users.service;
}

function leadsToIngressController(state: ClusterState, key: string): boolean {
  const service = state.object(key) as Service | undefined;
  return service !== undefined && workloadsBehind(storeOf(state), service).some(runsIngressNginx);
}

/** By its name, by the Service of its proxy, or by its address. */
function isCalled(state: ClusterState, gateway: Gateway, { spec, service = '' }: UsersView): boolean {
  const key = keyIn(gateway);
  const proxy = state.object(service);
  const [, named, address] = /^(Gateway\/[^/]+\/[^/:]+)|^https?:\/\/([^/:]+)/.exec(spec.to) ?? [];
  if (proxy !== undefined) return `Gateway/${gatewayServedBy(proxy)}` === key;
  return named === key || (gateway.status?.addresses ?? []).some(({ value }) => value === address);
}

/** An object that is not applied has no status to summarize. */
export function summaryIn({ state, previewed }: AppsContext, object: KubernetesObject): ReturnType<typeof summaryOf> {
  const { notApplied } = WORDS.preview;
  return previewed.has(keyIn(object)) ? { short: notApplied, long: notApplied } : summaryOf(state, object);
}
