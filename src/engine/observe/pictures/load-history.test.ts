import { expect, it } from 'vitest';
import { type LoadHistory, sumOfPoints } from '../../../model/pictures/load.ts';
import { createCluster, type SimulatedCluster } from '../../index.ts';

const WEB = `apiVersion: v1
kind: Pod
metadata: { name: web, labels: { app: web } }
spec: { containers: [{ name: web, image: 'nginx:1.27' }] }
---
apiVersion: v1
kind: Service
metadata: { name: web }
spec: { selector: { app: web }, ports: [{ port: 80 }] }`;

const USERS = { to: 'Service/default/web', from: 'kind-control-plane' };

function asked(perSecond: number): SimulatedCluster {
  const cluster = createCluster({ workers: 1 });
  cluster.apply(WEB);
  cluster.advance(20_000);
  cluster.ask({ ...USERS, perSecond });
  return cluster;
}

const historyOf = (cluster: SimulatedCluster, seconds = 600): LoadHistory =>
  cluster.forPicture({ name: 'loadHistory', about: { seconds } }) as LoadHistory;

it('counts every request once, also when the rate changes while some are waiting', () => {
  const cluster = asked(10);
  cluster.advance(5_000);
  cluster.inject({ kind: 'node-power-off', target: 'kind-worker' });
  cluster.advance(3_000);
  const before = cluster.usersTotal();
  cluster.ask({ ...USERS, perSecond: 2, times: 4 });
  cluster.advance(12_000);
  const { points, acts } = historyOf(cluster);
  const { sent, answered, unanswered, slowestMs, ready } = sumOfPoints(points);
  expect({ sent, answered, unanswered }).toEqual({
    sent: before.sent + 4,
    answered: before.answered,
    unanswered: before.sent + 4 - before.answered,
  });
  expect([answered, Math.round(slowestMs), ready]).toEqual([50, 5_000, 1]);
  expect(acts.slice(-3).map((at) => Math.round((cluster.now - at) / 1000))).toEqual([20, 15, 12]);
});

it('keeps ten minutes, and a copy has its own', () => {
  const cluster = asked(1);
  cluster.advance(700_500);
  const copy = cluster.fork();
  const seen = historyOf(cluster, 5_000);
  expect(seen.points.length).toBeLessThanOrEqual(600);
  expect(seen.points.length).toBeGreaterThan(598);
  cluster.advance(10_000);
  expect(historyOf(copy, 5_000)).toEqual(seen);
  copy.advance(10_000);
  expect(historyOf(copy)).toEqual(historyOf(cluster));
});
