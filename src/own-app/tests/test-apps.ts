/** Small apps for the tests of the drill. */

interface Shape {
  readonly isEntrance?: boolean;
  readonly role?: string;
  readonly kind?: string;
  readonly replicas?: number;
  readonly calls?: string;
  readonly container?: object;
  readonly pod?: object;
  readonly spec?: object;
  readonly service?: object;
}

/** A workload of an unknown image, and its Service. */
export function app(
  name: string,
  { kind = 'Deployment', replicas = 1, calls, container, pod, spec, service, isEntrance, role }: Shape = {},
): string {
  const labels = { app: name };
  const env = calls ? [{ name: 'BACKEND_URL', value: `http://${calls}` }] : [];
  const containers = [{ name, image: `ghcr.io/acme/${name}:1.0`, ports: [{ containerPort: 8080 }], env, ...container }];
  const template = { metadata: { labels }, spec: { containers, ...pod } };
  const annotations = { 'kube-orrery/entrance': isEntrance?.toString(), 'kube-orrery/role': role };
  const metadata = isEntrance === undefined && role === undefined ? { name } : { name, annotations };
  return [
    { apiVersion: 'apps/v1', kind, spec: { replicas, selector: { matchLabels: labels }, template, ...spec } },
    {
      apiVersion: 'v1',
      kind: 'Service',
      spec: { selector: labels, ports: [{ port: 80, targetPort: 8080 }], ...service },
    },
  ]
    .map((object) => `${JSON.stringify({ ...object, metadata })}\n---\n`)
    .join('');
}

/** A container that comes and goes without losing a request. */
export const GRACEFUL = {
  readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 1 },
  lifecycle: { preStop: { sleep: { seconds: 3 } } },
};

export const budget = (name: string, minAvailable: number): string =>
  `${JSON.stringify({
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name },
    spec: { minAvailable, selector: { matchLabels: { app: name } } },
  })}\n---\n`;

export const SHOP = app('web', { isEntrance: true, replicas: 2, calls: 'cart', container: GRACEFUL }) + app('cart');

export const CLAIM = {
  metadata: { name: 'data' },
  spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
};
export const DB = app('db', {
  role: 'stateful',
  kind: 'StatefulSet',
  container: { volumeMounts: [{ name: 'data', mountPath: '/data' }] },
  spec: { serviceName: 'db', volumeClaimTemplates: [CLAIM] },
});

export const redis = (name: string, shape: Shape = {}): string =>
  app(name, {
    ...shape,
    container: { image: 'redis:7', ports: [{ containerPort: 6379 }], ...shape.container },
    service: { ports: [{ port: 6379 }], ...shape.service },
  });
