// @module-tag slow

import { beforeEach, describe, expect, it } from 'vitest';
import { createCluster, restore, type SimulatedCluster, type UsersSpec, type UsersView } from '../../index.ts';

const web = (replicas: number): string => `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: ${replicas}
  selector: {matchLabels: {app: web}}
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: web, image: "nginx:1.27"}]}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {type: NodePort, selector: {app: web}, ports: [{port: 80, nodePort: 30080}]}
`;

let cluster: SimulatedCluster;
const ask = (users: Partial<UsersSpec>) => cluster.ask({ to: 'Service/default/web', perSecond: 100, ...users });
const seen = (of = cluster) => of.users(0)[0] as UsersView;
/** Nothing listens on this port, so every try is refused at once. */
const CLOSED = 'http://kind-worker:81';

beforeEach(() => {
  cluster = createCluster({ seed: 1 });
  cluster.apply(web(2));
  cluster.settle();
  cluster.advance(1_000 - (cluster.now % 1_000));
});

describe('users who retry', () => {
  it('count each request once, and each further try as a retry', () => {
    ask({ to: CLOSED, times: 50, retries: 3 });
    cluster.advance(2_000);
    expect(seen()).toMatchObject({ total: { sent: 50, refused: 50, answered: 0, lost: 0 }, retries: 150 });
  });

  it('double their wait each time', () => {
    const start = cluster.now;
    ask({ to: CLOSED, times: 1, retries: 3, backoffMs: 1_000 });
    cluster.advance(10_000);
    expect(seen().seconds.flatMap(({ at, retries }) => (retries ? [at - start] : []))).toEqual([1_000, 3_000, 7_000]);
  });

  it('spread their retries with jitter, and do the same after a snapshot', () => {
    ask({ to: CLOSED, perSecond: 1_000, times: 400, retries: 1, backoffMs: 4_000, jitter: true });
    cluster.advance(1_500);
    const copy = restore(JSON.parse(JSON.stringify(cluster.snapshot())));
    for (const one of [cluster, copy]) one.advance(5_000);
    for (const { retries = 0 } of seen().seconds.slice(1, 4)) expect(Math.abs(retries - 100)).toBeLessThan(30);
    expect(seen(copy).seconds).toEqual(seen().seconds);
  });

  it('get past a dead pod, at the price of their timeout', () => {
    ask({ via: 'kind-control-plane', times: 1 });
    cluster.advance(100);
    cluster.inject({ kind: 'node-power-off', target: seen().endpoints[0]!.node });
    ask({ via: 'kind-control-plane', times: 200, retries: 10, patienceMs: 500 });
    cluster.advance(10_000);
    const { total, retries = 0, latency, endpoints } = seen();
    expect(total.answered).toBeGreaterThan(197);
    expect(total.answered + total.lost).toBe(200);
    expect(retries).toBeGreaterThan(150);
    expect(endpoints.reduce((sum, { sent }) => sum + sent, 0)).toBe(200 + retries);
    expect(latency?.p90).toBeGreaterThan(1_000);
  });
});

describe('a pool of kept connections', () => {
  it.each([
    [undefined, 2],
    [5_000, 4],
  ])('with a maximum age of %s reaches %i pods after scaling to four', (maxConnectionAgeMs, pods) => {
    ask({ keepAlive: true, connections: 20, maxConnectionAgeMs });
    cluster.advance(2_000);
    cluster.apply(web(4));
    cluster.advance(40_000);
    expect(seen().endpoints).toHaveLength(pods);
  });
});

it('a kept connection to a name needs no second look-up', () => {
  cluster.run('kubectl run client --image=busybox:1.36 -- sleep infinity');
  cluster.settle();
  ask({ from: 'Pod/default/client', to: 'http://web', keepAlive: true, times: 20 });
  cluster.advance(1_000);
  expect(seen().total.answered).toBe(20);
});

it('random arrivals have the variance of a Poisson process', () => {
  ask({ perSecond: 20, arrivals: 'random' });
  cluster.advance(59_999);
  const counts = seen().seconds.map(({ sent }) => sent);
  expect(Math.abs(seen().total.sent - 1_200)).toBeLessThan(110);
  const variance = counts.reduce((sum, count) => sum + (count - 20) ** 2, 0) / counts.length;
  expect(Math.abs(variance - 20)).toBeLessThan(10);
});

it.each([
  [{ retries: 11 }, 'retries: 11 is not a whole number'],
  [{ retries: 9, perSecond: 600 }, 'the limit is 5000'],
  [{ backoffMs: 100 }, 'backoffMs: this has no effect without retries'],
  [{ retries: 1, jitter: true }, 'jitter: this has no effect without backoffMs'],
  [{ connections: 5 }, 'connections: this has no effect without keepAlive'],
  [{ keepAlive: true, connections: 0 }, 'connections: 0 is not'],
  [{ arrivals: 'bursts' as 'even' }, 'arrivals: bursts is neither'],
])('refuses %j', (users, message) => expect(() => ask(users)).toThrow(message));
