/** How the Gateway controllers differ. Source: envoyproxy/gateway and nginx/nginx-gateway-fabric, their status and provisioning code. */
import { GATEWAY_NAME_LABEL, type Gateway, OWNING_GATEWAY_LABEL } from '../../../model/api/gateway.ts';
import type { Container, ServiceSpec } from '../../../model/api/generated/types.ts';
import { sha256Hex } from '../../kernel/sha256.ts';
import { flagOf } from '../../os/network/add-on.ts';
import type { AddOnConfig } from '../../os/network/messages.ts';
import type { ProxyConfig } from '../../os/network/proxy-config.ts';

/** What a GatewayClass or a Gateway may ask of its proxy, through a resource of the implementation. */
export interface Parameters {
  readonly replicas?: number;
  readonly service?: Pick<ServiceSpec, 'type' | 'externalTrafficPolicy' | 'loadBalancerIP' | 'loadBalancerClass'>;
  readonly nodePorts?: readonly { readonly port: number; readonly listenerPort: number }[];
}

export interface Implementation {
  readonly controllerName: string;
  readonly software: ProxyConfig['software'];
  /** The `app.kubernetes.io/managed-by` of what it creates. */
  readonly manager: string;
  /** Where the Deployment and the Service of a Gateway's proxy are, and their labels. */
  proxyOf(gateway: Gateway): { name: string; namespace: string; labels: Record<string, string> };
  readonly containers: readonly Container[];
  /** The proxy's own port for a listener's. */
  portFor(port: number): number;
  readonly messages: Messages;
  readonly parameters?: { readonly kind: string; readonly path: string; read(spec: never): Parameters };
  /** It creates this GatewayClass, and gives Gateways addresses where there is no cloud. */
  readonly ownClass?: string;
  /** Its roles allow `patch` on what it creates, and not `update`. */
  readonly patches?: boolean;
  /** A Gateway counts as programmed without an address. */
  readonly needsNoAddress?: boolean;
  /** `namespace/name` of the one Service that all Gateways share. Nothing is created then. */
  readonly sharedService?: string;
}

const PLAIN = {
  classAccepted: 'The GatewayClass is accepted',
  gatewayAccepted: 'The Gateway is accepted',
  gatewayProgrammed: 'The Gateway is programmed',
  noAddress: 'No addresses have been assigned to the Gateway',
  noReplicas: 'No replica of the proxy is available',
  listenerAccepted: 'The Listener is accepted',
  listenerProgrammed: 'The Listener is programmed',
  listenerInvalid: 'Listener is invalid, see other Conditions for details.',
  listenerResolved: 'All references are resolved',
  routeAccepted: 'The Route is accepted',
  routeResolved: 'All references are resolved',
  NoMatchingParent: 'The Listener is not found for this parent ref',
  NotAllowedByListeners: 'The Route is not allowed by any listener',
  NoMatchingListenerHostname: 'The Listener hostname does not match the Route hostnames',
};

export type Messages = typeof PLAIN;

const ready = (port: number, path: string): Partial<Container> => ({
  readinessProbe: { httpGet: { path, port }, initialDelaySeconds: 2, periodSeconds: 2 },
});

const ENVOY: Container = {
  name: 'envoy',
  image: 'docker.io/envoyproxy/envoy:distroless-v1.36.2',
  ...ready(19003, '/ready'),
};

/** Envoy does not run as root, so it cannot take the ports below 1024. */
const unprivileged = (port: number): number => (port < 1024 ? port + 10_000 : port);

/** At most 63 characters, which is the limit for a Service. */
const shortened = (name: string): string =>
  name.length > 63 ? `${name.slice(0, 54).replace(/-$/, '')}-${sha256Hex(name).slice(0, 8)}` : name;

const besideGateway: Implementation['proxyOf'] = ({ metadata: { name, namespace = '' }, spec }) => ({
  name: shortened(`${name}-${spec.gatewayClassName}`.replaceAll('.', '-')),
  namespace,
  labels: { [GATEWAY_NAME_LABEL]: shortened(name) },
});

const OWN: Implementation = {
  controllerName: 'orrery.local/gateway-controller',
  software: 'envoy',
  manager: 'gateway-controller',
  proxyOf: besideGateway,
  containers: [ENVOY],
  portFor: unprivileged,
  ownClass: 'orrery',
  messages: PLAIN,
};

