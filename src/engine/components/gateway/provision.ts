/** The Deployment and the Service that run a Gateway's proxy. */
import { type Gateway, type GatewayClass, gatewayServedBy } from '../../../model/api/gateway.ts';
import type { Deployment, Service, ServicePort } from '../../../model/api/generated/types.ts';
import { controllerReference, type KubernetesObject } from '../../../model/api/object.ts';
import { type Call, objectKey } from '../../api/client/index.ts';
import { creating, deleting, replacing } from '../../api/client/writes.ts';
import { deepEqual } from '../../api/share.ts';
import { cached, listed } from '../../os/network/add-on.ts';
import { type Context, type Problem, targetOf } from './context.ts';
import type { Parameters } from './implementations.ts';
import type { CheckedGateway } from './routes.ts';

const MANAGED_BY = 'app.kubernetes.io/managed-by';
/** No cloud and no MetalLB looks after a Service of this class. */
export const OWN_BALANCER = 'orrery.local/gateway';

/** What the Gateway asks of its proxy, or else its class. */
export function parametersOf({ client, implementation }: Context, gateway: Gateway): Parameters | Problem {
  const { gatewayClassName, infrastructure } = gateway.spec;
  const { parameters } = implementation;
  const own = infrastructure?.parametersRef;
  const reference = own ?? cached<GatewayClass>(client, 'gatewayclasses', gatewayClassName)?.spec.parametersRef;
  const informer = parameters?.path.replace(/.*\//, '') ?? '';
  const isKnown = reference !== undefined && reference.kind === parameters?.kind;
  const found = isKnown ? cached<{ spec?: object }>(client, informer, targetOf(gateway, reference)) : undefined;
  if (found !== undefined) return parameters?.read((found.spec ?? {}) as never) ?? {};
  return own
    ? {
        reason: 'InvalidParameters',
        message: `The parameters ${own.kind} ${own.name} are not found, or of a kind that this controller does not read.`,
      }
    : {};
}

/** The writes that bring a Gateway's Deployment and Service to what they should be. */
export function provision(
  context: Context,
  checked: CheckedGateway,
  parameters: Parameters,
  isInCloud: boolean,
): Call[] {
  const { client, implementation } = context;
  const { gateway } = checked;
  const { name, namespace, labels: own } = implementation.proxyOf(gateway);
  const { labels: more, annotations } = gateway.spec.infrastructure ?? {};
  const selector = { ...own, [MANAGED_BY]: implementation.manager };
  const shared = { labels: { ...more, ...selector }, ...(annotations && { annotations }) };
  const isBeside = namespace === gateway.metadata.namespace;
  const metadata = { name, namespace, ...shared, ...(isBeside && { ownerReferences: [controllerReference(gateway)] }) };
  const deployment = cached<Deployment>(client, 'deployments', `${namespace}/${name}`);
  const service = cached<Service>(client, 'services', `${namespace}/${name}`);
  // Somebody else's object of that name is left alone, and creating it fails.
  const isOurs = (object: KubernetesObject | undefined): boolean =>
    object?.metadata.labels?.[MANAGED_BY] === implementation.manager;
  const calls: Call[] = [];
  const { replicas } = parameters;
  if (deployment === undefined || !isOurs(deployment)) {
    const template = { metadata: shared, spec: { containers: implementation.containers } };
    const spec = { replicas: replicas ?? 1, selector: { matchLabels: selector }, template };
    calls.push(creating({ apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec }));
  } else if (replicas !== undefined && replicas !== deployment.spec?.replicas)
    calls.push(changing(context, deployment, { replicas }));

  const spec = serviceSpec(context, checked, parameters, service);
  if (spec.ports.length === 0) return calls;
  if (service === undefined || !isOurs(service)) {
    const balancer = implementation.ownClass && !isInCloud ? { loadBalancerClass: OWN_BALANCER } : {};
    calls.push(creating({ apiVersion: 'v1', kind: 'Service', metadata, spec: { selector, ...balancer, ...spec } }));
  } else if (Object.entries(spec).some(([field, value]) => !deepEqual(value, service.spec[field as 'type'])))
    calls.push(changing(context, service, spec));
  return calls;
}

function serviceSpec(
  { implementation }: Context,
  { listeners }: CheckedGateway,
  parameters: Parameters,
  before?: Service,
) {
  const {
    type = 'LoadBalancer',
    externalTrafficPolicy = 'Local',
    loadBalancerIP,
    loadBalancerClass,
  } = parameters.service ?? {};
  const numbers = new Set(listeners.filter(({ notAccepted }) => !notAccepted).map(({ listener }) => listener.port));
  const ports = [...numbers].map((port): ServicePort => {
    const given = parameters.nodePorts?.find(({ listenerPort }) => listenerPort === port)?.port;
    const nodePort =
      type === 'ClusterIP' ? undefined : (given ?? before?.spec.ports?.find((one) => one.port === port)?.nodePort);
    return {
      name: `port-${port}`,
      protocol: 'TCP',
      port,
      targetPort: implementation.portFor(port),
      ...(nodePort && { nodePort }),
    };
  });
  // With its own controller every node takes requests, so that users can come in anywhere.
  const policy = type === 'ClusterIP' || implementation.ownClass ? {} : { externalTrafficPolicy };
  return {
    type,
    ports,
    ...policy,
    ...(loadBalancerIP && { loadBalancerIP }),
    ...(loadBalancerClass && { loadBalancerClass }),
  };
}

function changing({ implementation }: Context, object: Deployment | Service, spec: object): Call {
  const replacement = replacing({ ...object, spec: { ...object.spec, ...spec } });
  return implementation.patches
    ? { method: 'PATCH', path: replacement.path, contentType: 'application/merge-patch+json', body: { spec } }
    : replacement;
}

/** Deletes the proxies of Gateways that are gone, or belong to another controller now. */
export function removeUnused({ client, implementation }: Context, gateways: readonly Gateway[]): Call[] {
  const wanted = new Set(
    gateways.map((one) => implementation.proxyOf(one)).map(({ namespace, name }) => `${namespace}/${name}`),
  );
  return ['deployments', 'services']
    .flatMap((informer) => listed<KubernetesObject>(client, informer))
    .filter((one) => one.metadata.labels?.[MANAGED_BY] === implementation.manager && gatewayServedBy(one))
    .filter((one) => !wanted.has(objectKey(one)) && !one.metadata.deletionTimestamp)
    .map(deleting);
}
