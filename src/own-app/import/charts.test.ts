// @module-tag slow

import { expect, it } from 'vitest';
import { pastJobsIn } from '../../model/apps/past-jobs.ts';
import type { ImportPlan } from '../../model/import/protocol.ts';
import { keyIn } from '../../model/objects/keys.ts';
import { exposureOf } from '../play/exposure.ts';
import { chart, commandsOf, deployment, FAILING, imported, object, planOf } from './test-repositories.ts';

it('installs a chart as a release, with stand-ins for a missing dependency and a required value', () => {
  const files = {
    'chart/Chart.yaml':
      'apiVersion: v2\nname: blog\nversion: 1.0.0\ndependencies: [{name: redis, version: ~20.1.x, repository: oci://example.com/charts}]',
    'chart/values.yaml': 'tag: "1.27"\nredis: {master: {resources: {requests: {cpu: 250m}}}}',
    'chart/values-prod.yaml': 'tag: "1.28"',
    'chart/templates/web.yaml': deployment(
      'web',
      'args: [{{ required "Give a key" .Values.key }}]',
      '',
      'example.com/web:{{ .Values.tag }}',
    ),
  };
  const done = imported(files, { values: ['chart/values-prod.yaml'] });
  expect(done.sources).toMatchObject([{ path: 'chart', values: ['chart/values-prod.yaml'] }]);
  expect(commandsOf(done)).toEqual([
    'helm upgrade --install blog ./chart -n default -f chart/values-prod.yaml --set key=placeholder',
  ]);
  expect(done).toMatchObject({ refused: [], ready: 2 });
  expect(done.cluster.get('Service', 'default', 'blog-redis-master')).toBeDefined();
  expect(JSON.stringify(done.cluster.get('StatefulSet', 'default', 'blog-redis-master'))).toContain('"cpu":"250m"');
  expect(JSON.stringify(done.cluster.get('Deployment', 'default', 'web'))).toContain('example.com/web:1.28');
  expect(planOf(files, { declined: ['subcharts'] }).omissions[0]?.detail).toContain('helm dependency build');
});

it.each(['before-hook-creation', 'hook-failed'])(
  'installs a chart that needs one of its values files, and whose hook fails in the model (%s)',
  (policy) => {
    const hook = `  annotations: {helm.sh/hook: pre-install, helm.sh/hook-delete-policy: ${policy}}
spec: {backoffLimit: 0, template: {spec: {restartPolicy: Never, containers: [{name: sql, image: nginx, ${FAILING}}]}}}`;
    const done = imported({
      'Chart.yaml': 'apiVersion: v2\nname: blog\nversion: 1.0.0',
      'values-a.yaml': 'other: 1',
      'values-b.yaml': 'store: sql',
      'templates/web.yaml': `{{ if not .Values.store }}{{ fail "Choose a store" }}{{ end }}\n${deployment('web')}`,
      'templates/hook.yaml': object('batch/v1', 'Job', 'migrate', hook),
    });
    expect(done).toMatchObject({ chosen: { values: ['values-b.yaml'] }, omissions: [], refused: [], ready: 1 });
    expect(done.assumed).toMatchObject([{ key: 'Job/default/migrate', containers: ['sql'] }]);
  },
);

it('a hook that is gone still uses its service account, and a test does not', () => {
  const job = (name: string, hook: string): string =>
    object(
      'batch/v1',
      'Job',
      name,
      `  annotations: {helm.sh/hook: ${hook}, helm.sh/hook-delete-policy: hook-succeeded}
spec: {template: {spec: {serviceAccountName: sql, restartPolicy: Never, containers: [{name: a, image: busybox, command: ['true']}]}}}`,
    );
  const jobs = [job('migrate', 'post-install'), job('convert', 'pre-upgrade'), job('check', 'test')];
  const { cluster } = imported(
    chart('blog', [deployment('web'), object('v1', 'ServiceAccount', 'sql'), ...jobs].join('---\n')),
  );
  expect(cluster.list('Job')).toEqual([]);
  const { workloads } = exposureOf(cluster).serviceAccounts.find(({ account }) => account.endsWith('/sql')) ?? {};
  expect(workloads?.toSorted()).toEqual(['Job/default/convert', 'Job/default/migrate']);
  const pastAfter = (line: string): string[] => {
    cluster.submitTyped('1', `${line}\n`);
    cluster.advance(30_000);
    return pastJobsIn(cluster).map(keyIn);
  };
  expect(pastAfter('helm uninstall blog')).toEqual([]);
  expect(pastAfter('helm install own ./blog; helm upgrade own ./blog')).toEqual([
    'Job/default/migrate',
    'Job/default/convert',
  ]);
});

