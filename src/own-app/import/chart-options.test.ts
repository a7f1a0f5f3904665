import { expect, it } from 'vitest';
import { entrancesIn } from '../../model/apps/app-map.ts';
import { CHART_POLICIES, chartValuesOf } from '../shared/chart-values.ts';
import { chart, deployment, imported, object, planOf } from './test-repositories.ts';

const service = (name: string) =>
  object('v1', 'Service', name, `spec: {selector: {app: ${name}}, ports: [{name: a, port: 80}, {name: b, port: 81}]}`);

const part = (name: string, key: string) =>
  `${deployment(
    name,
    `resources: {{ toJson .Values.${key}.resources }}`,
    `{{ if .Values.${key}.persistence.enabled }}volumes: [{name: v, persistentVolumeClaim: {claimName: v}}]{{ end }}`,
  )}  replicas: {{ .Values.${key}.replicaCount }}\n---\n${service(name)}---\n`;

const INGRESS = object(
  'networking.k8s.io/v1',
  'Ingress',
  'in',
  'spec: {defaultBackend: {service: {name: core, port: {name: b}}}}',
);
const DEFAULTS = '{replicaCount: 1, resources: {}, persistence: {enabled: false}}';
const filesWith = (check = '') => ({
  ...chart(
    'shop',
    `${check}${part('web', 'one')}${part('core', 'two')}{{ if .Values.ingress.enabled }}${INGRESS}{{ end }}`,
  ),
  'shop/values.yaml': `{one: ${DEFAULTS}, two: ${DEFAULTS}, unused: ${DEFAULTS}, ingress: {enabled: false}}`,
});
const valuesIn = ({ cluster }: ReturnType<typeof imported>) =>
  cluster.list('Deployment', 'default').map((one) => [one.metadata.name, chartValuesOf(one)]);

it('finds the values of each workload, and the entrance of an Ingress that is turned off', () => {
  const done = imported(filesWith());
  expect(valuesIn(done)).toEqual([
    ['core', { replicas: 'two.replicaCount', requests: 'two.resources', storage: 'two.persistence.enabled' }],
    ['web', { replicas: 'one.replicaCount', requests: 'one.resources', storage: 'one.persistence.enabled' }],
  ]);
  expect(done.cluster.list('Ingress')).toEqual([]);
  expect(entrancesIn(done.cluster)).toMatchObject([{ service: 'Service/default/core', port: 81, how: 'declared' }]);
  const { cluster } = imported(filesWith(), { declined: ['entrances'] });
  expect(entrancesIn(cluster)).toEqual([]);
});

it('finds the entrance of an Ingress that is turned off and has no hosts', () => {
  const rule = '{host: {{ . }}, http: {paths: [{path: /, backend: {service: {name: core, port: {name: b}}}}]}}';
  const spec = `spec: {rules: [{{ range .Values.ingress.hosts }}${rule}{{ end }}]}`;
  const route = `{{ if .Values.ingress.enable }}${object('networking.k8s.io/v1', 'Ingress', 'in', spec)}{{ end }}`;
  const all = ['web', 'core'].flatMap((name) => [deployment(name), service(name)]);
  const files = chart('shop', [...all, route].join('---\n'));
  const { needs } = planOf({ ...files, 'shop/values.yaml': 'ingress: {enable: false, hosts: []}' });
  expect(needs).toMatchObject([{ names: ['core (Ingress)'] }]);
});

it('finds the value that sets the rule of a budget', () => {
  const spec = 'spec: {selector: {matchLabels: {app: web}}, minAvailable: {{ .Values.pdb.minAvailable }} }';
  const files = chart('shop', `${deployment('web')}---\n${object('policy/v1', 'PodDisruptionBudget', 'web', spec)}`);
  const done = imported({ ...files, 'shop/values.yaml': 'pdb: {minAvailable: 1, maxUnavailable: ""}' });
  expect(valuesIn(done)).toEqual([['web', { 'budget-rule': 'pdb.minAvailable' }]]);
});

it('notes the policies that a value would turn on', () => {
  const policy = object('networking.k8s.io/v1', 'NetworkPolicy', 'deny', 'spec: {podSelector: {}}');
  const files = chart('shop', `${deployment('web')}---\n{{ if .Values.networkPolicy.enabled }}${policy}{{ end }}`);
  const { cluster } = imported({ ...files, 'shop/values.yaml': 'networkPolicy: {enabled: false}' });
  const noted = cluster.get('Deployment', 'default', 'web')?.metadata.annotations?.[CHART_POLICIES];
  expect(JSON.parse(noted ?? '')).toMatchObject([{ metadata: { name: 'deny' }, spec: { podSelector: {} } }]);
});

it('names no value that the chart refuses, and still finds the others', () => {
  const check = '{{ if gt (int .Values.one.replicaCount) 1 }}{{ fail "no" }}{{ end }}';
  const { web, core } = Object.fromEntries(valuesIn(imported(filesWith(check))));
  expect([web.replicas, web.requests, core.replicas]).toEqual([undefined, 'one.resources', 'two.replicaCount']);
});

it('takes the entrance from a port-forward in the README, unless that leads to a dashboard', () => {
  const all = ['web', 'core', 'grafana']
    .flatMap((name) => [deployment(name, '', '', `${name}/${name}`), service(name)])
    .join('---\n');
  const readme = 'kubectl port-forward svc/grafana 3000:80\nkubectl port-forward -n default service/core 8080:81';
  expect(planOf({ 'app.yaml': all, 'README.md': readme }).needs).toMatchObject([{ names: ['core (README.md)'] }]);
});

it('installs a chart for an older Kubernetes, and says so', () => {
  const files = chart('shop', deployment('web'), 'kubeVersion: "<1.30.0"');
  expect(imported(files)).toMatchObject({ ready: 1, needs: [{ kind: 'kubeVersion', names: ['<1.30.0'] }] });
  expect(planOf(files, { declined: 'all' }).omissions[0]?.detail).toContain('chart requires kubeVersion');
});

it.each([
  ['db', { name: 'db', workers: 4 }],
  ['other', undefined],
])('asks for more workers only if pods avoid their own kind (%s)', (app, apart) => {
  const term = `{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: ${app}}}}`;
  const pod = `affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [${term}]}}`;
  expect(planOf({ 'db.yaml': `${deployment('db', '', pod)}  replicas: 4` }).shortage?.apart).toEqual(apart);
});
