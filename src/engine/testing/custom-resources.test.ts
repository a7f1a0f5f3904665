import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { KubernetesObject } from '../../model/api/object.ts';
import { createCluster, restore, type SimulatedCluster } from '../index.ts';
import { live, said } from './storage.ts';
import { autoscaler, told } from './workloads.ts';

const base = createCluster({ workers: 1, addons: false });
const recorded = (name: string): string =>
  readFileSync(new URL(`../testdata/golden/workloads/${name}`, import.meta.url), 'utf8');
const masked = (text: string): string =>
  text.replace(/\d{4}-[\d-]+T[\d:]+Z|<uid>|[\da-f-]{36}|\b\d+s\b|(?<=Version: +"?)\d+/g, '*').trimEnd();

test('kubectl says of a custom resource what it said in a real cluster', () => {
  const cluster = base.fork();
  cluster.run('kubectl create ns crd; kubectl config set-context --current --namespace crd');
  cluster.run(`cat > crd.yaml <<'E'\n${recorded('crd.yaml')}E`);
  for (const part of recorded('crd.txt').split(/^\$ /m).slice(1)) {
    const [, command = '', output = ''] = /^([^\n]*<<E\n.*?\nE|[^\n]*)\n(.*)$/s.exec(part) ?? [];
    const text = said(cluster, command.includes('jsonpath') ? `${command}; echo` : command);
    const { status } = cluster.terminal('1', 0);
    expect.soft(masked(status === 0 ? text : `${text}\n[exit ${status}]`), command).toBe(masked(output));
  }
});

const ANY = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true };
const WIDGETS = '/apis/example.com/v1/namespaces/default/widgets';
const version = (name: string, spec: object, more: object = {}): object => ({
  name,
  served: true,
  storage: name === 'v1',
  schema: { openAPIV3Schema: { type: 'object', properties: { spec } } },
  ...more,
});
const widget = (name: string, spec: unknown, metadata: object = {}): object => ({
  apiVersion: 'example.com/v1',
  kind: 'Widget',
  metadata: { name, ...metadata },
  spec,
});
const messageOf = (cluster: SimulatedCluster, object: object): string =>
  (cluster.apply(object)[0]?.status as { message: string } | undefined)?.message ?? '';

function definition(versions: object[], kind = 'Widget', plural = `${kind.toLowerCase()}s`): object {
  const spec = { group: 'example.com', scope: 'Namespaced', names: { kind, plural }, versions };
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.example.com` },
    spec,
  };
}

const withSchema = (spec: object): SimulatedCluster => live(base.fork(), [definition([version('v1', spec)])], 0);
const text = { type: 'string' };
const ports = {
  type: 'array',
  'x-kubernetes-list-type': 'map',
  'x-kubernetes-list-map-keys': ['name'],
  items: { type: 'object', required: ['name'], properties: { name: text } },
};
const ruled = (rule: string): object => ({
  type: 'object',
  properties: { min: { type: 'integer' }, wait: text },
  'x-kubernetes-validations': [{ rule }],
});

test.each<[object, unknown, unknown, string]>([
  [{ ...text, maxLength: 2 }, 'ab', 'abc', 'spec: Too long: may not be more than 2 bytes'],
  [{ ...text, format: 'date-time' }, '2026-01-01T00:00:00Z', 'noon', 'must be of type date-time: "noon"'],
  [{ ...text, pattern: '^(?i)[[:alpha:]]\\-x$' }, 'a-X', '1-x', 'spec in body should match'],
  [{ 'x-kubernetes-int-or-string': true }, 3, true, 'must be of type integer,string: "boolean"'],
  [{ type: 'object' }, {}, [[{}]], 'must be of type object: "array"'],
  [ports, [{ name: 'a' }], [{ name: 'a' }, { name: 'a' }], 'spec[1]: Duplicate value: {"name":"a"}'],
  [
    { type: 'object', properties: { a: text, b: text }, oneOf: [{ required: ['a'] }, { required: ['b'] }] },
    { a: '' },
    { a: '', b: '' },
    'Found 2 valid alternatives',
  ],
  [ruled('self.min % 2 == 0'), { min: 2 }, { min: 3 }, 'spec: Invalid value: failed rule: self.min % 2 == 0'],
  [ruled('self.min > 0'), { min: 2 }, {}, 'no such key: min evaluating rule'],
  [ruled('duration(self.wait).getSeconds() >= 1'), { wait: '1m' }, { wait: '3ms' }, 'failed rule'],
  [ruled('self == oldSelf'), { min: 1 }, { min: 2 }, 'failed rule'],
])('%j takes %j and refuses %j', (schema, good, bad, sentence) => {
  const cluster = withSchema(schema);
  expect(messageOf(cluster, widget('a', good))).toBe('');
  expect(messageOf(cluster, widget('a', bad))).toContain(sentence);
});

test.each<[object, string]>([
  [{ properties: { a: text } }, 'properties[spec].type: Required value: must not be empty for specified object fields'],
  [{ type: 'array' }, 'properties[spec].items: Required value: must be specified'],
  [{ type: 'array', items: { properties: 5, required: 'x' } }, 'properties[spec].items.type: Required value'],
  [{ ...text, anyOf: [text] }, 'properties[spec].anyOf[0].type: Forbidden: must be empty to be structural'],
  [{ ...text, default: 1 }, 'properties[spec].default: Invalid value: "integer":  in body must be of type string'],
])('%j is no schema', (schema, sentence) => {
  expect(messageOf(base.fork(), definition([version('v1', schema)]))).toContain(
    `spec.validation.openAPIV3Schema.${sentence}`,
  );
});

test('every version shows the same objects, in lists and watches; etcd has the one for storage', () => {
  const cluster = live(
    base.fork(),
    [
      definition([version('v1', ANY, { deprecated: true }), version('v2', ANY)]),
      { ...widget('a', { n: 1 }), apiVersion: 'example.com/v2' },
    ],
    1,
  );
  expect(cluster.get('Widget', 'default', 'a')?.apiVersion).toBe('example.com/v1');
  cluster.run(`kubectl get widgets -w -o jsonpath='{.apiVersion}={.spec.n};'`, { terminal: '2', maxMs: 1000 });
  expect(cluster.apply(widget('a', { n: 2 }))[0]?.warnings).toEqual([
    'example.com/v1 Widget is deprecated; use example.com/v2 Widget',
  ]);
  cluster.advance(1000);
  expect(cluster.terminal('2', 0).text).toContain('example.com/v2=1;example.com/v2=2;');
  expect(messageOf(cluster, definition([version('v2', ANY, { storage: true })]))).toContain(
    'v1 was previously a storage version',
  );
});

test('server-side apply merges keyed lists, and owns others as a whole', () => {
  const cluster = withSchema({ ...ANY, properties: { ports } });
  const apply = (fieldManager: string, spec: object): number =>
    cluster.request({
      method: 'PATCH',
      path: `${WIDGETS}/a?fieldManager=${fieldManager}`,
      headers: { 'Content-Type': 'application/apply-patch+yaml' },
      body: widget('a', spec),
    }).status;
  expect([
    apply('x', { ports: [{ name: 'x' }], other: [1] }),
    apply('y', { ports: [{ name: 'y' }] }),
    apply('y', { other: [2] }),
  ]).toEqual([201, 200, 409]);
  expect(cluster.get('Widget', 'default', 'a')).toMatchObject({ spec: { ports: [{ name: 'x' }, { name: 'y' }] } });
});

test('after restarts its objects still own others, count in quotas, and go with their namespace and their definition', () => {
  const first = live(withSchema(ANY), [widget('owner', {}), widget('held', {}, { finalizers: ['example.com/x'] })], 1);
  for (const target of ['apiserver', 'controller-manager']) first.inject({ kind: 'component-crash', target });
  first.advance(60_000);
  const cluster = restore(JSON.parse(JSON.stringify(first.snapshot())));
  const ownerReferences = [
    {
      apiVersion: 'example.com/v1',
      kind: 'Widget',
      name: 'owner',
      uid: cluster.get('Widget', 'default', 'owner')?.metadata.uid,
    },
  ];
  cluster.run('kubectl create ns n; kubectl -n n create quota q --hard=count/widgets.example.com=1; sleep 1');
  live(cluster, [widget('owned', {}, { ownerReferences }), widget('a', {}, { namespace: 'n' })], 1);
  expect(messageOf(cluster, widget('b', {}, { namespace: 'n' }))).toContain('exceeded quota');
  cluster.run('kubectl delete widget owner --cascade=foreground; kubectl delete ns n');
  expect(cluster.list('Widget').map(({ metadata }) => metadata.name)).toEqual(['held']);
  cluster.run('kubectl delete crd --all --wait=false; sleep 1');
  expect(messageOf(cluster, widget('late', {}))).toContain('custom resource definition is terminating');
  cluster.run(`kubectl patch widget held --type=merge -p '{"metadata":{"finalizers":null}}'; sleep 1`);
  expect(cluster.list('CustomResourceDefinition')).toEqual([]);
});

test.each(['Service', 'Pod', 'Node', 'Namespace'])('a custom %s is not taken for the built-in one', (kind) => {
  const cluster = live(base.fork(), [definition([version('v1', ANY)], kind)], 1);
  const frames: unknown[] = [];
  cluster.observe((frame) => frames.push(frame));
  live(
    cluster,
    [
      { ...widget('a', { ports: 1 }), kind },
      { ...widget('a', { ports: 2 }), kind },
    ],
    1,
  );
  expect(cluster.list(`${kind}.example.com`)).toMatchObject([{ spec: { ports: 2 } }]);
  expect(JSON.stringify(frames)).toContain(`${kind}.example.com/default/a`);
  cluster.delete({ kind: `${kind}.example.com`, namespace: 'default', name: 'a' });
  expect(cluster.list(`${kind}.example.com`)).toEqual([]);
});

test('a name serves one definition of a group', () => {
  const cluster = live(withSchema(ANY), [definition([version('v1', ANY)], 'Widget', 'gadgets')], 1);
  expect(said(cluster, 'kubectl get crd gadgets.example.com -o jsonpath={..reason}; echo')).toBe(
    'ListKindConflict NotAccepted',
  );
});

test('an APIService is available while its Service has a ready pod', () => {
  const spec = {
    group: 'example.com',
    version: 'v1',
    groupPriorityMinimum: 1,
    versionPriority: 1,
    service: { namespace: 'default', name: 'api' },
  };
  const cluster = live(
    base.fork(),
    [{ apiVersion: 'apiregistration.k8s.io/v1', kind: 'APIService', metadata: { name: 'v1.example.com' }, spec }],
    1,
  );
  const after = (command: string): string =>
    said(cluster, `${command}; sleep 10; kubectl get apiservice v1.example.com`);
  expect(after('true')).toContain('False (ServiceNotFound)');
  expect(after('kubectl run api --image=nginx --port=443 --expose')).toContain('True');
  expect(after('kubectl delete pod api')).toContain('False (MissingEndpoints)');
});

test('an autoscaler scales a custom resource, and needs its selector to measure', () => {
  const subresources = { scale: { specReplicasPath: '.spec.size', statusReplicasPath: '.status.size' } };
  const one = widget('w', { size: 1 }) as KubernetesObject;
  const cluster = live(base.fork(), [definition([version('v1', ANY, { subresources })])], 1);
  live(cluster, [one, autoscaler(one, { minReplicas: 3, maxReplicas: 5 })], 35);
  expect(cluster.request({ method: 'GET', path: `${WIDGETS}/w` }).body).toHaveProperty('spec.size', 3);
  expect(told(cluster, 'SelectorRequired')).toEqual(['selector is required']);
});

test('roles gather the rules of those that they select, for as long as these are there', () => {
  const labels = { 'rbac.authorization.k8s.io/aggregate-to-view': 'true' };
  const rule = { apiGroups: ['example.com'], resources: ['widgets'], verbs: ['get'] };
  const type = { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRole' };
  const cluster = live(
    base.fork(),
    [
      { ...type, metadata: { name: 'whole' }, aggregationRule: { clusterRoleSelectors: [{ matchLabels: labels }] } },
      { ...type, metadata: { name: 'part', labels }, rules: [rule] },
    ],
    1,
  );
  const holders = (): string[] =>
    cluster
      .list('ClusterRole')
      .filter((role) => JSON.stringify(role).includes('widgets'))
      .map(({ metadata }) => metadata.name);
  expect(holders().sort()).toEqual(['admin', 'edit', 'part', 'view', 'whole']);
  cluster.run('kubectl delete clusterrole part; sleep 1');
  expect(holders()).toEqual([]);
});
