// @module-tag slow

import { describe, expect, it } from 'vitest';
import type { ClusterOptions, Fault } from '../../../model/cluster.ts';
import type { ClientState } from '../../api/client/state.ts';
import { createCluster, restore, type SimulatedCluster } from '../../index.ts';
import { componentView } from '../../observe/component-view.ts';

const WORKERS = ['kind-worker', 'kind-worker2', 'kind-worker3', 'kind-worker4'];

function clusterOf(options: ClusterOptions, isShared: boolean): SimulatedCluster {
  const cluster = createCluster({ seed: 3, workers: WORKERS.length, zones: ['a', 'b'], ...options });
  return isShared ? sharing(cluster) : cluster;
}

function sharing(cluster: SimulatedCluster): SimulatedCluster {
  cluster.sharedWatches.maxMachinesApart = 0;
  return cluster;
}

/** A Service and a slice of its own, with fixed addresses. Its rules differ from node to node and from zone to zone. */
function serviceOf(n: number): object[] {
  const name = `s${n}`;
  const ports = [{ name: 'http', port: 80 }];
  const spec = { clusterIP: `10.96.9.${n}`, ports, ...(n % 2 === 0 && { internalTrafficPolicy: 'Local' }) };
  const endpoints = WORKERS.map((nodeName, i) => ({
    addresses: [`10.244.${n}.${200 + i}`],
    nodeName,
    hints: { forZones: [{ name: i % 2 === 0 ? 'a' : 'b' }] },
  }));
  const metadata = { name, labels: { 'kubernetes.io/service-name': name } };
  return [
    { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec },
    { apiVersion: 'discovery.k8s.io/v1', kind: 'EndpointSlice', metadata, addressType: 'IPv4', ports, endpoints },
  ];
}

const clientOf = (cluster: SimulatedCluster, address: string): ClientState | undefined =>
  cluster.kernel.state<{ client: ClientState }>(address)?.client;

/** What each worker knows of the Services, and the rules that it has for them. */
function nodesOf(cluster: SimulatedCluster): object[] {
  return WORKERS.map((node) => {
    const proxy = componentView(cluster.kernel, `kube-proxy@${node}`)?.view as Record<string, unknown>;
    const machine = componentView(cluster.kernel, `machine@${node}`)?.view as { endpoints?: object };
    return {
      rules: cluster
        .iptablesSave(node)
        .split('\n')
        .filter((line) => line.includes('default/s'))
        .sort(),
      shown: Object.entries(machine.endpoints ?? {})
        .filter(([service]) => service.startsWith('default/s'))
        .sort(),
      proxy: [proxy.hears, proxy.services, proxy.healthy],
      kubelet: [...(clientOf(cluster, `kubelet@${node}`)?.informers.services?.objects.keys() ?? [])].sort(),
    };
  });
}

const followersIn = (cluster: SimulatedCluster): string[] =>
  [...cluster.kernel.processes.keys()].filter((address) => clientOf(cluster, address)?.follows !== undefined);

const leaderIn = (cluster: SimulatedCluster): string =>
  WORKERS.find((node) => clientOf(cluster, `kube-proxy@${node}`)?.leads !== undefined) ?? (WORKERS[0] as string);

const followerIn = (cluster: SimulatedCluster): string =>
  WORKERS.find((node) => clientOf(cluster, `kube-proxy@${node}`)?.follows !== undefined) as string;

const FAULTS: readonly ((node: string) => Fault)[] = [
  (target) => ({ kind: 'partition', target }),
  (target) => ({ kind: 'kube-proxy-stop', target }),
  (target) => ({ kind: 'kubelet-stop', target }),
  (target) => ({ kind: 'node-power-off', target }),
  (node) => ({ kind: 'link-latency', target: `kube-proxy@${node}`, ms: 15_000 }),
];

