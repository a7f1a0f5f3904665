import { expect, test } from 'vitest';
import { clusterWith, namesOf, replicationController, service } from '../../../testing/workloads.ts';

test('Endpoints are there when somebody first asks, follow the pods from then on, and go with their Service', () => {
  const cluster = clusterWith(replicationController('web', 2), service('web'));
  cluster.advance(30_000);
  const unwritten = cluster.get('Endpoints', 'default', 'web') as object;
  expect(cluster.run('kubectl get ep web').text).toMatch(/deprecated[\s\S]*web +[\d.]+:80,[\d.]+:80 +30s/);
  expect(cluster.get('Endpoints', 'default', 'web')).toMatchObject(unwritten);
  cluster.run('kubectl scale rc web --replicas 0');
  cluster.settle();
  expect(cluster.run('kubectl get ep web').text).toContain('<none>');
  cluster.run('kubectl delete svc web');
  cluster.settle();
  expect(namesOf(cluster, 'Endpoints')).toEqual(['kubernetes']);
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
