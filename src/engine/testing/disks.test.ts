import { expect, test } from 'vitest';
import { createCluster, restore, type SimulatedCluster } from '../index.ts';
import { claim, claimOf, eventsOf, live, on, podOf, said, user, volumesOf } from './storage.ts';

// The fourth worker is in the zone of the first.
const base = live(createCluster({ profile: 'cloud', workers: 4, addons: false }), [
  claim('data'),
  user('a', 'data', on('kind-worker')),
]);
base.run("kubectl exec a -- sh -c 'mkdir /data/in; echo kept > /data/in/x'");
const withSecond = (): SimulatedCluster => live(base.fork(), [user('b', 'data', on('kind-worker4'))], 5);

function secondsUntilRunning(cluster: SimulatedCluster): number {
  const since = cluster.now;
  expect(cluster.runUntil(() => podOf(cluster, 'b').status?.phase === 'Running', 600_000)).toBe(true);
  expect(said(cluster, 'kubectl exec b -- cat /data/in/x')).toBe('kept');
  return (cluster.now - since) / 1000;
}

test('a disk serves one machine of its zone at a time, and takes its data along', () => {
  const cluster = live(
    restore(JSON.parse(JSON.stringify(withSecond().snapshot()))),
    [user('far', 'data', on('kind-worker2'))],
    1,
  );
  expect(eventsOf(cluster, 'a')).toContain('SuccessfulAttachVolume');
  expect(eventsOf(cluster, 'b')).toMatch(/Multi-Attach error for volume "pvc-.*" Volume is already used by pod\(s\) a/);
  expect(eventsOf(cluster, 'far')).toContain("didn't match PersistentVolume's node affinity");
  cluster.run('kubectl delete pod a');
  expect(secondsUntilRunning(cluster)).toBeLessThan(20);
  cluster.run('kubectl delete pod,pvc --all; sleep 30');
  expect([...volumesOf(cluster), ...cluster.list('VolumeAttachment')]).toEqual([]);
});

test('a dead node keeps a disk for six minutes after its pod is gone, unless it is declared out of service', () => {
  const cluster = withSecond();
  cluster.inject({ kind: 'node-power-off', target: 'kind-worker' });
  cluster.advance(70_000);
  const vouched = cluster.fork();
  cluster.run('kubectl delete pod a --force');
  expect(Math.floor(secondsUntilRunning(cluster) / 60)).toBe(6);
  vouched.run('kubectl taint node kind-worker node.kubernetes.io/out-of-service=nodeshutdown:NoExecute');
  expect(secondsUntilRunning(vouched)).toBeLessThan(60);
});

test('a disk grows in whole gibibytes, and never shrinks', () => {
  const cluster = live(base.fork(), [claim('data', { resources: { requests: { storage: '2500Mi' } } })]);
  expect(claimOf(cluster, 'data').status).toEqual({
    phase: 'Bound',
    accessModes: ['ReadWriteOnce'],
    capacity: { storage: '3Gi' },
  });
  expect(JSON.stringify(cluster.apply(claim('data')))).toContain('field can not be less than status.capacity');
});

test('the scheduler knows how many disks a machine takes', () => {
  const names = Array.from({ length: 16 }, (_, i) => `n${i}`);
  const cluster = live(
    base.fork(),
    names.flatMap((name) => [claim(name), user(name, name, on('kind-worker'))]),
    40,
  );
  expect(names.filter((name) => podOf(cluster, name).status?.phase !== 'Running')).toEqual(['n15']);
  expect(eventsOf(cluster, 'n15')).toContain('1 node(s) exceed max volume count');
});
