import { expect, it } from 'vitest';
import type { Beat } from '../../../model/protocol/story.ts';
import type { UsersView } from '../../../model/views/users.ts';
import { createCluster } from '../../index.ts';
import { perform } from '../../inputs/acts/acts.ts';
import { lookAhead, wordsOf } from '../../testing/stories.ts';
import { RequestLog } from '../happenings/requests.ts';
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
  const log = new RequestLog(cluster);
  cluster.advance(3_000);
  watch.see(log.look());
  expect(watch.sum(cluster.now)).toMatchObject({ because: 'no-match' });
  const before = cluster.now;
  expect(cluster.run('curl -m 5 kind-worker2:30540').status).toBe(7);
  expect(cluster.now - before).toBeLessThan(500);
});

it('says that a Service with a wrong selector lacks endpoints, because its pods are ready', () => {
  const cluster = createCluster({ seed: 1 });
  cluster.run('kubectl create deploy web --image=nginx && kubectl expose deploy web --port=80 --type=NodePort');
  cluster.advance(20_000);
  cluster.ask({ to: 'Service/default/web', perSecond: 10 });
  cluster.advance(3_000);
  const watch = new RequestWatch(cluster);
  const log = new RequestLog(cluster);
  cluster.run('kubectl set selector svc web app=webs');
  const facts = Array.from({ length: 8 }, () => {
    cluster.advance(1_000);
    return watch.see(log.look()) ?? [];
  }).flat();
  expect(wordsOf({ fact: facts[0] } as Beat)).toContain('The Service has no ready endpoints.');
});

it('names both apps of a failing call, and counts its failures only beside a step about their cause', () => {
  const cluster = createCluster({ seed: 1 });
  for (const name of ['web', 'api'])
    cluster.run(
      `kubectl create deploy ${name} --image=nginx && kubectl expose deploy ${name} --port=80 --type=NodePort`,
    );
  cluster.run('kubectl set env deploy/web API_URL=http://api');
  cluster.advance(20_000);
  cluster.ask({ to: 'Service/default/web', perSecond: 10, followsCalls: true });
  cluster.advance(3_000);
  const watch = new RequestWatch(cluster);
  const log = new RequestLog(cluster);
  const from = cluster.now;
  cluster.run('kubectl scale deploy/api --replicas=0');
  const facts = Array.from({ length: 8 }, () => {
    cluster.advance(1_000);
    return watch.see(log.look()) ?? [];
  }).flat();
  expect(facts).toMatchObject([{ say: 'requests-fail', caller: 'web', callee: 'api' }]);
  expect(wordsOf({ fact: facts[0] } as Beat)).toContain('Calls from web to api fail.');
  const stepAbout = (name: string) =>
    ({
      fact: { say: 'image-missing' },
      objects: [`Service/default/${name}`],
      from,
      to: cluster.now,
    }) as unknown as Beat;
  expect(watch.beside(stepAbout('web'))).toBeUndefined();
  expect(watch.beside(stepAbout('api'))?.unanswered).toBeGreaterThan(0);
});

it.each(['gist', 'parts'] as const)(
  'no step says that connections are refused after a selector is corrected: %s',
  (telling) => {
    const cluster = createCluster({ seed: 1 });
    cluster.run('kubectl create deploy web --image=nginx --replicas=2');
    cluster.run('kubectl expose deploy web --port=80 --type=NodePort --selector=app=webs');
    cluster.advance(20_000);
    cluster.ask({ to: 'Service/default/web', perSecond: 10 });
    cluster.advance(5_000);
    perform(cluster, { act: 'type', terminal: '1', text: 'kubectl set selector svc web app=web\n' });
    const story = lookAhead(cluster, telling).beats.map(wordsOf).join('\n');
    expect(story).toContain('Connections to web now go to one of the 2 ready pods.');
    expect(story).not.toContain('refused');
  },
);
