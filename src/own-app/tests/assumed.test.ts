// @module-tag slow

/** One wrong line in a pull request must not pass because something was assumed in its place. */

import { expect, it } from 'vitest';
import { type DrillArguments, run } from '../../server/commands/drill.ts';
import { folderWith, type Printed, printedBy } from '../../server/commands/test-command.ts';
import { app, CLAIM, DB, GRACEFUL, redis } from './test-apps.ts';

function checked(text: string, flags: Partial<DrillArguments>): Promise<Printed> {
  const files = [folderWith({ 'all.yaml': text })('all.yaml')];
  return printedBy(() => run({ files, only: 'rollout', workers: 1, rate: 1, 'no-remedies': true, ...flags }));
}

const textOf = (kind: string, name: string, fields: object, apiVersion = 'v1'): string =>
  `${JSON.stringify({ apiVersion, kind, metadata: { name }, ...fields })}\n---\n`;

const service = { type: 'NodePort' };

it('asks about everything that the app needs and does not define, until each is confirmed', async () => {
  const container = {
    image: 'web:1.0',
    envFrom: [{ secretRef: { name: 'keys' } }, { configMapRef: { name: 'flags' } }],
    env: [{ name: 'ZONE', valueFrom: { configMapKeyRef: { name: 'settings', key: 'zone' } } }],
    readinessProbe: { tcpSocket: { port: 8081 } },
  };
  const pod = {
    serviceAccountName: 'robot',
    priorityClassName: 'high',
    nodeSelector: { disk: 'ssd' },
    volumes: ['logs', 'data'].map((name) => ({ name, persistentVolumeClaim: { claimName: name } })),
  };
  const route = { ingressClassName: 'edge', defaultBackend: { service: { name: 'web', port: { number: 80 } } } };
  const text =
    app('web', { container, pod, service: { ports: [{ port: 80, targetPort: 9090 }] } }) +
    textOf('ConfigMap', 'settings', {}) +
    textOf('PersistentVolumeClaim', 'data', { spec: { ...CLAIM.spec, storageClassName: 'fast' } }) +
    textOf('Ingress', 'web', { spec: route }, 'networking.k8s.io/v1');
  const provided = [
    'Secret/keys',
    'ConfigMap/flags',
    'key/zone:settings',
    'ServiceAccount/robot',
    'PriorityClass/high',
    'StorageClass/fast',
    'PersistentVolumeClaim/logs',
    'IngressClass/edge',
    'label/disk=ssd',
    'image/web',
  ];
  const flags = { 'fail-if-stuck': true };
  const { code, out } = await checked(text, { ...flags, format: 'json' });
  expect(code).toBe(2);
  expect(JSON.parse(out).questions.slice(0, 2)).toMatchObject([
    { id: 'provided', about: provided },
    { id: 'listens', about: ['port/web:9090', 'port/web:8081'] },
  ]);
  expect(await checked(text, { ...flags, confirm: [provided.join(), 'port/*'] })).toMatchObject({ code: 0 });
  const rest = await checked(text, { ...flags, assume: 'all' });
  expect(rest).toMatchObject({ code: 2, out: expect.stringContaining('uses its port 8081') });
  expect(rest.err).not.toContain('Secret/keys');
});

it('asks for the port of a call if the Service hides the usual one, and whether a wait is a call', async () => {
  const env = ['store', 'cart', 'plain'].map((value) => ({ name: `${value.toUpperCase()}_HOST`, value }));
  const initContainers = [{ name: 'wait', image: 'busybox', command: ['sh', '-c', 'nc -z queue 6379 || true'] }];
  const text =
    app('web', { service, container: { ...GRACEFUL, env }, pod: { initContainers } }) +
    redis('store', { service: { ports: [{ port: 6380, targetPort: 6379 }] } }) +
    app('cart', { service: { ports: [{ port: 8081, targetPort: 8080 }] } }) +
    redis('plain') +
    redis('queue');
  const { code, out } = await checked(text, { only: 'api-server', 'max-lost': 0, format: 'json' });
  const { questions, assumptions, network } = JSON.parse(out);
  expect(code).toBe(2);
  expect(questions.slice(0, 2)).toMatchObject([
    { id: 'possible', about: ['Service/default/queue'] },
    { id: 'port', about: ['Service/default/store', 'Service/default/cart'] },
  ]);
  expect(network.summary.join()).not.toContain('→ `queue`');
  expect(assumptions.calls).toContainEqual(expect.objectContaining({ to: 'Service/default/queue', off: 'start' }));
});

