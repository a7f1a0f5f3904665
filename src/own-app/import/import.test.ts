// @module-tag slow

import { expect, it } from 'vitest';
import { pathsToRead } from '../shared/repository-files.ts';
import { planImport } from './plan.ts';
import { commandsOf, deployment, FAILING, type Files, imported, object, omitted, planOf } from './test-repositories.ts';

const OVERLAYS = {
  'k8s/base/kustomization.yaml': 'resources: [web.yaml]',
  'k8s/base/web.yaml': deployment('web'),
  'k8s/overlays/dev/kustomization.yaml': 'resources: [../../base]\nnamespace: dev',
  'k8s/overlays/prod/kustomization.yaml': 'resources: [../../base]\nnamespace: prod\nreplicas: [{name: web, count: 3}]',
};

it('reads what a deployment may need, and no source code or settings of tools', () => {
  const paths = ['README.md', 'k8s/kustomization.yaml', 'k8s/app.env', 'chart/Chart.yaml', 'chart/files/run.sh'];
  const all = [...paths, 'src/main.go', '.github/workflows/ci.yaml', 'package.json', 'vendor/a/b.yaml'];
  const read = Object.fromEntries(pathsToRead(all, {}).map((path) => [path, 'envs: [app.env]']));
  expect(Object.keys(read)).toEqual(paths.filter((path) => path !== 'k8s/app.env'));
  expect(pathsToRead(all, read)).toEqual(['k8s/app.env']);
});

it.each<[string, Files, string[]]>([
  ['the production overlay', OVERLAYS, ['k8s/overlays/prod']],
  ['a folder with those in it', { 'k8s/a/a.yaml': deployment('a'), 'k8s/b/b.yaml': deployment('b') }, ['k8s']],
  ['one of two alternatives', { 'k8s/dev/a.yaml': deployment('a'), 'k8s/prod/a.yaml': deployment('a') }, ['k8s/prod']],
  [
    'no example',
    { 'k8s/a.yaml': deployment('a'), 'examples/b.yaml': `${deployment('b')}---\n${deployment('c')}` },
    ['k8s'],
  ],
  [
    'the largest install, and none for development',
    Object.fromEntries(
      Object.entries({ install: 'a', 'install-with-b': 'ab', dev: 'ab' }).map(([name, all]) => [
        `k8s/${name}/app.yaml`,
        [...all].map((one) => deployment(one)).join('---\n'),
      ]),
    ),
    ['k8s/install-with-b'],
  ],
  [
    'what Argo CD deploys',
    {
      ...OVERLAYS,
      'argo/app.yaml': object('argoproj.io/v1alpha1', 'Application', 'a', 'spec: {source: {path: k8s/overlays/dev}}'),
    },
    ['k8s/overlays/dev'],
  ],
  [
    'what Tilt deploys',
    { 'a/app.yaml': deployment('a'), 'b/app.yaml': deployment('a'), Tiltfile: "k8s_yaml('b/app.yaml')" },
    ['b'],
  ],
  // Backtracking over such a banner once took for ever.
  ['nothing of a values file', { 'values.yaml': `${'#'.repeat(80)}\nweb: {kind: a}` }, []],
  ['nothing of a tool', { 'skaffold.yaml': object('skaffold/v3', 'Config', 'a') }, []],
])('chooses %s', (_what, files, sources) => {
  expect(planOf(files).chosen.sources).toEqual(sources);
});

it('builds an overlay without its remote base, creates its namespace, and puts the files into the terminal', () => {
  const path = 'k8s/base/kustomization.yaml';
  const done = imported({ ...OVERLAYS, [path]: 'resources: [web.yaml, https://example.com/more.yaml]' });
  expect(commandsOf(done)).toEqual(['kubectl create namespace prod', 'kubectl apply -k k8s/overlays/prod']);
  expect(omitted(done)).toEqual([`remote ${path}`]);
  expect(done.cluster.get('Deployment', 'prod', 'web')).toMatchObject({ status: { readyReplicas: 3 } });
  expect(done.cluster.laptopFile('shop/k8s/base/web.yaml')).toBe(deployment('web'));
});

