// @module-tag slow

import { describe, expect, it } from 'vitest';
import type { Node } from '../../../model/api/generated/types.ts';
import { type ClusterOptions, createCluster, restore, type SimulatedCluster } from '../../index.ts';
import { health } from '../../observe/health.ts';

const withZones = (options: ClusterOptions = {}): SimulatedCluster =>
  createCluster({ seed: 1, controlPlanes: 0, workers: 12, zones: ['a', 'b'], addons: false, ...options });

const dark = ({ kernel }: SimulatedCluster): string[] =>
  [...kernel.machines.values()].flatMap(({ name, powered }) => (powered ? [] : name.replace('kind-worker', '')));

/** The seconds between the NoExecute taints of the nodes, in the order in which they got them. */
function taintGaps(cluster: SimulatedCluster): number[] {
  const taints = (cluster.list('Node') as Node[]).flatMap(({ spec }) => spec.taints ?? []);
  const times = taints.flatMap(({ effect, timeAdded = '' }) =>
    effect === 'NoExecute' ? Date.parse(timeAdded) / 1000 : [],
  );
  return times.sort((a, b) => a - b).flatMap((time, i) => (i === 0 ? [] : time - (times[i - 1] as number)));
}

const unready = (cluster: SimulatedCluster): number =>
  (cluster.list('Node') as Node[]).filter(({ status }) =>
    status?.conditions?.some((one) => one.type === 'Ready' && one.status !== 'True'),
  ).length;

describe('a zone without power', () => {
  it.each([1, 2, 3])('has its nodes tainted ten seconds apart, and comes back whole (seed %i)', (seed) => {
    const cluster = withZones({ seed });
    const id = cluster.inject({ kind: 'zone-outage', target: 'b' });
    expect(dark(cluster)).toEqual(['2', '4', '6', '8', '10', '12']);
    cluster.advance(130_000);
    // The first may have come before the zone's state changed, which takes a new limiter.
    expect(taintGaps(cluster).slice(1)).toEqual([10, 10, 10, 10]);
    const twin = restore(JSON.parse(JSON.stringify(cluster.snapshot())));
    for (const one of [cluster, twin]) {
      one.heal(id);
      one.advance(60_000);
    }
    expect([dark(cluster), unready(cluster), taintGaps(cluster)]).toEqual([[], 0, []]);
    expect(twin.digest()).toBe(cluster.digest());
  });

  it('stops tainting when most of a small zone is down, and slows down in a large one', () => {
    const small = withZones();
    small.inject({ kind: 'zone-outage', target: 'b', percent: 60 });
    small.advance(200_000);
    expect(unready(small)).toBe(4);
    expect(taintGaps(small).length).toBeLessThan(2);

    const large = withZones({ workers: 51, zones: ['b'] });
    large.inject({ kind: 'zone-outage', target: 'b', percent: 60 });
    large.advance(370_000);
    expect(unready(large)).toBe(31);
    expect(taintGaps(large).slice(-2)).toEqual([100, 100]);
  });

  it('keeps the rate while it takes half a minute to set the pods of the zone to not ready', () => {
    const cluster = withZones({ workers: 100 });
    const template = {
      metadata: { labels: { app: 'web' } },
      spec: { nodeSelector: { 'topology.kubernetes.io/zone': 'b' }, containers: [{ name: 'web', image: 'nginx' }] },
    };
    const spec = { replicas: 600, selector: { matchLabels: { app: 'web' } }, template };
    cluster.apply({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'web' }, spec });
    cluster.settle();
    cluster.inject({ kind: 'zone-outage', target: 'b' });
    cluster.advance(200_000);
    expect(health(cluster.kernel).find(({ id }) => id === 'nodes')?.fact).toMatchObject({ reporting: 50, nodes: 100 });
    const gaps = taintGaps(cluster);
    expect(gaps.length).toBeGreaterThanOrEqual(6);
    // A taint still waits a few seconds for the requests that the client's rate limit holds.
    expect(gaps.filter((gap) => Math.abs(gap - 10) > 6)).toEqual([]);
  });

  it('keeps a machine off for as long as any fault does', () => {
    const cluster = withZones();
    const node = cluster.inject({ kind: 'node-power-off', target: 'kind-worker12' });
    const half = cluster.inject({ kind: 'zone-outage', target: 'b', percent: 50 });
    cluster.heal(cluster.inject({ kind: 'zone-outage', target: 'b' }));
    expect(dark(cluster)).toEqual(['2', '4', '6', '12']);
    cluster.heal(cluster.inject({ kind: 'node-power-off', target: 'kind-worker2' }));
    cluster.heal(node);
    expect(dark(cluster)).toEqual(['2', '4', '6']);
    cluster.heal(half);
    expect(dark(cluster)).toEqual([]);
  });

  it('is known to the cloud, which reports its machines as shut down', () => {
    const cluster = createCluster({ seed: 1, profile: 'cloud', controlPlanes: 0 });
    const id = cluster.inject({ kind: 'zone-outage', target: 'zone-b' });
    const taints = (): string[] =>
      (cluster.list('Node') as Node[]).flatMap(({ spec }) => spec.taints?.map(({ key }) => key) ?? []);
    cluster.advance(80_000);
    expect(taints()).toContain('node.cloudprovider.kubernetes.io/shutdown');
    cluster.heal(id);
    cluster.advance(80_000);
    expect(taints()).toEqual([]);
  });

  it('is left to chaos only on request', () => {
    const cluster = withZones({ workers: 4 });
    const id = cluster.inject({ kind: 'chaos', everyMs: 10_000, kinds: ['zone-outage'] });
    expect(cluster.runUntil(() => dark(cluster).length >= 2, 20_000)).toBe(true);
    cluster.advance(120_000);
    cluster.heal(id);
    cluster.advance(60_000);
    expect([dark(cluster), unready(cluster)]).toEqual([[], 0]);
  });

  it('has to exist', () => {
    const cut =
      (options: ClusterOptions, more = {}) =>
      () =>
        withZones({ workers: 2, ...options }).inject({ kind: 'zone-outage', target: 'c', ...more });
    expect(cut({})).toThrow('there is no zone named c; known are a, b');
    expect(cut({ zones: [] })).toThrow('this cluster has no zones');
    expect(cut({ zones: ['c'] }, { percent: 0 })).toThrow('percent must be a number from 1 to 100, not 0');
  });
});
