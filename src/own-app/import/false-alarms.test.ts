// @module-tag slow

import { expect, it } from 'vitest';
import { createCluster } from '../../engine/cluster.ts';
import { brokenCalls } from '../../model/apps/broken-calls.ts';
import { IN_CLOUD } from '../../model/drill/protocol.ts';
import { listenersIn } from './silent.ts';
import { chart, deployment, imported, object } from './test-repositories.ts';

const service = (name: string): string =>
  object('v1', 'Service', name, `spec: {selector: {app: ${name}}, ports: [{port: 5001}]}`);

function brokenIn({ cluster }: ReturnType<typeof imported>): string[] {
  return brokenCalls(cluster, listenersIn(cluster)).map(({ service }) => service.replace(/.*\//, ''));
}

it('an unknown image listens where its Service leads, and a known one does not', () => {
  const ports = 'ports: [{containerPort: 80}]';
  const all = [deployment('own', ports, '', 'resizer:1'), service('own'), deployment('web', ports), service('web')];
  const files = { 'app.yaml': all.join('---\n') };
  expect(brokenIn(imported(files))).toEqual(['web']);
  expect(brokenIn(imported(files, { declined: ['ports'] }))).toEqual(['own', 'web']);
});

it('an unknown image listens where its probe asks, and the plan says so', () => {
  const probed = 'ports: [{containerPort: 80}]\n        readinessProbe: {httpGet: {port: 9000}}';
  const { cluster, needs } = imported({ 'app.yaml': deployment('own', probed, '', 'resizer:1') });
  expect(needs).toContainEqual(expect.objectContaining({ kind: 'ports', names: ['own:9000'] }));
  expect(cluster.get('Deployment', 'default', 'own')).toMatchObject({ status: { readyReplicas: 1 } });
});

it('the plan names what an operator would run, and calls to it are not broken', () => {
  const result = imported({
    'app.yaml': [
      deployment('web', 'env: [{name: QUERY_URL, value: "http://prometheus-main:5001"}]'),
      object('v1', 'Service', 'prometheus-main', 'spec: {selector: {prometheus: main}, ports: [{port: 5001}]}'),
      object('monitoring.coreos.com/v1', 'Prometheus', 'main'),
    ].join('---\n'),
  });
  expect(result.operated).toEqual(['Prometheus main']);
  expect(brokenIn(result)).toEqual([]);
});

it('a missing Service is reported, whether or not a workload has a similar name', () => {
  const env = 'env: [{name: A_URL, value: "http://shop-chrome:4444"}, {name: B_URL, value: "http://shop-api:80"}]';
  const all = [deployment('shop-web', env), deployment('shop-api')];
  expect(brokenIn(imported(chart('shop', all.join('---\n'))))).toEqual(['shop-chrome', 'shop-api']);
});

it('a stand-in database starts on a cloud’s disk', () => {
  const files = chart('blog', deployment('web'), 'dependencies: [{name: postgresql, version: 16.0.0}]');
  const { cluster } = imported(files, { declined: ['scripts'] }, createCluster({ seed: 1, ...IN_CLOUD }));
  cluster.advance(30_000);
  expect(cluster.get('Pod', 'default', 'blog-postgresql-0')).toMatchObject({
    status: { containerStatuses: [{ ready: true, restartCount: 0 }] },
  });
});

it('a chart is chosen over the fragments in its files, and a stand-in is not blamed for lacking a port', () => {
  const needs = 'dependencies: [{name: rabbitmq, version: 1.0.0, repository: "https://charts.example.com"}]';
  const env = 'env: [{name: ADMIN_URL, value: "http://{{ .Release.Name }}-rabbitmq:15672"}]';
  const result = imported({
    ...chart('shop', '{{ tpl (.Files.Get "files/web.yaml") . }}', needs),
    'shop/files/web.yaml': deployment('web', env),
  });
  expect(result.workloads.join()).toContain('/web');
  expect(brokenIn(result)).toEqual([]);
});

it('a start script whose server the model misses is taken to listen, but real mistakes stay', () => {
  const scripted = (name: string, image: string, script: string): string[] => [
    deployment(name, `command: [sh, -c, "${script}"]`, '', image),
    service(name),
  ];
  const all = [
    ...scripted('daemon', 'acme/daemon:1', 'launch; sleep infinity'),
    ...scripted('db', 'mongo:7', 'docker-entrypoint.sh mongod --dbpath /own & sleep infinity'),
    ...scripted('idle', 'busybox', 'sleep infinity'),
    ...scripted('web', 'nginx', 'nginx & sleep infinity'),
  ];
  const result = imported({ 'app.yaml': all.join('---\n') });
  expect(brokenIn(result)).toEqual(['idle', 'web']);
  expect(result.assumed.map(({ key }) => key)).toEqual(['Deployment/default/daemon', 'Deployment/default/db']);
});

it('an unprivileged nginx may write to its cache, and a port may have a flag of its own', () => {
  const script = 'command: [sh, -ec, "mkdir /var/cache/nginx/own; sleep infinity"]';
  const all = [
    deployment('proxy', script, '', 'nginxinc/nginx-unprivileged'),
    deployment('web', 'args: ["--api-url=http://api", --api-port, "5001"]', '', 'acme/web:1'),
    ...[deployment('api', '', '', 'acme/api:1'), service('api')],
  ];
  const result = imported({ 'app.yaml': all.join('---\n') });
  expect([result.ready, result.assumed, brokenIn(result)]).toEqual([3, [], []]);
});

it('a liveness probe that begins late and fails in the model does not restart the app after its import', () => {
  const probed = (name: string, path: string): string =>
    deployment(
      name,
      `livenessProbe: {exec: {command: [test, -e, ${path}]}, initialDelaySeconds: 40, periodSeconds: 5}`,
    );
  const result = imported({ 'app.yaml': [probed('web', '/run/alive'), probed('api', '/etc')].join('---\n') });
  expect(result.assumed).toMatchObject([
    { key: 'Deployment/default/web', why: expect.stringMatching(/^Liveness probe failed/) },
  ]);
  expect(result.ready).toBe(2);
});

it('a chart whose images are loaded by hand starts', () => {
  const files = chart('shop', deployment('web', 'imagePullPolicy: {{ .Values.pullPolicy }}'));
  expect(imported({ ...files, 'shop/values.yaml': 'pullPolicy: Never' }).unready).toEqual([]);
});

it('an overlay includes its base, and a pull secret that is kept out of Git is not refused', () => {
  const secret = '{name: pull, type: kubernetes.io/dockerconfigjson, files: [.dockerconfigjson=login.json]}';
  const { sources, refused } = imported(
    {
      'base/kustomization.yaml': 'resources: [web.yaml]',
      'base/web.yaml': deployment('web'),
      'prod/kustomization.yaml': `resources: [../base]\nsecretGenerator: [${secret}]`,
    },
    { sources: ['prod'] },
  );
  expect(refused).toEqual([]);
  expect(sources.find(({ path }) => path === 'base')?.isIncluded).toBe(true);
});
