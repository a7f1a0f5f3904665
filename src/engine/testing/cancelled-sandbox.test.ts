import { expect, it } from 'vitest';
import type { Pod } from '../../model/api/generated/types.ts';
import type { ContainerdState } from '../components/runtime/state.ts';
import { createCluster } from '../index.ts';

it('makes no sandbox for a kubelet that ended while its call was under way', () => {
  const cluster = createCluster({ seed: 1, workers: 1 });
  const spec = { nodeName: 'kind-worker', containers: [{ name: 'web', image: 'nginx:1.27' }] };
  cluster.submit(
    { method: 'POST', path: '/api/v1/namespaces/default/pods', body: { metadata: { name: 'web' }, spec } },
    () => {},
  );
  const isCalled = () => cluster.kernel.agenda.all().some(({ body }) => body.type === 'runPodSandbox');
  expect(cluster.runUntil(isCalled, 10_000)).toBe(true);
  const sandboxes = () =>
    [...(cluster.kernel.state<ContainerdState>('containerd@kind-worker')?.sandboxes.values() ?? [])].filter(
      ({ config }) => config.name === 'web',
    );

  cluster.inject({ kind: 'kubelet-stop', target: 'kind-worker', forMs: 2_000 });
  cluster.advance(500);
  expect(sandboxes()).toEqual([]);
  cluster.advance(60_000);
  expect(sandboxes()).toHaveLength(1);
  expect((cluster.get('Pod', 'default', 'web') as Pod).status?.phase).toBe('Running');
});
