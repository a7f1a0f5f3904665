import { expect, it } from 'vitest';
import { capacityOf } from '../export/drill/capacity.ts';
import { longestBurstOf } from '../export/drill/degraded.ts';
import { findingsOf } from '../export/drill/findings.ts';
import { outagesOf } from '../export/drill/outages.ts';
import { permissionsOf } from '../export/drill/permissions.ts';
import type { DrillRow } from '../model/drill-rows.ts';
import { GIB, sizeFor, sumOf } from '../model/node-sizes.ts';
import { isLeftAlone, obstacleTo } from '../model/second-replica.ts';
import { binding, role } from '../scene/close-ups/ideas/access/attempt.ts';
import { app, CLAIM } from '../worker/drill/test-apps.ts';
import { answerOf, drilled } from './test-drills.ts';

it('names the value of the chart that gives a database its volume, and blames no part that keeps no data', async () => {
  const part = (name: string, volumeMounts: object[]) =>
    app(name, {
      container: { image: 'milvusdb/milvus:v2.5', args: ['milvus', 'run', name], volumeMounts },
      pod: { volumes: [{ name: 'v', emptyDir: {} }] },
    })
      .replace('"labels":{', `$&"component":"${name}",`)
      .replace(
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
  expect(answerOf(report, 'fit')).toMatch(/^bad: It needs more than 2 nodes.*limits add up to 16 GiB/);
  expect(report.survey.calls).toMatchObject([{ to: 'Service/default/kv', off: 'members' }]);
});

const requesting = (cpu: string) => ({ container: { resources: { requests: { cpu, memory: '64Mi' } } } });

it('bears out an answer about small nodes with a sentence about them', async () => {
  const report = await drilled(app('web', requesting('100m')), { kinds: [] });
  expect(capacityOf(report, report.say)).toMatchObject({
    gist: 'It fits on 3 small nodes',
    basis: expect.stringMatching(/^On 3 small nodes .* fit/),
    lead: 'Its requests fit on 2 nodes of 4 CPUs and 8 GiB',
  });
});

it('answers what it can while a workload never starts, and shows the run of the first one that it names', async () => {
  const single = (name: string) => app(name, { replicas: 1, spec: { strategy: { type: 'Recreate' } } });
  const homeless = app('batch', { ...requesting('3'), replicas: 1, pod: { nodeSelector: { pool: 'none' } } });
  const report = await drilled(single('web') + single('shop') + homeless, { kinds: ['rollout'], skipsRemedies: true });
  expect(capacityOf(report, report.say).gist).toBe('Too large for 3 small nodes');
  expect(answerOf(report, 'fit')).toMatch(/^warn: On 3 small nodes .* do not fit.*`batch` were not scheduled/);

  const rows = report.rows.map((row, at) => ({ ...row, down: row.down.map((one) => ({ ...one, weight: 1 + at })) }));
  const { gist, lead, shownBy } = outagesOf({ ...report, rows }, 'rollout', report.say);
  expect(gist).toBe('Down until a new pod has started');
  expect(answerOf(report, 'rollout')).toContain('This leaves out `batch`');
  const ofTools = rows.map((row) => ({ ...row, down: row.down.map((one) => ({ ...one, weight: 0 })) }));
  expect(outagesOf({ ...report, rows: ofTools }, 'rollout', report.say).tone).toBe('warn');
  expect(shownBy).toBe(rows[1]?.failure);
  expect(lead.indexOf(report.say.name(`${shownBy?.target}`))).toBe(0);
});

it('does not count the calm between two replaced pods as an outage', () => {
  const seconds = [0, 2, 0, 1, 0, 0, 0, 0, 3, 0].map((lost) => [20, lost]);
  expect(longestBurstOf({ seconds } as unknown as DrillRow)).toBe(3);
});

it('gives bounds where requests are missing, and puts a privileged pod before Secrets', async () => {
  const container = { env: [{ name: 'JAVA_OPTS', value: '-Xms1g -Xmx8g' }], securityContext: { privileged: true } };
  const reading = [
    role('reader', [{ apiGroups: [''], resources: ['secrets'], verbs: ['get'] }], 'default'),
    binding('Role', 'reader', { kind: 'ServiceAccount', name: 'default', namespace: 'default' }, 'default'),
  ];
  const agent = app('agent', { replicas: 2, container, service: { clusterIP: 'None', ports: [] } });
  const report = await drilled(agent + reading.map((one) => JSON.stringify(one)).join('\n---\n'), { kinds: [] });
  expect(answerOf(report, 'fit')).toMatch(/^unknown: .*left for the 2 pods.*at least 2 GiB that no request covers/);
  expect(answerOf(report, 'permissions')).toMatch(/^bad: `agent` can take over its node.*may read Secrets/);
  expect(report.survey.unprobed).toEqual([]);
});

const object = (apiVersion: string, kind: string, name: string, rest: object): string =>
  `${JSON.stringify({ apiVersion, kind, metadata: { name }, ...rest })}\n---\n`;

it('lets what the manifests say overrule what names suggest', async () => {
  const env = [
    { name: 'LOCAL_MODE', value: 'false' },
    { name: 'LOCAL_MODE_STORAGE', value: 'disk' },
    { name: 'NATS_EVENT_STORAGE', value: 'file' },
  ];
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'Deployment', name: 'worker' };
  const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }];
  const manifests = [
    app('web', { container: { env } }),
    app('worker', { spec: { strategy: { type: 'Recreate' } } }),
    object('autoscaling/v2', 'HorizontalPodAutoscaler', 'worker', { spec: { scaleTargetRef, maxReplicas: 3 } }),
    object('v1', 'ConfigMap', 'config', { data: { 'config.yaml': 'leaderElection:\n  leaderElect: true' } }),
    app('controller', {
      container: { volumeMounts: [{ name: 'v', mountPath: '/etc/app' }] },
      pod: { volumes: [{ name: 'v', configMap: { name: 'config' } }] },
    }),
    app('scheduler', { container: { args: ['--leader-elect=false'] } }),
    object('batch/v1', 'Job', 'init', {
      spec: { template: { spec: { restartPolicy: 'Never', containers: [{ name: 'init', image: 'busybox' }] } } },
    }),
    object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'jobs.acme.io', {
      spec: { group: 'acme.io', scope: 'Namespaced', names: { kind: 'Job', plural: 'jobs' }, versions },
    }),
  ];
  const { survey } = await drilled(manifests.join(''), { kinds: [] });
  const obstacles = ['web', 'worker', 'controller', 'scheduler'].map((name) =>
    obstacleTo(survey, `Deployment/default/${name}`),
  );
  expect(obstacles).toEqual([undefined, undefined, undefined, 'election']);
  expect(isLeftAlone(survey, 'Deployment/default/worker')).toBe(false);
  expect(survey.operated).toEqual([]);
});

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
  expect(answerOf(report, 'node')).toContain('keeps a majority');
  expect(answerOf(report, 'drain')).toContain('podAntiAffinity');
  expect(answerOf(report, 'rollout')).toMatch(/^warn: .*takes longer than/);
});

