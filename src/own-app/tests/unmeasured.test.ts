// @module-tag slow

/** What a run cannot show neither passes a threshold nor is stated. */

import { expect, it } from 'vitest';
import { type DrillArguments, run } from '../../server/commands/drill.ts';
import { folderWith, type Printed, printedBy } from '../../server/commands/test-command.ts';
import { deployment, dumped, listOf, node, statefulSet } from '../import/cluster/test-dumps.ts';
import { chart, deployment as manifest } from '../import/test-repositories.ts';
import { app, budget, CLAIM, DB, GRACEFUL, redis } from './test-apps.ts';

const checked = (text: string, flags: Partial<DrillArguments>): Promise<Printed> =>
  printedBy(() => run({ files: [folderWith({ 'all.yaml': text })('all.yaml')], 'no-remedies': true, ...flags }));
const dumpOf = (...objects: readonly object[]): string => JSON.stringify(listOf(objects));
const open = (reason: string): object => ({ code: 2, err: expect.stringContaining(reason) });

const service = { type: 'NodePort' };
const WEB = deployment({ name: 'web', on: [0, 1] });

it('asks about data on the disk of a dead node', { tags: 'long' }, async () => {
  const flags = { only: 'node', workers: 2, 'fail-if-data-lost': true };
  expect(await checked(DB, flags)).toMatchObject(open('a node’s disk'));
  expect(await checked(DB, { ...flags, cloud: true, confirm: ['data/*'] })).toMatchObject({ code: 0 });
});

it('does not pass a drain that has won the race with SIGTERM', async () => {
  const text = app('web', { replicas: 3, service, container: { readinessProbe: GRACEFUL.readinessProbe } });
  expect(await checked(text, { only: 'drain', 'max-lost': 0, rate: 1 })).toMatchObject(open('after SIGTERM?'));
});

it('asks for the budgets that the output of cluster-info dump lacks', async () => {
  const text = `${dumpOf(node(0), node(1), ...WEB)}\nCluster info dumped to standard output\n`;
  const flags = { only: 'drain', 'fail-if-stuck': true };
  expect(await checked(text, flags)).toMatchObject(open('PodDisruptionBudgets?'));
  const out = expect.stringContaining('such as kube-system');
  expect(await checked(text, { ...flags, 'no-budgets': true })).toMatchObject({ code: 0, out });
});

it('asks how long the unknown images of a copy take to start', async () => {
  const text = dumpOf(node(0), node(1), ...deployment({ name: 'web', on: [0] }));
  const flags = { only: 'drain', 'max-down': 60 };
  expect(await checked(text, flags)).toMatchObject(open('take to start?'));
  expect(await checked(text, { ...flags, 'start-seconds': 90 })).toMatchObject({ code: 1 });
});

it('does not pass exported pods that it has placed anew', async () => {
  const text = WEB.map((one) => JSON.stringify({ ...one, status: undefined })).join('\n');
  expect(await checked(text, { only: 'drain', 'fail-if-stuck': true })).toMatchObject(open('deployed anew'));
});

it('blames neither the deployment, nor tolerations, nor room when the only node of a dump fails', {
  tags: 'long',
}, async () => {
  const only = node(0);
  const labels = { ...only.metadata.labels, 'node-role.kubernetes.io/control-plane': '' };
  const db = statefulSet({ name: 'db', on: [0] }).filter(({ kind }) => !kind.startsWith('PersistentVolume'));
  const text = dumpOf({ ...only, metadata: { ...only.metadata, labels } }, ...db);
  const { out } = await checked(text, { only: 'node,drain', format: 'markdown', details: true });
  expect(out).toContain('The control plane is down too');
  expect(out).not.toMatch(/not deployed|incomplete|toleration|not always fit|ReadWriteOnce/);
});

it('does not blame an entrance that has recovered for the outage of another', { tags: 'long' }, async () => {
  const text = app('web', { replicas: 2, service }) + app('api', { service });
  expect((await checked(text, { only: 'node', workers: 2, rate: 4, format: 'json' })).out).not.toContain('long after');
});

