import { expect, test } from 'vitest';
import type { Deployment, Pod } from '../../model/api/generated/types.ts';
import { createCluster, type SimulatedCluster } from '../index.ts';

const MINUTE = 60_000;
const labels = { app: 'web' };

function workload(kind: string, spec: object, pod: object): object {
  const template = { metadata: { labels }, spec: { containers: [{ name: 'c', image: 'nginx:1.27', ...pod }] } };
  return {
    apiVersion: 'apps/v1',
    kind,
    metadata: { name: 'web' },
    spec: { selector: { matchLabels: labels }, template, ...spec },
  };
}

function say(cluster: SimulatedCluster, path: string, status: object): void {
  const body = { status };
  const headers = { 'content-type': 'application/merge-patch+json' };
  expect(cluster.request({ method: 'PATCH', path: `${path}/status`, headers, body }).status).toBe(200);
}

test('a Deployment condition that does not say when it was updated is past its deadline', () => {
  const cluster = createCluster();
  cluster.apply(workload('Deployment', { progressDeadlineSeconds: 60 }, { image: 'nginx:no-such-tag' }) as never);
  cluster.advance(10_000);
  say(cluster, '/apis/apps/v1/namespaces/default/deployments/web', {
    conditions: [{ type: 'Progressing', status: 'True' }],
  });
  cluster.advance(MINUTE);
  const { status } = cluster.get('Deployment', 'default', 'web') as Deployment;
  expect(status?.conditions?.find(({ type }) => type === 'Progressing')?.reason).toBe('ProgressDeadlineExceeded');
});

test('a pod that does not say since when it is ready counts as ready, and not as available after some time', () => {
  const cluster = createCluster();
  cluster.apply(workload('ReplicaSet', { replicas: 2, minReadySeconds: 5 }, {}) as never);
  cluster.advance(20_000);
  for (const pod of cluster.list('Pod', 'default') as unknown as readonly Pod[])
    say(cluster, `/api/v1/namespaces/default/pods/${pod.metadata.name}`, {
      conditions: [{ type: 'Ready', status: 'True' }],
    });
  cluster.apply(workload('ReplicaSet', { replicas: 1, minReadySeconds: 5 }, {}) as never);
  cluster.advance(10 * MINUTE);
  expect(cluster.list('Pod', 'default')).toHaveLength(1);
});

test('a DaemonSet whose pods fail makes new ones ever more rarely', () => {
  const cluster = createCluster({ workers: 1 });
  cluster.apply(workload('DaemonSet', {}, {}) as never);
  const made = new Set<string>();
  for (let second = 0; second < 600; second += 5) {
    for (const { metadata, status } of cluster.list('Pod', 'default') as unknown as readonly Pod[]) {
      made.add(metadata.name);
      if (status?.phase !== 'Failed')
        say(cluster, `/api/v1/namespaces/default/pods/${metadata.name}`, { phase: 'Failed' });
    }
    cluster.advance(5_000);
  }
  // After 1, 2, 4, ... seconds.
  expect(made.size).toBeGreaterThan(6);
  expect(made.size).toBeLessThan(12);
});
