import { expect, it } from 'vitest';
import { typist } from '../../testing/typist.ts';

const { cluster, run } = typist();
const faults = (): string[] => cluster.faults.map(({ fault }) => fault.kind);
const status = (): string => run("docker ps -a -f name=worker --format '{{.Status}}'");

it('describes the nodes in the usual formats', () => {
  expect(run('docker ps')).toMatch(
    /^CONTAINER ID +IMAGE +COMMAND +CREATED +STATUS +PORTS +NAMES\n.* kind-worker\n.*->6443\/tcp/,
  );
  expect(run(`docker ps -f label=io.x-k8s.kind.role=worker --format 'table {{.Names}}\\t{{.State}}'`)).toBe(
    'NAMES         STATE\nkind-worker   running',
  );
  expect(run('docker inspect -f "{{.NetworkSettings.Networks.kind.IPAddress}}" $(docker ps -lq)')).toBe('172.18.0.3');
  expect(run('docker inspect -f "{{.State.Pid}}" kind-worker')).toContain('not modelled');
  expect(run('docker port kind-control-plane 6443')).toMatch(/^127\.0\.0\.1:\d+$/);
  expect(run('docker stop web')).toContain('No such container: web');
});

it('stops and starts a node with the fault that the page uses', () => {
  expect(run('docker stop kind-worker')).toBe('kind-worker');
  expect(faults()).toEqual(['node-power-off']);
  expect(status()).toMatch(/^Exited \(130\)/);
  expect(run('docker ps -q | wc -l; docker exec kind-worker ls')).toMatch(/^1\n.*is not running$/);
  cluster.heal();
  expect(status()).toMatch(/^Up/);
  cluster.inject({ kind: 'node-power-off', target: 'kind-worker' });
  expect(status()).toMatch(/^Exited \(137\)/);
  run('docker start kind-worker; sleep 5; docker restart kind-worker');
  expect(status()).toBe('Up Less than a second');
  expect(faults()).toEqual([]);
});

it('reaches the tools and files of a node that it has disconnected', () => {
  run('sleep 60; docker network disconnect kind kind-worker');
  expect(faults()).toEqual(['partition']);
  expect(run('docker exec kind-worker systemctl is-active kubelet')).toBe('active');
  expect(run('echo hi > a; docker cp -q a kind-worker:/tmp; docker exec -w /tmp kind-worker cat a')).toBe('hi');
  expect(run('ssh kind-worker true')).toContain('timed out');
  run('docker pause kind-worker');
  expect(status()).toContain('(Paused)');
  run('docker unpause kind-worker');
  expect(faults()).toEqual(['partition']);
  run('docker network connect kind kind-worker');
  expect(faults()).toEqual([]);
});
