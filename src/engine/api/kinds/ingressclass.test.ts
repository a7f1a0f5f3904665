import { expect, test } from 'vitest';
import type { IngressClass, IngressClassSpec } from '../../../model/api/generated/types.ts';
import { applyDefaults } from './defaults.ts';
import { ingressClass } from './ingressclass.ts';
import { validateCreate, validateUpdate } from './validation.ts';

const classOf = (spec: IngressClassSpec): IngressClass =>
  applyDefaults({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'IngressClass',
    metadata: { name: 'nginx', uid: 'u', resourceVersion: '1' },
    spec,
  });
const controller = 'k8s.io/ingress-nginx';
const parameters = { apiGroup: 'k8s.example.com', kind: 'IngressParameters', name: 'external' };

test.each<[string, IngressClassSpec, string[]]>([
  ['nothing is wrong', { controller, parameters }, []],
  ['nobody looks after it', {}, ['Required spec.controller']],
  ['a controller without a domain', { controller: 'nginx' }, ['Invalid spec.controller']],
  ['a path with a blank', { controller: 'k8s.io/a b' }, ['Invalid spec.controller']],
  [
    'parameters of a namespace, without one',
    { controller, parameters: { ...parameters, scope: 'Namespace' } },
    ['Required spec.parameters.namespace'],
  ],
  [
    'parameters of the cluster, in a namespace',
    { controller, parameters: { ...parameters, namespace: 'default' } },
    ['Forbidden spec.parameters.namespace'],
  ],
])('%s', (_what, spec, expected) => {
  expect(validateCreate(classOf(spec)).map(({ type, field }) => `${type} ${field}`)).toEqual(expected);
});

test('its controller stays', () => {
  const [error] = validateUpdate(classOf({ controller: 'example.com/other' }), classOf({ controller }));
  expect(error).toMatchObject({ field: 'spec.controller', detail: 'field is immutable' });
});

test('shows its parameters by kind, group and name', () => {
  const cells = ingressClass.columns.cells(classOf({ controller, parameters }), 0);
  expect(cells.slice(0, 3)).toEqual(['nginx', controller, 'IngressParameters.k8s.example.com/external']);
});
