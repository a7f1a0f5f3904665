/** What steps say of the cloud, of MetalLB and of Gateways. */

import type { Gateway, HTTPRoute } from '../../../model/api/gateway.ts';
import type { Service } from '../../../model/api/generated/types.ts';
import { TO_BE_DELETED } from '../../../model/machines/autoscaler-taints.ts';
import { routeConditions } from '../../../model/network/gateways.ts';
import type { BalancerView, CloudView } from '../../../model/views/cloud.ts';
import { viewOf } from '../../../model/views/components.ts';
import type { CloudBeatFacts, NodeVerdict } from '../../../words/cloud-facts.ts';
import { type Checks, type Claim, conditionIn, type Observer } from './observer.ts';

function cloudOf(seen: Observer): CloudView | undefined {
  const address = [...seen.cluster.kernel.processes.keys()].find((one) => one.startsWith('cloud@'));
  return viewOf(seen.process(address ?? ''), 'cloud');
}

const hasMachine = (name: string, seen: Observer): boolean | undefined =>
  cloudOf(seen)?.instances.some((instance) => instance.name === name);

function verdictOn(node: string, seen: Observer): NodeVerdict | undefined {
  const address = [...seen.cluster.kernel.processes.keys()].find((one) => one.startsWith('cluster-autoscaler@'));
  return viewOf(seen.process(address ?? ''), 'cluster-autoscaler')?.controllers[0]?.verdicts?.[node];
}

const balancers = (seen: Observer): readonly BalancerView[] => cloudOf(seen)?.balancers ?? [];

const backendsWith = (health: string, seen: Observer): string[] =>
  balancers(seen).flatMap(({ backends }) => backends.flatMap((one) => (one.health === health ? one.machine : [])));

const addressOf = (service: string, seen: Observer): string | undefined =>
  seen.named<Service>('Service', service)?.status?.loadBalancer?.ingress?.[0]?.ip;

const haveTaint =
  (end: string, has = true) =>
  ({ nodes }: { readonly nodes: readonly string[] }, seen: Observer): Claim[] =>
    nodes.map((node) => [has, seen.taintsOf(node).some(({ key }) => key.endsWith(end))]);

function routeIs(name: string, type: string, seen: Observer): string | undefined {
  const route = seen.named<HTTPRoute>('HTTPRoute', name);
  return route && routeConditions(route).find((one) => one.type === type)?.status;
}

export const CLOUD: Checks<CloudBeatFacts> = {
  'address-wanted': ({ service, hasCloud }, seen) => [
    ['LoadBalancer', seen.named<Service>('Service', service)?.spec.type],
    [undefined, addressOf(service, seen)],
    [hasCloud, cloudOf(seen) !== undefined],
  ],
  'address-from-pool': ({ service, address }, seen) => [[address, addressOf(service, seen)]],
  'gateway-wanted': ({ gateway, gatewayClass }, seen) => [
    [gatewayClass, seen.named<Gateway>('Gateway', gateway)?.spec.gatewayClassName],
  ],
  'route-wanted': ({ route }, seen) => [seen.exists('HTTPRoute', route)],
  'proxy-made': ({ gateway }, seen) => [[gateway, seen.about('Service')[0]?.metadata.ownerReferences?.[0]?.name]],
  'gateway-programmed': ({ gateway, address }, seen) => [
    ['True', conditionIn(seen.named('Gateway', gateway), 'Programmed')?.status],
    [address, seen.named<Gateway>('Gateway', gateway)?.status?.addresses?.[0]?.value ?? 'none'],
  ],
  'gateway-stuck': ({ gateway, reason }, seen) => [
    [true, JSON.stringify(seen.named<Gateway>('Gateway', gateway)?.status ?? '').includes(`"${reason}"`)],
  ],
  'route-accepted': ({ route }, seen) => [['True', routeIs(route, 'Accepted', seen)]],
  'route-refused': ({ route, type }, seen) => [['False', routeIs(route, type, seen)]],
  'balancer-ordered': ({ service, isChange }, seen) => [
    [isChange, addressOf(service, seen) !== undefined],
    [1, seen.named('Service', service)?.metadata.finalizers?.length],
  ],
  'balancer-built': ({ address }, seen) => [['active', balancers(seen).find((one) => one.address === address)?.phase]],
  'address-published': ({ address, healthy, unhealthy }, seen) => [
    [address, addressOf(seen.about('Service')[0]?.metadata.name ?? '', seen)],
    [healthy, healthy + unhealthy > 0 ? backendsWith('healthy', seen).length : 0],
  ],
  'backends-checked': ({ passing, failing }, seen) => [
    ...passing.map((node): Claim => [true, backendsWith('healthy', seen).includes(node)]),
    ...failing.map((node): Claim => [false, backendsWith('healthy', seen).includes(node)]),
  ],
  'balancer-updated': ({ service }, seen) => [
    [true, balancers(seen).some((one) => one.service.endsWith(`/${service}`))],
  ],
  'balancer-cancelled': ({ service }, seen) => [[1, seen.named('Service', service)?.metadata.finalizers?.length]],
  'balancer-deleted': ({ service, isGone }, seen) => [
    [false, balancers(seen).some((one) => one.service.endsWith(`/${service}`))],
    [true, !isGone || seen.named('Service', service) === undefined],
  ],
  'cloud-says-no': ({ error }, seen) => [[error, cloudOf(seen)?.lastRefusal?.error]],
  'machines-gone': ({ nodes }, seen) => nodes.map((node) => seen.exists('Node', node, false)),
  'pods-collected': ({ node }, seen) => [seen.exists('Node', node, false)],
  'nodes-ordered': ({ pods }, seen) => [[true, seen.pods.filter(({ spec }) => !spec.nodeName).length >= pods]],
  'no-node-added': (_, seen) => [[true, seen.pods.some(({ spec }) => !spec.nodeName)]],
  'machine-launched': ({ node }, seen) => [[true, hasMachine(node, seen)]],
  'node-unneeded': ({ node }, seen) => [['unneeded', verdictOn(node, seen)?.because]],
  'node-stays': ({ node, verdict }, seen) => [[verdict.pod, verdictOn(node, seen)?.pod]],
  'node-removal-begins': ({ node }, seen) => haveTaint(TO_BE_DELETED)({ nodes: [node] }, seen),
  'machine-terminated': ({ node }, seen) => [[false, hasMachine(node, seen)]],
  'machines-off': haveTaint('/shutdown'),
  'nodes-uninitialized': haveTaint('/uninitialized'),
  'nodes-initialized': haveTaint('/uninitialized', false),
  'routes-missing': haveTaint('/network-unavailable'),
  'routes-made': ({ nodes }, seen) =>
    nodes.map((node) => [true, cloudOf(seen)?.routes.some(({ machine }) => machine === node)]),
};
