import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { ConfigMap, Pod } from '../../../../model/api/generated/types.ts';
import { createCluster, restore, type SimulatedCluster } from '../../../index.ts';
import { ReadOnlyCall } from '../../../inputs/calls/read-only-call.ts';
import { applied, startServer } from './test-webhooks.ts';

const base = createCluster({ workers: 1 });
const at = startServer(base, 'webhook', '--sidecar-image=busybox');
const MAPS = '/api/v1/namespaces/default/configmaps';
const FAILED = 'Internal error occurred: failed calling webhook "h0.example.com": failed to call webhook: ';

/** A copy of the cluster with these webhooks, each a path or more fields. */
function withHooks(
  phase: string,
  resource: string,
  hooks: (string | object)[],
  cluster = base.fork(),
): SimulatedCluster {
  const webhooks = hooks.map((hook, index) => ({
    name: `h${index}.example.com`,
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
    rules: [{ operations: ['*'], apiGroups: ['*'], apiVersions: ['*'], resources: [resource] }],
    ...(typeof hook === 'string' ? { clientConfig: at(hook) } : hook),
  }));
  const kind = `${phase}WebhookConfiguration`;
  const configuration = { apiVersion: 'admissionregistration.k8s.io/v1', kind, metadata: { name: 'hooks' }, webhooks };
  expect(applied(cluster as never, configuration)).toBe('created');
  cluster.advance(100);
  return cluster as never;
}

const map = (data: object = {}) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' }, data });
const stored = (cluster: SimulatedCluster) => cluster.get('ConfigMap', 'default', 'a') as ConfigMap;

describe('a validating webhook', () => {
  test('decides about creating, updating and deleting', () => {
    const cluster = withHooks('Validating', 'configmaps', ['/configmaps']);
    const denied =
      'admission webhook "h0.example.com" denied the request: the configmap contains unwanted key and value';
    expect(applied(cluster, map({ 'webhook-e2e-test': 'webhook-disallow' }))).toBe(denied);
    expect(applied(cluster, map({ 'webhook-e2e-test': 'webhook-nondeletable' }))).toBe('created');
    expect(applied(cluster, map({ 'webhook-e2e-test': 'webhook-disallow' }))).toContain(denied);
    expect([`${MAPS}/a`, MAPS].map((path) => cluster.request({ method: 'DELETE', path }).status)).toEqual([400, 400]);
    expect(stored(cluster)).toBeDefined();
  });

  test('runs beside the others, and has as long as its timeout', () => {
    const slow = { clientConfig: at('/always-allow-delay-5s') };
    const timed = (hooks: object[]): [string, number] => {
      const cluster = withHooks('Validating', 'configmaps', hooks);
      const { now } = cluster;
      return [applied(cluster, map()), Math.round((cluster.now - now) / 1000)];
    };
    expect(timed([slow, slow])).toEqual(['created', 5]);
    expect(timed([{ ...slow, timeoutSeconds: 1, failurePolicy: 'Ignore' }])).toEqual(['created', 1]);
    const url = 'https://webhook.default.svc:443/always-allow-delay-5s?timeout=2s';
    expect(timed([{ ...slow, timeoutSeconds: 2 }])).toEqual([`${FAILED}Post "${url}": context deadline exceeded`, 2]);
  });

  test.each([
    [{ ...at('/configmaps'), caBundle: undefined }, 'x509: certificate signed by unknown authority'],
    [at('/elsewhere'), 'the server could not find the requested resource'],
  ])('fails with the wrong authority or path', (clientConfig, why) => {
    expect(applied(withHooks('Validating', 'configmaps', [{ clientConfig }]), map())).toMatch(
      new RegExp(`^${FAILED}.*${why}$`),
    );
  });

  test('is reached over the network, which a NetworkPolicy can close', () => {
    const cluster = withHooks('Validating', 'configmaps', ['/configmaps']);
    const spec = { podSelector: {}, policyTypes: ['Ingress'] };
    applied(cluster, { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'none' }, spec });
    cluster.advance(3000);
    expect(applied(cluster, map())).toContain('context deadline exceeded');
  });

  test('sees a Scale as a request for the subresource', () => {
    const cluster = withHooks('Validating', 'deployments/scale', ['/always-deny']);
    const template = { metadata: { labels: { a: 'a' } }, spec: { containers: [{ name: 'a', image: 'nginx' }] } };
    const spec = { replicas: 0, selector: { matchLabels: { a: 'a' } }, template };
    expect(applied(cluster, { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'a' }, spec })).toBe(
      'created',
    );
    const path = '/apis/apps/v1/namespaces/default/deployments/a/scale';
    expect(
      cluster.request({ method: 'PUT', path, body: { metadata: { name: 'a' }, spec: { replicas: 1 } } }).status,
    ).toBe(400);
  });

  test('that is being called when a snapshot is taken still answers after it is restored', () => {
    const cluster = withHooks('Validating', 'configmaps', ['/always-allow-delay-5s']);
    cluster.calls.open({ method: 'POST', path: MAPS, body: map() });
    cluster.advance(1000);
    const restored = restore(JSON.parse(JSON.stringify(cluster.snapshot())));
    expect(stored(restored)).toBeUndefined();
    restored.advance(5000);
    expect(stored(restored)).toBeDefined();
  });

  test('is reached from a managed control plane', () => {
    const cloud = createCluster({ profile: 'cloud', workers: 1 });
    startServer(cloud, 'webhook');
    expect(applied(withHooks('Validating', 'configmaps', ['/always-deny'], cloud), map())).toContain(
      'denies all requests',
    );
  });
});

