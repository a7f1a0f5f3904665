import { describe, expect, it } from 'vitest';
import type { EndpointSlice, Service } from '../../../model/api/generated/types.ts';
import { restoreRules, type ServiceRules } from './packet-filter.ts';

const config = { clusterCIDR: '10.244.0.0/16', masqueradeAll: false, nodePortAddresses: [], localhostNodePorts: true };
const node = { name: 'kind-worker', ip: '172.18.0.3', zone: '' };

function rules(addresses: [ip: string, node: string][], spec: object = {}): ServiceRules {
  const service = {
    metadata: { name: 'web', namespace: 'shop' },
    spec: { clusterIP: '10.96.20.5', ports: [{ port: 80, protocol: 'TCP' }], ...spec },
  } as Service;
  const slice = {
    metadata: { name: 'web-x', namespace: 'shop' },
    addressType: 'IPv4',
    ports: [{ name: '', port: 8080, protocol: 'TCP' }],
    endpoints: addresses.map(([ip, nodeName]) => ({ addresses: [ip], nodeName, conditions: { ready: true } })),
  } as EndpointSlice;
  return { service, slices: [slice] };
}

describe('the packet filter', () => {
  const both = rules([
    ['10.244.1.7', 'kind-worker'],
    ['10.244.2.4', 'kind-worker2'],
  ]);

  it('changes only what a partial restore names, and nothing before the first full one', () => {
    const partial = { large: true, set: [], remove: ['shop/web'] };
    expect(restoreRules(null, partial)).toBeNull();
    const filter = restoreRules(null, { full: { config, node }, large: false, set: [['shop/web', both]], remove: [] });
    const after = restoreRules(filter, partial);
    expect(after?.large).toBe(true);
    expect(after?.services.size).toBe(0);
  });
});
