import { expect, it } from 'vitest';
import { typist } from '../../testing/typist.ts';
import { perform } from '../acts/acts.ts';

it('counts the failures of each outage by themselves', () => {
  const { cluster, run } = typist();
  run('kubectl create deployment web --image nginx; kubectl create service nodeport web --tcp 80; sleep 20');
  perform(cluster, { act: 'ask', users: { to: 'Service/default/web', perSecond: 4 } });
  const after = (selector: string, seconds: number) => {
    run(`kubectl set selector service web app=${selector}; sleep ${seconds}`);
    const [users] = cluster.users();
    return { all: users?.unserved ?? 0, now: users?.failedInOutage };
  };
  const first = after('none', 20);
  expect(first.all).toBeGreaterThan(40);
  expect(first.now).toBe(first.all);
  const between = after('web', 20);
  expect(between.now).toBeUndefined();
  const second = after('none', 5);
  expect(second.now).toBeGreaterThan(0);
  expect(second.now).toBe(second.all - between.all);
});
