import { type Gateway, gatewayServedBy, type HTTPRoute } from '../../../../model/api/gateway.ts';
import type { Service } from '../../../../model/api/generated/types.ts';
import {
  isGateway,
  isHttpRoute,
  isStarting,
  isTrue,
  listenerProblems,
  routeConditions,
  sharesOf,
} from '../../../../model/network/gateways.ts';
import type { BeatFact } from '../../../../words/beat-facts.ts';
import type { Happening } from '../../happenings/happening.ts';
import type { StoryContext } from '../scene.ts';
import { isNewlyApplied } from './taking.ts';
import type { Thread } from './thread.ts';

const addressOf = (service: unknown): string | undefined =>
  (service as Service | undefined)?.status?.loadBalancer?.ingress?.[0]?.ip;

const sentence = (message = ''): string => message.replace(/\.?$/, '.');

/** What MetalLB and the controllers of Gateways have to tell. Of several writes to a status, the last one counts. */
export const GATEWAYS: readonly Thread[] = [
  {
    takes: (one) => isNewlyApplied(one, 'Gateway') && isGateway(one.object),
    fact: ([{ object }]) => ({
      say: 'gateway-wanted',
      gateway: (object as Gateway).metadata.name,
      gatewayClass: (object as Gateway).spec.gatewayClassName,
    }),
  },
  {
    takes: (one) => isNewlyApplied(one, 'HTTPRoute') && isHttpRoute(one.object),
    fact: ([{ object }]) => ({ say: 'route-wanted', route: (object as HTTPRoute).metadata.name }),
  },
  {
    takes: ({ by, object, before }) =>
      by.startsWith('metallb') && addressOf(object) !== undefined && addressOf(object) !== addressOf(before),
    fact: ([{ object }]) => ({
      say: 'address-from-pool',
      service: object?.metadata.name ?? '',
      address: addressOf(object) ?? '',
    }),
  },
  {
    takes: ({ what, object }) =>
      what === 'object-made' && object?.kind === 'Service' && gatewayServedBy(object) !== undefined,
    fact: ([{ object }]) => ({ say: 'proxy-made', gateway: gatewayServedBy(object as Service)?.split('/')[1] ?? '' }),
  },
  { takes: ({ what, object }) => what === 'object-changed' && isGateway(object), fact: ofGateway },
  { takes: ({ what, object }) => what === 'object-changed' && isHttpRoute(object), fact: ofRoutes },
];

function ofGateway(list: readonly [Happening, ...Happening[]], scene: StoryContext): BeatFact | undefined {
  const { object, key = '' } = list.at(-1) as Happening;
  const { metadata, status } = object as Gateway;
  const gateway = metadata.name;
  const problem =
    listenerProblems(object as Gateway)[0]?.condition ?? status?.conditions?.find((one) => one.status === 'False');
  // The story is told by a copy of the cluster that is further ahead, and knows whether the address comes.
  const getsAddress = (scene.find(key) as Gateway | undefined)?.status?.addresses !== undefined;
  if (problem && (!isStarting(problem) || (problem.reason === 'AddressNotAssigned' && !getsAddress)))
    return { say: 'gateway-stuck', gateway, reason: problem.reason, why: sentence(problem.message) };
  const isNews =
    isTrue(status?.conditions, 'Programmed') && !isTrue((list[0].before as Gateway).status?.conditions, 'Programmed');
  return isNews ? { say: 'gateway-programmed', gateway, address: status?.addresses?.[0]?.value ?? 'none' } : undefined;
}

function ofRoutes(list: readonly [Happening, ...Happening[]]): BeatFact | undefined {
  const routes = [...new Map(list.map(({ key, object }) => [key, object as HTTPRoute])).values()];
  for (const route of routes) {
    const { type, message } = routeConditions(route).find(({ status }) => status === 'False') ?? {};
    if (type !== undefined) return { say: 'route-refused', route: route.metadata.name, type, why: sentence(message) };
  }
  const route = routes.find((one) => routeConditions(one).length > 0);
  const shares = route?.spec.rules?.map((rule) => sharesOf(route, rule)).find(({ length }) => length > 1);
  const split = shares?.map(({ name, percent }) => `${percent}% → ${name}`).join(', ') ?? 'none';
  return route && { say: 'route-accepted', route: route.metadata.name, split };
}
