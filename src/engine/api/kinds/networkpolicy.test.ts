import { expect, test } from 'vitest';
import type { NetworkPolicy, NetworkPolicySpec } from '../../../model/api/generated/types.ts';
import { applyDefaults } from './defaults.ts';
import { validateCreate } from './validation.ts';

const policyOf = (spec: Partial<NetworkPolicySpec>): NetworkPolicy =>
  applyDefaults({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name: 'guests', namespace: 'default' },
    spec: { podSelector: {}, ...spec },
  });

test.each<[string, Partial<NetworkPolicySpec>, string[]]>([
  ['nothing is wrong', { ingress: [{ from: [{ podSelector: {} }], ports: [{ port: 80, endPort: 90 }] }] }, []],
  ['nobody is named', { ingress: [{ from: [{}] }] }, ['Required spec.ingress[0].from[0]']],
  [
    'a range and a selector',
    { egress: [{ to: [{ podSelector: {}, ipBlock: { cidr: '10.0.0.0/8' } }] }] },
    ['Forbidden spec.egress[0].to[0]'],
  ],
  [
    'an exception outside of the range',
    { ingress: [{ from: [{ ipBlock: { cidr: '10.0.0.0/16', except: ['10.1.0.0/24'] } }] }] },
    ['Invalid spec.ingress[0].from[0].ipBlock.except[0]'],
  ],
  [
    'no range',
    { ingress: [{ from: [{ ipBlock: { cidr: '10.0.0.0' } }] }] },
    ['Invalid spec.ingress[0].from[0].ipBlock.cidr'],
  ],
  [
    'ports backwards',
    { ingress: [{ ports: [{ port: 90, endPort: 80 }] }] },
    ['Invalid spec.ingress[0].ports[0].endPort'],
  ],
  [
    'an end without a beginning',
    { ingress: [{ ports: [{ endPort: 80 }] }] },
    ['Invalid spec.ingress[0].ports[0].endPort'],
  ],
  ['a type that is none', { policyTypes: ['Incoming' as 'Ingress'] }, ['NotSupported spec.policyTypes[0]']],
])('%s', (_what, spec, expected) => {
  expect(validateCreate(policyOf(spec)).map(({ type, field }) => `${type} ${field}`)).toEqual(expected);
});

test.each<[Partial<NetworkPolicySpec>, string[]]>([
  [{}, ['Ingress']],
  [{ egress: [] }, ['Ingress']],
  [{ egress: [{}] }, ['Ingress', 'Egress']],
  [{ policyTypes: ['Egress'] }, ['Egress']],
])('%j is about %j', (spec, types) => {
  expect(policyOf(spec).spec?.policyTypes).toEqual(types);
});
