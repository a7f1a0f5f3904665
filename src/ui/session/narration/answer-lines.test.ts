import { expect, it } from 'vitest';
import type { Answer, Clause } from '../../../model/protocol/answer.ts';
import { wordsOfAnswer } from '../../../scene/health/answer-lead.ts';
import { whatIsSaid } from '../../../scene/health/what-is-said.ts';
import { linesOf } from './answer-lines.ts';

const ROLLOUT: Clause['fact'] = {
  say: 'rollout-done',
  count: 3,
  apps: ['web'],
  who: 'deployment-controller',
  set: 'new',
  tookMs: 5_000,
  fewestReady: 3,
  isAtOnce: false,
  isRecreate: false,
};

function headlineOf(fact: Clause['fact'], isRead: boolean): string | undefined {
  const answer: Answer = {
    clauses: [{ fact, at: 5, weight: 'decisive', objects: [], messages: [] }],
    from: 0,
    until: 60,
    findings: [],
  };
  const said = whatIsSaid({ answer: { ...answer, lines: linesOf(answer), now: 70, isRead, isLatest: true } });
  return said.voice === 'answer' ? wordsOfAnswer(said.lines).lead : undefined;
}

it('marks what is over in an answer that has been read, and leaves a state as it is', () => {
  expect(headlineOf(ROLLOUT, false)).toMatch(/^A new ReplicaSet gradually replaces/);
  expect(headlineOf(ROLLOUT, true)).toMatch(/^Earlier: A new ReplicaSet gradually replaces/);
  expect(headlineOf({ say: 'claim-waits', name: 'data' }, true)).toMatch(/^The claim data stays Pending/);
});
