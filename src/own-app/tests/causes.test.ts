// @module-tag slow

import { describe, expect, it } from 'vitest';
import { answerOf, type Drilled, detailsOf, drilled } from '../../testing/drills.ts';
import { type Finding, findingsOf } from '../report/findings.ts';
import { questionsOf } from '../report/questions.ts';
import { verdictOf } from '../report/verdict.ts';
import { app, budget, CLAIM, DB, GRACEFUL } from './test-apps.ts';

describe('what the manifests say', () => {
  it.each([
    ['true', true],
    ['false', false],
  ])('with USE_SEARCH=%s, a rollout of search loses requests: %s', async (value, isLost) => {
    const env = [
      { name: 'USE_SEARCH', value },
      { name: 'SEARCH_URL', value: 'http://search' },
    ];
    const text =
      app('web', { container: { ...GRACEFUL, env }, service: { type: 'NodePort' } }) +
      app('search', { spec: { strategy: { type: 'Recreate' } } });
    const { rows } = await drilled(text, { kinds: ['rollout'] }, { workers: 1 });
    expect(rows.some(({ lost }) => lost > 0)).toBe(isLost);
  });

  it('expects no rollout to hang on its volume if the old pod may stop first', async () => {
    const pod = { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] };
    const spec = { strategy: { rollingUpdate: { maxUnavailable: 1 } } };
    const claim = JSON.stringify({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', ...CLAIM });
    const text = app('waits', { pod }) + app('yields', { pod, spec }) + claim;
    const { survey } = await drilled(text, { kinds: [], entrances: [] }, { workers: 1 });
    expect(survey.sharingVolumes).toEqual(['Deployment/default/waits']);
  });

  it('offers neither a replica nor a strategy for what seems meant to run once', async () => {
    const service = { type: 'LoadBalancer' };
    const text =
      app('hub', { service, spec: { strategy: { type: 'Recreate' } } }) +
      app('chat', { service, spec: { strategy: { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } } } }) +
      app('wiki', { service, container: { ...GRACEFUL, ports: [{ containerPort: 8080 }, { containerPort: 5432 }] } });
    const report = await drilled(text, { kinds: ['drain', 'rollout'], perSecond: 3 });
    const { why } = findingsOf(report, report.say).find(({ weakness }) => weakness === 'deliberate') as Finding;
    expect(report.remedies).toEqual([]);
    for (const sign of ['`strategy: Recreate`', '`maxSurge: 0`', '`containerPort: 5432`'])
      expect(why.join(' ')).toContain(sign);
  });

  it('takes no ephemeral volume for persistent, and says when a role is granted to everyone', async () => {
    const web = app('web', {
      container: { volumeMounts: [{ name: 'work', mountPath: '/work' }] },
      pod: { volumes: [{ name: 'work', ephemeral: { volumeClaimTemplate: { spec: CLAIM.spec } } }] },
    });
    const binding = JSON.stringify({
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRoleBinding',
      metadata: { name: 'open' },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'view' },
      subjects: [{ kind: 'Group', name: 'system:authenticated' }],
    });
    const report = await drilled(web + binding, { kinds: [], entrances: [] }, { workers: 1 });
    expect(report.survey.storage).toMatchObject([{ place: 'scratch' }]);
    expect(answerOf(report, 'permissions')).toContain(
      'ClusterRole `view` is bound to the group `system:authenticated`',
    );
  });

  it('does not report a shared list of addresses as calls', async () => {
    const data = { CART_URL: 'http://cart', STOCK_URL: 'http://stock' };
    const list = JSON.stringify({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'all' }, data });
    const apps = ['cart', 'stock'].map((name) =>
      app(name, { container: { envFrom: [{ configMapRef: { name: 'all' } }] } }),
    );
    const markdown = detailsOf(await drilled([list, apps.join('')], { kinds: [], entrances: [] }, { workers: 1 }));
    expect(markdown).toContain('too many lost requests: `cart` → `stock` (`STOCK_URL=stock`) and');
    expect(markdown).not.toContain('Calls were found');
  });

  it('finds volumes that are shared', async () => {
    const mounting = (volume: object) => ({
      container: { volumeMounts: [{ name: 'files', mountPath: '/files' }] },
      pod: { volumes: [{ name: 'files', ...volume }] },
    });
    const text = [
      ...['shop-a', 'shop-b'].map((name) => app(name, mounting({ hostPath: { path: '/srv/files' } }))),
      ...['shop-c', 'shop-d'].map((name) => app(name, mounting({ persistentVolumeClaim: { claimName: 'data' } }))),
      JSON.stringify({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', ...CLAIM }),
    ].join('');
    const report = await drilled(text, { kinds: [], entrances: [] }, { workers: 1 });
    const markdown = detailsOf(report);

    expect(markdown).toContain('The pods of `shop-a` and `shop-b` share the hostPath `/srv/files`');
    expect(markdown).toContain('The pods of `shop-c` and `shop-d` share the ReadWriteOnce claim `data`');
  });

  it('counts the requests of custom resources, and gives no plain tick beside them', async () => {
    const definition = `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: stores.acme.io},
      spec: {group: acme.io, scope: Namespaced, names: {kind: Store, plural: stores}, versions: [{name: v1, served: true,
      storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}`;
    const store = `{apiVersion: acme.io/v1, kind: Store, metadata: {name: main},
      spec: {replicas: 2, resources: {requests: {cpu: 1, memory: 5Gi}}}}`;
    const report = await drilled([app('web', { container: GRACEFUL }) + definition, store], { kinds: ['rollout'] });
    expect(answerOf(report, 'fit')).toMatch(
      /an operator may add more.*Store main would request at least another 2 CPUs and 10 GiB/,
    );
    expect(verdictOf(report, report.say).map(({ tone }) => tone)).not.toContain('good');
  });
});

