import type { Ingress, Service } from '../../model/api/generated/types.ts';
import type { ClusterState } from '../../model/cluster-state.ts';
import { isSystemKey, splitKey } from '../../model/keys.ts';
import { type ObjectStore, storeOf } from '../../model/object-store.ts';
import type { Focus } from '../focus.ts';
import { type Context, contextOf } from '../machines/context.ts';
import { routesOf } from './calls.ts';
import { type Change, changesOf } from './changes.ts';

export interface AppsContext extends Context {
  readonly store: ObjectStore;
  /** The key of the selected object. */
  readonly selected: string | undefined;
  /** The key of the Ingress or Service at which users come in, or would. */
  readonly entrance: string | undefined;
  /** What controllers do in the current step, by the key of the object that shows it. */
  readonly changes: ReadonlyMap<string, Change>;
}

export function appsContextOf(state: ClusterState, focus: Focus): AppsContext {
  const context = contextOf(state, focus);
  const entrance = entranceOf(context);
  const route = entrance?.startsWith('Ingress/') ? state.object(entrance) : undefined;
  return {
    ...context,
    service: route === undefined ? entrance : routesOf({ object: route })[0],
    store: storeOf(state),
    selected: focus.selection?.type === 'object' ? focus.selection.key : undefined,
    entrance,
    changes: changesOf(state, focus.step),
  };
}

const INGRESS_CONTROLLER = 'ingress-nginx';

/** What users really call; or else a route, then a LoadBalancer or NodePort Service. */
function entranceOf({ state, users, services }: Context): string | undefined {
  const routes = state.keysOfKind('Ingress');
  const called = users?.spec.from?.startsWith('Pod/') ? undefined : users?.service;
  if (called !== undefined && (splitKey(called).namespace !== INGRESS_CONTROLLER || routes.length === 0)) return called;
  const host = users?.spec.host ?? users?.spec.to ?? '';
  const isAsked = (key: string): boolean =>
    state.object<Ingress>(key)?.spec?.rules?.some((rule) => rule.host && host.includes(rule.host)) === true;
  const ofType = (type: string): string | undefined =>
    services.find((key) => !isSystemKey(key) && state.object<Service>(key)?.spec.type === type);
  return routes.find(isAsked) ?? routes[0] ?? ofType('LoadBalancer') ?? ofType('NodePort');
}
