import { GATEWAY_GROUP, type Gateway, type GatewayClass, type HTTPRoute } from '../../../model/api/gateway.ts';
import type { Endpoint, Node, Service } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { type Call, objectKey } from '../../api/client/index.ts';
import { deepEqual } from '../../api/share.ts';
import { cached, listed, replacingStatus, slicesOf } from '../../os/network/add-on.ts';
import { byHostname } from '../../os/network/http-proxy/matching.ts';
import type { ProxyConfig, VirtualServer } from '../../os/network/proxy-config.ts';
import { type Context, conditionsOf, type Problem, type Verdict } from './context.ts';
import { checkListener, listenerStatus } from './listeners.ts';
import { OWN_BALANCER, parametersOf, provision, removeUnused } from './provision.ts';
import { attach, byPrecedence, type CheckedGateway } from './routes.ts';

export interface Outcome {
  readonly calls: Call[];
  /** What the pods behind each Service (`namespace/name`) are to do. */
  readonly configs: Map<string, ProxyConfig>;
}

/** From all that the controller knows to its writes, and to the configuration of each proxy. */
export function reconcile(context: Context, isInCloud: boolean): Outcome {
  const { client, implementation } = context;
  const { controllerName, messages, sharedService } = implementation;
  const outcome: Outcome = { calls: [], configs: new Map() };
  const classes = listed<GatewayClass>(client, 'gatewayclasses').filter(
    ({ spec }) => spec.controllerName === controllerName,
  );
  for (const one of classes) {
    const conditions = conditionsOf(context, one, one.status?.conditions, [
      ['Accepted', undefined, messages.classAccepted],
    ]);
    outcome.calls.push(...statusWrite(one, 'gatewayclasses', { conditions }));
  }
  const gateways = listed<Gateway>(client, 'gateways').filter(
    ({ metadata, spec }) =>
      !metadata.deletionTimestamp && classes.some((one) => one.metadata.name === spec.gatewayClassName),
  );
  const checked = new Map(
    gateways.map((gateway): [string, CheckedGateway] => [
      objectKey(gateway),
      { gateway, listeners: gateway.spec.listeners.map((listener) => checkListener(context, gateway, listener)) },
    ]),
  );
  for (const route of listed<HTTPRoute>(client, 'httproutes')) {
    const before = route.status?.parents ?? [];
    const [ours, theirs] = [true, false].map((isOurs) =>
      before.filter((one) => (one.controllerName === controllerName) === isOurs),
    );
    const parents = attach(context, checked, route);
    if (!deepEqual(parents, ours))
      outcome.calls.push(replacingStatus(route, 'httproutes', { parents: [...(theirs ?? []), ...parents] }));
  }
  if (sharedService !== undefined) {
    context.used.add(`Service/${sharedService}`);
    outcome.configs.set(sharedService, { software: implementation.software, servers: [] });
  }
  const taken = new Set(
    gateways.flatMap((one) => ownAddressOf(cached(client, 'services', serviceKeyOf(context, one))) ?? []),
  );
  for (const one of checked.values()) reconcileGateway(context, one, outcome, taken, isInCloud);
  outcome.calls.push(...removeUnused(context, gateways));
  return outcome;
}

const statusWrite = (object: KubernetesObject & { status?: object }, resource: string, status: object): Call[] =>
  deepEqual(object.status, status) ? [] : [replacingStatus(object, resource, status)];

function serviceKeyOf({ implementation }: Context, gateway: Gateway): string {
  const { namespace, name } = implementation.proxyOf(gateway);
  return implementation.sharedService ?? `${namespace}/${name}`;
}

function reconcileGateway(
  context: Context,
  checked: CheckedGateway,
  { calls, configs }: Outcome,
  taken: Set<string>,
  isInCloud: boolean,
): void {
  const { client, implementation } = context;
  const { gateway, listeners } = checked;
  const key = serviceKeyOf(context, gateway);
  context.used.add(`Service/${key}`).add(`Deployment/${key}`);
  const service = cached<Service>(client, 'services', key);
  const parameters = parametersOf(context, gateway);
  const problem = 'reason' in parameters ? parameters : undefined;
  if (!('reason' in parameters) && !implementation.sharedService)
    calls.push(...provision(context, checked, parameters, isInCloud));
  const address = ownAddressOf(service);
  if (service?.spec.loadBalancerClass === OWN_BALANCER && address === undefined)
    calls.push(replacingStatus(service, 'services', { loadBalancer: { ingress: [{ ip: freeAddress(taken) }] } }));
  const servers = [...(configs.get(key)?.servers ?? []), ...serversOf(context, checked)].sort(byHostname);
  configs.set(key, { software: implementation.software, servers, ...(address && { address }) });

  const addresses = addressesOf(context, service).map((value) => ({
    type: /^[\d.]+$/.test(value) ? 'IPAddress' : 'Hostname',
    value,
  }));
  const verdicts = verdictsOn(context, checked, problem, addresses.length > 0, proxiesOf(context, key));
  const status = {
    ...(addresses.length > 0 && { addresses }),
    conditions: conditionsOf(context, gateway, gateway.status?.conditions, verdicts),
    listeners: listeners.map((one) => listenerStatus(context, gateway, one)),
  };
  calls.push(...statusWrite(gateway, 'gateways', status));
}

