import { GATEWAY_GROUP } from '../api/gateway.ts';
import { account, definition, namespace, OPEN, READ, READ_SLICES, readyAt, rule, workload } from './builders.ts';
import { gatewayDefinitions } from './gateway-definitions.ts';

const RULES = [
  rule(READ, GATEWAY_GROUP, 'gatewayclasses gateways httproutes referencegrants'),
  rule('update', GATEWAY_GROUP, 'gatewayclasses/status gateways/status httproutes/status'),
  rule(READ, '', 'namespaces nodes secrets'),
  READ_SLICES,
  rule(`${READ} create update patch delete`, '', 'services'),
  rule(`${READ} create update patch delete`, 'apps', 'deployments'),
];

function controller(
  name: string,
  space: string,
  labels: object,
  container: object,
  rules: readonly object[],
): object[] {
  const containers = [{ name, ...container, ...readyAt(8081, '/readyz') }];
  return [
    namespace(space),
    ...account(name, space, [...RULES, ...rules]),
    workload('Deployment', { name, namespace: space }, labels, { serviceAccountName: name, containers }),
  ];
}

/** Orrery's own controller. When it has started, it creates the GatewayClass `orrery`. */
export const gatewayController = (): object[] =>
  controller(
    'gateway-controller',
    'gateway-system',
    { app: 'gateway-controller' },
    { image: 'orrery.local/gateway-controller:v1' },
    [rule('create', GATEWAY_GROUP, 'gatewayclasses'), rule('update', '', 'services/status')],
  );

/** The definitions with Orrery's own controller. */
export const gatewayApi = (): object[] => [...gatewayDefinitions(), ...gatewayController()];

/** What matters of Envoy Gateway's install file. */
export function envoyGateway(version = 'v1.6.0'): object[] {
  const group = 'gateway.envoyproxy.io';
  const container = { image: `docker.io/envoyproxy/gateway:${version}`, args: ['server'] };
  return [
    ...gatewayDefinitions(),
    definition({
      group,
      kind: 'EnvoyProxy',
      plural: 'envoyproxies',
      versions: ['v1alpha1'],
      spec: OPEN,
      names: { shortNames: ['eproxy'] },
    }),
    ...controller('envoy-gateway', 'envoy-gateway-system', { 'control-plane': 'envoy-gateway' }, container, [
      rule(READ, group, 'envoyproxies'),
    ]),
  ];
}

/** The objects and names of Envoy Gateway's quickstart. */
export function envoyQuickstart(): object[] {
  const apiVersion = `${GATEWAY_GROUP}/v1`;
  const metadata = { name: 'backend' };
  const labels = { app: 'backend' };
  const env = Object.entries({ POD_NAME: 'name', NAMESPACE: 'namespace' }).map(([name, field]) => ({
    name,
    valueFrom: { fieldRef: { fieldPath: `metadata.${field}` } },
  }));
  const container = {
    ...metadata,
    image: 'registry.k8s.io/gateway-api/conformance/echo-basic:v0.1.0',
    ports: [{ containerPort: 3000 }],
    env,
  };
  const route = {
    parentRefs: [{ name: 'eg' }],
    hostnames: ['www.example.com'],
    rules: [{ backendRefs: [{ ...metadata, port: 3000 }] }],
  };
  return [
    {
      apiVersion,
      kind: 'GatewayClass',
      metadata: { name: 'eg' },
      spec: { controllerName: 'gateway.envoyproxy.io/gatewayclass-controller' },
    },
    {
      apiVersion,
      kind: 'Gateway',
      metadata: { name: 'eg' },
      spec: { gatewayClassName: 'eg', listeners: [{ name: 'http', protocol: 'HTTP', port: 80 }] },
    },
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { ...metadata, labels },
      spec: { selector: labels, ports: [{ name: 'http', port: 3000 }] },
    },
    workload(
      'Deployment',
      metadata,
      { ...labels, version: 'v1' },
      { serviceAccountName: 'backend', containers: [container] },
    ),
    { apiVersion, kind: 'HTTPRoute', metadata, spec: route },
  ];
}
