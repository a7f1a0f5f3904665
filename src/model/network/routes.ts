/** Where Ingresses and HTTPRoutes lead, and what keeps them from working. */
import { gatewayServedBy, type HTTPRoute } from '../api/gateway.ts';
import type { Ingress } from '../api/generated/types.ts';
import type { KubernetesObject } from '../api/object.ts';
import { keyOf } from '../objects/keys.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import { podTemplateOf, referencesOf } from '../objects/references.ts';

/** `service` is a key, and `port` a number or the name of a Service's port. */
export interface Backend {
  readonly service: string;
  readonly port?: number | string;
}

export function backendsOf(route: KubernetesObject): Backend[] {
  const own = route.metadata.namespace;
  if (route.kind === 'HTTPRoute')
    return ((route as HTTPRoute).spec.rules ?? [])
      .flatMap(({ backendRefs = [] }) => backendRefs)
      .filter(({ kind = 'Service', weight }) => kind === 'Service' && weight !== 0)
      .map(({ namespace = own, name, port }) => ({ service: keyOf('Service', namespace, name), port }));
  const { defaultBackend, rules = [] } = (route as Ingress).spec ?? {};
  return [defaultBackend, ...rules.flatMap(({ http }) => http?.paths.map(({ backend }) => backend))].flatMap((one) => {
    const { name, port } = one?.service ?? {};
    return name ? { service: keyOf('Service', own, name), port: port?.number ?? port?.name } : [];
  });
}

export const runsIngressNginx = (workload: KubernetesObject): boolean =>
  podTemplateOf(workload)?.spec?.containers.some(({ image }) => image?.includes('ingress-nginx/controller')) === true;

/** Whether a workload is there to pass on the requests of Ingresses or of a Gateway. */
export const isProxy = (workload: KubernetesObject): boolean =>
  runsIngressNginx(workload) || gatewayServedBy(workload) !== undefined;

/** The workloads that may pass on a route's requests. */
export function proxiesOf(store: ObjectStore, route: KubernetesObject): KubernetesObject[] {
  const gateways = referencesOf(route).flatMap(({ kind, namespace, name }) =>
    kind === 'Gateway' ? `${namespace}/${name}` : [],
  );
  return [...store.list('Deployment'), ...store.list('DaemonSet')].filter((one) =>
    route.kind === 'Ingress' ? runsIngressNginx(one) : gateways.includes(gatewayServedBy(one) ?? ''),
  );
}

/** `of` is a key. It names an object that does not exist, has no controller, or its controller objects with a `message`. */
export interface RouteFlaw {
  readonly of: string;
  readonly kind?: string;
  readonly name?: string;
  readonly message?: string;
}

/** What is wrong with the backends themselves counts as a broken call. */
export function routeFlaws(store: ObjectStore): RouteFlaw[] {
  return ['Ingress', 'Gateway', 'HTTPRoute']
    .flatMap((kind) => store.list(kind))
    .flatMap((route): RouteFlaw | RouteFlaw[] => {
      const of = keyOf(route.kind, route.metadata.namespace, route.metadata.name);
      const isServed = Boolean((route as Ingress).status?.loadBalancer?.ingress?.length);
      const missing = referencesOf(route).find(
        ({ field, kind, namespace, name }) =>
          field !== 'backend' && !(isServed && kind === 'IngressClass') && !store.get(kind, namespace, name),
      );
      if (missing) return { of, kind: missing.kind, name: missing.name };
      if (route.kind === 'Ingress') return isServed || proxiesOf(store, route).length > 0 ? [] : { of };
      const objection = (route as HTTPRoute).status?.parents
        ?.flatMap(({ conditions }) => conditions)
        .find(({ status, reason }) => status === 'False' && !/^(Backend|Port)NotFound$/.test(reason ?? ''));
      return objection ? { of, message: objection.message } : [];
    });
}
