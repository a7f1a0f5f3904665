import { describe, expect, it } from 'vitest';
import { type Finding, findingsOf, headlineOf } from '../export/drill/findings.ts';
import { asJson, asMarkdown } from '../export/drill/formats.ts';
import { verdictOf } from '../export/drill/verdict.ts';
import { app, budget, CLAIM, DB, GRACEFUL } from '../worker/drill/test-apps.ts';
import { answerOf, type Drilled, drilled } from './test-drills.ts';

describe('what the manifests say', () => {
  it('warns of an emptyDir for uploads, and of a published Redis that may be a cache', async () => {
    const text =
      app('web', {
        container: { volumeMounts: [{ name: 'files', mountPath: '/srv/uploads' }] },
        pod: { volumes: [{ name: 'files', emptyDir: {} }] },
      }) + app('redis', { service: { type: 'NodePort', ports: [{ port: 6379 }] } });
    const report = await drilled(text, { kinds: [], entrances: [] });
    expect(findingsOf(report, report.say).map(({ weakness, headline }) => [weakness, headline])).toEqual([
      ['files', undefined],
      ['cache', undefined],
    ]);
    expect(answerOf(report, 'data')).toMatch(/^warn: `web` has only an emptyDir at `.srv.uploads`.*only a cache/);
    expect(answerOf(report, 'network')).toContain('Published outside the cluster: `redis` (NodePort).');
  });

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
      app('wiki', { service, container: { ...GRACEFUL, env: [{ name: 'DB', value: 'sqlite:///wiki.db?key=x' }] } });
    const report = await drilled(text, { kinds: ['drain', 'rollout'], perSecond: 3 });
    const { why, rows } = findingsOf(report, report.say).find(({ weakness }) => weakness === 'deliberate') as Finding;
    expect(report.remedies).toEqual([]);
    for (const sign of ['`strategy: Recreate`', '`maxSurge: 0`', '`DB=sqlite…`']) expect(why[0]).toContain(sign);
    // The run that is shown does not depend on which run has cost the whole app most.
    const reversed = findingsOf({ ...report, rows: report.rows.toReversed() }, report.say);
    const other = reversed.find(({ weakness }) => weakness === 'deliberate');
    expect([rows[0]?.failure.kind, other?.rows[0]?.failure.kind]).toEqual(['drain', 'drain']);
  });

  it('takes no ephemeral volume for persistent, and says when a role is granted to everyone', async () => {
    const web = app('web', {
      container: { volumeMounts: [{ name: 'work', mountPath: '/work' }] },
      pod: { volumes: [{ name: 'work', ephemeral: { volumeClaimTemplate: { spec: CLAIM.spec } } }] },
    });
    const binding = JSON.stringify({
      ...{ apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRoleBinding', metadata: { name: 'open' } },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'view' },
      subjects: [{ kind: 'Group', name: 'system:authenticated' }],
    });
    const report = await drilled(web + binding, { kinds: [], entrances: [] }, { workers: 1 });
    expect(report.survey.storage).toEqual([]);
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
    const markdown = asMarkdown(await drilled([list, apps.join('')], { kinds: [], entrances: [] }, { workers: 1 }));
    expect(markdown).toContain('2 more calls are only suggested');
    expect(markdown).not.toContain('Calls were found');
  });

  it('finds local storage without a volume and volumes that are shared, and states a prefix once', async () => {
    const mounting = (volume: object) => ({
      container: { volumeMounts: [{ name: 'files', mountPath: '/files' }] },
      pod: { volumes: [{ name: 'files', ...volume }] },
    });
    const text = [
      app('shop-web', { container: { env: [{ name: 'STORAGE_DRIVER', value: 'local' }] } }),
      app('shop-cart', { container: { env: [{ name: 'CACHE_STORE', value: 'file' }] } }),
      ...['shop-a', 'shop-b'].map((name) => app(name, mounting({ hostPath: { path: '/srv/files' } }))),
      ...['shop-c', 'shop-d'].map((name) => app(name, mounting({ persistentVolumeClaim: { claimName: 'data' } }))),
      JSON.stringify({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', ...CLAIM }),
    ].join('');
    const report = await drilled(text, { kinds: [], entrances: [] }, { workers: 1 });
    const markdown = asMarkdown(report);
    expect(markdown).toContain('Names leave out the prefix `shop-`.');
    expect(markdown).toContain('Why: `web` has `STORAGE_DRIVER=local` but no persistent volume');
    expect(markdown).toContain('Why: The pods of `a` and `b` share the hostPath `/srv/files`');
    expect(markdown).toContain('Why: The pods of `c` and `d` share the ReadWriteOnce claim `data`');
    expect(asJson(report)).toContain('`shop-web` has');
  });

  it('counts the requests of custom resources, and gives no plain tick beside them', async () => {
    const definition = `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: stores.acme.io},
      spec: {group: acme.io, scope: Namespaced, names: {kind: Store, plural: stores}, versions: [{name: v1, served: true,
      storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}}`;
    const store = `{apiVersion: acme.io/v1, kind: Store, metadata: {name: main},
      spec: {replicas: 2, resources: {requests: {cpu: 1, memory: 5Gi}}}}`;
    const report = await drilled([app('web', { container: GRACEFUL }) + definition, store], { kinds: ['rollout'] });
    expect(answerOf(report, 'fit')).toMatch(/do not fit.*Store main would request at least another 2 CPUs and 10 GiB/);
    expect(verdictOf(report, report.say).map(({ tone }) => tone)).not.toContain('good');
  });

  it('tells a database from what is named after one', async () => {
    const kafka = { kind: 'StatefulSet', container: { name: 'kafka', image: 'acme/kafka:4' } };
    const text =
      app('kafka-controller', kafka) + ['redis-exporter', 'db-api', 'db-migrate'].map((one) => app(one)).join('');
    const { workloads, standings } = (await drilled(text, { kinds: [] })).survey;
    expect(workloads.filter((key) => standings[key]?.isDatabase)).toEqual(['StatefulSet/default/kafka-controller']);
  });
});

describe('the field that decides', () => {
  const members = (name: string, replicas: number, more: Parameters<typeof app>[1] = {}): string =>
    app(name, { kind: 'StatefulSet', replicas, spec: { serviceName: name }, ...more });
  const VOTING = { ...GRACEFUL, args: ['-bootstrap-expect=2'] };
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
    const { why = [], result } = findingsOf(report, report.say).find(({ weakness }) => weakness === wanted) ?? {};
    return [...why, result].join(' ');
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
      /^bad: About \d+% of requests fail for over 7 min .*`publishNotReadyAddresses: true`\. `safe` loses its quorum/,
    );
    expect(answer).toMatch(/`stays` is down .*without `tolerationSeconds`.*`shards` is left with 1 of 2 pods/);
    expect(findingOf(report, 'majority')).toMatch(/`bootstrap-expect`.*Run three members/);
    expect(report.say.result(report.worst)).toContain('the model does not run the protocol');
    expect(asMarkdown(report)).not.toMatch(/until Kubernetes notices|Up, but drops/);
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
    for (const advice of ['`shards`: This budget may guard', '`db`: A looser', '`twice`: Narrow', '`spent`: Keep'])
      expect(findingOf(report, 'budget')).toContain(advice);
    expect(answerOf(report, 'drain')).toContain(
      '`slow` is still shutting down, as `terminationGracePeriodSeconds: 900`',
    );
  });

  it('says why a rollout hangs or is left out, and gives no verdict on missing requests', async () => {
    const container = { ...GRACEFUL, resources: { requests: { cpu: '100m' } } };
    const text =
      app('web', { replicas: 2, container, pod: apart('web') }) +
      members('manual', 1, { spec: { serviceName: 'manual', updateStrategy: { type: 'OnDelete' } } }) +
      app('bridge', { container: { ...container, ports: [{ containerPort: 8080, hostPort: 8080 }] } });
    const report = await drilled(text, { kinds: ['rollout'], entrances: [] });
    expect(answerOf(report, 'rollout')).toMatch(
      /required `podAntiAffinity`.*`manual`: with `updateStrategy: OnDelete`/,
    );
    expect(findingOf(report, 'pinned')).toContain('a rollout needs `maxSurge: 0`');
    expect(headlineOf(report, report.say)).toContain('The rollout of `web` hangs');
    const onVolume = { ...report, survey: { ...report.survey, sharingVolumes: ['Deployment/default/web'] } };
    expect(asMarkdown(onVolume)).not.toContain('although it finished');
    const finished = report.rows.map((row) => ({ ...row, unfinished: undefined, causes: [] }));
    expect(asMarkdown({ ...onVolume, rows: finished })).toContain('although it finished');
    expect(report.survey.standings['Deployment/default/bridge']?.singletonSigns).toEqual(['hostPort: 8080']);
    expect(answerOf(report, 'fit')).toMatch(
      /^unknown: The declared requests take 0.3 CPUs.*`manual` declares none(?!.*requests fit).*request for memory/,
    );
  });
});

it('a dashboard that the app calls is a part of it, and no tool', async () => {
  const { survey } = await drilled(app('web', { calls: 'dashboard' }) + app('dashboard') + app('admin'), {
    kinds: ['zone'],
  });
  expect(Object.keys(survey.standings).filter((key) => survey.standings[key]?.isSideTool)).toEqual([
    'Deployment/default/admin',
  ]);
});

it('quotes the quota that holds a rollout, and advises one without an extra pod', async () => {
  const quota = '{apiVersion: v1, kind: ResourceQuota, metadata: {name: few}, spec: {hard: {pods: "1"}}}';
  const report = await drilled(app('web') + quota, { kinds: ['rollout'], entrances: [], skipsRemedies: true });
  expect(findingsOf(report, report.say)[0]).toMatchObject({
    title: 'Let the rollout of `web` finish',
    why: [expect.stringContaining('exceeded quota: few')],
    result: expect.stringContaining('`maxSurge: 0`'),
  });
});
