// @module-tag slow

import { expect, it } from 'vitest';
import { GIB, sizeFor, sumOf } from '../../model/machines/node-sizes.ts';
import { binding, role } from '../../scene/close-ups/ideas/access/attempt.ts';
import { answerOf, drilled } from '../../testing/drills.ts';
import { assumptionsOf } from '../report/assumptions.ts';
import { reasonsOf } from '../report/causes.ts';
import { findingsOf } from '../report/findings.ts';
import { permissionsOf } from '../report/permissions.ts';
import { warningsOf } from '../report/warnings.ts';
import { app, CLAIM } from './test-apps.ts';

it('names the value of the chart that gives a database its volume, and blames no part that keeps no data', async () => {
  const part = (name: string, volumeMounts: object[]) =>
    app(name, {
      container: { image: name === 'keeper' ? 'redis:7' : 'milvusdb/milvus:v2.5', volumeMounts },
      pod: { volumes: [{ name: 'v', emptyDir: {} }] },
    }).replace(
      '"metadata":{"name"',
      `"metadata":{"annotations":{"kube-orrery/chart-values":"storage=${name}.pvc.enabled"},"name"`,
    );
  const report = await drilled(
    part('querynode', [{ name: 'v', mountPath: '/tools' }]) + part('keeper', [{ name: 'v', mountPath: '/data' }]),
    { kinds: [] },
  );
  expect(findingsOf(report, report.say)).toMatchObject([
    { workloads: ['Deployment/default/keeper'], inChart: expect.stringContaining('`keeper.pvc.enabled=true`') },
  ]);
});

it('says that pods which avoid each other need more nodes, and does not tie a client to one of them', async () => {
  const term = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'kv' } } };
  const pod = { affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } } };
  const store = app('kv', {
    kind: 'StatefulSet',
    replicas: 3,
    pod,
    spec: { serviceName: 'kv' },
    service: { clusterIP: 'None' },
  });
  const resources = { requests: { cpu: '10m', memory: '10Mi' }, limits: { memory: '16Gi' } };
  const web = app('web', { container: { resources, env: [{ name: 'KV_HOSTS', value: 'kv-0.kv:8080,kv-1.kv:8080' }] } });
  const report = await drilled(web + store, { kinds: [] });
  expect(answerOf(report, 'fit')).toMatch(/^unknown: Not known, because `kv`/);
  expect(report.survey.fit.onSmallNodes).toBe('yes');
  expect(report.survey.calls).toMatchObject([{ to: 'Service/default/kv', off: 'members' }]);
});

const requesting = (cpu: string) => ({ container: { resources: { requests: { cpu, memory: '64Mi' } } } });

it('names a heap that no request covers, and puts a privileged pod before Secrets', async () => {
  const container = { env: [{ name: 'JAVA_OPTS', value: '-Xms1g -Xmx8g' }], securityContext: { privileged: true } };
  const reading = [
    role('reader', [{ apiGroups: [''], resources: ['secrets'], verbs: ['get', 'update'] }], 'default'),
    binding('Role', 'reader', { kind: 'ServiceAccount', name: 'default', namespace: 'default' }, 'default'),
  ];
  const agent = app('agent', { replicas: 2, container, service: { clusterIP: 'None', ports: [] } });
  const report = await drilled(agent + reading.map((one) => JSON.stringify(one)).join('\n---\n'), { kinds: [] });
  expect(answerOf(report, 'fit')).toMatch(/^warn: `agent` has `-Xms1g`/);
  expect(answerOf(report, 'permissions')).toMatch(/^bad: `agent` can take over its node.*may read and write Secrets/);
  expect(report.survey.unprobed).toEqual([]);
});

const object = (apiVersion: string, kind: string, name: string, rest: object): string =>
  `${JSON.stringify({ apiVersion, kind, metadata: { name }, ...rest })}\n---\n`;

