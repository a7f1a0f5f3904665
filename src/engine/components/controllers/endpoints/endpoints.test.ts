import { expect, test } from 'vitest';
import type { Endpoints } from '../../../../model/api/generated/types.ts';
import { clusterWith, namesOf, replicationController, service } from '../../../testing/workloads.ts';

test('Endpoints follow the pods, and go with their Service', () => {
  const cluster = clusterWith(replicationController('web', 2), service('web'));
  cluster.advance(30_000);
  expect(cluster.run('kubectl get ep web').text).toMatch(/deprecated[\s\S]*web +[\d.]+:80,[\d.]+:80 +30s/);
  cluster.run('kubectl scale rc web --replicas 0');
  cluster.settle();
  expect(cluster.run('kubectl get ep web').text).toContain('<none>');
  cluster.run('kubectl delete svc web');
  cluster.settle();
  expect(namesOf(cluster, 'Endpoints')).toEqual(['kubernetes']);
});

test('with shortcuts, those of a large Service are written seldom, and are complete in the end', () => {
  const cluster = clusterWith(replicationController('web', 70), service('web'));
  cluster.settle();
  const stored = cluster.store()?.keys.get('/registry/services/endpoints/default/web');
  expect((stored?.value as Endpoints | undefined)?.subsets?.[0]?.addresses).toHaveLength(70);
  expect(stored?.version).toBeLessThan(5);
});

test('those that are written by hand, even before their Service, reach the rules of the nodes', () => {
  const byHand = (ip: string) => ({
    apiVersion: 'v1',
    kind: 'Endpoints',
    metadata: { name: 'db' },
    subsets: [{ addresses: [{ ip }], ports: [{ port: 5432 }] }],
  });
  const cluster = clusterWith(byHand('192.0.2.1'), service('db', {}));
  const targets = (): unknown =>
    cluster.settle() && cluster.iptablesSave('kind-worker').match(/(?<=--to-destination )192\S+/g);
  expect(targets()).toEqual(['192.0.2.1:5432']);
  cluster.apply(byHand('192.0.2.2'));
  expect(targets()).toEqual(['192.0.2.2:5432']);
  cluster.run('kubectl delete ep db');
  expect(targets()).toBeNull();
});