it('does not double the memory of nodes that are short of CPU', () => {
  const pods = Array(11).fill({ cpuMillis: 1000, memoryBytes: 1.5 * GIB });
  expect(sizeFor({ pods, onEach: sumOf([]) }, 2)).toEqual({ cpus: 8, gibs: 16 });
});

it('names a workload that the requests alone take down, and blames no failure for it', async () => {
  const readinessProbe = { httpGet: { path: '/', port: 8080 }, periodSeconds: 5 };
  const cart = app('cart', { container: { readinessProbe, resources: { limits: { cpu: '2m' } } } });
  const report = await drilled(app('web', { calls: 'cart' }) + cart, { kinds: ['api-server'], perSecond: 20 });
  expect(report.worst).toMatchObject({ lost: 0, down: [] });
  expect(report.say.warnings[0]).toMatch(/^`cart` fails under the drill’s requests alone.*`2m`.*assumed.*--rate/);
});

it('blames a pod that returns late on what has held it up', async () => {
  const readinessProbe = { httpGet: { path: '/', port: 8080 }, initialDelaySeconds: 40 };
  const order = { kinds: ['drain'], entrances: [], skipsRemedies: true } as const;
  const report = await drilled(app('web', { container: { readinessProbe } }), order);
  expect(answerOf(report, 'drain')).toMatch(/^bad: `web` is down .*, because its new pod is slow to pass its probes\./);
});

const policyOf = (port: number) => ({
  ...{ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'rules' } },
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
  expect(answerOf(await drilled(app('web', { calls: 'api' }) + api, { kinds: [] }), 'network')).toContain(sentence);
});

it('sends a call without a port to one that is allowed, and says why another call fails', async () => {
  const ports = [81, 8080].map((port) => ({ name: `p${port}`, port }));
  const web = (name: string, value: string) =>
    app(name, { container: { env: [{ name: 'API_HOST', value }] }, service: { type: 'LoadBalancer' } });
  const text = web('web', 'api') + web('shop', 'api:81') + app('api', { service: { ports } });
  const { say } = await drilled(text + JSON.stringify(policyOf(8080)), { kinds: [] });
  expect(say.warnings).toEqual([expect.stringContaining('it out: `shop` → `api` (a NetworkPolicy blocks it).')]);
});

it('says that a StatefulSet is created again for a claim, and that only an init container has requests', async () => {
  const resources = { requests: { cpu: '100m', memory: '128Mi' } };
  const pod = { initContainers: [{ name: 'wait', image: 'ghcr.io/acme/wait:1', resources }] };
  const db = app('db', { kind: 'StatefulSet', container: { image: 'ghcr.io/acme/postgres:16' }, pod });
  const report = await drilled(db + app('web', { container: { resources } }), { kinds: [] });
  expect(findingsOf(report, report.say)[0]?.result).toContain('delete the StatefulSet `db` and create it again');
  expect(answerOf(report, 'fit')).toContain('`db` declares none outside init containers');
});

it('does not call an account powerless that is bound to a role which the cluster lacks', async () => {
  const bound = {
    ...{ apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRoleBinding', metadata: { name: 'web' } },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'from-an-add-on' },
    subjects: [{ kind: 'ServiceAccount', name: 'default', namespace: 'default' }],
  };
  const report = await drilled(`${app('web')}\n---\n${JSON.stringify(bound)}`, { kinds: [] });
  const { answer, items } = permissionsOf(report, report.say);
  expect(answer.tone).toBe('unknown');
  expect(items.join()).toContain('from-an-add-on');
  expect(JSON.stringify([answer, items])).not.toContain('No role grants');
});

it('reads from a variable that leader election is off', async () => {
  const given = (name: string, variable: string) =>
    app(name, { container: { env: [{ name: variable, value: 'false' }] } });
  const { survey } = await drilled(given('off', 'LEADER_ELECTION_ENABLED') + given('on', 'DISABLE_LEADER_ELECTION'), {
    kinds: [],
  });
  expect(['off', 'on'].map((name) => obstacleTo(survey, `Deployment/default/${name}`))).toEqual([
    'election',
    undefined,
  ]);
});
