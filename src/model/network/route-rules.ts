/** Which hosts and paths an Ingress, an HTTPRoute or a proxy's own kind of route sends to which Service. */
import type { HTTPRoute } from '../api/gateway.ts';
import type { Ingress } from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';
import { keyOf } from '../objects/keys.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import { CUSTOM_ROUTE_KINDS, customRulesOf } from './custom-routes.ts';
import { type Backend, backendsOf } from './routes.ts';

export interface RouteRule extends Backend {
  readonly host?: string;
  readonly path?: string;
}

export const isCustomRoute = (object: KubernetesObject): boolean => customRulesOf(object).length > 0;

export const routesIn = (store: ObjectStore): KubernetesObject[] => [
  ...store.list('Ingress'),
  ...store.list('HTTPRoute'),
  ...CUSTOM_ROUTE_KINDS.flatMap((kind) => store.list(kind).filter(isCustomRoute)),
];

export function rulesOf(route: KubernetesObject): RouteRule[] {
  if (CUSTOM_ROUTE_KINDS.includes(route.kind))
    return customRulesOf(route).map(({ to, ...rule }) => {
      const [name = '', namespace = route.metadata.namespace] = to.split('.');
      return { ...rule, service: keyOf('Service', namespace, name) };
    });
  const backendsWith = (spec: object): Backend[] => backendsOf({ ...route, spec } as KubernetesObject);
  if (route.kind === 'HTTPRoute') {
    const { hostnames, rules = [] } = (route as HTTPRoute).spec;
    return rules.flatMap((rule) =>
      backendsWith({ rules: [rule] }).map((one) => ({
        ...one,
        host: hostnames?.[0],
        path: rule.matches?.[0]?.path?.value,
      })),
    );
  }
  const { defaultBackend, rules = [] } = (route as Ingress).spec ?? {};
  const byPath = rules.flatMap(({ host, http }) =>
    (http?.paths ?? []).flatMap(({ path, backend }) =>
      backendsWith({ defaultBackend: backend }).map((one) => ({ ...one, host, path })),
    ),
  );
  return [...byPath, ...backendsWith({ defaultBackend })];
}
