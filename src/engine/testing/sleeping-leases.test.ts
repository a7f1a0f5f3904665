// @module-tag slow

/** In a large cluster the timers of the nodes' Leases sleep. Every node must still be able to fail by itself. */
import { describe, expect, it } from 'vitest';
import type { Lease, Node } from '../../model/api/generated/types.ts';
import { timeOf } from '../api/time.ts';
import { createCluster, restore, type SimulatedCluster } from '../index.ts';
import { job, service } from './workloads.ts';

const MINUTE = 60_000;
const NODE = 'kind-worker7';
const quiet = createCluster({ workers: 70 });
quiet.advance(2 * MINUTE + 3_300);

const nodesWith = (cluster: SimulatedCluster, type: string, status: string): string[] =>
  (cluster.list('Node') as Node[])
    .filter((node) => node.status?.conditions?.some((one) => one.type === type && one.status === status))
    .map(({ metadata }) => metadata.name);
const leasesOf = (cluster: SimulatedCluster): Lease[] => cluster.list('Lease', 'kube-node-lease') as Lease[];
const versions = (cluster: SimulatedCluster) => leasesOf(cluster).map(({ metadata }) => metadata.resourceVersion);
const ageOf = (cluster: SimulatedCluster, { spec }: Lease): number => cluster.now - (timeOf(spec.renewTime) as number);

describe('a large, quiet cluster', () => {
  it('starts an app without renewing a Lease, and its readers see fresh ones', () => {
    const cluster = quiet.fork();
    cluster.apply([job('j', 'sleep 1'), service('j')]);
    cluster.advance(2 * MINUTE);
    expect(versions(cluster)).toEqual(versions(quiet));
    expect(Math.max(...leasesOf(cluster).map((lease) => ageOf(cluster, lease)))).toBeLessThanOrEqual(10_000);
    expect(nodesWith(cluster, 'Ready', 'True')).toHaveLength(71);
  });

  it.each(['node-power-off', 'kubelet-stop'] as const)(
    'notices %s after the grace period, and on no other node',
    (kind) => {
      const cluster = quiet.fork();
      const age = ageOf(cluster, cluster.get('Lease', 'kube-node-lease', NODE) as Lease);
      cluster.inject({ kind, target: NODE });
      cluster.advance(50_000 - age - 1);
      expect(nodesWith(cluster, 'Ready', 'Unknown')).toEqual([]);
      cluster.advance(11_000);
      expect(nodesWith(cluster, 'Ready', 'Unknown')).toEqual([NODE]);
      cluster.advance(2 * MINUTE);
      expect(nodesWith(cluster, 'Ready', 'True')).toHaveLength(70);
    },
  );

  it('makes a deleted Lease anew within a period', () => {
    const cluster = quiet.fork();
    cluster.delete({ kind: 'Lease', namespace: 'kube-node-lease', name: NODE });
    cluster.advance(10_100);
    expect(leasesOf(cluster)).toHaveLength(71);
  });

  it('notices a disk that a pod fills', () => {
    const cluster = quiet.fork();
    cluster.apply(job('j', 'dd if=/dev/zero of=/big bs=1G count=9999; sleep 99'));
    cluster.advance(30_000);
    expect(nodesWith(cluster, 'DiskPressure', 'True')).not.toEqual([]);
  });

  it('continues from a snapshot like the original, through the next real renewals', () => {
    const original = quiet.fork();
    const restored = restore(JSON.parse(JSON.stringify(quiet.snapshot())));
    original.advance(11 * MINUTE);
    restored.advance(11 * MINUTE);
    expect(leasesOf(restored)).toEqual(leasesOf(original));
    expect(versions(original).filter((version) => versions(quiet).includes(version))).toEqual([]);
    expect(original.list('Event').filter((event) => JSON.stringify(event).includes('NodeNotReady'))).toEqual([]);
  });
});
