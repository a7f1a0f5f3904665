import type { Service } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { groupBy } from '../../../model/lists.ts';
import { isGateway, isHttpRoute, listenerProblems, parentKey, sharesOf } from '../../../model/network/gateways.ts';
import { routesIn, rulesOf } from '../../../model/network/route-rules.ts';
import { type RouteFlaw, routeFlaws } from '../../../model/network/routes.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { storeOf } from '../../../model/objects/object-store.ts';
import { type ClusterState, objectsOf } from '../../../model/state/cluster-state.ts';
import { viewOf } from '../../../model/views/components.ts';
import { listed } from '../../../words/lists.ts';
import { replicasOf } from '../../kit/status.ts';
import { SHARED, TEXT } from '../text.ts';

export interface Entrance {
  /** The object that defines it. */
  readonly key: string;
  readonly service: string;
  readonly kind: string;
  /** Its address, port or routes. */
  readonly words: string;
  /** How many nodes pass a load balancer's health checks. */
  readonly health?: string;
  readonly problem?: string;
  readonly isNodePort?: boolean;
}

export function entrancesOf(state: ClusterState): Entrance[] {
  const store = storeOf(state);
  const problems = new Map(routeFlaws(store).map((flaw) => [flaw.of, problemOf(flaw)]));
  const routed = routesIn(store).flatMap((route) =>
    [...groupBy(rulesOf(route), ({ service }) => service)].map(([service, rules]): Entrance => {
      const [first, ...more] = new Set(rules.map(({ host = '', path = '/' }) => host + path));
      return {
        key: keyIn(route),
        service,
        kind: route.kind,
        words: [first, more.length > 0 ? `+${more.length}` : weightOf(route, service)].filter(Boolean).join(' · '),
        problem: problems.get(keyIn(route)),
      };
    }),
  );
  const services = objectsOf<Service>(state, state.keysOfKind('Service'));
  const withGateways = routed.flatMap((one) => [...gatewaysOf(state, one), one]);
  const distinct = new Map(withGateways.map((one) => [`${one.key} ${one.service}`, one]));
  return [...distinct.values(), ...services.flatMap((service) => ownEntrance(state, service) ?? [])];
}

/** The Gateways to which a route is attached. */
function gatewaysOf(state: ClusterState, { key, service }: Entrance): Entrance[] {
  const route = state.object(key);
  if (!isHttpRoute(route)) return [];
  const parents = objectsOf(
    state,
    (route.spec.parentRefs ?? []).map((parent) => parentKey(route, parent)),
  );
  return parents.filter(isGateway).map((gateway) => ({
    key: keyIn(gateway),
    service,
    kind: gateway.kind,
    words: gateway.metadata.name,
    problem: listenerProblems(gateway)[0]?.condition.reason,
  }));
}

const problemOf = ({ kind, message }: RouteFlaw): string =>
  kind ? TEXT.service.lacks(kind) : message ? TEXT.service.refused : TEXT.service.noController;

function weightOf(route: KubernetesObject, service: string): string | undefined {
  if (!isHttpRoute(route)) return undefined;
  const shares = (route.spec.rules ?? []).flatMap((rule) => sharesOf(route, rule));
  const percent = shares.find((one) => one.service === service)?.percent ?? 100;
  return percent < 100 ? TEXT.percent(Math.round(percent)) : undefined;
}

/** While a LoadBalancer Service has no address, users come in by its node port. */
function ownEntrance(state: ClusterState, service: Service): Entrance | undefined {
  const { type, ports = [] } = service.spec;
  const entrance = { key: keyIn(service), service: keyIn(service), kind: TEXT.nodePort };
  const nodePorts = listed(ports.flatMap(({ nodePort }) => nodePort ?? []));
  if (type === 'NodePort') return { ...entrance, words: nodePorts, isNodePort: true };
  if (type !== 'LoadBalancer') return undefined;
  const { ip, hostname } = service.status?.loadBalancer?.ingress?.[0] ?? {};
  const address = ip ?? hostname;
  if (address === undefined && nodePorts !== '') return { ...entrance, words: TEXT.service.pending(nodePorts) };
  const balancer = viewOf(replicasOf(state, 'cloud')[0], 'cloud')?.balancers.find((one) => one.address === ip);
  const problem = balancer?.phase === 'stopped' ? TEXT.service.stopped : undefined;
  return {
    ...entrance,
    kind: SHARED.balancer.title,
    words: address ?? '<pending>',
    health: balancer && SHARED.cloud.healthy(balancer.healthy, balancer.machines),
    problem,
  };
}

export const entranceId = ({ key, service }: Entrance): string => `entrance/${key}/${service}`;
