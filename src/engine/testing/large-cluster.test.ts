// @module-tag slow

/** What only a large cluster does: its nodes share watches, and it keeps less of its past. */
import { describe, expect, it } from 'vitest';
import type { EndpointSlice, Pod } from '../../model/api/generated/types.ts';
import { createCluster } from '../index.ts';

const WORKERS = 125;
const REPLICAS = 700;
const labels = { app: 'web' };
const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'nginx:1.27' }] } };
const metadata = { name: 'web' };

describe('a cluster of 125 workers', () => {
  const cluster = createCluster({ seed: 1, workers: WORKERS });
  const addressesOn = (node: string): string[] =>
    [...cluster.iptablesSave(node).matchAll(/--to-destination (\S+):80$/gm)].map(([, ip]) => ip as string).sort();
  const podAddresses = (): string[] =>
    (cluster.list('Pod', 'default') as Pod[]).map(({ status }) => status?.podIP as string).sort();

  it('gives every node the rules for a large Service, and tells only one of them of each change', () => {
    const received = new Map<string, number>();
    const { tap } = cluster.kernel;
    cluster.kernel.tap = (message) => {
      if (message.body.type === 'iptablesRestore') received.set(message.to, (received.get(message.to) ?? 0) + 1);
      tap?.(message);
    };
    const spec = { replicas: REPLICAS, selector: { matchLabels: labels }, template };
    cluster.apply([
      { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec },
      { apiVersion: 'v1', kind: 'Service', metadata, spec: { selector: labels, ports: [{ port: 80 }] } },
    ]);
    expect(cluster.settle()).toBe(true);
    expect(podAddresses()).toHaveLength(REPLICAS);
    const slices = cluster.list('EndpointSlice', 'default') as EndpointSlice[];
    const listed = slices.flatMap(({ endpoints }) => endpoints.filter(({ targetRef }) => targetRef));
    expect(listed.map(({ addresses }) => addresses[0]).sort()).toEqual(podAddresses());
    for (const node of ['kind-worker', 'kind-worker77']) expect(addressesOn(node)).toEqual(podAddresses());
    expect([...received.values()].filter((count) => count > 1)).toHaveLength(1);
  });

  it('knows why the first pods of a flood exist', () => {
    const first = cluster
      .list('Pod', 'default')
      .reduce((a, b) => (Number(a.metadata.resourceVersion) < Number(b.metadata.resourceVersion) ? a : b));
    expect(cluster.why({ kind: 'Pod', namespace: 'default', name: first.metadata.name }).at(-1)?.end).toBe('act');
  });

  it('renews its watches without listing anew, and an observer learns of deletions that were compacted away', {
    tags: 'long',
  }, () => {
    const shown = new Set<string>();
    cluster.observe(({ full, objects }) => {
      if (full) shown.clear();
      for (const [key, object] of objects) {
        if (object === null) shown.delete(key);
        else if (key.startsWith('Pod/default/')) shown.add(key);
      }
    });
    cluster.advance(1);
    expect(shown.size).toBe(REPLICAS);
    const requests = { watches: 0, lists: 0 };
    const { tap } = cluster.kernel;
    cluster.kernel.tap = (message) => {
      const { from, body } = message;
      if (from.startsWith('kubelet@') && body.type === 'apiRequest' && body.path === '/api/v1/pods')
        requests[body.query?.watch ? 'watches' : 'lists']++;
      tap?.(message);
    };
    const path = '/apis/apps/v1/namespaces/default/deployments/web/scale';
    const headers = { 'content-type': 'application/merge-patch+json' };
    cluster.request({ method: 'PATCH', path, headers, body: { spec: { replicas: REPLICAS - 10 } } });
    cluster.advance(40 * 60_000);
    expect(requests.watches).toBeGreaterThan(10);
    expect(requests.lists).toBe(0);
    expect(shown.size).toBe(REPLICAS - 10);
    expect(addressesOn('kind-worker99')).toEqual(podAddresses());
  });
});