interface EnvoyProxySpec {
  provider?: { kubernetes?: { envoyDeployment?: { replicas?: number }; envoyService?: Parameters['service'] } };
}

const envoyGateway = ({ namespace, image }: AddOnConfig): Implementation => ({
  controllerName: 'gateway.envoyproxy.io/gatewayclass-controller',
  software: 'envoy',
  manager: 'envoy-gateway',
  proxyOf({ metadata }) {
    const key = `${metadata.namespace}/${metadata.name}`;
    const labels = {
      'app.kubernetes.io/component': 'proxy',
      'app.kubernetes.io/name': 'envoy',
      [`${OWNING_GATEWAY_LABEL}-name`]: shortened(metadata.name),
      [`${OWNING_GATEWAY_LABEL}-namespace`]: metadata.namespace ?? '',
    };
    const name = `envoy-${key.replace(/[/.]/g, '-').slice(0, 48).replace(/-$/, '')}-${sha256Hex(key).slice(0, 8)}`;
    return { name, namespace, labels };
  },
  containers: [ENVOY, { name: 'shutdown-manager', image, args: ['envoy', 'shutdown-manager'] }],
  portFor: unprivileged,
  patches: true,
  parameters: {
    kind: 'EnvoyProxy',
    path: '/apis/gateway.envoyproxy.io/v1alpha1/envoyproxies',
    read: ({ provider }: EnvoyProxySpec) => ({
      replicas: provider?.kubernetes?.envoyDeployment?.replicas,
      service: provider?.kubernetes?.envoyService,
    }),
  },
  messages: {
    ...PLAIN,
    classAccepted: 'Valid GatewayClass',
    gatewayAccepted: 'The Gateway has been scheduled by Envoy Gateway',
    gatewayProgrammed: 'Address assigned to the Gateway, {replicas} envoy replicas available',
    noReplicas: 'Envoy replicas unavailable',
    listenerAccepted: 'Listener has been successfully translated',
    listenerProgrammed: 'Sending translated listener configuration to the data plane',
    listenerResolved: 'Listener references have been resolved',
    routeAccepted: 'Route is accepted',
    routeResolved: 'Resolved all the Object references for the Route',
    NoMatchingParent: 'No listeners match this parent ref',
    NotAllowedByListeners: 'No listeners included by this parent ref allowed this attachment.',
    NoMatchingListenerHostname:
      "There were no hostname intersections between the HTTPRoute and this parent ref's Listener(s).",
  },
});

interface NginxProxySpec {
  kubernetes?: { deployment?: { replicas?: number }; service?: Parameters['service'] & Pick<Parameters, 'nodePorts'> };
}

function nginxGatewayFabric(config: AddOnConfig): Implementation {
  const image = config.image.replace(/@.*/, '').replace(/(:[^/]*)?$/, '/nginx$1');
  // Before version 2, NGINX ran in the controller's own pod.
  const isShared = config.argv.includes('static-mode');
  const read = ({ kubernetes }: NginxProxySpec): Parameters => ({
    replicas: kubernetes?.deployment?.replicas,
    service: kubernetes?.service,
    nodePorts: kubernetes?.service?.nodePorts,
  });
  return {
    controllerName: flagOf(config, 'gateway-ctlr-name') ?? 'gateway.nginx.org/nginx-gateway-controller',
    software: 'nginx',
    manager: `${flagOf(config, 'service') ?? 'nginx-gateway'}-nginx`,
    proxyOf: besideGateway,
    containers: [{ name: 'nginx', image, ...ready(8081, '/readyz') }],
    portFor: (port) => port,
    needsNoAddress: true,
    messages: PLAIN,
    ...(isShared
      ? { sharedService: `${config.namespace}/${flagOf(config, 'service') ?? 'nginx-gateway'}` }
      : { parameters: { kind: 'NginxProxy', path: '/apis/gateway.nginx.org/v1alpha2/nginxproxies', read } }),
  };
}

export function implementationOf(config: AddOnConfig): Implementation {
  if (config.image.includes('envoyproxy/')) return envoyGateway(config);
  return config.image.includes('nginx-gateway-fabric') ? nginxGatewayFabric(config) : OWN;
}