const serversOf = ({ implementation }: Context, { listeners }: CheckedGateway): VirtualServer[] =>
  listeners
    .filter(({ isValid }) => isValid)
    .map(({ listener: { port, hostname = '', protocol }, certificates, rules }) => ({
      port: implementation.portFor(port),
      publicPort: port,
      hostname,
      rules: rules.toSorted(byPrecedence),
      ...(protocol === 'HTTPS' && { certificates }),
    }));

/** The pods behind a Service, ready or not. */
export const proxiesOf = ({ client }: Context, service: string): Endpoint[] =>
  slicesOf(client, service).flatMap(({ endpoints }) => endpoints ?? []);

function verdictsOn(
  { implementation: { messages, needsNoAddress } }: Context,
  { gateway, listeners }: CheckedGateway,
  problem: Problem | undefined,
  hasAddress: boolean,
  proxies: readonly Endpoint[],
): Verdict[] {
  const invalid = listeners
    .filter(({ notAccepted }) => notAccepted)
    .map(({ listener }) => listener.name)
    .join(', ');
  const hasNone = listeners.every(({ notAccepted }) => notAccepted);
  const notAccepted =
    problem ?? (hasNone ? { reason: 'ListenersNotValid', message: `No listeners are valid: ${invalid}` } : undefined);
  const ready = proxies.filter(({ conditions }) => conditions?.ready).length;
  const notProgrammed = [
    notAccepted && { reason: 'Invalid', message: 'The Gateway is not accepted' },
    gateway.spec.addresses?.some(({ value }) => value) && {
      reason: 'AddressNotUsable',
      message: 'Orrery does not model spec.addresses. The Gateway has the address of its Service.',
    },
    !hasAddress && !needsNoAddress && { reason: 'AddressNotAssigned', message: messages.noAddress },
    ready === 0 && { reason: 'NoResources', message: messages.noReplicas },
  ].find(Boolean) as Problem | undefined;
  return [
    invalid
      ? ['Accepted', notAccepted, `Listeners not valid: ${invalid}`, 'ListenersNotValid']
      : ['Accepted', notAccepted, messages.gatewayAccepted],
    ['Programmed', notProgrammed, messages.gatewayProgrammed.replace('{replicas}', `${ready}/${proxies.length}`)],
  ];
}

function addressesOf({ client }: Context, service: Service | undefined): string[] {
  if (service === undefined) return [];
  const { spec, status } = service;
  if (spec.type === 'LoadBalancer')
    return (status?.loadBalancer?.ingress ?? []).flatMap(({ ip, hostname }) => ip ?? hostname ?? []);
  const ofNodes = listed<Node>(client, 'nodes').flatMap(
    (node) => node.status?.addresses?.find(({ type }) => type === 'InternalIP')?.address ?? [],
  );
  return spec.type === 'NodePort' && ofNodes.length > 0 ? ofNodes.slice(0, MOST_ADDRESSES) : [spec.clusterIP ?? ''];
}

const MOST_ADDRESSES = 16;

const ownAddressOf = (service: Service | undefined): string | undefined =>
  service?.spec.loadBalancerClass === OWN_BALANCER ? service.status?.loadBalancer?.ingress?.[0]?.ip : undefined;

/** From the end of the nodes' network, below the range that guides to MetalLB on kind use. */
function freeAddress(taken: Set<string>): string {
  for (let n = 0; ; n++) {
    const address = `172.18.${254 - Math.floor(n / 250)}.${(n % 250) + 1}`;
    if (!taken.has(address)) return taken.add(address) && address;
  }
}

/** The GatewayClass that a controller brings with it. */
export const creatingClass = (name: string, controllerName: string): Call => ({
  method: 'POST',
  path: `/apis/${GATEWAY_GROUP}/v1/gatewayclasses`,
  body: { apiVersion: `${GATEWAY_GROUP}/v1`, kind: 'GatewayClass', metadata: { name }, spec: { controllerName } },
});
