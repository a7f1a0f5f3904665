// @module-tag slow

import { describe, expect, it } from 'vitest';
import app from '../../examples/load-balancer.yaml?raw';
import type { Pod, Service } from '../../model/api/generated/types.ts';
import controller from '../../ui/features/cloud/cloud-controller-manager.yaml?raw';
import { type ClusterOptions, createCluster, restore, type SimulatedCluster } from '../index.ts';
import { health } from '../observe/health.ts';
import { claim, live, on, podOf, user } from './storage.ts';
import { typist } from './typist.ts';

const inCloud = (options: ClusterOptions = {}) => createCluster({ seed: 1, profile: 'cloud', workers: 2, ...options });

const addresses = (cluster: SimulatedCluster): string[] =>
  (cluster.list('Service', 'default') as Service[]).flatMap(
    ({ status }) => status?.loadBalancer?.ingress?.[0]?.ip ?? [],
  );

function answeredOfTen(cluster: SimulatedCluster): number {
  cluster.ask({ to: `http://${addresses(cluster)[0]}`, perSecond: 10, times: 10 });
  cluster.advance(2_000);
  return cluster.usersTotal().answered;
}

describe('a cluster in a cloud', () => {
  it.each<ClusterOptions>([{ controlPlanes: 0 }, { controlPlanes: 3 }])(
    'answers at its public address: %j',
    (options) => {
      const cluster = inCloud(options);
      cluster.apply(app);
      cluster.advance(40_000);
      expect(answeredOfTen(cluster)).toBe(10);
    },
  );

  it('answers the laptop over the rules that nft lists on a node', () => {
    const { cluster, run } = typist({ profile: 'cloud', proxyConfig: { mode: 'nftables' } });
    cluster.apply(app);
    cluster.advance(40_000);
    expect(run('docker exec kind-worker iptables-save -t mangle')).toContain(':KUBE-IPTABLES-HINT');
    const [address] = addresses(cluster);
    expect(run(`curl -s ${address}`)).toContain('Welcome to nginx');
    expect(run('docker exec kind-worker nft list map ip kube-proxy service-ips')).toContain(address);
    expect(run('docker exec kind-worker nft list table ip other')).toContain('No such file');
  });

  it('runs no pod until its controller is installed', () => {
    const cluster = inCloud({ cloudController: false });
    const state = () => health(cluster.kernel).find(({ id }) => id === 'cloud')?.state;
    cluster.apply(app);
    cluster.advance(60_000);
    expect(new Set((cluster.list('Pod', 'default') as Pod[]).map(({ status }) => status?.phase))).toEqual(
      new Set(['Pending']),
    );
    expect(state()).toBe('stopped');
    cluster.apply(controller);
    cluster.advance(90_000);
    expect(state()).toBe('works');
    expect(answeredOfTen(cluster)).toBe(10);
  });

  it('waits for a slow API, and goes on from a snapshot as it would have', () => {
    const cluster = inCloud();
    cluster.inject({ kind: 'cloud-api-slow' });
    cluster.apply(app);
    cluster.advance(30_000);
    expect(addresses(cluster)).toEqual([]);
    const other = restore(JSON.parse(JSON.stringify(cluster.snapshot())));
    for (const one of [cluster, other]) one.advance(60_000);
    expect(addresses(other)).toHaveLength(1);
    expect(other.list('Event')).toEqual(cluster.list('Event'));
  });

  it('gets the answers that a slow API owes as soon as it is healed', () => {
    const cluster = inCloud();
    cluster.inject({ kind: 'cloud-api-slow', ms: 600_000, forMs: 20_000 });
    cluster.apply(app);
    cluster.advance(21_000);
    expect(addresses(cluster)).toHaveLength(1);
  });

  it('attaches a disk again to a machine that was replaced before anybody noticed', () => {
    const cluster = live(
      inCloud({ controlPlanes: 0 }),
      [claim('data'), user('keeper', 'data', on('kind-worker2'))],
      30,
    );
    cluster.inject({ kind: 'cloud-vm-gone', target: 'kind-worker2', forMs: 500 });
    cluster.advance(90_000);
    expect(podOf(cluster, 'keeper').status?.containerStatuses).toMatchObject([
      { ready: true, state: { running: { startedAt: expect.stringContaining('T00:01:') } } },
    ]);
  });

  it('refuses faults of what is not there', () => {
    const cluster = inCloud();
    expect(() => cluster.inject({ kind: 'cloud-lb-stop', target: 'default/web' })).toThrow('it has none at all');
    expect(() => cluster.inject({ kind: 'cloud-vm-gone', target: 'nowhere' })).toThrow('nowhere');
    expect(() => createCluster().inject({ kind: 'cloud-quota' })).toThrow('in no cloud');
    expect(cluster.faults).toEqual([]);
  });
});
