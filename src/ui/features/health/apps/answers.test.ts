import { expect, it } from 'vitest';
import type { PastRequest } from '../../../../model/pictures/past.ts';
import { mainUsers } from '../../../../model/requests.ts';
import { MOST_JUDGED } from '../../../../model/served.ts';
import { Reader } from '../../../../scene/close-ups/ideas/testing/reader.ts';
import { answerOf } from '../../../../worker/answers.ts';
import { unanswered } from './answers.ts';

it('reports an outage for exactly as long as the picture shows it', async () => {
  const reader = (await Reader.of('cluster')).example('nodes').wait(10_000);
  reader.act({ act: 'inject', fault: { kind: 'node-power-off', target: 'kind-worker' } });
  const { cluster, state } = reader.watched;
  reader.wait(40_000);
  const seen = new Set<string>();
  for (let second = 40; second < 60; second++) {
    const isServed = /All customers.are served/.test(reader.wait(1_000).words);
    const about = { users: mainUsers(state.users)?.name ?? '', most: MOST_JUDGED };
    const query = { ask: 'picture', name: 'requests', about } as const;
    const past = answerOf(query, cluster, () => expect.unreachable()) as readonly PastRequest[];
    expect(unanswered(state, past).length === 0, `after ${second} s`).toBe(isServed);
    seen.add(isServed ? (unanswered(state).length > 0 ? 'the tallies lag' : 'served') : 'outage');
  }
  expect([...seen].sort()).toEqual(['outage', 'served', 'the tallies lag']);
});
