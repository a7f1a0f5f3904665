import {
  claim,
  type Examples,
  listens,
  mounts,
  needs,
  object,
  runs,
  script,
  service,
  variables,
  volume,
  workload,
} from './builders.ts';

const NGINX = { app: 'nginx' };
const SAMPLES = 'us-docker.pkg.dev/google-samples/containers/gke';
const REDIS = 'registry.k8s.io/redis@sha256:cb111d1bd870a6a471385a4a69ad17469d326e9dd91e0e455350cacf36e1b3ee';
const SMALL = needs({ cpu: '100m', memory: '100Mi' });
const FRONTEND = { app: 'guestbook', tier: 'frontend' };
const BALANCED = { 'app.kubernetes.io/name': 'load-balancer-example' };
const MANUAL = { storageClassName: 'manual' };

const deployment = (
  name: string,
  labels: Record<string, string>,
  replicas: number,
  spec: object,
  isLabelled = false,
): object => workload('Deployment', name, labels, spec, { replicas }, isLabelled ? { labels } : {});
const nginx = (replicas: number, tag: string, isLabelled = false, name = 'nginx-deployment'): object =>
  deployment(name, NGINX, replicas, runs('nginx', `nginx:${tag}`, listens(80)), isLabelled);
const hostVolume = (name: string, storage: string): object =>
  object(
    'v1',
    'PersistentVolume',
    name,
    { spec: { ...MANUAL, capacity: { storage }, accessModes: ['ReadWriteOnce'], hostPath: { path: '/mnt/data' } } },
    { labels: { type: 'local' } },
  );
const manualClaim = (name: string, storage: string): object =>
  object('v1', 'PersistentVolumeClaim', name, { spec: claim(storage, MANUAL) });

function redis(role: string, replicas: number, image: string, port?: object): Examples {
  const name = `redis-${role}`;
  const labels = { app: 'redis', role, tier: 'backend' };
  const spec = runs(role, image, { ...SMALL, ...listens(6379) });
  return {
    [`application/guestbook/${name}-deployment`]: [
      workload('Deployment', name, labels, spec, { replicas, selector: { matchLabels: { app: 'redis' } } }, { labels }),
    ],
    [`application/guestbook/${name}-service`]: [service(name, labels, { port: 6379, ...port })],
  };
}

const web = runs('nginx', 'registry.k8s.io/nginx-slim:0.21', {
  ...listens(80, 'web'),
  ...mounts('www', '/usr/share/nginx/html'),
});
const mysql = runs(
  'mysql',
  'mysql:9',
  {
    ...variables({ MYSQL_ROOT_PASSWORD: 'password' }),
    ...listens(3306, 'mysql'),
    ...mounts('mysql-persistent-storage', '/var/lib/mysql'),
  },
  volume('mysql-persistent-storage', { persistentVolumeClaim: { claimName: 'mysql-pv-claim' } }),
);
const fluentd = runs(
  'fluentd-elasticsearch',
  'quay.io/fluentd_elasticsearch/fluentd:v5.0.1',
  { ...needs({ cpu: '100m', memory: '200Mi' }, { memory: '200Mi' }), ...mounts('varlog', '/var/log') },
  {
    tolerations: [
      { key: 'node-role.kubernetes.io/control-plane', operator: 'Exists', effect: 'NoSchedule' },
      { key: 'node-role.kubernetes.io/master', operator: 'Exists', effect: 'NoSchedule' },
    ],
    terminationGracePeriodSeconds: 30,
    ...volume('varlog', { hostPath: { path: '/var/log' } }),
  },
);
const pi = runs(
  'pi',
  'perl:5.34.0',
  { command: ['perl', '-Mbignum=bpi', '-wle', 'print bpi(2000)'] },
  { restartPolicy: 'Never' },
);
const hello = runs(
  'hello',
  'busybox:1.28',
  { imagePullPolicy: 'IfNotPresent', command: script('date; echo Hello from the Kubernetes cluster') },
  { restartPolicy: 'OnFailure' },
);
const apache = runs('php-apache', 'registry.k8s.io/hpa-example', {
  ...listens(80),
  ...needs({ cpu: '200m' }, { cpu: '500m' }),
});
const guestbook = runs('php-redis', `${SAMPLES}/gb-frontend:v5`, {
  ...variables({ GET_HOSTS_FROM: 'dns' }),
  ...SMALL,
  ...listens(80),
});