it('drains an autoscaled workload at its minimum', { tags: 'long' }, async () => {
  const spec = {
    scaleTargetRef: { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' },
    minReplicas: 2,
    maxReplicas: 5,
  };
  const scaler = { apiVersion: 'autoscaling/v2', kind: 'HorizontalPodAutoscaler', metadata: { name: 'web' }, spec };
  const text =
    app('web', { replicas: 3, container: { resources: { requests: { cpu: '100m' } } } }) +
    budget('web', 2) +
    JSON.stringify(scaler);
  expect(await checked(text, { only: 'drain', 'fail-if-stuck': true })).toMatchObject({ code: 1 });
});

it('does not pass an app that starts only in an assumed namespace', async () => {
  const web = app('web', { container: { envFrom: [{ secretRef: { name: 'keys' } }] } });
  const secret = JSON.stringify({ apiVersion: 'v1', kind: 'Secret', metadata: { name: 'keys' } });
  const text = web.replaceAll('{"name":"web"}', '{"name":"web","namespace":"shop"}') + secret;
  const flags = { only: 'rollout', 'fail-if-stuck': true };
  expect(await checked(text, flags)).toMatchObject(open('--namespace shop'));
  expect(await checked(text, { ...flags, namespace: 'shop' })).toMatchObject({ code: 0 });
});

it('neither spreads pods over one node, nor keeps two pods on one volume for longer', { tags: 'long' }, async () => {
  const store = redis('store', {
    service,
    container: { volumeMounts: [{ name: 'data', mountPath: '/data' }] },
    pod: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] },
  });
  const text =
    app('web', { replicas: 2 }) + store + JSON.stringify({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', ...CLAIM });
  const { out } = await checked(text, { only: 'node,rollout', workers: 1, format: 'json', 'no-remedies': false });
  expect(out).toContain('"pinned"');
  expect(out).not.toMatch(/"together"|preStop:/);
});

const SAFE = app('web', { replicas: 2, container: GRACEFUL, service });
const ROLLOUT = { only: 'rollout', workers: 1, 'max-lost': 0 };

it('does not pass an app whose Job cannot start', async () => {
  const containers = [{ name: 'main', image: 'busybox', resources: { requests: { cpu: '64' } } }];
  const spec = { template: { spec: { restartPolicy: 'Never', containers } } };
  const job = JSON.stringify({ apiVersion: 'batch/v1', kind: 'Job', metadata: { name: 'migrate' }, spec });
  const printed = await checked(SAFE + job, ROLLOUT);
  expect(printed).toMatchObject(open('migrate has 0 of 1 pod ready'));
  expect(printed.out).toContain('It does not fit');
});

it('asks about a workload that is published only by a hostPort', { tags: 'long' }, async () => {
  const container = { ports: [{ containerPort: 8080, hostPort: 80 }] };
  const [edge] = app('edge', { container, spec: { strategy: { type: 'Recreate' } } }).split('---');
  expect(await checked(SAFE + edge, ROLLOUT)).toMatchObject(open('reach edge?'));
});

it('asks whether the workloads that the default has left out belong to the app', { tags: 'long' }, async () => {
  const files = [folderWith({ 'k8s/app/web.yaml': SAFE, 'k8s/legacy/pay.yaml': app('pay', { service }) })('k8s')];
  const flags = { files, 'no-remedies': true, ...ROLLOUT };
  expect(await printedBy(() => run(flags))).toMatchObject(open('Is legacy part of the app?'));
  expect(await printedBy(() => run({ ...flags, source: ['app'] }))).toMatchObject({ code: 0 });
});

it('sends requests to a published Service in a namespace that is called like an add-on', { tags: 'long' }, async () => {
  const spec = { defaultBackend: { service: { name: 'web', port: { number: 80 } } } };
  const route = JSON.stringify({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'Ingress',
    metadata: { name: 'web' },
    spec,
  });
  const text = SAFE + app('admin', { service, spec: { strategy: { type: 'Recreate' } } }) + route;
  expect(await checked(text, { ...ROLLOUT, namespace: 'nginx-gateway' })).toMatchObject({ code: 1 });
});

it('loses no request to its own way past a policy, whichever node a pod moves to', { tags: 'long' }, async () => {
  const spec = { podSelector: {}, ingress: [{ from: [{ podSelector: {} }] }] };
  const policy = { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'inside' }, spec };
  const { out } = await checked(SAFE + JSON.stringify(policy), { only: 'rollout', workers: 2, format: 'json' });
  expect(JSON.parse(out).failures).toMatchObject([{ entrances: [{ lostRequests: 0 }] }]);
});

