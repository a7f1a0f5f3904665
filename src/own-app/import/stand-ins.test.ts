import { expect, it } from 'vitest';
import type { ImportPlan } from '../../model/import/protocol.ts';
import { chart, deployment, imported, object, planOf } from './test-repositories.ts';

const needing = (...names: string[]): string =>
  `dependencies: [${names.map((name) => `{name: ${name}, version: 1.0.0, repository: oci://example.com}`)}]`;

const assumedIn = ({ steps }: ImportPlan): string =>
  steps.flatMap(({ acts }) => acts.flatMap((act) => (act.act === 'apply' ? act.text : []))).join('');

it('no claim is assumed for a volume that a claim template replaces', () => {
  const volumes = 'volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]';
  const set = `${deployment('db', '', volumes).replace('Deployment', 'StatefulSet')}  volumeClaimTemplates: [{metadata: {name: data}}]`;
  expect(planOf({ 'db.yaml': set }).needs).toEqual([]);
});

it('a stand-in has the volume that the values describe', () => {
  const { cluster } = imported({
    ...chart('shop', '', needing('mysql', 'redis', 'mongodb')),
    'shop/values.yaml': `mysql: {primary: {persistence: {size: 30Gi}}}
redis: {master: {count: 1}, persistence: {enabled: false}}
mongodb: {persistence: {existingClaim: own}}`,
  });
  expect(cluster.list('PersistentVolumeClaim')).toMatchObject([
    { metadata: { name: 'data-shop-mysql-0' }, spec: { resources: { requests: { storage: '30Gi' } } } },
    { metadata: { name: 'own' } },
  ]);
});

it('a dependency behind an Ingress gets a stand-in, but no ConfigMap because of its name', () => {
  const route = 'spec: {defaultBackend: {service: {name: shop-nginx, port: {number: 8080}}}}';
  const all = [
    object('networking.k8s.io/v1', 'Ingress', 'shop', route),
    object('v1', 'ConfigMap', 'shop-nginx-routes'),
  ];
  const plan = planOf(chart('shop', all.join('---\n'), needing('nginx')));
  expect(plan).toMatchObject({ omissions: [], workloads: ['StatefulSet/default/shop-nginx'] });
  expect(assumedIn(plan)).toContain('port: 8080');
  expect(assumedIn(plan)).not.toContain('shop-nginx-routes');
});

it('says what would create a missing Secret, where the manifests tell', () => {
  const names = ['shop-mysql', 'shop-redis', 'shop-sso', 'key', 'token', 'read'];
  const job = (name: string, script: string): string =>
    object(
      'batch/v1',
      'Job',
      name,
      `spec: {template: {spec: {containers: [{name: a, args: ["${script}"], env: [{name: ${name}_SECRET, value: ${name}}]}]}}}`,
    );
  const all = [
    deployment('web', `envFrom: [${names.map((name) => `{secretRef: {name: ${name}}}`)}]`),
    job('keygen', 'kubectl get secret read; kubectl create secret generic key'),
    job('token', 'kubectl create secret generic $token_SECRET'),
    object(
      'networking.k8s.io/v1',
      'Ingress',
      'web',
      '  annotations: {cert-manager.io/issuer: own}\nspec: {tls: [{secretName: tls}]}',
    ),
  ];
  const plan = planOf({
    ...chart('shop', all.join('---\n'), needing('mysql', 'redis', 'sso')),
    'shop/values.yaml':
      'mysql: {auth: {existingSecret: null, existingSecretPasswordKey: a}}\nredis: {auth: {existingSecret: shop-redis}}',
  });
  const { creators = [] } = plan.needs.find(({ kind }) => kind === 'Secret') ?? {};
  expect(Object.fromEntries(creators.map(({ creates, name }) => [creates, name]))).toEqual({
    'shop-mysql': 'mysql',
    'shop-sso': 'sso',
    key: 'keygen',
    tls: 'cert-manager',
  });
  expect(assumedIn(plan)).toContain('kube-orrery/created-by: Job/keygen');
});

it('a stand-in does not answer at a host that merely contains the name of its chart', () => {
  const env = 'env: [{name: A_HOST, value: shop-redis-replicas}, {name: B_HOST, value: old-redis-proxy}]';
  const assumed = assumedIn(planOf(chart('shop', deployment('web', env), needing('redis'))));
  expect(assumed).toContain('shop-redis-replicas');
  expect(assumed).not.toContain('old-redis-proxy');
});