it('does not blame the volumes of members that fill every node, and says that their majority survives', async () => {
  const term = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: 'etcd' } } };
  const members = app('etcd', {
    kind: 'StatefulSet',
    replicas: 3,
    container: {
      volumeMounts: [{ name: 'data', mountPath: '/data' }],
      lifecycle: { preStop: { sleep: { seconds: 250 } } },
    },
    pod: {
      terminationGracePeriodSeconds: 300,
      affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } },
    },
    spec: { serviceName: 'etcd', volumeClaimTemplates: [CLAIM] },
  });
  const report = await drilled(members, { kinds: ['node', 'drain', 'rollout'], perSecond: 1 }, { workers: 3 });
  expect(report.rows.flatMap(({ minorities }) => minorities)).toEqual([]);
  expect(answerOf(report, 'drain')).toContain('podAntiAffinity');
  expect(answerOf(report, 'rollout')).toMatch(/has not finished after 7 min.*still shutting down/);
});

it('does not double the memory of nodes that are short of CPU', () => {
  const pods = Array(11).fill({ cpuMillis: 1000, memoryBytes: 1.5 * GIB });
  expect(sizeFor({ pods, onEach: sumOf([]) }, 2)).toEqual({ cpus: 8, gibs: 16 });
});

it('names a workload that the requests alone take down, and blames no failure for it', async () => {
  const readinessProbe = { httpGet: { path: '/', port: 8080 }, periodSeconds: 5 };
  const cart = app('cart', { container: { readinessProbe, resources: { limits: { cpu: '2m' } } } });
  const report = await drilled(app('web', { isEntrance: true, calls: 'cart' }) + cart, {
    kinds: ['api-server'],
    perSecond: 20,
  });
  expect(report.worst).toMatchObject({ lost: 0, down: [] });
  expect(warningsOf(report.survey, report.say)[0]).toMatch(
    /^`cart` fails under the drill’s requests alone.*`2m`.*assumption.*--rate/,
  );
});

it('blames a pod that returns late on what has held it up', async () => {
  const readinessProbe = { httpGet: { path: '/', port: 8080 }, initialDelaySeconds: 40 };
  const order = { kinds: ['drain'], entrances: [], skipsRemedies: true } as const;
  const report = await drilled(app('web', { container: { readinessProbe } }), order);
  expect(answerOf(report, 'drain')).toMatch(/^bad: `web` is down .*, because its new pod is slow to pass its probes\./);
});

const policyOf = (port: number) => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'rules' },
  spec: { podSelector: { matchLabels: { app: 'api' } }, ingress: [{ ports: [{ port }] }] },
});

it.each([
  [JSON.stringify([policyOf(8080)]), 'set `np.enabled=true`. These policies block none'],
  [JSON.stringify([policyOf(9)]), 'They would block `web` → `api`. They would make `api` unreachable.'],
  ['{', 'it was not checked whether the app works'],
])('tries the policies of a chart before it recommends them (%#)', async (policies, sentence) => {
  const annotations = { 'kube-orrery/chart-values': 'policy=np.enabled', 'kube-orrery/chart-policies': policies };
  const api = app('api').replace(
    '"metadata":{"name"',
    `"metadata":{"annotations":${JSON.stringify(annotations)},"name"`,
  );
  expect(
    answerOf(await drilled(app('web', { isEntrance: true, calls: 'api' }) + api, { kinds: [] }), 'network'),
  ).toContain(sentence);
});

it('sends a call without a port to one that is allowed, and says why another call fails', async () => {
  const ports = [81, 8080].map((port) => ({ name: `p${port}`, port }));
  const web = (name: string, value: string) =>
    app(name, { container: { env: [{ name: 'API_HOST', value }] }, service: { type: 'LoadBalancer' } });
  const text = web('web', 'api') + web('shop', 'api:81') + app('api', { service: { ports } });
  const report = await drilled(text + JSON.stringify(policyOf(8080)), { kinds: [] });
  expect(warningsOf(report.survey, report.say)).toEqual([
    expect.stringContaining('it out: `shop` → `api` (a NetworkPolicy blocks it).'),
  ]);
});