describe('a mutating webhook', () => {
  test.each([
    ['Never', ['mutation-start', 'mutation-stage-1']],
    ['IfNeeded', ['mutation-start', 'mutation-stage-1', 'mutation-stage-2']],
  ])('with reinvocation %s is called again only if it asks for it', (reinvocationPolicy, keys) => {
    const first = { clientConfig: at('/mutating-configmaps'), reinvocationPolicy };
    const cluster = withHooks('Mutating', 'configmaps', [first, '/add-label']);
    applied(cluster, map({ 'mutation-start': 'yes' }));
    expect(Object.keys(stored(cluster).data ?? {})).toEqual(keys);
    expect(stored(cluster).metadata.labels).toEqual({ 'added-label': 'yes' });
  });

  test('adds a sidecar, which gets its defaults and its token, to a pod with a generated name', () => {
    const cluster = withHooks(
      'Validating',
      'pods',
      ['/pods'],
      withHooks('Mutating', 'pods', ['/mutating-pods-sidecar']),
    );
    const body = { metadata: { generateName: 'a-' }, spec: { containers: [{ name: 'a', image: 'nginx' }] } };
    const { spec, metadata } = cluster.request({ method: 'POST', path: '/api/v1/namespaces/default/pods', body })
      .body as Pod;
    expect(metadata.name).toMatch(/^a-\w{5}$/);
    expect([spec.volumes?.length, spec.tolerations?.length]).toEqual([1, 2]);
    expect(spec.containers[1]).toMatchObject({
      imagePullPolicy: 'Always',
      volumeMounts: [{ name: spec.volumes?.[0]?.name }],
    });
  });
});

test('the commands in the manual start a webhook that labels a ConfigMap', () => {
  const [, commands = ''] = /```sh terminal\n(.*?)```/s.exec(readFileSync('docs/engineers/admission.md', 'utf8')) ?? [];
  expect((base.fork() as SimulatedCluster).run(commands).text).toMatch(/^demo .* added-label=yes$/m);
});

describe('a conversion webhook', () => {
  const cluster = base.fork() as SimulatedCluster;
  const clientConfig = startServer(cluster, 'crd-conversion-webhook')('/crdconvert');
  const version = (name: string, ...fields: string[]) => ({
    name,
    served: true,
    storage: name === 'v1',
    schema: {
      openAPIV3Schema: {
        type: 'object',
        properties: Object.fromEntries(fields.map((one) => [one, { type: 'string' }])),
      },
    },
    selectableFields: fields.map((one) => ({ jsonPath: `.${one}` })),
  });
  applied(cluster, {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: 'ends.stable.example.com' },
    spec: {
      group: 'stable.example.com',
      scope: 'Namespaced',
      names: { plural: 'ends', kind: 'End' },
      versions: [version('v1', 'hostPort'), version('v2', 'host', 'port')],
      conversion: { strategy: 'Webhook', webhook: { clientConfig, conversionReviewVersions: ['v1'] } },
    },
  });
  cluster.advance(1000);
  const path = (name: string): string => `/apis/stable.example.com/${name}/namespaces/default/ends`;
  const create = (name: string, host: string) =>
    cluster.request({
      method: 'POST',
      path: path('v2'),
      body: { apiVersion: 'stable.example.com/v2', kind: 'End', metadata: { name }, host, port: '80' },
    });

  test('converts what is written, read, selected and watched', () => {
    expect(create('a', 'x').body).toMatchObject({ apiVersion: 'stable.example.com/v2', host: 'x' });
    const query = { fieldSelector: 'host=x' };
    const events: string[] = [];
    cluster.calls.watch({ method: 'GET', path: path('v2'), query }, ({ type, object }) =>
      events.push(`${type} ${object.metadata.name}`),
    );
    create('b', 'y');
    create('c', 'x');
    expect(cluster.request({ method: 'GET', path: `${path('v1')}/b` }).body).toMatchObject({ hostPort: 'y:80' });
    expect(cluster.request({ method: 'DELETE', path: path('v2'), query }).body).toMatchObject({
      items: [{ host: 'x' }, { host: 'x' }],
    });
    expect(cluster.request({ method: 'GET', path: path('v2') }).body).toMatchObject({
      items: [{ host: 'y', port: '80' }],
    });
    cluster.advance(1000);
    expect(events).toEqual(['ADDED a', 'ADDED c', 'DELETED a', 'DELETED c']);
  });

  test('is called for a read in a copy of the cluster too', () => {
    create('e', 'w');
    const call = new ReadOnlyCall(cluster, { method: 'GET', path: `${path('v2')}/e` });
    cluster.advance(1000);
    expect(call.take(cluster)).toMatchObject([{ response: { body: { host: 'w' } } }]);
  });

  test('that is down fails only the requests for other versions than the stored one', () => {
    create('d', 'z');
    cluster.delete({ kind: 'Service', namespace: 'default', name: 'crd-conversion-webhook' });
    expect(cluster.request({ method: 'GET', path: `${path('v1')}/d` }).status).toBe(200);
    expect(cluster.request({ method: 'GET', path: `${path('v2')}/d` }).body).toMatchObject({
      message: expect.stringMatching(
        /^conversion webhook for stable.example.com\/v1, Kind=End failed: Post .* not found$/,
      ),
    });
  });
});