it('neither judges nor advises on a pod that only an operator would replace', { tags: 'long' }, async () => {
  const [pod] = WEB.filter(({ kind }) => kind === 'Pod');
  const owner = { apiVersion: 'example.com/v1', kind: 'Domain', name: 'shop', uid: 'a1', controller: true };
  const text = dumpOf(node(0), node(1), { ...pod, metadata: { ...pod?.metadata, ownerReferences: [owner] } });
  const printed = await checked(text, { only: 'drain', 'max-down': 60, details: true, format: 'markdown' });
  expect(printed).toMatchObject(open('How soon does an operator replace'));
  expect(printed.out).not.toMatch(/no controller|in a Deployment|only one replica/);
});

it('asks about the data of a database that a rollout runs twice on one volume', { tags: 'long' }, async () => {
  const shape = {
    container: { volumeMounts: [{ name: 'data', mountPath: '/data' }] },
    pod: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] },
  };
  const claim = JSON.stringify({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', ...CLAIM });
  const flags = { only: 'rollout', workers: 1, 'fail-if-data-lost': true };
  expect(await checked(redis('store', shape) + claim, flags)).toMatchObject(open('two pods on one volume?'));
  const recreated = redis('store', { ...shape, spec: { strategy: { type: 'Recreate' } } });
  expect(await checked(recreated + claim, flags)).toMatchObject({ code: 0 });
});

it('does not pass a chart that renders an object twice', async () => {
  const files = [folderWith(chart('shop', `${manifest('web')}---\n${manifest('web', '', '', 'nginx:1.26')}`))('shop')];
  const flags = { files, only: 'rollout', workers: 1, 'fail-if-stuck': true, 'no-remedies': true };
  expect(await printedBy(() => run(flags))).toMatchObject(open('renders Deployment web twice'));
});

it('asks whether an unknown custom resource stands for pods', { tags: 'long' }, async () => {
  const checked = (annotations: object) => {
    const resource = JSON.stringify({
      apiVersion: 'acme.io/v1',
      kind: 'Shop',
      metadata: { name: 'main', annotations },
    });
    const files = [folderWith({ 'k8s/web.yaml': SAFE, 'k8s/shop.yaml': resource })('k8s')];
    return printedBy(() => run({ files, 'no-remedies': true, ...ROLLOUT }));
  };
  expect(await checked({})).toMatchObject(open('Does an operator run pods for the custom resource main?'));
  expect(await checked({ 'kube-orrery/role': 'tool' })).toMatchObject({ code: 0 });
});

it.each(['pod-template-hash', 'turn'])(
  'follows a Service that selects pods by %s, which is in no template',
  { tags: 'long' },
  async (label) => {
    const objects = WEB.filter(({ kind }) => kind !== 'Service').map((one) =>
      one.kind === 'Pod'
        ? { ...one, metadata: { ...one.metadata, labels: { ...one.metadata.labels, turn: 'mine' } } }
        : one,
    );
    const labels: Record<string, string> = objects.find(({ kind }) => kind === 'Pod')?.metadata.labels ?? {};
    const ports = [{ port: 80, targetPort: 8080, nodePort: 30080, protocol: 'TCP' }];
    const spec = { ...service, clusterIP: '10.100.0.7', selector: { [label]: labels[label] }, ports };
    const text = dumpOf(
      node(0),
      node(1),
      ...objects,
      dumped('v1', 'Service', { name: 'web', namespace: 'shop' }, { spec }),
    );
    const printed = await checked(text, { only: 'rollout', 'max-lost': 0, rate: 2, format: 'json' });
    expect(printed).toMatchObject(open('Does something label the new pods of web'));
    expect(printed.out).not.toContain('do not reach');
    expect(JSON.parse(printed.out).failures[0].why).toContain(`by the label \`${label}: `);
  },
);
