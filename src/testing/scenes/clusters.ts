/** Clusters for the tests of views: made to order, or at random. */
import fc from 'fast-check';
import { type ClusterOptions, createCluster, type SimulatedCluster } from '../../engine/index.ts';
import { watchCluster } from '../../headless/scene.ts';
import type { Service } from '../../model/api/generated/types.ts';
import type { Mirror } from '../../replay/mirror/mirror.ts';
import type { Focus } from '../../scene/kit/focus.ts';

export interface Watched {
  readonly cluster: SimulatedCluster;
  /** Follows the cluster, as the page's mirror does. */
  readonly state: Mirror;
}

export function watch(cluster: SimulatedCluster): Watched {
  const { state } = watchCluster(cluster);
  cluster.advance(1);
  return { cluster, state };
}

export interface AppSpec {
  readonly name: string;
  readonly replicas: number;
  readonly namespace?: string;
  readonly kind?: 'Deployment' | 'StatefulSet' | 'DaemonSet';
  readonly image?: string;
  readonly service?: 'ClusterIP' | 'NodePort' | 'LoadBalancer' | 'none';
}

/** A workload, and the Service in front of it. */
export function manifestsOf(app: AppSpec): object[] {
  const {
    name,
    replicas,
    namespace = 'default',
    kind = 'Deployment',
    image = 'nginx:1.27',
    service = 'NodePort',
  } = app;
  const metadata = { name, namespace };
  const labels = { app: name };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'main', image }] } };
  const spec = { ...(kind !== 'DaemonSet' && { replicas }), selector: { matchLabels: labels }, template };
  return [
    ...(namespace === 'default' ? [] : [{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } }]),
    { apiVersion: 'apps/v1', kind, metadata, spec },
    ...(service === 'none'
      ? []
      : [
          {
            apiVersion: 'v1',
            kind: 'Service',
            metadata,
            spec: { type: service, selector: labels, ports: [{ port: 80 }] },
          },
        ]),
  ];
}

export interface ClusterSpec {
  readonly options: ClusterOptions;
  readonly apps: readonly AppSpec[];
  readonly trouble: 'none' | 'rollout' | 'power' | 'cut' | 'scheduler' | 'control-plane';
  /** How long after the trouble the cluster is looked at. */
  readonly afterMs: number;
}

const LONGEST = 'a-name-that-is-as-long-as-a-name-of-a-service-can-be-0123456789';

const anyApp: fc.Arbitrary<AppSpec> = fc.record({
  name: fc.constantFrom('web', 'db', 'cache', 'api', 'recommendationservice', 'w', 'mmmmmmmmmmmmmmmmmmmmmmmm', LONGEST),
  replicas: fc.constantFrom(0, 1, 1, 2, 3, 3, 7, 24),
  namespace: fc.constantFrom('default', 'default', 'shop', LONGEST),
  kind: fc.constantFrom('Deployment', 'Deployment', 'StatefulSet', 'DaemonSet'),
  image: fc.constantFrom('nginx:1.27', 'nginx:1.27', 'busybox:1.36', 'nginx:no-such-tag'),
  service: fc.constantFrom('NodePort', 'ClusterIP', 'LoadBalancer', 'none'),
});

const anyShape = fc.constantFrom<ClusterOptions[]>(
  ...([
    {},
    { profile: 'ha' },
    { profile: 'ha', etcdMembers: 5 },
    { profile: 'cloud' },
    { profile: 'cloud', controlPlanes: 0 },
  ] satisfies ClusterOptions[]),
);

export const anyCluster: fc.Arbitrary<ClusterSpec> = fc.record({
  options: fc
    .tuple(anyShape, fc.constantFrom(0, 1, 2, 3, 3, 4, 6, 10, 20))
    .map(([shape, workers]) => ({ ...shape, workers: shape.controlPlanes === 0 ? Math.max(1, workers) : workers })),
  apps: fc.array(anyApp, { minLength: 1, maxLength: 9 }),
  trouble: fc.constantFrom('none', 'rollout', 'power', 'cut', 'scheduler', 'control-plane'),
  afterMs: fc.constantFrom(300, 3_000, 60_000),
});

export function clusterOf({ options, apps, trouble, afterMs }: ClusterSpec): Watched {
  const watched = watch(createCluster({ seed: 1, ...options }));
  const { cluster, state } = watched;
  cluster.apply(apps.flatMap(manifestsOf));
  cluster.advance(options.profile === 'cloud' ? 60_000 : 10_000);
  const service = state.keysOfKind('Service').find((key) => !/kubernetes$|kube-dns$/.test(key));
  const isInside = state.object<Service>(service ?? '')?.spec?.type === 'ClusterIP';
  const from = isInside ? state.keysOfKind('Pod').find((key) => key.startsWith('Pod/default/')) : undefined;
  if (service !== undefined) cluster.ask({ to: service, perSecond: 5, from });
  cluster.advance(3_000);
  const [first = '', ...others] = state.machineNames();
  const worker = others.find((name) => state.machine(name)?.role === 'worker') ?? first;
  if (trouble === 'power' || trouble === 'control-plane')
    cluster.inject({
      kind: 'node-power-off',
      target: trouble === 'power' || state.machine(first)?.role === 'outside' ? worker : first,
    });
  if (trouble === 'cut') cluster.inject({ kind: 'partition', target: [worker] });
  if (trouble === 'scheduler')
    cluster.inject({ kind: 'component-crash', target: state.addresses().find((one) => one.startsWith('scheduler@')) });
  if (trouble === 'rollout' || trouble === 'scheduler')
    cluster.apply(apps.flatMap((app) => manifestsOf({ ...app, image: 'nginx:1.28' })));
  cluster.advance(afterMs);
  return watched;
}

const PARTS =
  'kubectl etcd scheduler controller-manager cloud workers control-planes kubelet containerd cni kube-proxy services users dns';

/** What a reader or a lesson may ask of a view of this cluster. */
export function anyFocus(state: Mirror): fc.Arbitrary<Focus> {
  const keys = ['Pod', 'Service', 'Deployment', 'Node'].flatMap((kind) => state.keysOfKind(kind));
  const step = fc.record({
    actors: fc.subarray([...state.addresses()], { maxLength: 3 }),
    parts: fc.constant([]),
    objects: fc.subarray(keys, { maxLength: 3 }),
    messages: fc.constant(state.messages.slice(-40)),
  });
  return fc.record(
    {
      hasControls: fc.boolean(),
      step,
      numbered: fc.subarray(
        ['kubectl', 'apiserver', 'etcd', 'scheduler', 'controller-manager', 'kubelet', 'kube-proxy'],
        { maxLength: 2 },
      ),
      selection: fc.constantFrom(...keys).map((key) => ({ type: 'object', key }) as const),
      only: fc.option(fc.subarray(PARTS.split(' ')), { nil: undefined, freq: 2 }),
    },
    { requiredKeys: ['hasControls'] },
  );
}

/** From a small phone to a wide screen. */
export const anySize = fc.record({
  width: fc.integer({ min: 320, max: 2000 }),
  height: fc.integer({ min: 300, max: 1000 }),
});
