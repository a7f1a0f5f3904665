// @module-tag slow

import { expect, it } from 'vitest';
import { createCluster, perform, type SimulatedCluster } from '../../index.ts';

const app = (name: string, image: string): string[] => [
  `kubectl create deployment ${name} --image=${image} --replicas=2`,
  `kubectl expose deployment ${name} --port=80 --type=NodePort`,
];
const REMOVAL = 'kubectl delete deployment,service shop';

function shopAfter(lines: readonly string[]): SimulatedCluster {
  const cluster = createCluster({ seed: 1 });
  for (const line of app('shop', 'nginx:1.27')) cluster.run(line);
  cluster.advance(30_000);
  cluster.ask({ to: 'Service/default/shop', perSecond: 1 });
  for (const line of ['sleep 1', ...lines]) {
    expect(cluster.run(line).status, line).toBe(0);
    cluster.advance(20_000);
  }
  return cluster;
}

it('puts what is broken before the users of an app that was removed', () => {
  const { findings } = shopAfter([REMOVAL, ...app('books', 'books:1')]).diagnosis();
  expect(findings.map(({ subject }) => subject)).toEqual(['Deployment/default/books', 'Service/default/shop']);
});

it.each([
  [[REMOVAL], { act: 'stopAsking' }],
  [[REMOVAL, ...app('books', 'nginx:1.27')], { act: 'ask', users: { to: 'Service/default/books' } }],
  [['kubectl delete service shop'], { act: 'apply' }],
  [['kubectl delete service shop', 'kubectl rollout restart deployment shop'], { act: 'apply' }],
])('sends the users elsewhere or away only if their app is gone: %j', { tags: 'long' }, (lines, act) => {
  const cluster = shopAfter(lines);
  const [{ repair } = {}] = cluster.diagnose();
  expect(repair?.acts).toMatchObject([act]);
  for (const one of repair?.acts ?? []) perform(cluster, one);
  cluster.advance(30_000);
  expect(cluster.diagnosis().findings).toEqual([]);
});
