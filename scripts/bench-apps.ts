// The apps that the rows of bench-row.ts start. Each function returns the manifests of one app.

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

/** The services of Google's Online Boutique: each with its port, its probes' protocol and period, and those that it calls. */
const BOUTIQUE: Readonly<Record<string, readonly [port: number, probe: string, period: number, calls?: string]>> = {
  frontend: [8080, 'httpGet', 10, 'productcatalog currency cart recommendation shipping checkout ad'],
  adservice: [9555, 'grpc', 15],
  cartservice: [7070, 'grpc', 10],
  checkoutservice: [5050, 'grpc', 10, 'productcatalog shipping payment email currency cart'],
  currencyservice: [7000, 'grpc', 10],
  emailservice: [8080, 'grpc', 5],
  paymentservice: [50051, 'grpc', 10],
  productcatalogservice: [3550, 'grpc', 10],
  recommendationservice: [8080, 'grpc', 5, 'productcatalog'],
  shippingservice: [50051, 'grpc', 5],
  'redis-cart': [6379, 'tcpSocket', 5],
};
const REGISTRY = 'us-central1-docker.pkg.dev/online-boutique-ci/microservices-demo';

/** The shape of Online Boutique: 12 Deployments with their Services and accounts. Its load generator waits for the shop. */
export function boutique(namespace: string): Manifest[] {
  const part = (name: string, port: number | undefined, more: object, initContainers?: object[]): Manifest[] => {
    const container = {
      name: 'server',
      image: name === 'redis-cart' ? 'redis:alpine' : `${REGISTRY}/${name}:v0.10.6`,
      resources: { requests: { cpu: '100m', memory: '64Mi' }, limits: { cpu: '200m', memory: '256Mi' } },
      securityContext: {
        allowPrivilegeEscalation: false,
        capabilities: { drop: ['ALL'] },
        readOnlyRootFilesystem: true,
      },
      ...more,
    };
    const securityContext = { fsGroup: 1000, runAsGroup: 1000, runAsNonRoot: true, runAsUser: 1000 };
    const pod = { serviceAccountName: name, securityContext, initContainers, containers: [container] };
    return [
      { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name, namespace } },
      ...workload({ name, namespace, port, pod }),
    ];
  };
  const services = Object.entries(BOUTIQUE).flatMap(([name, [port, protocol, periodSeconds, calls]]) => {
    const probe = { [protocol]: { port }, periodSeconds, initialDelaySeconds: periodSeconds > 5 ? 10 : 0 };
    const env = (calls?.split(' ') ?? []).map((other) => ({
      name: `${other.toUpperCase()}_SERVICE_ADDR`,
      value: `${other}service:${BOUTIQUE[`${other}service`]?.[0]}`,
    }));
    return part(name, port, { ports: [{ containerPort: port }], env, readinessProbe: probe, livenessProbe: probe });
  });
  const command = ['sh', '-c', 'until wget -q -O /dev/null http://frontend:8080; do sleep 10; done'];
  const load = part('loadgenerator', undefined, {}, [{ name: 'frontend-check', image: 'busybox:1.36', command }]);
  return [{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace, namespace: '' } }, ...services, ...load];
}