it('does not call an account powerless that is bound to a role which the cluster lacks', async () => {
  const bound = {
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'ClusterRoleBinding',
    metadata: { name: 'web' },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'from-an-add-on' },
    subjects: [{ kind: 'ServiceAccount', name: 'default', namespace: 'default' }],
  };
  const builtIn = {
    ...bound,
    metadata: { name: 'reviews' },
    roleRef: { ...bound.roleRef, name: 'system:auth-delegator' },
  };
  const report = await drilled(`${app('web')}${JSON.stringify(bound)}\n---\n${JSON.stringify(builtIn)}`, { kinds: [] });
  const { answer, items } = permissionsOf(report, report.say);
  expect(answer.tone).toBe('unknown');
  expect(items.join()).toContain('from-an-add-on');
  expect(items.join()).toContain('tokenreviews');
  expect(JSON.stringify([answer, items])).not.toContain('No role ');
});

it('gives no tick for requests that fit only until an autoscaler adds pods', async () => {
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'web' };
  const scaler = object('autoscaling/v2', 'HorizontalPodAutoscaler', 'web', {
    spec: { scaleTargetRef, maxReplicas: 20 },
  });
  const report = await drilled(app('web', requesting('1')) + scaler, { kinds: [] });
  expect(answerOf(report, 'fit')).toMatch(/^warn: Scaled to maxReplicas, the app requests 20 CPUs/);
  const cause = { workload: 'Deployment/default/web', why: 'all-pods-hit', replicas: 1 } as const;
  expect(reasonsOf(report.survey, [cause], 'drain', report.say).join()).toContain('its autoscaler’s minimum');
});

it('says of a role for Leases only that its use was not played, and that egress to the API was not checked', async () => {
  const rules = [
    role('leases', [{ apiGroups: ['coordination.k8s.io'], resources: ['leases'], verbs: ['update'] }], 'default'),
    binding('Role', 'leases', { kind: 'ServiceAccount', name: 'default', namespace: 'default' }, 'default'),
  ];
  const policy = object('networking.k8s.io/v1', 'NetworkPolicy', 'closed', {
    spec: { podSelector: {}, policyTypes: ['Ingress', 'Egress'] },
  });
  const report = await drilled(app('web') + policy + rules.map((one) => JSON.stringify(one)).join('\n---\n'), {
    kinds: ['api-server'],
  });
  expect(answerOf(report, 'api-server')).toMatch(/^unknown: `web` has a role .* was not played/);
  expect(answerOf(report, 'network')).toMatch(/^unknown: .*let `web` reach the API server/);
});

it('finds that a rollout doubles a workload only if it is declared a singleton', async () => {
  const report = await drilled(app('scheduler') + app('web', { role: 'singleton' }), { kinds: ['rollout'] });
  expect(findingsOf(report, report.say)).toMatchObject([
    { weakness: 'doubled', workloads: ['Deployment/default/web'] },
  ]);
});

it('says of each workload only what holds for it', async () => {
  const pod = { volumes: [{ name: 'root', hostPath: { path: '/' } }] };
  const containers = [{ name: 'main', image: 'nginx:1.27', securityContext: { privileged: true } }];
  const bare = object('v1', 'Pod', 'bare', { spec: { restartPolicy: 'Never', containers } });
  const report = await drilled(
    app('web', { isEntrance: true }) + app('agent', { replicas: 2, pod, calls: 'web' }) + bare,
    { kinds: [] },
  );
  const { items } = permissionsOf(report, report.say);
  expect(items).toContain('`agent` can take over its node (`hostPath: /`).');
  expect(items).toContain('`bare` can take over its node (`main: privileged`).');
  expect(assumptionsOf(report.survey, report.say).join()).not.toMatch(/stateless|A request needs/);
});

it('waits for the old revision of a stuck rollout to return', async () => {
  const readinessProbe = { tcpSocket: { port: 8080 }, initialDelaySeconds: 60 };
  const revisions = [app('web', { container: { readinessProbe } }), app('web', requesting('64'))];
  const { worst } = await drilled(revisions, { kinds: ['drain'], entrances: [], skipsRemedies: true });
  expect(worst.down).toMatchObject([{ workload: 'Deployment/default/web', isLasting: false }]);
});
