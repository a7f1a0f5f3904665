/** Pods for the tests of these views. */
const labels = { app: 'web' };

export const podOf = (name: string, spec: object): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name },
  spec,
});

const http = (periodSeconds: number) => ({ httpGet: { path: '/', port: 80 }, periodSeconds });
const sleeper = (name: string) => ({ name, image: 'busybox:1.36', command: ['sleep', '100000'] });

/** An init container, a sidecar, and a web server with all three probes and a preStop hook. */
export const FULL_SPEC = {
  initContainers: [
    {
      name: 'fetch-site',
      image: 'busybox:1.36',
      command: ['true'],
      volumeMounts: [{ name: 'site', mountPath: '/site' }],
    },
    { ...sleeper('log-shipper'), restartPolicy: 'Always' },
  ],
  containers: [
    {
      name: 'nginx',
      image: 'nginx:1.27',
      resources: { requests: { cpu: '100m', memory: '16Mi' }, limits: { cpu: '500m', memory: '32Mi' } },
      startupProbe: http(1),
      livenessProbe: http(2),
      readinessProbe: http(2),
      lifecycle: { preStop: { sleep: { seconds: 5 } } },
      volumeMounts: [{ name: 'site', mountPath: '/srv/site' }],
    },
  ],
  volumes: [{ name: 'site', emptyDir: {} }],
};

/** Three such pods behind a Service. */
export const WEB = [
  {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web' },
    spec: { replicas: 3, selector: { matchLabels: labels }, template: { metadata: { labels }, spec: FULL_SPEC } },
  },
  {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'web' },
    spec: { type: 'NodePort', selector: labels, ports: [{ port: 80 }] },
  },
];

const failing = (name: string, container: object): object =>
  podOf(name, { containers: [{ name: 'app', image: 'busybox:1.36', ...container }] });

/** A pod for each common cause of a back-off, one with 12 containers, and one that fits on no node. */
export const TROUBLED = [
  failing('exits', { command: ['sh', '-c', 'echo DATABASE_URL is not set; exit 1'] }),
  failing('completes', { command: ['true'] }),
  failing('hungry', {
    image: 'polinux/stress',
    command: ['stress', '--vm', '1', '--vm-bytes', '250M', '--vm-hang', '1'],
    resources: { limits: { memory: '100Mi' } },
  }),
  failing('deaf', {
    image: 'nginx:1.27',
    livenessProbe: { httpGet: { path: '/healthz', port: 80 }, periodSeconds: 2 },
  }),
  failing('no-image', { image: 'nginx:no-such-tag' }),
  failing('too-big', { resources: { requests: { cpu: '999' } } }),
  podOf('twelve', { containers: Array.from({ length: 12 }, (_, i) => sleeper(`worker-${i}`)) }),
];