describe('the field that decides', () => {
  const members = (name: string, replicas: number, more: Parameters<typeof app>[1] = {}): string =>
    app(name, { kind: 'StatefulSet', replicas, spec: { serviceName: name }, ...more });
  const VOTING = { ...GRACEFUL, image: 'zookeeper:3.9' };
  const apart = (name: string) => ({
    affinity: {
      podAntiAffinity: {
        requiredDuringSchedulingIgnoredDuringExecution: [
          { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app: name } } },
        ],
      },
    },
  });
  const findingOf = (report: Drilled, wanted: Finding['weakness']): string => {
    const { why = [], advice } = findingsOf(report, report.say).find(({ weakness }) => weakness === wanted) ?? {};
    return [...why, advice].join(' ');
  };

  it('leads with requests that go to a dead pod for good, and names a lost quorum and an endless toleration', async () => {
    const text =
      members('safe', 2, { container: VOTING, pod: apart('safe'), service: { publishNotReadyAddresses: true } }) +
      members('shards', 2, { pod: apart('shards') }) +
      app('stays', { pod: { tolerations: [{ operator: 'Exists', effect: 'NoExecute' }] } });
    const report = await drilled(text, {
      kinds: ['node'],
      perSecond: 2,
      entrances: ['Service/default/safe'],
      skipsRemedies: true,
    });
    const answer = answerOf(report, 'node');
    expect(answer).toMatch(
      /^bad: `safe` loses its quorum.*requests fail in 7 min, without recovery.*`publishNotReadyAddresses: true`/,
    );
    expect(answer).toMatch(/`stays` is down .*`shards` is left with 1 of 2 pods.*without `tolerationSeconds`/);
    expect(findingOf(report, 'majority')).toMatch(/Run three members/);

    expect(detailsOf(report)).not.toMatch(/until Kubernetes notices|Up, but drops/);
  });

  it('loosens no budget that guards something or is not to blame', async () => {
    const slow = {
      container: { lifecycle: { preStop: { sleep: { seconds: 800 } } } },
      pod: { terminationGracePeriodSeconds: 900 },
    };
    const text = [
      members('safe', 2, { container: VOTING }) + budget('safe', 2),
      members('shards', 2) + budget('shards', 2),
      DB + budget('db', 1),
      app('twice', { replicas: 2 }) + budget('twice', 1) + budget('twice', 1).replace('twice', 'again'),
      app('spent', { replicas: 2 }) + budget('spent', 1),
      app('slow', slow) + budget('slow', 0),
    ].join('');
    const report = await drilled(text, { kinds: ['drain'], entrances: [] }, { workers: 1 });
    expect(report.remedies.flatMap(({ changes }) => changes.map(({ kind }) => kind))).not.toContain('loosen');
    expect(findingOf(report, 'majority')).toContain('do not let a budget allow an eviction');
    for (const advice of ['`shards`: This budget may protect', '`db`: A looser', '`twice`: Narrow', '`spent`: Keep'])
      expect(findingOf(report, 'budget')).toContain(advice);
    expect(answerOf(report, 'drain')).toContain(
      '`slow` is still shutting down, as `terminationGracePeriodSeconds: 900`',
    );
  });

  it('says why a rollout hangs or is left out, and gives no verdict on missing requests', async () => {
    const container = { ...GRACEFUL, resources: { requests: { cpu: '100m' } } };
    const text =
      app('web', { isEntrance: true, replicas: 2, container, pod: apart('web') }) +
      members('manual', 1, { spec: { serviceName: 'manual', updateStrategy: { type: 'OnDelete' } } }) +
      app('bridge', { container: { ...container, ports: [{ containerPort: 8080, hostPort: 8080 }] } });
    const report = await drilled(text, { kinds: ['rollout'], entrances: [] });
    expect(answerOf(report, 'rollout')).toMatch(/required `podAntiAffinity`/);
    expect(findingOf(report, 'pinned')).toContain('a rollout needs `maxSurge: 0`');
    expect(questionsOf(report, report.say).find(({ id }) => id === 'held')?.about).toEqual([
      'StatefulSet/default/manual',
    ]);
    expect(report.survey.standings['Deployment/default/bridge']?.singletonSigns).toEqual(['hostPort: 8080']);
    expect(answerOf(report, 'fit')).toMatch(/^warn: .*but not if one of them is lost.*lack a CPU or memory request/);
  });
});

it('quotes the quota that holds a rollout, and advises one without an extra pod', async () => {
  const quota = '{apiVersion: v1, kind: ResourceQuota, metadata: {name: few}, spec: {hard: {pods: "1"}}}';
  const report = await drilled(app('web') + quota, { kinds: ['rollout'], entrances: [], skipsRemedies: true });
  expect(findingsOf(report, report.say)[0]).toMatchObject({
    title: 'Let a new pod of `web` start',
    why: expect.arrayContaining([expect.stringMatching(/ResourceQuota few limits .* Deployment web/)]),
    advice: expect.stringContaining('`maxSurge: 0`'),
  });
});