it('moves an overlay into the namespace that is chosen', () => {
  const plan = planOf(OVERLAYS, { namespace: 'trial' });
  expect(plan.workloads).toEqual(['Deployment/trial/web']);
  expect(commandsOf(plan)).toContain('(cd k8s/overlays/prod && kustomize edit set namespace trial)');
});

it('names what cannot be used with its line, and keeps the rest', () => {
  const done = imported({
    'k8s/a.yaml': `${deployment('a')}---\nkind: Service\nmetadata: [\n---\n${deployment('b', 'ports: [{containerPort: 0}]')}`,
    'k8s/c.yaml': deployment('c', '', '', '{{ image }}'),
    'k8s/d.yaml': deployment('d', 'resources: {requests: {cpu: 64}}'),
    'k8s/notes.yaml': 'owner: me',
    'k8s/test.yaml': object('v1', 'Pod', 'test', '  annotations: {helm.sh/hook: test}'),
  });
  expect(omitted(done)).toEqual([
    'other k8s/notes.yaml',
    'invalid k8s/a.yaml:18',
    'template k8s/c.yaml:13',
    'test-hook k8s/test.yaml:1',
  ]);
  expect(done.refused).toMatchObject([{ path: 'k8s/a.yaml', line: 32 }]);
  expect(done).toMatchObject({ ready: 1, unready: [{ why: expect.stringContaining('Insufficient cpu') }] });
});

const DEMANDING = {
  'k8s/app.yaml': [
    deployment(
      'api',
      'env: [{name: P, valueFrom: {secretKeyRef: {name: db, key: password}}}]\n        envFrom: [{configMapRef: {name: settings}}]',
      `serviceAccountName: api
      priorityClassName: high
      nodeSelector: {pool: apps}
      volumes: [{name: a, persistentVolumeClaim: {claimName: fast}}, {name: b, persistentVolumeClaim: {claimName: shared}}]`,
      // biome-ignore lint/suspicious/noTemplateCurlyInString: it is a variable for envsubst.
      '${REGISTRY}/api:${TAG}',
    ),
    ...Object.entries({
      fast: 'storageClassName: gp3, accessModes: [ReadWriteOnce]',
      shared: 'accessModes: [ReadWriteMany]',
    }).map(([name, spec]) =>
      object('v1', 'PersistentVolumeClaim', name, `spec: {${spec}, resources: {requests: {storage: 1Gi}}}`),
    ),
    object('external-secrets.io/v1', 'ExternalSecret', 'db', 'spec: {target: {name: db}}'),
    object(
      'networking.k8s.io/v1',
      'Ingress',
      'api',
      'spec: {ingressClassName: alb, defaultBackend: {service: {name: api, port: {number: 80}}}}',
    ),
    object('gateway.networking.k8s.io/v1', 'HTTPRoute', 'api', 'spec: {parentRefs: [{name: public}]}'),
  ].join('---\n'),
  'extras/settings.yaml': object('v1', 'ConfigMap', 'settings', 'data: {A: b}'),
};

it('assumes what the app expects from its cluster, so that it gets ready', () => {
  const done = imported(DEMANDING, { namespace: 'shop', variables: { TAG: 'v2' } });
  expect(done.needs.map(({ kind, names }) => `${kind} ${names}`)).toEqual([
    ...['file extras/settings.yaml', 'definitions ExternalSecret', 'Secret db', 'ServiceAccount api'],
    ...[
      'PriorityClass high',
      'StorageClass gp3',
      'volumes shared',
      'ingress alb',
      'gateway HTTPRoute',
      'labels pool=apps',
    ],
  ]);
  expect(done).toMatchObject({ refused: [], unready: [], ready: 1 });
  expect(done.cluster.list('Pod', 'shop')[0]).toMatchObject({
    spec: { containers: [{ image: 'registry.local/api:v2' }] },
  });
  expect(done.cluster.get('Secret', 'shop', 'db')?.metadata.annotations?.['kube-orrery/assumed']).toBe('true');
  expect(planImport(done.cluster, { name: 'shop', files: DEMANDING }, { namespace: 'shop' }).needs).toEqual([]);
});

