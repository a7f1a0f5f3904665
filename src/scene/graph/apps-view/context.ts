import { type Gateway, gatewayServedBy } from '../../../model/api/gateway.ts';
import type { Ingress, IngressRule, Service } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { type ApiServerCall, apiServerCallsTo } from '../../../model/apps/api-clients.ts';
import { type Entrance, entrancesIn, idleCallsOf, knownOf, workloadsIn } from '../../../model/apps/app-map.ts';
import { roleOf } from '../../../model/apps/app-roles.ts';
import { type Doubts, doubtsOf } from '../../../model/apps/doubts.ts';
import { guessesIn } from '../../../model/apps/guessed-calls.ts';
import type { Guess, Known } from '../../../model/apps/known-calls.ts';
import { operatedAt } from '../../../model/apps/operated.ts';
import { setupJobsOf, startOrderOf } from '../../../model/apps/side-calls.ts';
import { usersPortOf } from '../../../model/apps/users-port.ts';
import { isAssumed } from '../../../model/assumed.ts';
import { type ClusterState, objectsOf } from '../../../model/cluster-state.ts';
import { CUSTOM_ROUTE_KINDS } from '../../../model/custom-routes.ts';
import { isGateway } from '../../../model/gateways.ts';
import { releaseOf } from '../../../model/helm-release.ts';
import { isSystemKey, keyIn, splitKey } from '../../../model/keys.ts';
import { type ObjectStore, storeOf } from '../../../model/object-store.ts';
import { mainUsers } from '../../../model/requests.ts';
import type { UsersView } from '../../../model/views/users.ts';
import { type Context, contextOf } from '../../kit/cards/context.ts';
import type { Focus } from '../../kit/focus.ts';
import { summaryOf } from '../../kit/summaries.ts';
import { withoutBackends } from '../diagram/ways-in.ts';
import { isServed, routesOf } from './calls.ts';
import { type Change, changesOf } from './changes.ts';
import { withPreview } from './preview.ts';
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
  /** All entrances of a larger app. */
  readonly ways: readonly Entrance[];
  readonly apiServerCalls: readonly ApiServerCall[];
  /** What controllers do in the current step, by the key of the object that shows it. */
  readonly changes: ReadonlyMap<string, Change>;
  /** There are so many workloads that they are drawn as in the diagram. */
  readonly isLarge: boolean;
  readonly guesses: readonly Guess[];
  readonly doubts?: Doubts;
  /** The `callId`s of the addresses that are no calls. */
  readonly idle: ReadonlySet<string>;
  /** The `callId`s of what a larger app's pods only wait for at their start. */
  readonly waits?: ReadonlySet<string>;
  /** The keys of the Jobs whose calls have no lines. */
  readonly setupJobs?: ReadonlySet<string>;
}

const LEAST_LARGE = 6;

/** Beside a larger card each Service has a tab, so a few workloads with many Services need the compact cards too. So do several tiers, and a chart's long names. */
function isCrowded({ apps, services }: Context, { calls }: Known): boolean {
  const own = apps.all.filter(({ isSystem }) => !isSystem);
  const served = services.filter((key) => !isSystemKey(key)).length;
  const isChart = own.some(({ object }) => object.metadata.labels?.['app.kubernetes.io/managed-by'] === 'Helm');
  const isRelease = own.every(({ object }) => isAssumed(object) || releaseOf(object.metadata));
  if (own.length > 1 && (isRelease || calls.some(({ isOperated }) => isOperated))) return true;
  const hasTiers =
    own.length > LEAST_LARGE / 2 &&
    (calls.length >= own.length || own.some(({ object }) => roleOf(object) === 'store'));
  return (
    own.length >= LEAST_LARGE / 2 &&
    (Math.max(served, own.length) >= LEAST_LARGE || hasTiers || (isChart && calls.length > 0))
  );
}

const isCustom = ({ key }: Entrance): boolean => CUSTOM_ROUTE_KINDS.includes(splitKey(key).kind);

/** With `isTooWide`, a small app is drawn like a larger one. */
export function appsContextOf(real: ClusterState, focus: Focus, isTooWide = false): AppsContext {
  const state = focus.preview === undefined ? real : withPreview(real, focus.preview);
  const usual = contextOf(state, focus);
  const store = storeOf(state);
  const known = knownOf(store, workloadsIn(store));
  const isLarge = !focus.guided && !focus.isNarrowed && (isTooWide || isCrowded(usual, known));
  // In a larger app, a pod that sends requests is a part of the app, and not its users.
  const context = isLarge ? { ...usual, users: mainUsers(state.users.filter(({ isScript }) => !isScript)) } : usual;
  const ways = entrancesIn(store, known);
  const apiServerCalls = apiServerCallsTo(store, known);
  const entrance = entranceOf(context, ways);
  const route = entrance?.startsWith('Service/') ? undefined : state.object(context.users?.route || (entrance ?? ''));
  return {
    ...context,
    service:
      route === undefined
        ? (entrance ?? frontOf(context, ways, apiServerCalls, known))
        : routesOf({ object: route })[0],
    store,
    real,
    isLarge,
    doubts: isLarge ? doubtsOf(known) : undefined,
    idle: idleCallsOf(store, known),
    waits: isLarge ? startOrderOf(known) : undefined,
    setupJobs: isLarge ? setupJobsOf(known) : undefined,

    guesses: isLarge ? guessesIn(store, known) : [],
    selected: focus.selection?.type === 'object' ? focus.selection.key : undefined,
    entrance,
    ways: isLarge ? withoutBackends(ways) : [],
    apiServerCalls,
    wayIn:
      ways.find((way) => way.service === entrance && isCustom(way))?.key ??
      entrance ??
      (isLarge ? ways[0]?.key : undefined),
    previewed: new Set(focus.preview?.map(keyIn)),
    changes: changesOf(state, focus.step),
  };
}

/** Where nothing is open to the outside, users are offered a Service that no other server calls, and never a port for metrics or a webhook. */
function frontOf(
  { state, services }: Context,
  [best]: readonly Entrance[],
  hooks: readonly ApiServerCall[],
  { calls, behind }: Known,
): string | undefined {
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

export const INGRESS_CONTROLLER = 'ingress-nginx';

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
  if (users.service !== undefined && splitKey(users.service).namespace !== INGRESS_CONTROLLER) return users.service;
  const host = users.spec.host || /^http:\/\/([^/:]*)/.exec(users.spec.to)?.[1];
  const isAsked = ({ spec }: Ingress): boolean =>
    (spec?.rules ?? [{}]).some((rule: IngressRule) => rule.host === undefined || rule.host === host);
  return routes.filter(isAsked).map(keyIn)[0] ?? users.service;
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
