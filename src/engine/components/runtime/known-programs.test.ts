import { expect, it } from 'vitest';
import { clusterWith } from '../../testing/workloads.ts';
import type { ContainerdState } from './state.ts';

const pod = (name: string, containers: object[], volumes?: object[]) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name },
  spec: { nodeName: 'kind-worker', restartPolicy: 'Never', containers, volumes },
});

/** The ports of the last container of each pod; null if it has ended. */
function portsOf(...objects: readonly { kind: string; metadata: { name: string } }[]): unknown[] {
  const cluster = clusterWith(...objects);
  cluster.advance(30_000);
  const { sandboxes, containers } = cluster.kernel.state<ContainerdState>('containerd@kind-worker') as ContainerdState;
  return objects
    .filter(({ kind }) => kind === 'Pod')
    .map(({ metadata }) => {
      const last = containers.by('sandbox', sandboxes.by('pod', `default/${metadata.name}`)[0]?.id ?? '').at(-1);
      return last?.state === 'RUNNING' ? last.program.ports : null;
    });
}

const NGINX = { name: 'c', image: 'nginx:1.27' };

it('containers that are started alike each read their own files', () => {
  const listening = (port: number) => [
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name: `on-${port}` },
      data: { 'default.conf': `server { listen ${port}; }` },
    },
    pod(
      `on-${port}`,
      [{ ...NGINX, volumeMounts: [{ name: 'v', mountPath: '/etc/nginx/conf.d' }] }],
      [{ name: 'v', configMap: { name: `on-${port}` } }],
    ),
  ];
  expect(portsOf(...listening(81), ...listening(82))).toEqual([[81], [82]]);
});

it('and their own variables', () => {
  const database = (name: string, env: object[]) => pod(name, [{ name: 'c', image: 'postgres:17', env }]);
  const password = { name: 'POSTGRES_PASSWORD', value: 'x' };
  expect(portsOf(database('a', [password]), database('b', []), database('c', [password]))).toEqual([
    [5432],
    null,
    [5432],
  ]);
});

it('and find a port taken by their own neighbours', () => {
  const pods = [pod('a', [NGINX]), pod('b', [NGINX, { ...NGINX, name: 'd' }]), pod('c', [NGINX])];
  expect(portsOf(...pods)).toEqual([[80], null, [80]]);
});