describe('nodes that share watches', () => {
  it.each([
    ['kind', {}, FAULTS],
    ['ha', { profile: 'ha', etcdMembers: 1, controlPlanes: 2 }, FAULTS.slice(0, 2)],
  ] as const)('are the same as nodes that do not, whichever falls behind (%s)', (_name, options, faults) => {
    const plain = clusterOf(options, false);
    const shared = clusterOf(options, true);
    let services = 0;
    const both = (act: (cluster: SimulatedCluster) => void): void => [plain, shared].forEach(act);
    const change = (): void => {
      services++;
      both((cluster) => {
        cluster.apply(serviceOf(services));
        cluster.advance(3_000);
      });
      expect(nodesOf(shared)).toEqual(nodesOf(plain));
    };
    change();
    const grouped = followersIn(shared).length;
    expect(grouped).toBeGreaterThanOrEqual(WORKERS.length - 1);
    expect(followersIn(plain)).toEqual([]);
    for (const fault of faults) {
      for (const pick of [followerIn, leaderIn]) {
        const node = pick(shared);
        const before = nodesOf(shared)[WORKERS.indexOf(node)];
        both((cluster) => cluster.inject(fault(node)));
        change();
        const [behind, other] = [node, followerIn(shared)].map((one) => nodesOf(shared)[WORKERS.indexOf(one)]);
        if (fault(node).kind === 'partition') expect(behind).toEqual(before);
        expect(JSON.stringify(other)).toContain(`default/s${services}`);
        both((cluster) => {
          cluster.heal();
          cluster.advance(60_000);
        });
        change();
      }
    }
    expect(followersIn(shared).length).toBe(grouped);
  });

  it('each lose their watches with the API server, and find each other again', () => {
    const plain = clusterOf({}, false);
    const shared = clusterOf({}, true);
    for (const cluster of [plain, shared]) {
      cluster.apply(serviceOf(1));
      cluster.advance(3_000);
      cluster.inject({ kind: 'component-crash', target: 'apiserver' });
      cluster.advance(100);
    }
    expect(followersIn(shared)).toEqual([]);
    expect(nodesOf(shared)).toEqual(nodesOf(plain));
    for (const cluster of [plain, shared]) {
      cluster.advance(60_000);
      cluster.apply(serviceOf(2));
      cluster.advance(3_000);
    }
    expect(followersIn(shared).length).toBe(WORKERS.length);
    expect(nodesOf(shared)).toEqual(nodesOf(plain));
  });

  it('receive a change once, and frames show it on every node', () => {
    const cluster = clusterOf({}, true);
    cluster.apply(serviceOf(1));
    cluster.advance(3_000);
    const since = cluster.kernel.nextMessageId;
    const views = new Map<string, unknown>();
    cluster.observe(({ components }) => {
      for (const { address, view } of components) views.set(address, view);
    });
    cluster.apply(serviceOf(2));
    cluster.advance(3_000);
    const told = [...cluster.kernel.log.from(since)].filter(({ body }) => body.type === 'watchEvents');
    expect(new Set(told.map(({ to }) => to).filter((to) => to.startsWith('kube-proxy@'))).size).toBe(1);
    WORKERS.forEach((node, i) => {
      expect(views.get(`machine@${node}`)).toMatchObject({ endpoints: { 'default/s2': [`10.244.2.${200 + i}`] } });
    });
  });

  it('keep no table in common, and still tell a load balancer where the pods of a Service are', () => {
    const [plain, shared] = [false, true].map((isShared) => {
      const cluster = clusterOf({ profile: 'cloud' }, isShared);
      cluster.run('kubectl create deployment web --image=nginx:1.27');
      const spec = {
        type: 'LoadBalancer',
        externalTrafficPolicy: 'Local',
        selector: { app: 'web' },
        ports: [{ port: 80 }],
      };
      cluster.apply({ apiVersion: 'v1', kind: 'Service', metadata: { name: 'web' }, spec });
      cluster.advance(120_000);
      const answers = new Set<string>();
      cluster.advanceTo(cluster.now + 30_000, ({ from, body }) => {
        if (body.type === 'healthChecked') answers.add(`${from} ${body.status}`);
        return false;
      });
      const proxies = [...cluster.kernel.processes.keys()].filter((address) => address.startsWith('kube-proxy@'));
      const tables = new Set(proxies.map((address) => clientOf(cluster, address)?.informers.services?.objects));
      expect([tables.size, followersIn(cluster).length > 0]).toEqual([proxies.length, isShared]);
      return [...answers].sort();
    });
    expect(plain?.join()).toMatch(/200.*503|503.*200/);
    expect(shared).toEqual(plain);
  });

  it('continue from a snapshot and from a moment exactly as the original', () => {
    const cluster = clusterOf({}, true);
    cluster.apply(serviceOf(1));
    cluster.advance(3_000);
    cluster.apply(serviceOf(2));
    cluster.inject({ kind: 'partition', target: followerIn(cluster), forMs: 5_000 });
    const copies = [restore(JSON.parse(JSON.stringify(cluster.snapshot()))), cluster.fork()].map(sharing);
    const digests = [cluster, ...copies].map((one) => {
      one.apply(serviceOf(3));
      one.inject({ kind: 'node-power-off', target: leaderIn(one) });
      one.advance(20_000);
      one.apply(serviceOf(4));
      one.advance(3_000);
      return one.digest();
    });
    expect(new Set(digests).size).toBe(1);
  });
});
