// @module-tag slow

import { describe, expect, it } from 'vitest';
import type { Pod } from '../../../model/api/generated/types.ts';
import { createCluster, restore, type SimulatedCluster, type UsersSpec } from '../../index.ts';

const pod = (name: string, container: object, spec: object = {}): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, labels: { app: name } },
  spec: { nodeName: 'kind-worker', restartPolicy: 'Never', containers: [{ name, ...container }], ...spec },
});
const service = (name: string, clusterIP: string): object => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { name },
  spec: { clusterIP, selector: { app: name }, ports: [{ port: 80 }] },
});

const shop = createCluster({ workers: 2 });
shop.apply([pod('web', { image: 'nginx:1.27' }), service('web', '10.96.20.5'), service('empty', '10.96.20.6')]);
shop.settle();

function outputOf(script: string, cluster = shop.fork(), spec: object = {}): string {
  cluster.apply(pod('client', { image: 'busybox', command: ['sh', '-c', script] }, spec));
  // Linux gives up a connection after 130 s.
  cluster.advance(150_000);
  return cluster.logs('default', 'client');
}

describe('scripts on the network', () => {
  it.each([
    ['wget -qO- http://web', '<title>Welcome to nginx!</title>'],
    ['nslookup web', 'Name:\tweb.default.svc.cluster.local\nAddress: 10.96.20.5'],
    ['wget -qO- http://example.com', '# A stand-in'],
    ['nslookup nobody', 'NXDOMAIN'],
    ['wget -qO- http://nobody', "wget: bad address 'nobody'"],
    ['wget -qO- http://empty', "wget: can't connect to remote host (10.96.20.6): Connection refused"],
    ['wget -qO- http://localhost', "wget: can't connect to remote host (127.0.0.1): Connection refused"],
    ['wget -qO- http://web:81', 'wget: download timed out'],
    ['x=$(wget -qO- http://web/nothing) || echo "status $?"', 'status 1'],
  ])('%s says %s', (script, said) => {
    expect(outputOf(script)).toContain(said);
  });

  it('meet NetworkPolicies, on their way to the name server too', () => {
    const cluster = shop.fork();
    const spec = { podSelector: {}, policyTypes: ['Egress'] };
    cluster.apply({ apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'closed' }, spec });
    expect(outputOf('nslookup web; wget -qO- 192.0.2.10', cluster)).toMatch(
      /no servers could be reached.*download timed out/s,
    );
    expect(cluster.follow()?.failure?.because).toBe('policy');
  });

  it('time out, and do not blame DNS, when the server waits for another one', () => {
    const cluster = shop.fork();
    const env = [{ name: 'STOCK_HOST', value: '192.0.2.10' }];
    const spec = { podSelector: { matchLabels: { app: 'front' } }, policyTypes: ['Egress'] };
    cluster.apply([
      pod('front', { image: 'orrery/shop:1.0', env: [...env, { name: 'PORT', value: '80' }] }),
      service('front', '10.96.20.7'),
      { apiVersion: 'networking.k8s.io/v1', kind: 'NetworkPolicy', metadata: { name: 'closed' }, spec },
    ]);
    cluster.settle();
    expect(outputOf('wget -T 2 -qO- http://front/stock', cluster)).toContain('download timed out');
  });

  it('know the names of the world and no Service on the network of their machine', () => {
    const said = outputOf('nslookup example.com; wget -qO- web', shop.fork(), { hostNetwork: true });
    expect(said).toMatch(/Address: 192\.0\.2\.10.*bad address 'web'/s);
  });

  it('are counted when they ask for ever, let the cluster settle, and go on alike however time is moved', () => {
    const cluster = shop.fork();
    outputOf('while true; do wget -qO /dev/null web; sleep 0.2; done', cluster);
    expect(cluster.settle(60_000)).toBe(true);
    const [users] = cluster.users();
    expect(users).toMatchObject({
      name: 'Pod/default/client',
      isScript: true,
      isAsking: true,
      service: 'Service/default/web',
    });
    expect(users?.nodes?.['kind-worker']?.answered).toBeGreaterThan(60);
    const twin = restore(JSON.parse(JSON.stringify(cluster.snapshot())));
    cluster.advance(3_000);
    twin.runUntil(() => false, 3_000);
    expect(twin.digest()).toBe(cluster.digest());
  });
});

describe('names', () => {
  function asking(spec: UsersSpec): SimulatedCluster {
    const cluster = shop.fork();
    cluster.ask({ from: 'Pod/default/web', ...spec });
    cluster.advance(500);
    return cluster;
  }

  it('of the world are kept by CoreDNS for 30 s', () => {
    const cluster = asking({ to: 'dns:example.com', keepAlive: true });
    expect(cluster.follow()?.lookUp).toMatchObject({ queries: 4, ttl: 30, isForwarded: true });
    cluster.advance(10_000);
    expect(cluster.follow()?.lookUp).toEqual({
      server: '10.96.0.10',
      name: 'example.com',
      records: ['192.0.2.10'],
      queries: 4,
      ttl: 20,
    });
  });

  it('are believed by a client that keeps them until their time is over', () => {
    const cluster = asking({ to: 'dns:web', keepsNames: true });
    cluster.delete({ kind: 'Service', name: 'web' });
    cluster.advance(25_000);
    expect(cluster.follow()?.lookUp?.records).toEqual(['10.96.20.5']);
    cluster.advance(10_000);
    expect(cluster.follow()?.lookUp?.records).toEqual([]);
  });

  it('from one UDP socket go to one server, even a dead one, until kube-proxy flushes the entry', () => {
    const cluster = asking({ to: 'dns:web', keepAlive: true });
    const first = cluster.follow()?.endpoint;
    const server = (cluster.list('Pod', 'kube-system') as Pod[]).find(({ status }) => `${status?.podIP}:53` === first);
    cluster.inject({ kind: 'kube-proxy-stop', target: 'kind-worker' });
    cluster.delete({ kind: 'Pod', namespace: 'kube-system', name: server?.metadata.name ?? '' });
    cluster.advance(20_000);
    expect(cluster.users()[0]?.endpoints.map(({ address }) => address)).toEqual([first]);
    expect(cluster.follow()?.end).not.toBe('answered');
    cluster.heal();
    cluster.advance(20_000);
    expect(cluster.follow()).toMatchObject({ end: 'answered', isKept: true });
    expect(cluster.follow()?.endpoint).not.toBe(first);
  });
});
