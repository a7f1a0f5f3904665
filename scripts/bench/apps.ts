// The apps that the rows of row.ts start. Each function returns the manifests of one app.

export type Manifest = {
  kind: string;
  metadata: { name: string; namespace: string };
  spec?: object;
  [field: string]: unknown;
};
export type App = (name: string, replicas: number) => Manifest[];

interface Workload {
  readonly name: string;
  readonly namespace?: string;
  readonly replicas?: number;
  readonly kind?: 'Deployment' | 'StatefulSet';
  /** Without a port it has no Service. */
  readonly port?: number | undefined;
  readonly pod: object;
}

function workload({ name, namespace = 'default', replicas = 1, kind = 'Deployment', port, pod }: Workload): Manifest[] {
  const labels = { app: name };
  const metadata = { name, namespace };
  const own = kind === 'StatefulSet' && { serviceName: name, podManagementPolicy: 'Parallel' };
  const spec = { replicas, selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod }, ...own };
  const service = { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: labels, ports: [{ port }] } };
  return [{ apiVersion: 'apps/v1', kind, metadata, spec }, ...(port ? [service] : [])];
}

function settings(name: string): Manifest[] {
  const metadata = { name, namespace: 'default' };
  return [
    { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { MODE: 'production', 'app.conf': 'workers = 4\n' } },
    { apiVersion: 'v1', kind: 'Secret', metadata, stringData: { password: 'not-a-real-one' } },
  ];
}

const probed = (handler: object) => ({
  readinessProbe: { ...handler, periodSeconds: 5 },
  livenessProbe: { ...handler, periodSeconds: 10 },
});
const REQUESTS = { requests: { cpu: '10m', memory: '16Mi' } };

const bare: App = (name, replicas) =>
  workload({ name, replicas, port: 80, pod: { containers: [{ name: 'web', image: 'nginx:1.27' }] } });

/** Two probes, a ConfigMap, a Secret and an init container. */
const app: App = (name, replicas) => {
  const web = {
    name: 'web',
    image: 'nginx:1.27',
    ports: [{ containerPort: 80 }],
    resources: REQUESTS,
    env: [{ name: 'PASSWORD', valueFrom: { secretKeyRef: { name, key: 'password' } } }],
    volumeMounts: [{ name: 'config', mountPath: '/etc/app' }],
    ...probed({ httpGet: { path: '/', port: 80 } }),
  };
  const pod = {
    initContainers: [{ name: 'prepare', image: 'busybox:1.36', command: ['sh', '-c', 'echo prepared'] }],
    containers: [web],
    volumes: [{ name: 'config', configMap: { name } }],
  };
  return [...settings(name), ...workload({ name, replicas, port: 80, pod })];
};

/** A StatefulSet with exec and TCP probes, a sidecar, an emptyDir, a Secret's volume and a ConfigMap's variables. */
const stateful: App = (name, replicas) => {
  const volumeMounts = [
    { name: 'data', mountPath: '/data' },
    { name: 'secret', mountPath: '/etc/secret' },
  ];
  const store = {
    name: 'store',
    image: 'redis:7',
    resources: { ...REQUESTS, limits: { cpu: '500m', memory: '256Mi' } },
    envFrom: [{ configMapRef: { name } }],
    volumeMounts,
    readinessProbe: { exec: { command: ['cat', '/etc/secret/password'] }, periodSeconds: 5 },
    livenessProbe: { tcpSocket: { port: 6379 } },
  };
  const sidecar = {
    name: 'sidecar',
    image: 'nginx:1.27',
    restartPolicy: 'Always',
    ...probed({ tcpSocket: { port: 80 } }),
  };
  const volumes = [
    { name: 'data', emptyDir: {} },
    { name: 'secret', secret: { secretName: name } },
  ];
  const pod = { initContainers: [sidecar], containers: [store], volumes };
  return [...settings(name), ...workload({ name, replicas, kind: 'StatefulSet', port: 6379, pod })];
};

export const APPS: Readonly<Record<string, App>> = { bare, app, stateful };

interface Shop {
  /** The container's port, and its Service's if that differs. */
  readonly ports?: readonly [container: number, service?: number];
  /** Requested and greatest CPU, then requested and greatest memory. */
  readonly size?: string;
  readonly probe?: object;
  /** The Services whose addresses it is given, and how many other variables it has. */
  readonly calls?: string;
  readonly flags?: number;
}

const EVERY_5 = { periodSeconds: 5 };
const PAGE = { path: '/_healthz', port: 8080, httpHeaders: [{ name: 'Cookie', value: 'session=probe' }] };