it('installs each release of a helmfile with its values', () => {
  const plan = planOf({
    ...chart('service', deployment('{{ .Values.app.name }}')),
    'b.yaml': 'app: {name: b}',
    'helmfile.yaml': `releases:
- {name: a, chart: ./service, namespace: front, values: [{app: {name: a}}]}
- {name: b, chart: ./service, namespace: back, values: [b.yaml]}
- {name: proxy, chart: traefik/traefik}`,
  });
  expect(plan.workloads).toEqual(['Deployment/front/a', 'Deployment/back/b']);
  expect(plan.omissions).toEqual([{ why: 'remote', path: 'helmfile.yaml', detail: 'traefik' }]);
});

it('builds a chart with a dependency from the repository, and with stand-ins for the templates and values of others', () => {
  const bitnami = 'version: 2.x.x, repository: oci://example.com/bitnamicharts';
  const container = `resources: {{ include "common.resources.preset" (dict "type" "nano") | nindent 10 }}
        args: [{{ include "postgresql.v1.primary.fullname" .Subcharts.postgresql }}, "{{ .Values.postgresql.primary.service.ports.postgresql }}"]`;
  const affinity =
    'affinity: {podAntiAffinity: { {{ include "common.affinities.pods" (dict "type" "soft" "context" $) }} } }';
  const plan = planOf({
    ...chart('charts/roles', '{{ define "roles.name" }}web{{ end }}'),
    ...chart(
      'charts/shop',
      deployment('{{ include "roles.name" . }}', container, affinity),
      `dependencies: [{name: roles, version: 3.0.0, repository: https://example.com}, {name: common, ${bitnami}}, {name: postgresql, ${bitnami}}, {name: keycloak, ${bitnami}}]`,
    ),
  });
  expect(plan.workloads).toEqual(['Deployment/default/web', 'StatefulSet/default/shop-postgresql']);
  expect(plan.needs.map(({ kind, names }) => `${kind} ${names}`)).toEqual([
    'siblings charts/roles',
    'subcharts postgresql',
    'helpers common,postgresql',
  ]);
  expect(plan.omissions).toEqual([{ why: 'dependency', path: 'charts/shop', detail: 'keycloak' }]);
  expect(plan.swaps).toEqual([{ name: 'roles', wanted: '3.0.0', found: '1.0.0', path: 'charts/roles' }]);
});

it('takes the release’s name from the user, and does not warn of a dependency whose version fits', () => {
  const needs = 'dependencies: [{name: roles, version: ^1.0.0, repository: "file://../roles"}]';
  const files = { ...chart('roles', ''), ...chart('shop', deployment('{{ .Release.Name }}-web'), needs) };
  expect(planOf(files, { sources: ['shop'], release: 'blue' })).toMatchObject({
    chosen: { release: 'blue' },
    workloads: ['Deployment/default/blue-web'],
    swaps: [],
  });
});

it('offers a database that the chart turns off, with a value that deploys it', () => {
  const needs = 'dependencies: [{name: postgresql, version: 16.0.0, condition: postgresql.enabled}]';
  const web = deployment('web', 'env: [{name: DB_HOST, value: "shop-postgresql:5432"}]');
  const files = { ...chart('shop', web, needs), 'shop/values.yaml': 'postgresql: {enabled: false}' };
  const { expected } = planOf(files);
  expect(expected).toMatchObject([{ name: 'shop-postgresql', enabledBy: 'postgresql.enabled' }]);
  const plan = planOf(files, { set: [`${expected[0]?.enabledBy}=true`] });
  expect([plan.expected, plan.workloads[1]]).toEqual([[], 'StatefulSet/default/shop-postgresql']);
});

