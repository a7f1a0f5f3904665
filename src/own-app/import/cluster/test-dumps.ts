/** Objects as a managed cluster in three zones lists them, for tests and benchmarks. */
import type { ContainerStatus, Node, Pod, PodSpec } from '../../../model/api/generated/types.ts';
import { controllerReference, type KubernetesObject, type ObjectMeta } from '../../../model/api/object.ts';

const CREATED = '2024-05-01T08:00:00Z';
const TAKEN = '2024-05-04T08:00:00Z';
export const ZONE = 'topology.kubernetes.io/zone';

export const listOf = (items: readonly object[]): object => ({
  apiVersion: 'v1',
  items,
  kind: 'List',
  metadata: { resourceVersion: '' },
});

export function dumped<T extends KubernetesObject>(
  apiVersion: string,
  kind: string,
  given: ObjectMeta,
  rest: object,
): T {
  const metadata = {
    ...given,
    uid: `${kind}-${given.namespace}-${given.name}`,
    resourceVersion: '4711',
    creationTimestamp: CREATED,
  };
  return { apiVersion, kind, metadata, ...rest } as unknown as T;
}

export function node(number: number, spec: Node['spec'] = {}, ready = 'True'): Node {
  const name = `node-${number}`;
  const labels = {
    'kubernetes.io/hostname': name,
    'kubernetes.io/os': 'linux',
    'beta.kubernetes.io/os': 'linux',
    [ZONE]: `west-${'abc'[number % 3]}`,
  };
  const status = {
    capacity: { cpu: '8', memory: '32Gi', pods: '58' },
    allocatable: { cpu: '7910m', memory: '30Gi', pods: '58' },
    conditions: [{ type: 'Ready', status: ready, lastHeartbeatTime: TAKEN, lastTransitionTime: CREATED }],
    nodeInfo: { kubeletVersion: 'v1.29.3', operatingSystem: 'linux', architecture: 'arm64' },
  };
  return dumped('v1', 'Node', { name, labels }, { spec, status });
}

function podSpecOf(name: string): PodSpec {
  const probe = {
    httpGet: { path: '/healthz', port: 8080, scheme: 'HTTP' as const },
    periodSeconds: 10,
    timeoutSeconds: 1,
    failureThreshold: 3,
  };
  const container = {
    name: 'main',
    image: `registry.example.com/${name}:1.4`,
    imagePullPolicy: 'IfNotPresent' as const,
    ports: [{ containerPort: 8080, name: 'http', protocol: 'TCP' as const }],
    env: [
      ...Array.from({ length: 8 }, (_, i) => ({ name: `SETTING_${i}`, value: `value-${i}` })),
      { name: 'PASSWORD', valueFrom: { secretKeyRef: { name, key: 'password' } } },
    ],
    resources: { requests: { cpu: '100m', memory: '128Mi' }, limits: { memory: '256Mi' } },
    readinessProbe: probe,
    livenessProbe: { ...probe, initialDelaySeconds: 30 },
  };
  return {
    containers: [container],
    dnsPolicy: 'ClusterFirst',
    restartPolicy: 'Always',
    terminationGracePeriodSeconds: 30,
  };
}

export interface Workload {
  readonly name: string;
  readonly namespace?: string;
  /** The number of each pod's node. */
  readonly on: readonly number[];
  readonly status?: Partial<ContainerStatus>;
}