it('assumes nothing that is declined, and says what follows from that', () => {
  const { refused, unready } = imported(DEMANDING, { declined: 'all' });
  expect(refused.map(({ detail }) => /kind "(\w+)"/.exec(detail ?? '')?.[1])).toEqual(['ExternalSecret', 'HTTPRoute']);
  expect(unready[0]?.why).toMatch(/serviceaccount "api" not found|no PriorityClass with name high/);
});

it('assumes the images that a pipeline builds, but no wrong tag of a known one', () => {
  const migrates = 'initContainers: [{name: migrate, image: api}]';
  const done = imported({
    'a.yaml': deployment('a', '', migrates, 'api'),
    'b.yaml': deployment('b', '', '', 'nginx:1.161'),
  });
  expect(done.needs).toMatchObject([{ kind: 'images', names: ['api'] }]);
  expect(done.unready).toEqual([
    { key: 'Deployment/default/b', why: expect.stringContaining('nginx:1.161: not found') },
  ]);
});

it('applies a large definition server-side, before its custom resources', () => {
  const schema = `{type: object, description: ${'x'.repeat(270_000)}}`;
  const spec = `spec: {group: example.com, scope: Namespaced, names: {kind: Big, plural: bigs}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: ${schema}}}]}`;
  const done = imported({
    'k8s/a.yaml': object('example.com/v1', 'Big', 'one'),
    'k8s/z.yaml': object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'bigs.example.com', spec),
  });
  expect(done).toMatchObject({ refused: [], needs: [] });
  expect(commandsOf(done)).toEqual(['kubectl apply --server-side -f k8s # twice, for the custom resources']);
  expect(done.cluster.list('Big')).toHaveLength(1);
});

it('applies a folder with variants of its files as kubectl does, and warns when one file of it is chosen', () => {
  const files = Object.fromEntries(
    [...'abcde'].flatMap((name) =>
      ['-istio', ''].map((variant) => [`k8s/${name}${variant}.yaml`, deployment(name, `workingDir: /app${variant}`)]),
    ),
  );
  const plan = planOf(files);
  expect(commandsOf(plan)).toEqual(['kubectl apply -f k8s']);
  expect(plan.omissions).toContainEqual({
    why: 'duplicate',
    path: 'k8s/a-istio.yaml',
    line: 1,
    detail: 'k8s/a.yaml:1',
  });
  expect(plan.rest).toBeUndefined();
  expect(planOf(files, { sources: ['k8s/a.yaml'] }).rest).toEqual([{ path: 'k8s', workloads: [...'bcde'] }]);
});

it('builds a kustomization that patches an object of a remote base', () => {
  const plan = planOf({
    ...OVERLAYS,
    'k8s/base/kustomization.yaml': 'resources: [web.yaml, https://example.com/db]\npatches: [{path: db.yaml}]',
    'k8s/base/db.yaml': object('apps/v1', 'Deployment', 'db', 'spec: {replicas: 2}'),
  });
  expect(plan.workloads).toEqual(['Deployment/prod/web']);
  expect(omitted(plan)).toEqual(['remote k8s/base/kustomization.yaml']);
});

it('assumes that a container is healthy whose script fails, and says so, but excuses no other failure', () => {
  const files = {
    'k8s/a.yaml': deployment(
      'a',
      `readinessProbe: {exec: {${FAILING}}}`,
      `initContainers: [{name: init, image: nginx, ${FAILING}}]`,
    ),
    'k8s/b.yaml': deployment('b', 'readinessProbe: {httpGet: {port: 81}}', '', 'nginx:1.28'),
    'k8s/c.yaml': object('v1', 'Pod', 'c', `spec: {containers: [{name: c, image: nginx, ${FAILING}}]}`),
  };
  const done = imported(files);
  expect(done.assumed).toMatchObject([
    { key: 'Pod/default/c', containers: ['c'] },
    { key: 'Deployment/default/a', containers: ['init', 'main'], why: expect.stringContaining('Init:') },
  ]);
  expect(done.unready).toEqual([{ key: 'Deployment/default/b', why: expect.stringContaining('connection refused') }]);
  expect(imported({ 'a.yaml': files['k8s/a.yaml'] }, { declined: ['scripts'] })).toMatchObject({
    assumed: [],
    unready: [{ containers: ['init'] }],
  });
});

