// @module-tag slow

import { expect, test } from 'vitest';
import type { ValidatingAdmissionPolicy } from '../../../../model/api/generated/types.ts';
import { createCluster } from '../../../index.ts';
import { applied } from './test-webhooks.ts';

const cluster = createCluster({ workers: 0, addons: false });
const HEAD = { apiVersion: 'admissionregistration.k8s.io/v1', metadata: { name: 'p' } };
const RULE = { operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['configmaps'] };
const BOTH = "ValidatingAdmissionPolicy 'p' with binding 'p'";

function enforce(spec: object, binding: object = {}): string {
  const kind = 'ValidatingAdmissionPolicy';
  for (const one of [kind, `${kind}Binding`]) cluster.delete({ kind: one, name: 'p' });
  const said = applied(cluster, { ...HEAD, kind, spec: { matchConstraints: { resourceRules: [RULE] }, ...spec } });
  applied(cluster, {
    ...HEAD,
    kind: `${kind}Binding`,
    spec: { policyName: 'p', validationActions: ['Deny'], ...binding },
  });
  cluster.advance(100);
  return said;
}

let count = 0;
const write = (data: object = { size: '2Gi' }): string =>
  applied(cluster, { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: `m${++count}` }, data }).replace(
    /^.* is forbidden: /,
    '',
  );
const validating = (expression: string, more: object = {}) => ({ validations: [{ expression, ...more }] });

test.each([
  "quantity(object.data.size).isGreaterThan(quantity('1Gi')) && quantity('500m').add(1) == quantity('1.5')",
  "namespaceObject.metadata.name == request.namespace && request.userInfo.username == 'kubernetes-admin'",
  "authorizer.requestResource.check('delete').allowed() && !authorizer.serviceAccount('default', 'a').group('').resource('pods').check('get').allowed()",
  'oldObject == null && object.?metadata.?labels.orValue({}).size() == 0 && !has(object.immutable)',
  "sets.contains([1, 2], [2]) && [3, 1].min() == 1 && [1, 2].sum() == 3 && ['a', 'b'].indexOf('b') == 1",
  "cidr('10.0.0.0/8').containsIP('10.1.2.3') && url('https://a.example:8/x').getHostname() == 'a.example'",
  "'a-b-c'.replace('-', '+', 1) == 'a+b-c' && '%s=%d'.format([object.data.size, dyn(1)]).matches('^2Gi=1$')",
])('%s holds, and its opposite does not', (expression) => {
  expect([enforce(validating(expression)), write()]).toEqual(['created', 'created']);
  enforce(validating(`!(${expression})`, { message: 'no' }));
  expect(write()).toBe(`${BOTH} denied request: no`);
});

test('the binding says what a violation leads to, and where', () => {
  const spec = {
    variables: [
      { name: 'size', expression: 'object.data.size' },
      { name: 'unused', expression: 'object.nothing' },
    ],
    ...validating("variables.size == '1'", { messageExpression: "'size is ' + variables.size" }),
  };
  enforce(spec, { validationActions: ['Warn'] });
  expect(write()).toBe(`created; Validation failed for ${BOTH}: size is 2Gi`);
  enforce(spec, { matchResources: { namespaceSelector: { matchLabels: { a: 'b' } } } });
  expect(write()).toBe('created');
  enforce(spec);
  expect(write({ other: '' })).toContain('composited variable "size" fails to evaluate: no such key: size');
  enforce({ ...spec, failurePolicy: 'Ignore' });
  expect(write({ other: '' })).toBe('created');
  enforce({ ...spec, matchConditions: [{ name: 'sized', expression: 'has(object.data.size)' }] });
  expect([write({ other: '' }), write()]).toEqual(['created', `${BOTH} denied request: size is 2Gi`]);
});

test('kubectl prints a denial as the real one does', () => {
  enforce(validating('false', { message: 'no' }));
  expect(cluster.run('kubectl create configmap a').text).toContain(
    `configmaps "a" is forbidden: ${BOTH} denied request: no`,
  );
  expect(cluster.run('kubectl create configmap a -o yaml --dry-run=client | kubectl apply -f -').text).toContain(
    `The configmaps "a" is invalid: : ${BOTH}`,
  );
});

test('parameters come from another object', () => {
  const spec = {
    paramKind: { apiVersion: 'storage.k8s.io/v1', kind: 'StorageClass' },
    ...validating('params.provisioner == object.data.by'),
  };
  enforce(spec, { paramRef: { name: 'fast', parameterNotFoundAction: 'Deny' } });
  expect(write()).toContain('failed to configure binding: no params found');
  applied(cluster, {
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name: 'fast' },
    provisioner: 'a',
  });
  expect([write({ by: 'a' }), write({ by: 'b' })]).toEqual([
    'created',
    expect.stringContaining('failed expression: params'),
  ]);
});

test.each([
  ['object.data.', 'compilation failed: ERROR: <input>:1:'],
  ['params.a', "undeclared reference to 'params'"],
  ['request.user', "undefined field 'user'"],
  ["'yes'", 'must evaluate to bool but got string'],
])('%s is rejected when it is stored', (expression, why) => {
  expect(enforce(validating(expression))).toContain(why);
});

test('its status reports fields that the kind does not have', () => {
  enforce(validating('object.spec.size > 1'));
  const { status } = cluster.get('ValidatingAdmissionPolicy', null, 'p') as ValidatingAdmissionPolicy;
  expect(status?.typeChecking?.expressionWarnings).toEqual([
    {
      fieldRef: 'spec.validations[0].expression',
      warning: expect.stringContaining("/v1, Kind=ConfigMap: ERROR: <input>:1:7: undefined field 'spec'"),
    },
  ]);
});

test('an expression that the model cannot evaluate is skipped with a warning', () => {
  enforce(validating("authorizer.path('/').check('get').reason() == 'any'"));
  expect(write()).toMatch(
    /^created; Orrery has skipped an expression of ValidatingAdmissionPolicy 'p', which it cannot evaluate: .*reason/,
  );
});

test('an expression that would loop for too long fails', () => {
  enforce(validating('lists.range(5000).all(a, lists.range(5000).all(b, a + b >= 0))'));
  expect(write()).toContain('actual cost limit exceeded');
});
