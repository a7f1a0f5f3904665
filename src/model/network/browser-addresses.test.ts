import { expect, it } from 'vitest';
import type { KubernetesObject } from '../api/object.ts';
import { addressOfHost, addressOfObject, browserAddresses, openPorts } from './browser-addresses.ts';

const object = (kind: string, name: string, rest: object): KubernetesObject => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, namespace: 'default' },
  ...rest,
});
const node = (address: string, status: string): KubernetesObject =>
  object('Node', address, {
    status: { addresses: [{ type: 'InternalIP', address }], conditions: [{ type: 'Ready', status }] },
  });
const service = (name: string, port: object, status = {}): KubernetesObject =>
  object('Service', name, { spec: { selector: { app: name }, ports: [port] }, status });

const paths = [{ path: '/api(/|$)(.*)', backend: { service: { name: 'api' } } }];
const ALL = [
  node('172.18.0.2', 'Unknown'),
  node('172.18.0.3', 'True'),
  service('api', { port: 80 }),
  service('inner', { port: 80 }),
  service('dns', { port: 53, nodePort: 30053, protocol: 'UDP' }),
  service('web', { port: 80, nodePort: 30080 }),
  service('shop', { port: 8080, nodePort: 30081 }, { loadBalancer: { ingress: [{ ip: '203.0.113.9' }] } }),
  object('Ingress', 'front', { spec: { rules: [{ host: '*.example.com', http: { paths } }] } }),
];
const store = { list: (kind: string) => ALL.filter((one) => one.kind === kind) } as Parameters<
  typeof browserAddresses
>[0];

it('lists Ingresses, load balancers, and node ports at a node that is ready', () => {
  expect(browserAddresses(store).map(({ address }) => address)).toEqual([
    'www.example.com/api',
    '172.18.0.3:30080',
    '203.0.113.9:8080',
  ]);
});

it('a pod is reached through its Service, if anything leads to that', () => {
  const pod = object('Pod', 'one', {});
  expect(addressOfObject(store, pod, { app: 'api' })).toBe('www.example.com/api');
  expect(addressOfObject(store, pod, { app: 'inner' })).toBeUndefined();
});

it('only the hosts of the cluster resolve', () => {
  expect(['a.example.com', 'example.org'].map((host) => addressOfHost(store, host))).toEqual(['127.0.0.1', undefined]);
});

it('a forwarded port or a host port leads to its pod, and to the workload and the Service of that pod', () => {
  const pod = (name: string, ports: object[]): KubernetesObject => ({
    ...object('Pod', name, { spec: { nodeName: '172.18.0.3', containers: [{ ports }] }, status: { phase: 'Running' } }),
    metadata: { name, namespace: 'default', labels: { app: name } },
  });
  const [inner, edge] = [pod('inner', []), pod('edge', [{ hostPort: 8081 }])];
  const all = { list: (kind: string) => [...ALL, inner, edge].filter((one) => one.kind === kind) } as typeof store;
  const forwards = { 9000: 'Pod/default/inner' };
  const deployment = object('Deployment', 'any', {});
  expect(addressOfObject(all, inner, { app: 'inner' }, forwards)).toBe('localhost:9000');
  expect(addressOfObject(all, deployment, { app: 'inner' }, forwards)).toBe('localhost:9000');
  expect(addressOfObject(all, service('inner', { port: 80 }), undefined, forwards)).toBe('localhost:9000');
  expect(addressOfObject(all, object('Pod', 'other', {}), { app: 'inner' }, forwards)).toBeUndefined();
  expect(addressOfObject(all, deployment, { app: 'edge' }, forwards)).toBe('172.18.0.3:8081');
});

it('a forwarded port is not offered once its pod is gone', () => {
  const withPod = { list: () => [object('Pod', 'here', {})] };
  const forwards = { 8080: { pod: 'Pod/default/here', node: 'a' }, 8081: { pod: 'Pod/default/gone', node: 'a' } };
  expect(openPorts(withPod, { ports: [8001, 8080, 8081], forwards })).toEqual([8001, 8080]);
});