export const APPLICATIONS: Examples = {
  'application/deployment': [nginx(2, '1.14.2')],
  'application/deployment-update': [nginx(2, '1.16.1')],
  'application/deployment-scale': [nginx(4, '1.16.1')],
  'application/simple_deployment': [
    workload('Deployment', 'nginx-deployment', NGINX, runs('nginx', 'nginx:1.14.2', listens(80)), {
      minReadySeconds: 5,
    }),
  ],
  'application/update_deployment': [
    workload('Deployment', 'nginx-deployment', NGINX, runs('nginx', 'nginx:1.16.1', listens(80))),
  ],
  'application/nginx-app': [
    service('my-nginx-svc', NGINX, { port: 80 }, { type: 'LoadBalancer' }),
    nginx(3, '1.14.2', true, 'my-nginx'),
  ],
  'application/php-apache': [
    workload('Deployment', 'php-apache', { run: 'php-apache' }, apache),
    service('php-apache', { run: 'php-apache' }, { port: 80 }),
  ],
  'application/web/web': [
    service('nginx', NGINX, { port: 80, name: 'web' }, { clusterIP: 'None' }),
    workload('StatefulSet', 'web', NGINX, web, {
      serviceName: 'nginx',
      replicas: 2,
      volumeClaimTemplates: [{ metadata: { name: 'www' }, spec: claim('1Gi') }],
    }),
  ],
  'application/job/cronjob': [
    object('batch/v1', 'CronJob', 'hello', {
      spec: { schedule: '* * * * *', jobTemplate: { spec: { template: { spec: hello } } } },
    }),
  ],
  'application/mysql/mysql-pv': [hostVolume('mysql-pv-volume', '20Gi'), manualClaim('mysql-pv-claim', '20Gi')],
  'application/mysql/mysql-deployment': [
    object('v1', 'Service', 'mysql', {
      spec: { selector: { app: 'mysql' }, ports: [{ port: 3306 }], clusterIP: 'None' },
    }),
    workload('Deployment', 'mysql', { app: 'mysql' }, mysql, { strategy: { type: 'Recreate' } }),
  ],
  ...redis('leader', 1, REDIS, { targetPort: 6379 }),
  ...redis('follower', 2, `${SAMPLES}/gb-redis-follower:v2`),
  'application/guestbook/frontend-deployment': [deployment('frontend', FRONTEND, 3, guestbook)],
  'application/guestbook/frontend-service': [service('frontend', FRONTEND, { port: 80 })],
  'controllers/nginx-deployment': [nginx(3, '1.14.2', true)],
  'controllers/frontend': [
    workload(
      'ReplicaSet',
      'frontend',
      { tier: 'frontend' },
      runs('php-redis', `${SAMPLES}/gb-frontend:v5`),
      { replicas: 3 },
      { labels: FRONTEND },
    ),
  ],
  'controllers/daemonset': [
    workload(
      'DaemonSet',
      'fluentd-elasticsearch',
      { name: 'fluentd-elasticsearch' },
      fluentd,
      {},
      { namespace: 'kube-system', labels: { 'k8s-app': 'fluentd-logging' } },
    ),
  ],
  'controllers/job': [object('batch/v1', 'Job', 'pi', { spec: { template: { spec: pi }, backoffLimit: 4 } })],
  'controllers/replication': [
    object('v1', 'ReplicationController', 'nginx', {
      spec: {
        replicas: 3,
        selector: NGINX,
        template: { metadata: { name: 'nginx', labels: NGINX }, spec: runs('nginx', 'nginx', listens(80)) },
      },
    }),
  ],
  'service/load-balancer-example': [
    deployment(
      'hello-world',
      BALANCED,
      5,
      runs('hello-world', 'gcr.io/google-samples/hello-app:2.0', listens(8080)),
      true,
    ),
  ],
  'service/access/hello-application': [
    deployment(
      'hello-world',
      { run: 'load-balancer-example' },
      2,
      runs('hello-world', `${SAMPLES}/hello-app:2.0`, { ports: [{ containerPort: 8080, protocol: 'TCP' }] }),
    ),
  ],
  'service/networking/run-my-nginx': [
    deployment('my-nginx', { run: 'my-nginx' }, 2, runs('my-nginx', 'nginx', listens(80))),
  ],
  'service/networking/nginx-svc': [service('my-nginx', { run: 'my-nginx' }, { port: 80, protocol: 'TCP' })],
  'service/networking/nginx-policy': [
    object('networking.k8s.io/v1', 'NetworkPolicy', 'access-nginx', {
      spec: {
        podSelector: { matchLabels: NGINX },
        ingress: [{ from: [{ podSelector: { matchLabels: { access: 'true' } } }] }],
      },
    }),
  ],
  'pods/storage/pv-volume': [hostVolume('task-pv-volume', '10Gi')],
  'pods/storage/pv-claim': [manualClaim('task-pv-claim', '3Gi')],
};