it('sets what a chart asks for with `fail`, and otherwise says what it lacks and deploys nothing else', () => {
  const asking = `{{ if not .Values.domain }}\n{{ fail "Where is it?" }}{{ end }}\n${deployment('web')}`;
  expect(planOf(chart('shop', asking)).needs).toMatchObject([{ kind: 'values', names: ['domain=example.com'] }]);
  const other = chart('other', deployment('other'));
  const failing = (template: string): ImportPlan =>
    planOf(
      { ...other, ...chart('shop', template, 'dependencies: [{name: lib, version: 1.0.0}]') },
      { sources: ['shop'] },
    );
  expect(failing('{{ include "lib.all" . }}')).toMatchObject({
    steps: [],
    omissions: [{ why: 'needs-charts', names: ['lib'] }],
  });
  expect(failing('{{ fail "No" }}')).toMatchObject({ steps: [], omissions: [{ why: 'needs-values', detail: 'No' }] });
});

it('goes on after a hook that never ends, and assumes the ConfigMap of a pod with empty fields', () => {
  const hook = `  annotations: {helm.sh/hook: pre-install}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: wait, image: nginx, command: [sh, -c, "sleep 9999"]}]}}}`;
  const web = deployment('web', 'env:\n        envFrom: [{configMapRef: {name: settings}}]');
  const done = imported(chart('blog', `${web}---\n${object('batch/v1', 'Job', 'check', hook)}`));
  expect(done).toMatchObject({ refused: [], ready: 1, assumed: [{ key: 'Job/default/check' }] });
});

it('sets several values that one check asks for, and imitates the usual labels of an unknown library', () => {
  const template = `{{ if not (and .Values.bucket .Values.region) }}{{ fail "Storage is required" }}{{ end }}
${object('v1', 'ConfigMap', 'settings', '  labels: {{ include "lib.labels" . | nindent 4 }}')}`;
  expect(planOf(chart('shop', template, 'dependencies: [{name: lib, version: 1.0.0}]')).needs).toMatchObject([
    { kind: 'helpers', names: ['lib'] },
    { kind: 'values', names: ['bucket=placeholder', 'region=placeholder'] },
  ]);
});

it("a values file does not hide a chart's refusal of what the user has set", () => {
  const guard = '{{ if gt (int .Values.pods) (add1 (int .Values.peers)) }}{{ fail "One is enough" }}{{ end }}';
  const files = { ...chart('shop', `${guard}\n${deployment('web')}`), 'shop/values-mesh.yaml': 'peers: 5' };
  expect(planOf(files, { set: ['pods=3'] })).toMatchObject({ steps: [], omissions: [{ detail: 'One is enough' }] });
});

it('any dependency that the app calls gets a stand-in, and a volume that nothing mounts gets nothing', () => {
  const web = deployment(
    'web',
    'env: [{name: PDF_URL, value: "http://shop-pdf:3000"}]',
    'volumes: [{name: spare, configMap: {name: spare}}]',
  );
  const done = imported(
    chart('shop', web, 'dependencies: [{name: printer, alias: pdf, version: 1.0.0, repository: oci://example.com}]'),
  );
  expect(done).toMatchObject({ ready: 2, omissions: [], needs: [{ kind: 'subcharts', names: ['pdf'] }] });
  expect(done.cluster.get('Service', 'default', 'shop-pdf')).toMatchObject({ spec: { ports: [{ port: 3000 }] } });
});

it("a required value is the README's example, and one at the top is found by its name in the complaint", () => {
  const checks =
    '# {{ required "Choose one" .Values.db.type }}\n{{ if not (get .Values "domain") }}{{ fail "Set the domain" }}{{ end }}';
  const { needs } = planOf({
    ...chart('shop', `${checks}\n${deployment('web')}`),
    'shop/values.yaml': 'domain: ""\ndb: {}',
    'README.md': 'Use `--set db.type=<yours>`, such as `--set db.type=sqlite`.',
  });
  expect(needs).toMatchObject([{ kind: 'values', names: ['db.type=sqlite', 'domain=example.com'] }]);
});

it('a Deployment that is a hook counts as a workload if it stays, and hook Jobs are counted apart', () => {
  const hook = (text: string, more: string): string =>
    text.replace('metadata:', `metadata:\n  annotations: {helm.sh/hook: ${more}}`);
  const all = [
    hook(deployment('late'), 'post-install'),
    hook(deployment('brief'), 'pre-install, helm.sh/hook-delete-policy: hook-succeeded'),
    hook(object('batch/v1', 'Job', 'migrate'), 'pre-install'),
    hook(object('batch/v1', 'Job', 'clean'), 'pre-delete'),
  ];
  expect(planOf(chart('shop', all.join('---\n')))).toMatchObject({
    workloads: ['Deployment/default/late'],
    hookJobs: 1,
  });
});