it('asks whether an unknown image without declared ports listens where its Service leads', async () => {
  const flags = { 'fail-if-stuck': true };
  const silent = app('web', { service, container: { ports: [] } });
  expect(await checked(silent, flags)).toMatchObject({ code: 2, err: expect.stringContaining('port/web:8080') });
  const probed = app('web', { service, container: { ...GRACEFUL, ports: [] } });
  expect(await checked(probed, flags)).toMatchObject({ code: 0 });
});

it('asks about localhost in a pod without a sidecar, and about a workload without replicas', async () => {
  const env = [{ name: 'DB', value: 'postgres://localhost:5432/shop' }];
  const sidecar = { name: 'proxy', image: 'nginx:1.27', restartPolicy: 'Always' };
  const text =
    app('web', { service, container: { env, args: ['--host=127.0.0.1'] } }) +
    app('api', { container: { env }, pod: { initContainers: [sidecar] } }) +
    app('worker', { replicas: 0 });
  const { code, out } = await checked(text, { 'fail-if-stuck': true, format: 'json' });
  expect(code).toBe(2);
  expect(JSON.parse(out).questions.slice(0, 2)).toMatchObject([
    { id: 'loopback', about: ['loopback/web:DB', 'loopback/web:command'] },
    { id: 'idle', about: ['idle/worker'] },
  ]);
});

it('asks whether a store may lose what it keeps only in memory', async () => {
  const flags = { 'fail-if-data-lost': true };
  const store = redis('store', { container: { args: ['--save', '', '--appendonly', 'no'] } });
  expect(await checked(store, flags)).toMatchObject({ code: 2, err: expect.stringContaining('only in memory') });
  expect(await checked(store, { ...flags, role: ['store=stateless'] })).toMatchObject({ code: 0 });
});

it('hides a call to a missing Service that is named like a workload', async () => {
  const [deployment = ''] = redis('store').split('---\n');
  const text = `${app('web', { service, calls: 'store:6379' })}${deployment}`;
  expect(await checked(text, { only: 'api-server', 'hide-call': ['web=store'] })).toMatchObject({ code: 0 });
});

it('knows that the two images of Kafka write to different directories', async () => {
  const storeOf = (image: string): string =>
    redis('store', {
      container: { image, volumeMounts: [{ name: 'data', mountPath: '/var/lib/kafka/data' }] },
      pod: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] },
    }) + textOf('PersistentVolumeClaim', 'data', CLAIM);
  const flags = { 'fail-if-data-lost': true };
  expect(await checked(storeOf('apache/kafka:3.7.1'), flags)).toMatchObject({ code: 1 });
  expect((await checked(storeOf('confluentinc/cp-kafka:7.6.1'), flags)).err).not.toContain('data is lost');
});

it('asks whether an unknown image writes to its volume', async () => {
  const flags = { 'fail-if-data-lost': true };
  expect(await checked(DB, flags)).toMatchObject({ code: 2, err: expect.stringContaining('data/db:/data') });
  expect(await checked(DB, { ...flags, confirm: ['data/db:/data'] })).toMatchObject({ code: 0 });
});

it('names the wrong mountPath of a database that has a volume', async () => {
  const store = redis('store', {
    container: { volumeMounts: [{ name: 'data', mountPath: '/mnt/redis' }] },
    pod: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] },
  });
  const { out } = await checked(store + textOf('PersistentVolumeClaim', 'data', CLAIM), { format: 'json' });
  expect(out).toContain('mounts its volume at `/mnt/redis`, and not at the data directory `/data`');
  expect(out).toContain('change its `mountPath`');
});
