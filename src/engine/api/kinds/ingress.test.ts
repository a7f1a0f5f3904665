import { expect, test } from 'vitest';
import type { Ingress, IngressSpec } from '../../../model/api/generated/types.ts';
import { applyDefaults } from './defaults.ts';
import { ingress } from './ingress.ts';
import { validateCreate } from './validation.ts';

const ingressOf = (spec: IngressSpec, annotations = {}): Ingress =>
  applyDefaults({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'Ingress',
    metadata: { name: 'cafe', namespace: 'default', annotations },
    spec,
  });
const backend = { service: { name: 'tea', port: { number: 80 } } };
const to = (path: object, host = 'cafe.example.com'): IngressSpec => ({
  rules: [{ host, http: { paths: [{ path: '/tea', pathType: 'Prefix', backend, ...path }] } }],
});

test.each<[string, IngressSpec, string[]]>([
  ['nothing is wrong', to({}), []],
  ['nothing is said', {}, ['Invalid spec']],
  ['no type of path', to({ pathType: undefined }), ['Required spec.rules[0].http.paths[0].pathType']],
  ['a path from nowhere', to({ path: 'tea' }), ['Invalid spec.rules[0].http.paths[0].path']],
  ['a path that climbs', to({ path: '/tea/..' }), ['Invalid spec.rules[0].http.paths[0].path']],
  ['a star in the middle', to({}, 'a.*.com'), ['Invalid spec.rules[0].host']],
  ['a star in front', to({}, '*.example.com'), []],
  ['an address as host', to({}, '10.0.0.1'), ['Invalid spec.rules[0].host']],
  [
    'a port by name and number',
    to({ backend: { service: { name: 'tea', port: { name: 'http', number: 80 } } } }),
    ['Invalid spec.rules[0].http.paths[0].backend'],
  ],
  ['nobody behind it', to({ backend: {} }), ['Invalid spec.rules[0].http.paths[0].backend']],
])('%s', (_what, spec, expected) => {
  expect(validateCreate(ingressOf(spec)).map(({ type, field }) => `${type} ${field}`)).toEqual(expected);
});

test('shows its class, hosts and address', () => {
  const more = ['a', 'b', 'c', 'd'].map((host) => ({ host: `${host}.example.com` }));
  const status = { loadBalancer: { ingress: [{ ip: '172.18.0.2' }] } };
  const cells = ingress.columns.cells({ ...ingressOf({ ingressClassName: 'nginx', rules: more }), status }, 0);
  expect(cells.slice(0, 5)).toEqual([
    'cafe',
    'nginx',
    'a.example.com,b.example.com,c.example.com + 1 more...',
    '172.18.0.2',
    '80',
  ]);
});