it('lets an app that does not run as root write to a provisioned volume', () => {
  const claim = 'spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}';
  const container = `env: [{name: MYSQL_ROOT_PASSWORD, value: a}]
        securityContext: {runAsUser: 999}
        volumeMounts: [{name: data, mountPath: /var/lib/mysql}]`;
  const done = imported({
    'k8s/claim.yaml': object('v1', 'PersistentVolumeClaim', 'data', claim),
    'k8s/db.yaml': deployment(
      'db',
      container,
      'volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]',
      'mysql:8.4',
    ),
  });
  expect(done).toMatchObject({ ready: 1, assumed: [] });
});

it('deploys the files that skaffold.yaml lists, and names the workloads that it leaves out', () => {
  const plan = planOf({
    'skaffold.yaml': 'manifests: {rawYaml: [shared/db-*.yaml, web/k8s/*.yaml]}',
    'shared/db-server.yaml': deployment('db'),
    'shared/load.yaml': deployment('load'),
    'web/k8s/web.yaml': deployment('web'),
  });
  expect(commandsOf(plan)).toEqual(['kubectl apply -f shared/db-server.yaml -f web/k8s/web.yaml']);
  expect(plan).toMatchObject({
    declaredBy: 'skaffold.yaml',
    rest: [{ workloads: ['load'] }],
  });
});

it('says when an app does not fit, and which nodes have room even after the loss of one', () => {
  const asking = (cpu: number): Files => ({
    'a.yaml': deployment('a', `resources: {requests: {cpu: ${cpu}}}`).replace('spec:', 'spec:\n  replicas: 3'),
  });
  expect(planOf(asking(3)).shortage).toBeUndefined();
  expect(planOf(asking(5)).shortage).toMatchObject({
    workers: 3,
    requested: { cpu: 15 },
    enough: { cpu: 16, memory: 32 },
  });
});

it.each(['.env.example', '.env_sample', 'example.env', 'env.template'])(
  'takes %s for a missing .env, and says so',
  (name) => {
    const kustomization = { 'kustomization.yaml': 'configMapGenerator: [{name: settings, envs: [.env]}]' };
    expect(pathsToRead([name], kustomization)).toEqual([name]);
    expect(planOf({ ...kustomization, [name]: 'MODE=demo' }).omissions).toMatchObject([
      { detail: '.env', names: [name] },
    ]);
  },
);

it('converts the metrics of an autoscaler in autoscaling/v2beta1', () => {
  const spec = `spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  maxReplicas: 2
  metrics:
  - {type: Resource, resource: {name: cpu, targetAverageUtilization: 70}}
  - {type: External, external: {metricName: jobs, targetValue: "5"}}`;
  const files = { 'all.yaml': object('autoscaling/v2beta1', 'HorizontalPodAutoscaler', 'web', spec) };
  const metrics = [
    { resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization: 70 } } },
    { external: { metric: { name: 'jobs' }, target: { type: 'Value', value: '5' } } },
  ];
  expect(imported(files).cluster.list('HorizontalPodAutoscaler')).toMatchObject([{ spec: { metrics } }]);
});

it('keeps the rest of a kustomization whose files are broken or missing, and reads an env file from Windows', () => {
  const done = imported(
    {
      'prod/kustomization.yaml': 'resources: [../base, gone.yaml]',
      'base/kustomization.yaml': 'resources: [bad.yaml]\nconfigMapGenerator: [{name: settings, envs: [.env]}]',
      'base/bad.yaml': 'kind: [',
      'base/.env': 'MODE=demo\r\n',
    },
    { sources: ['prod'] },
  );
  expect(omitted(done).sort()).toEqual(['not-built base/bad.yaml', 'not-built prod/gone.yaml']);
  expect(done.cluster.list('ConfigMap', 'default')).toContainEqual(expect.objectContaining({ data: { MODE: 'demo' } }));
});
