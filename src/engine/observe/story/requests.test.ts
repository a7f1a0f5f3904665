import { expect, it, vi } from 'vitest';
import type { UsersView } from '../../../model/views/users.ts';
import { createCluster } from '../../index.ts';
import { perform } from '../../inputs/acts/acts.ts';
import { lostShareOf, RequestWatch } from './requests.ts';

/** With the number of requests that each of its pods has lost. */
const caller = (...losses: number[]) =>
  ({ endpoints: losses.map((lost) => ({ lately: { sent: 5, lost } })) }) as unknown as UsersView;

it('names a share of lost requests only if every caller loses that share', () => {
  expect(lostShareOf([caller(2, 0, 0), caller()])).toBe(3);
  expect(lostShareOf([caller(2, 0, 0), caller(1, 0, 0)])).toBe(3);
  expect(lostShareOf([caller(5), caller(0, 0, 0)])).toBeUndefined();
  expect(lostShareOf([caller(2, 0), caller(0, 0)])).toBeUndefined();
});

it('blames a selector that matches no pod, whose Service refuses curl at once beside its users', () => {
  const cluster = createCluster({ seed: 1 });
  cluster.run('kubectl create deployment web --image=nginx');
  cluster.run('kubectl create service nodeport web --tcp=80 --node-port=30540');
  cluster.run('kubectl set selector svc web app=webs');
  cluster.advance(10_000);
  perform(cluster, { act: 'ask', users: { to: 'http://kind-worker2:30540', perSecond: 10 } });
  cluster.advance(10_050);
  const watch = new RequestWatch(cluster);
  cluster.advance(3_000);
  watch.see();
  expect(watch.sum(cluster.now)).toMatchObject({ because: 'no-match' });
  const before = cluster.now;
  expect(cluster.run('curl -m 5 kind-worker2:30540').status).toBe(7);
  expect(cluster.now - before).toBeLessThan(500);
});

it('still finds the cause when its first look was stopped by a part that had not been downloaded', () => {
  const cluster = createCluster({ seed: 1 });
  cluster.run('kubectl create service nodeport web --tcp=80 --node-port=30540');
  cluster.advance(3_000);
  const watch = new RequestWatch(cluster);
  perform(cluster, { act: 'ask', users: { to: 'http://kind-worker2:30540', perSecond: 10 } });
  cluster.advance(1_000);
  vi.spyOn(cluster, 'follow').mockImplementationOnce(() => {
    throw new Error('not loaded');
  });
  expect(() => watch.see()).toThrow('not loaded');
  watch.see();
  expect(watch.sum(cluster.now)).toMatchObject({ because: 'no-match' });
});