/** With what admission adds to every pod. */
function podOf(
  owner: KubernetesObject,
  app: Workload,
  suffix: string,
  on: number,
  more: Record<string, string>,
  claim?: string,
): Pod {
  const { name, namespace = 'shop' } = app;
  const spec = podSpecOf(name);
  const token = `kube-api-access-${suffix}`;
  const sources = [
    { serviceAccountToken: { expirationSeconds: 3607, path: 'token' } },
    { configMap: { name: 'kube-root-ca.crt', items: [{ key: 'ca.crt', path: 'ca.crt' }] } },
    {
      downwardAPI: { items: [{ path: 'namespace', fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.namespace' } }] },
    },
  ];
  const volumeMounts = [{ name: token, mountPath: '/var/run/secrets/kubernetes.io/serviceaccount', readOnly: true }];
  const container = {
    name: 'main',
    image: spec.containers[0]?.image,
    ready: true,
    restartCount: 0,
    state: { running: { startedAt: CREATED } },
    ...app.status,
  };
  const conditions = ['PodReadyToStartContainers', 'Initialized', 'Ready', 'ContainersReady', 'PodScheduled'].map(
    (type) => ({
      type,
      status: container.ready || !type.endsWith('Ready') ? 'True' : 'False',
      lastProbeTime: null,
      lastTransitionTime: CREATED,
    }),
  );
  const tolerations = ['not-ready', 'unreachable'].map((key) => ({
    key: `node.kubernetes.io/${key}`,
    operator: 'Exists',
    effect: 'NoExecute',
    ...(owner.kind !== 'DaemonSet' && { tolerationSeconds: 300 }),
  }));
  const metadata = {
    name: `${owner.metadata.name}-${suffix}`,
    namespace,
    labels: { app: name, ...more },
    ownerReferences: [controllerReference(owner)],
  };
  return dumped('v1', 'Pod', metadata, {
    spec: {
      ...spec,
      containers: spec.containers.map((one) => ({ ...one, volumeMounts })),
      nodeName: `node-${on}`,
      serviceAccountName: 'default',
      tolerations,
      volumes: [
        { name: token, projected: { sources } },
        ...(claim ? [{ name: 'data', persistentVolumeClaim: { claimName: claim } }] : []),
      ],
    },
    status: {
      phase: 'Running',
      qosClass: 'Burstable',
      podIP: '192.168.7.7',
      startTime: CREATED,
      conditions,
      containerStatuses: [container],
    },
  });
}

function setSpecOf(name: string, more: Record<string, string> = {}): object {
  const labels = { app: name, ...more };
  return { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: podSpecOf(name) } };
}

/** With its ReplicaSet, its pods and a Service. */
export function deployment(app: Workload, type = 'ClusterIP'): KubernetesObject[] {
  const { name, namespace = 'shop', on } = app;
  const hash = { 'pod-template-hash': '7d4b9c' };
  const top = dumped(
    'apps/v1',
    'Deployment',
    { name, namespace, generation: 1 },
    { spec: { ...setSpecOf(name), replicas: on.length } },
  );
  const metadata = {
    name: `${name}-7d4b9c`,
    namespace,
    generation: 1,
    labels: { app: name, ...hash },
    ownerReferences: [controllerReference(top)],
  };
  const set = dumped('apps/v1', 'ReplicaSet', metadata, { spec: { ...setSpecOf(name, hash), replicas: on.length } });
  const ports = [{ port: 80, targetPort: 8080, ...(type !== 'ClusterIP' && { nodePort: 31080 }) }];
  const service = dumped(
    'v1',
    'Service',
    { name, namespace },
    {
      spec: { type, selector: { app: name }, clusterIP: '172.20.4.9', ports },
      status: { loadBalancer: type === 'LoadBalancer' ? { ingress: [{ hostname: 'lb.example.com' }] } : {} },
    },
  );
  return [top, set, service, ...on.map((number, i) => podOf(set, app, `p${i}`, number, hash))];
}

export function daemonSet(app: Workload): KubernetesObject[] {
  const { name, namespace = 'shop', on } = app;
  const set = dumped('apps/v1', 'DaemonSet', { name, namespace, generation: 1 }, { spec: setSpecOf(name) });
  return [set, ...on.map((number) => podOf(set, app, `p${number}`, number, { 'controller-revision-hash': '5f6c8' }))];
}

/** Each pod has a disk in the zone of its node. */
export function statefulSet(app: Workload): KubernetesObject[] {
  const { name, namespace = 'shop', on } = app;
  const revision = `${name}-6b8d7`;
  const capacity = { storage: '20Gi' };
  const accessModes = ['ReadWriteOnce'];
  const wanted = { accessModes, storageClassName: 'gp3', resources: { requests: capacity } };
  const set = dumped(
    'apps/v1',
    'StatefulSet',
    { name, namespace, generation: 1 },
    {
      spec: {
        ...setSpecOf(name),
        replicas: on.length,
        volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: wanted }],
      },
      status: { replicas: on.length, currentRevision: revision, updateRevision: revision },
    },
  );
  const members = on.flatMap((number, i) => {
    const volumeName = `pvc-${name}-${i}`;
    const annotations = { 'pv.kubernetes.io/bind-completed': 'yes' };
    const claim = dumped(
      'v1',
      'PersistentVolumeClaim',
      { name: `data-${name}-${i}`, namespace, annotations },
      {
        spec: { ...wanted, volumeName },
        status: { phase: 'Bound', accessModes, capacity },
      },
    );
    const matchExpressions = [{ key: ZONE, operator: 'In', values: [node(number).metadata.labels?.[ZONE]] }];
    const volume = dumped(
      'v1',
      'PersistentVolume',
      { name: volumeName },
      {
        spec: {
          accessModes,
          capacity,
          storageClassName: 'gp3',
          claimRef: { namespace, name: claim.metadata.name, uid: claim.metadata.uid },
          csi: { driver: 'ebs.csi.aws.com', volumeHandle: `vol-${name}-${i}` },
          nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } },
        },
        status: { phase: 'Bound' },
      },
    );
    const labels = { 'controller-revision-hash': revision, 'statefulset.kubernetes.io/pod-name': `${name}-${i}` };
    return [claim, volume, podOf(set, app, String(i), number, labels, claim.metadata.name)];
  });
  return [set, ...members];
}

export const CRASHING: Partial<ContainerStatus> = {
  ready: false,
  restartCount: 41,
  state: { waiting: { reason: 'CrashLoopBackOff' } },
  lastState: { terminated: { exitCode: 137, reason: 'OOMKilled' } },
};

/** Thirty pods on each node: two of DaemonSets, one with a disk, and the others of Deployments with nine replicas. */
export function largeCluster(nodes: number): KubernetesObject[] {
  const all = Array.from({ length: nodes }, (_, i) => i);
  const appOf = (name: string, i: number, replicas: number): Workload => ({
    name: `${name}-${i}`,
    namespace: `team-${i % Math.ceil(nodes / 5)}`,
    on: Array.from({ length: replicas }, (_, n) => (i * replicas + n) % nodes),
  });
  return [
    ...all.map((number) => node(number)),
    ...['logs', 'metrics'].flatMap((name) => daemonSet({ name, namespace: 'kube-system', on: all })),
    ...all.slice(0, nodes / 5).flatMap((i) => statefulSet(appOf('db', i, 5))),
    ...Array.from({ length: 3 * nodes }, (_, i) => deployment(appOf('app', i, 9))).flat(),
  ];
}
