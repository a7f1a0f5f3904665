import { expect, it } from 'vitest';
import { pathsToRead } from '../shared/repository-files.ts';
import { settingsAskedFor } from './required-values.ts';
import { chart, deployment, FAILING, type Files, imported, object, planOf } from './test-repositories.ts';

const service = (name: string, port = 80): string =>
  object('v1', 'Service', name, `spec: {selector: {app: ${name}}, ports: [{port: ${port}}]}`);
const together = (...documents: string[]): string => documents.join('---\n');
const assumed = (files: Files, kind: string) => planOf(files).needs.find((one) => one.kind === kind)?.names;

it('deploys manifests that are meant for ko, for loaded images or for kubectl create, unless that is declined', () => {
  const job =
    'apiVersion: batch/v1\nkind: Job\nmetadata: {generateName: seed-}\nspec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: busybox}]}}}\n';
  const files = {
    'k8s/all.yaml': together(
      deployment('api', '', '', 'ko://example.com/Shop/cmd/api'),
      deployment('web', 'imagePullPolicy: Never'),
      job,
    ),
  };
  const done = imported(files);
  expect(done).toMatchObject({ refused: [], unready: [], ready: 2 });
  expect(done.cluster.list('Job')).toMatchObject([{ status: { succeeded: 1 } }]);
  expect(assumed(files, 'tooling')).toEqual(['ko://', 'imagePullPolicy: Never', 'generateName']);
  expect(JSON.stringify(planOf(files, { declined: ['tooling'] }).steps.at(-1))).toContain('ko://');
});

it('takes the namespace in which the app looks for its own Services', () => {
  const web = deployment('web', 'env: [{name: API_URL, value: "http://api.store.svc"}]');
  expect(planOf({ 'k8s/all.yaml': together(web, deployment('api'), service('api')) }).chosen.namespace).toBe('store');
  expect(planOf({ 'k8s/all.yaml': web }).chosen.namespace).toBe('default');
});

it('does not install a subchart beside its parent', () => {
  const files = {
    ...chart('charts/api', deployment('api')),
    ...chart('charts/all', '', 'dependencies: [{name: api, version: 1.0.0, repository: "file://../api"}]'),
  };
  expect(planOf(files).chosen.sources).toEqual(['charts/all']);
});

it('gives a stand-in the Service that the stringData of a Secret names', () => {
  const app = together(
    deployment('web', 'envFrom: [{secretRef: {name: env}}]'),
    object('v1', 'Secret', 'env', 'stringData: {KAFKA_HOST: shop-kafka-brokers}'),
  );
  const files = chart('shop', app, 'dependencies: [{name: kafka, version: 1.0.0, repository: "oci://example.com"}]');
  const applied = planOf(files).steps.flatMap(({ acts }) =>
    acts.flatMap((act) => (act.act === 'apply' ? act.text : [])),
  );
  expect(applied.join()).toContain('name: shop-kafka-brokers');
});

it('gives the Ingress of each part a host of its own', () => {
  const error = 'execution error at (a): adminUi.ingress.host is required';
  expect(settingsAskedFor(error, new Map(), { adminUi: {} })).toEqual(['adminUi.ingress.host=admin-ui.example.com']);
});

it('reads only those pictures of a chart that a template includes', () => {
  const read = chart('shop', '{{ .Files.Get "logo.svg" }}');
  expect(pathsToRead([...Object.keys(read), 'shop/logo.svg', 'shop/screen.png'], read)).toEqual(['shop/logo.svg']);
});

it('finds a required value by the end of its path', () => {
  const error = 'execution error at (a): A valid bootToken is required!';
  expect(settingsAskedFor(error, new Map(), { core: { bootToken: '' } })).toEqual(['core.bootToken=placeholder']);
});

it('counts a Job as done that has failed once, and has succeeded after it was assumed to be healthy', () => {
  const pod = `{restartPolicy: Never, containers: [{name: c, image: "nginx:1.27", ${FAILING}}]}`;
  const job = object('batch/v1', 'Job', 'seed', `spec: {backoffLimit: 0, template: {spec: ${pod}}}`);
  expect(imported({ 'job.yaml': job })).toMatchObject({ unready: [], assumed: [{ containers: ['c'] }] });
});

it('names only those databases that a chart has turned off and a setting asks for', () => {
  const off = (name: string) => `{name: ${name}, version: 1.0.0, condition: ${name}.enabled}`;
  const web = deployment('web', 'env: [{name: DB_HOST, value: "<host>:5432"}]');
  const files = {
    ...chart('shop', web, `dependencies: [${['postgresql', 'redis'].map(off)}]`),
    'shop/values.yaml': 'postgresql: {enabled: false}\nredis: {enabled: false}',
  };
  expect(planOf(files).expected).toEqual([
    { name: 'postgresql', variable: 'DB_HOST', enabledBy: 'postgresql.enabled' },
  ]);
});

it('lends a parent chart the image of a dependency that is not there', () => {
  const client = deployment('client', '', '', '{{ .Values.redis.image.repository }}:{{ .Values.redis.image.tag }}');
  const { cluster } = imported(chart('shop', client, 'dependencies: [{name: redis, version: 1.0.0}]'));
  expect(JSON.stringify(cluster.get('Deployment', 'default', 'client'))).toContain('"image":"redis:latest"');
});

it('reads any folder that a chart at the top includes, but not the source code beside it', () => {
  const read = { 'Chart.yaml': 'name: shop', 'templates/a.yaml': '{{ .Files.Get "agent/conf/a.toml" }}' };
  expect(pathsToRead([...Object.keys(read), 'agent/conf/a.toml', 'cmd/main.go'], read)).toEqual(['agent/conf/a.toml']);
});

it('tells a script from a folder of manifests', () => {
  const { sources } = planOf({
    'k8s/web.yaml': deployment('web'),
    'k8s/api.yaml': deployment('api'),
    'k8s/spare.yaml': deployment('spare'),
    'start.sh': 'kubectl apply -f k8s/web.yaml -f k8s/api.yaml',
  });
  expect(sources.filter(({ isDeclared }) => isDeclared)).toMatchObject([{ path: 'start.sh' }]);
});
