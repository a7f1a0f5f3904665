/** What matters of the install files of ingress-nginx and MetalLB, with their names and labels, and without their webhooks. */
import {
  account,
  column,
  definition,
  EVENTS,
  fields,
  flag,
  integer,
  LABEL_SELECTOR,
  listOf,
  namespace,
  READ,
  READ_SLICES,
  readyAt,
  rule,
  text,
  workload,
} from './builders.ts';

const ON_CONTROL_PLANE = { key: 'node-role.kubernetes.io/control-plane', operator: 'Exists', effect: 'NoSchedule' };

/** The controller takes ports 80 and 443 of its node, which has to have the labels of `nodeSelector`. */
export function ingressNginx(flavour: 'kind' | 'minikube', nodeSelector: object): object[] {
  const name = 'ingress-nginx';
  const metadata = { name: `${name}-controller`, namespace: name };
  const labels = {
    'app.kubernetes.io/name': name,
    'app.kubernetes.io/instance': name,
    'app.kubernetes.io/component': 'controller',
  };
  const ports = Object.entries({ http: 80, https: 443 });
  const container = {
    name: 'controller',
    image: 'registry.k8s.io/ingress-nginx/controller:v1.15.1',
    args: [
      '/nginx-ingress-controller',
      '--controller-class=k8s.io/ingress-nginx',
      '--watch-ingress-without-class=true',
      ...(flavour === 'kind' ? ['--publish-status-address=localhost'] : []),
    ],
    ports: ports.map(([scheme, port]) => ({ name: scheme, containerPort: port, hostPort: port })),
    ...readyAt(10_254, '/healthz'),
  };
  const pod = { serviceAccountName: name, nodeSelector, tolerations: [ON_CONTROL_PLANE], containers: [container] };
  const annotations = { 'ingressclass.kubernetes.io/is-default-class': 'true' };
  return [
    namespace(name),
    ...account(name, name, [
      rule(READ, '', 'services pods secrets configmaps'),
      rule(READ, 'networking.k8s.io', 'ingresses ingressclasses'),
      rule('update', 'networking.k8s.io', 'ingresses/status'),
      READ_SLICES,
      EVENTS,
    ]),
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { ...metadata, labels } },
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { ...metadata, labels },
      spec: {
        type: flavour === 'kind' ? 'LoadBalancer' : 'NodePort',
        selector: labels,
        ports: ports.map(([scheme, port]) => ({ name: scheme, port, targetPort: scheme })),
      },
    },
    workload('Deployment', metadata, labels, pod, { strategy: { rollingUpdate: { maxUnavailable: 1 } } }),
    {
      apiVersion: 'networking.k8s.io/v1',
      kind: 'IngressClass',
      spec: { controller: 'k8s.io/ingress-nginx' },
      metadata: { name: 'nginx', ...(flavour === 'minikube' && { annotations }) },
    },
  ];
}

export function metalLb(): object[] {
  const space = 'metallb-system';
  const common = { group: 'metallb.io', versions: ['v1beta1'] };
  const selectors = (description: string): object => listOf(description, LABEL_SELECTOR);
  const configuration = rule(READ, 'metallb.io', 'ipaddresspools l2advertisements');
  const running = (kind: 'Deployment' | 'DaemonSet', name: string, more: object = {}): object => {
    const containers = [{ name, image: `quay.io/metallb/${name}:v0.15.2`, ...readyAt(7472, '/metrics') }];
    return workload(
      kind,
      { name, namespace: space },
      { app: 'metallb', component: name },
      { serviceAccountName: name, containers, ...more },
    );
  };
  return [
    namespace(space),
    definition({
      ...common,
      kind: 'IPAddressPool',
      plural: 'ipaddresspools',
      columns: [
        column('Auto Assign', '.spec.autoAssign', 'boolean'),
        column('Avoid Buggy IPs', '.spec.avoidBuggyIPs', 'boolean'),
        column('Addresses', '.spec.addresses'),
      ],
      spec: fields('Addresses for Services of type LoadBalancer.', {
        'addresses!': listOf(
          'Networks such as 172.18.255.0/24, or ranges such as 172.18.255.200-172.18.255.250.',
          text(),
        ),
        autoAssign: flag('If false, only a Service that asks for this pool gets an address from it.', {
          default: true,
        }),
        avoidBuggyIPs: flag('Leaves out the addresses that end in .0 and .255.', { default: false }),
        serviceAllocation: fields('Reserves the pool.', {
          priority: integer(),
          namespaces: listOf('', text()),
          serviceSelectors: selectors(''),
        }),
      }),
    }),
    definition({
      ...common,
      kind: 'L2Advertisement',
      plural: 'l2advertisements',
      columns: [
        column('IPAddressPools', '.spec.ipAddressPools'),
        column('IPAddressPool Selectors', '.spec.ipAddressPoolSelectors'),
        column('Interfaces', '.spec.interfaces'),
      ],
      spec: fields('Has a node answer ARP requests for the addresses of pools.', {
        ipAddressPools: listOf('Without any pool or selector, all pools.', text()),
        ipAddressPoolSelectors: selectors('Pools by their labels.'),
        nodeSelectors: selectors('The nodes that may answer.'),
        interfaces: listOf('', text()),
      }),
    }),
    ...account(
      'controller',
      space,
      [rule(READ, '', 'services secrets'), rule('update', '', 'services/status'), configuration, EVENTS],
      `${space}:controller`,
    ),
    ...account(
      'speaker',
      space,
      [rule(READ, '', 'services nodes'), READ_SLICES, configuration, EVENTS],
      `${space}:speaker`,
    ),
    running('Deployment', 'controller'),
    running('DaemonSet', 'speaker', { hostNetwork: true, tolerations: [ON_CONTROL_PLANE] }),
  ];
}