/** The workloads of Google's Online Boutique v0.10.6. A probe without a handler of its own uses gRPC. */
const BOUTIQUE: Readonly<Record<string, Shop>> = {
  frontend: {
    ports: [8080, 80],
    probe: { httpGet: PAGE, initialDelaySeconds: 10 },
    calls: 'productcatalog currency cart recommendation shipping checkout ad shoppingassistant',
    flags: 2,
  },
  adservice: {
    ports: [9555],
    size: '200 300 180 300',
    probe: { initialDelaySeconds: 20, periodSeconds: 15 },
    flags: 1,
  },
  currencyservice: { ports: [7000], flags: 2 },
  cartservice: { ports: [7070], size: '200 300 64 128', probe: { initialDelaySeconds: 15 }, calls: 'redis-cart' },
  'redis-cart': { ports: [6379], size: '70 125 200 256', probe: { ...EVERY_5, tcpSocket: { port: 6379 } } },
  loadgenerator: { size: '300 500 256 512', calls: 'frontend', flags: 2 },
  recommendationservice: { ports: [8080], size: '100 200 220 450', probe: EVERY_5, calls: 'productcatalog', flags: 2 },
  checkoutservice: { ports: [5050], calls: 'productcatalog shipping payment email currency cart', flags: 1 },
  emailservice: { ports: [8080, 5000], probe: EVERY_5, flags: 2 },
  paymentservice: { ports: [50051], flags: 2 },
  shippingservice: { ports: [50051], probe: EVERY_5, flags: 2 },
  productcatalogservice: { ports: [3550], flags: 2 },
};
const REGISTRY = 'us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo';
const CONFINED = {
  allowPrivilegeEscalation: false,
  capabilities: { drop: ['ALL'] },
  privileged: false,
  readOnlyRootFilesystem: true,
};
const WAIT_FOR_SHOP = `for try in $(seq 1 12); do
  echo "Try $try"
  code=$(wget --server-response http://frontend:80 2>&1 | awk '/^  HTTP/{print $2}')
  if [ $code -eq 200 ]; then exit 0; fi
  sleep 10
done
exit 1`;

/** Online Boutique's 12 Deployments, 12 Services and 11 accounts, with their ports, probes, resources and volumes. */
export function boutique(namespace: string): Manifest[] {
  const workloads = Object.entries(BOUTIQUE).flatMap(([name, shop]): Manifest[] => {
    const metadata = { name, namespace };
    const isRedis = name === 'redis-cart';
    const command = ['/bin/sh', '-exc', WAIT_FOR_SHOP];
    const pod = {
      securityContext: { fsGroup: 1000, runAsGroup: 1000, runAsNonRoot: true, runAsUser: 1000 },
      containers: [{ ...containerOf(name, shop), ...(isRedis && REDIS) }],
      ...(isRedis ? { volumes: [{ name: 'data', emptyDir: {} }] } : { serviceAccountName: name }),
      ...(!shop.ports && {
        initContainers: [{ name: 'wait', image: 'busybox:1.38.0', command, securityContext: CONFINED }],
      }),
    };
    const [targetPort, port = targetPort] = shop.ports ?? [];
    const spec = { selector: { app: name }, ports: [{ name: 'main', port, targetPort }] };
    const service = { apiVersion: 'v1', kind: 'Service', metadata, spec };
    const external = {
      ...service,
      metadata: { name: 'frontend-external', namespace },
      spec: { ...spec, type: 'LoadBalancer' },
    };
    return [
      ...workload({ name, namespace, pod }),
      ...(port ? [service] : []),
      ...(name === 'frontend' ? [external] : []),
      ...(isRedis ? [] : [{ apiVersion: 'v1', kind: 'ServiceAccount', metadata }]),
    ];
  });
  return [{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace, namespace: '' } }, ...workloads];
}

const REDIS = { image: 'redis:alpine', volumeMounts: [{ name: 'data', mountPath: '/data' }] };

function containerOf(name: string, { ports, size = '100 200 64 128', probe = {}, calls, flags = 0 }: Shop): object {
  const [cpu, mostCpu, memory, mostMemory] = size.split(' ');
  const addresses = (calls?.split(' ') ?? []).map((short) => {
    const other = short in BOUTIQUE ? short : `${short}service`;
    const value = `${other}:${BOUTIQUE[other]?.ports?.at(-1) ?? 80}`;
    return { name: `${other.replace('-', '_').toUpperCase()}_ADDR`, value };
  });
  const others = [
    ports ? { name: 'PORT', value: String(ports[0]) } : { name: 'USERS', value: '10' },
    ports ? { name: 'DISABLE_PROFILER', value: '1' } : { name: 'RATE', value: '1' },
  ];
  const check = 'httpGet' in probe || 'tcpSocket' in probe ? probe : { ...probe, grpc: { port: ports?.[0] } };
  return {
    name: 'server',
    image: `${REGISTRY}/${name}:v0.10.6`,
    env: [...others.slice(0, flags), ...addresses],
    resources: {
      requests: { cpu: `${cpu}m`, memory: `${memory}Mi` },
      limits: { cpu: `${mostCpu}m`, memory: `${mostMemory}Mi` },
    },
    securityContext: CONFINED,
    ...(ports && { ports: [{ containerPort: ports[0] }], readinessProbe: check, livenessProbe: check }),
  };
}
