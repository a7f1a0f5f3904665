import { expect, it } from 'vitest';
import { sample } from '../../server/test-released.ts';
import type { CloudState } from '../components/cloud/state.ts';
import { createCluster, restore } from '../index.ts';

const PKI = '/etc/kubernetes/pki/etcd';
const ETCDCTL = `etcdctl --cacert ${PKI}/ca.crt --cert ${PKI}/server.crt --key ${PKI}/server.key`;

it('the etcd of a released snapshot has no alarms, and measures its data', () => {
  const cluster = restore(JSON.parse(sample('17140cd0/snapshot.json.gz')));
  cluster.advance(30_000);
  expect(cluster.run(`ssh kind-control-plane ${ETCDCTL} alarm list`).status).toBe(0);
  expect(cluster.store()?.alarms).toEqual([]);
  expect(cluster.store()?.peakBytes).toBeGreaterThan(50_000);
});

it('a cloud without node groups gets those of its machines', () => {
  const first = createCluster({ profile: 'cloud', workers: 1 });
  const old = JSON.stringify(first.snapshot()).replace('"groups","launches"', '"no groups","no launches"');
  expect(old).toContain('no launches');
  const cluster = restore({ ...JSON.parse(old), engine: 'another' });
  cluster.advance(30_000);
  const cloud = cluster.kernel.state<CloudState>('cloud@cloud');
  expect([cloud?.groups.size, cloud?.launches.size]).toEqual([1, 0]);
});

it('deferred Events without ids can still be read', () => {
  const first = createCluster({ workers: 1 });
  first.run('kubectl create deployment web --image=nginx:1.27 --replicas=70');
  first.advance(20_000);
  const old = JSON.stringify(first.snapshot()).replace('"cause","value","id","from","to"', '"a","value","b","c","d"');
  const cluster = restore({ ...JSON.parse(old), engine: 'another' });
  const ids = cluster.kernel.backlog?.inOrder().map(({ id }) => id);
  expect(new Set(ids)).toEqual(new Set([0]));
  expect(cluster.list('Event')).toHaveLength(first.list('Event').length);
});
