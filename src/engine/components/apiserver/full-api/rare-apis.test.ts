import { expect, test } from 'vitest';
import { createCluster } from '../../../index.ts';
import { applied } from './test-webhooks.ts';

const cluster = createCluster({ workers: 1 });
const get = (path: string, query = {}): unknown => cluster.request({ method: 'GET', path, query }).body;
const post = (path: string, body: object) =>
  cluster.request({ method: 'POST', path, body }).body as { status: { token: string } };

test('events.k8s.io shows the Events of the core group under other names', () => {
  const path = '/apis/events.k8s.io/v1/namespaces/default/events';
  const event = {
    metadata: { name: 'e' },
    regarding: { namespace: 'default', name: 'it' },
    note: 'hello',
    type: 'Normal',
    action: 'Do',
    reason: 'Test',
    reportingController: 'me',
    reportingInstance: 'here',
  };
  expect(post(path, event)).toMatchObject({ message: expect.stringContaining('eventTime: Required value') });
  post(path, { ...event, eventTime: '2026-01-01T00:00:00.000000Z' });
  expect(get('/api/v1/namespaces/default/events/e')).toMatchObject({
    message: 'hello',
    involvedObject: { name: 'it' },
  });
  expect(get(path, { fieldSelector: 'regarding.name=it' })).toMatchObject({ items: [{ note: 'hello' }] });
});

test('a TokenReview accepts a token for its audience while its account exists', () => {
  applied(cluster, { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'robot' } });
  const { token } = post('/api/v1/namespaces/default/serviceaccounts/robot/token', {}).status;
  const review = (spec: object) => post('/apis/authentication.k8s.io/v1/tokenreviews', { spec }).status;
  expect(review({ token })).toMatchObject({
    authenticated: true,
    user: { username: 'system:serviceaccount:default:robot' },
  });
  expect(review({ token, audiences: ['vault'] })).toEqual({
    user: {},
    error: expect.stringContaining('target audiences'),
  });
  expect(review({ token: 'nonsense' })).toEqual({ user: {}, error: 'invalid bearer token' });
  cluster.delete({ kind: 'ServiceAccount', namespace: 'default', name: 'robot' });
  expect(review({ token })).toEqual({ user: {}, error: expect.stringContaining('invalidated') });
});

test('the default ServiceCIDR exists, and an IPAddress for each Service', () => {
  expect(get('/apis/networking.k8s.io/v1/servicecidrs/kubernetes')).toMatchObject({
    spec: { cidrs: ['10.96.0.0/16'] },
  });
  const path = '/apis/networking.k8s.io/v1/ipaddresses/10.96.0.77';
  applied(cluster, {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 's' },
    spec: { clusterIP: '10.96.0.77', ports: [{ port: 1 }] },
  });
  expect(get(path)).toMatchObject({ spec: { parentRef: { resource: 'services', name: 's' } } });
  cluster.delete({ kind: 'Service', namespace: 'default', name: 's' });
  expect(get(path)).toMatchObject({ code: 404 });
});

test('a write of a kind that nothing acts on gets a warning', () => {
  expect(
    applied(cluster, { apiVersion: 'resource.k8s.io/v1', kind: 'DeviceClass', metadata: { name: 'gpu' }, spec: {} }),
  ).toBe('created; Orrery stores this DeviceClass, but nothing acts on it: no device is ever allocated to a pod');
});

test('server-side apply takes no unknown field, even without strict validation', () => {
  const request = { method: 'PATCH', path: '/api/v1/namespaces/default/configmaps/a', query: { fieldManager: 'me' } };
  const body = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, spec: {} };
  expect(
    cluster.request({ ...request, headers: { 'content-type': 'application/apply-patch+yaml' }, body }).body,
  ).toMatchObject({
    message: 'failed to create typed patch object (/a; /v1, Kind=ConfigMap): .spec: field not declared in schema',
  });
});

test('server-side apply can give up the last field that it owned in the metadata', () => {
  const path = '/api/v1/namespaces/default/configmaps/b';
  const headers = { 'content-type': 'application/apply-patch+yaml' };
  const apply = (more: object) => {
    const body = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'b', ...more }, data: { a: 'a' } };
    return cluster.request({ method: 'PATCH', path, headers, query: { fieldManager: 'me' }, body });
  };
  apply({ labels: { a: 'a' } });
  const { status, body } = apply({});
  expect([status, body]).toMatchObject([200, { metadata: { name: 'b' } }]);
  expect(body).not.toHaveProperty('metadata.labels');
});

