import type { Ingress, IngressRule, Service } from '../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../model/api/object.ts';
import { inferCalls } from '../../model/calls.ts';
import { type ClusterState, objectsOf } from '../../model/cluster-state.ts';
import { isSystemKey, splitKey } from '../../model/keys.ts';
import { type ObjectStore, storeOf } from '../../model/object-store.ts';
import { keyOfObject } from '../apps.ts';
import type { Focus } from '../focus.ts';
import { type Context, contextOf } from '../machines/context.ts';
import { summaryOf } from '../summaries.ts';
import { isServed, routesOf } from './calls.ts';
import { type Change, changesOf } from './changes.ts';
import { withPreview } from './preview.ts';
import { WORDS } from './text.ts';

export interface AppsContext extends Context {
  readonly store: ObjectStore;
  /** The keys of the objects in `state` that are not applied. */
  readonly previewed: ReadonlySet<string>;
  /** The key of the selected object. */
  readonly selected: string | undefined;
  /** The key of the Ingress or Service at which users come in, or would. */
  readonly entrance: string | undefined;
  /** What controllers do in the current step, by the key of the object that shows it. */
  readonly changes: ReadonlyMap<string, Change>;
}

export function appsContextOf(real: ClusterState, focus: Focus): AppsContext {
  const state = focus.preview === undefined ? real : withPreview(real, focus.preview);
  const context = contextOf(state, focus);
  const entrance = entranceOf(context);
  const route = entrance?.startsWith('Ingress/') ? state.object(entrance) : undefined;
  return {
    ...context,
    service: route === undefined ? (entrance ?? frontOf(context)) : routesOf({ object: route })[0],
    store: storeOf(state),
    selected: focus.selection?.type === 'object' ? focus.selection.key : undefined,
    entrance,
    previewed: new Set(focus.preview?.map(keyOfObject)),
    changes: changesOf(state, focus.step),
  };
}

/** Where nothing is open to the outside, users are offered the Service of the app that calls the most others. */
function frontOf({ state, apps, services }: Context): string | undefined {
  const callsOf = (service: string): number => {
    const app = apps.of(service);
    return app === undefined ? 0 : inferCalls(storeOf(state), app.object).length;
  };
  const counts = services.slice(0, MOST_CANDIDATES).map(callsOf);
  return services[counts.indexOf(Math.max(...counts))];
}

const MOST_CANDIDATES = 20;
const INGRESS_CONTROLLER = 'ingress-nginx';

/** What users really call; or else a route that a controller serves, then a LoadBalancer or NodePort Service. */
function entranceOf({ state, users, services }: Context): string | undefined {
  const routes = objectsOf<Ingress>(state, state.keysOfKind('Ingress')).filter(isServed);
  if (users === undefined || users.spec.from?.startsWith('Pod/')) {
    const ofType = (type: string): string | undefined =>
      services.find((key) => !isSystemKey(key) && state.object<Service>(key)?.spec.type === type);
    return routes.map(keyOfObject)[0] ?? ofType('LoadBalancer') ?? ofType('NodePort');
  }
  if (users.service !== undefined && splitKey(users.service).namespace !== INGRESS_CONTROLLER) return users.service;
  const host = users.spec.host || /^http:\/\/([^/:]*)/.exec(users.spec.to)?.[1];
  const isAsked = ({ spec }: Ingress): boolean =>
    (spec?.rules ?? [{}]).some((rule: IngressRule) => rule.host === undefined || rule.host === host);
  return routes.filter(isAsked).map(keyOfObject)[0] ?? users.service;
}

/** An object that is not applied has no status to summarize. */
export function summaryIn({ state, previewed }: AppsContext, object: KubernetesObject): ReturnType<typeof summaryOf> {
  const { notApplied } = WORDS.preview;
  return previewed.has(keyOfObject(object)) ? { short: notApplied, long: notApplied } : summaryOf(state, object);
}
