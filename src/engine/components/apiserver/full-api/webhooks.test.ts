import { afterEach, expect, test } from 'vitest';
import { createCluster } from '../../../index.ts';

const cluster = createCluster();
const KINDS = ['ValidatingWebhookConfiguration', 'MutatingWebhookConfiguration'];
const RULE = { operations: ['*'], apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'] };
const FAILED = 'Internal error occurred: failed calling webhook "check.example.com": failed to call webhook: Post';

const said = (object: object): string =>
  cluster
    .apply(object as never)
    .map(({ verb, status }) => status?.message ?? verb)
    .join();

function register(more: object = {}, kind = KINDS[0]): string {
  const clientConfig = { service: { namespace: 'default', name: 'hook', path: '/check' } };
  const hook = {
    name: 'check.example.com',
    sideEffects: 'None',
    admissionReviewVersions: ['v1'],
    rules: [RULE],
    clientConfig,
    ...more,
  };
  const result = said({
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind,
    metadata: { name: 'hook' },
    webhooks: [hook],
  });
  cluster.advance(100);
  return result;
}

let count = 0;
const write = (name = `map-${++count}`): string =>
  said({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, labels: { team: 'a' } } });

afterEach(() => {
  for (const kind of KINDS) cluster.delete({ kind, name: 'hook' });
});

test.each([
  ['ignored when it fails', { failurePolicy: 'Ignore' }],
  ['for other operations', { rules: [{ ...RULE, operations: ['UPDATE'] }] }],
  ['for what has no namespace', { rules: [{ ...RULE, resources: ['*'], scope: 'Cluster' }] }],
  ['for other namespaces', { namespaceSelector: { matchLabels: { checked: 'true' } } }],
  ['for other objects', { objectSelector: { matchLabels: { team: 'b' } } }],
  [
    'under another condition',
    { matchConditions: [{ name: 'team', expression: "object.metadata.labels.team == 'b'" }] },
  ],
])('a webhook that nobody answers lets pass if it is %s', (_why, more) => {
  expect([register(more), write()]).toEqual(['created', 'created']);
});

test('mutating webhooks come before validation, validating ones after it', () => {
  register();
  expect(write('BAD')).toContain('is invalid');
  register({ clientConfig: { url: 'https://hooks.example.com/x' } }, KINDS[1]);
  expect(write('BAD')).toBe(
    `${FAILED} "https://hooks.example.com/x?timeout=10s": dial tcp: lookup hooks.example.com: no such host`,
  );
});

test('one for everything stops deletions too, but can itself be removed', () => {
  write('kept');
  register({ rules: [{ ...RULE, apiGroups: ['*'], resources: ['*/*'] }] });
  const remove = (): number =>
    cluster.request({ method: 'DELETE', path: '/api/v1/namespaces/default/configmaps/kept' }).status;
  expect(remove()).toBe(500);
  cluster.delete({ kind: KINDS[0] as string, name: 'hook' });
  expect(remove()).toBe(200);
});

test('it refuses until its Service has a ready pod', () => {
  register();
  const call = `${FAILED} "https://hook.default.svc:443/check?timeout=10s"`;
  expect(write()).toBe(`${call}: service "hook" not found`);
  const spec = { clusterIP: '10.96.0.99', selector: { app: 'hook' }, ports: [{ port: 443 }] };
  said({ apiVersion: 'v1', kind: 'Service', metadata: { name: 'hook' }, spec });
  said({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'hook', labels: spec.selector },
    spec: { containers: [{ name: 'hook', image: 'example/hook' }] },
  });
  expect(write()).toBe(`${call}: dial tcp 10.96.0.99:443: connect: connection refused`);
  cluster.advance(10_000);
  expect(write()).toBe('created');
});

test('it is stored with its defaults, and counts its generations', () => {
  register({}, KINDS[1]);
  register({ timeoutSeconds: 5 }, KINDS[1]);
  const defaults = {
    failurePolicy: 'Fail',
    matchPolicy: 'Equivalent',
    reinvocationPolicy: 'Never',
    objectSelector: {},
    rules: [{ scope: '*' }],
  };
  expect(cluster.get(KINDS[1] as string, null, 'hook')).toMatchObject({
    metadata: { generation: 2 },
    webhooks: [defaults],
  });
});

test.each([
  [{ name: 'short.name' }, 'name: Invalid value: "short.name": should be a domain with at least three segments'],
  [{ sideEffects: undefined }, 'sideEffects: Required value: must specify one of None, NoneOnDryRun'],
  [
    { admissionReviewVersions: ['v2'] },
    'admissionReviewVersions: Invalid value: ["v2"]: must include at least one of v1, v1beta1',
  ],
  [{ timeoutSeconds: 31 }, 'timeoutSeconds: Invalid value: 31: the timeout value must be between 1 and 30 seconds'],
  [{ clientConfig: undefined }, 'clientConfig: Required value: exactly one of url or service is required'],
  [
    { clientConfig: { url: 'http://a/b' } },
    `clientConfig.url: Invalid value: "http": 'https' is the only allowed URL scheme`,
  ],
  [{ rules: [{ ...RULE, operations: ['create'] }] }, 'rules[0].operations[0]: Unsupported value: "create"'],
  [
    { rules: [{ ...RULE, resources: ['pods/*', 'pods/log'] }] },
    `rules[0].resources[1]: Invalid value: "pods/log": if 'pods/*' is present`,
  ],
])('%j is refused', (more, cause) => {
  expect(register(more)).toContain(`webhooks[0].${cause}`);
});