test('a request with an unreadable timeout is rejected', () => {
  expect([get('/version', { timeout: 'soon' }), get('/version', { timeout: '1m30s' })]).toMatchObject([
    { code: 400 },
    { major: '1' },
  ]);
});

test('a custom resource can have any finalizer, and rules about a value that is new', () => {
  const rule = {
    rule: '!oldSelf.hasValue() ? self == 1 : self > oldSelf.value()',
    optionalOldSelf: true,
    message: 'no',
  };
  const sizes = {
    type: 'object',
    maxProperties: 9,
    additionalProperties: { type: 'integer', 'x-kubernetes-validations': [rule] },
  };
  const versions = [
    { name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object', properties: { sizes } } } },
  ];
  const spec = { group: 'a.example', scope: 'Cluster', names: { plural: 'mugs', kind: 'Mug' }, versions };
  applied(cluster, {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'mugs.a.example' },
    spec,
  });
  cluster.advance(1000);
  const write = (a: number): string =>
    applied(cluster, {
      apiVersion: 'a.example/v1',
      kind: 'Mug',
      metadata: { name: 'm', finalizers: ['mine'] },
      sizes: { a },
    });
  expect(write(2)).toContain('sizes[a]: Invalid value: 2: no');
  expect(write(1)).toMatch(/^created; metadata.finalizers: "mine": prefer a domain-qualified/);
  expect([write(3), write(2)]).toEqual(['configured', expect.stringContaining('Invalid value: 2: no')]);
});

test('quotas count devices, claims of an attributes class, and a pod that an update brings into their scope', () => {
  const create = (kind: string, name: string, spec: object, apiVersion = 'v1'): string =>
    applied(cluster, { apiVersion, kind, metadata: { name }, spec });
  const gold = { scopeName: 'VolumeAttributesClass', operator: 'In', values: ['gold'] };
  create('ResourceQuota', 'devices', { hard: { 'gpu.deviceclass.resource.k8s.io/devices': '1' } });
  create('ResourceQuota', 'gold', {
    hard: { persistentvolumeclaims: '0' },
    scopeSelector: { matchExpressions: [gold] },
  });
  create('ResourceQuota', 'ending', { hard: { pods: '0' }, scopes: ['Terminating'] });
  cluster.advance(1000);
  const devices = { requests: [{ name: 'a', exactly: { deviceClassName: 'gpu', count: 2 } }] };
  expect(create('ResourceClaim', 'a', { devices }, 'resource.k8s.io/v1')).toContain('exceeded quota: devices');
  const claim = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  expect(create('PersistentVolumeClaim', 'a', { ...claim, volumeAttributesClassName: 'gold' })).toContain(
    'exceeded quota: gold',
  );
  expect(create('PersistentVolumeClaim', 'a', claim)).toBe('created');
  const containers = [{ name: 'a', image: 'nginx' }];
  expect(create('Pod', 'a', { containers })).toBe('created');
  expect(create('Pod', 'a', { containers, activeDeadlineSeconds: 9 })).toContain('exceeded quota: ending');
});

test('version 2 of OpenAPI leaves out the fields of a custom resource that keeps unknown ones', () => {
  const spec = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true, properties: { a: { type: 'string' } } };
  const schema = { openAPIV3Schema: { type: 'object', properties: { spec } } };
  applied(cluster, {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'cups.a.example' },
    spec: {
      group: 'a.example',
      scope: 'Cluster',
      names: { plural: 'cups', kind: 'Cup' },
      versions: [{ name: 'v1', served: true, storage: true, schema }],
    },
  });
  cluster.advance(1000);
  const name = 'example.a.v1.Cup';
  expect(get('/openapi/v2')).toHaveProperty(['definitions', name, 'properties', 'spec'], {
    'x-kubernetes-preserve-unknown-fields': true,
  });
  const v3 = get('/openapi/v3/apis/a.example/v1');
  expect(v3).toHaveProperty(['components', 'schemas', name, 'properties', 'spec'], spec);
  expect(v3).toHaveProperty(['components', 'schemas', name, 'properties', 'metadata', 'allOf']);
});
