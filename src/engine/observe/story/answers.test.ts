// @module-tag slow

/** A story leads to its answer: each deed that the answer names has a step, and routine work beside it has none. */
import { expect, it } from 'vitest';
import type { Act } from '../../../model/protocol/act.ts';
import type { Answer } from '../../../model/protocol/answer.ts';
import { Consequences } from '../../cluster.ts';
import { perform } from '../../inputs/acts/acts.ts';
import { componentOf } from '../../kernel/types.ts';
import { bySuite } from '../../testing/effort.ts';
import { wordsOf } from '../../testing/stories.ts';
import { disagreements } from '../../testing/story-agreement.ts';
import { prepared, type Question } from '../answer/test-clusters.ts';
import { QUESTIONS } from '../answer/test-questions.ts';

const EVERY = bySuite({ ci: 8, long: 1 });
const questions = QUESTIONS.filter(({ steps }) => steps.length === 1).filter((_, i) => i % EVERY === 1 % EVERY);

function toldOf(question: Question) {
  const { cluster, steps: asked } = prepared(question);
  const [step] = asked as [string | Act];
  const act: Act = typeof step === 'string' ? { act: 'type', terminal: 'story', text: `${step}\n` } : step;
  const before = cluster.moment();
  const steps = [{ ...cluster.position, input: act }];
  perform(cluster, act);
  const look = new Consequences({
    since: cluster.now,
    isBrief: true,
    record: (audience) => cluster.answerTo(steps, before, audience),
    copy: () => cluster.fork(),
  });
  while (!look.isWhole || !look.isDecided) look.goOnALittle();
  expect(look.failure).toBeUndefined();
  return { cluster, answer: look.answer as Answer, look, story: look.beats.map(wordsOf).join('\n') };
}

it.each(questions)('tells what the answer needs when $ask', { timeout: 60_000 }, (question) => {
  const { cluster, answer, look, story } = toldOf(question);
  const named = answer.clauses.flatMap(({ fact, weight, messages }) =>
    weight !== 'minor' && messages.length > 0 && 'who' in fact ? componentOf(fact.who) : [],
  );
  const actors = look.beats.map(({ actor }) => (actor === 'user' ? 'kubectl' : actor));
  expect(
    named.filter((who) => !actors.includes(who)),
    story,
  ).toEqual([]);
  for (const beat of look.beats) expect(beat.fact, story).not.toEqual(look.beats[look.beats.indexOf(beat) - 1]?.fact);
  expect(disagreements(cluster, look.beats, look.endsAt), story).toEqual([]);
});

const asked = (ask: string): Question => QUESTIONS.find((one) => one.ask === ask) as Question;

it.each([
  ['the Service is deleted', /garbage collector deletes EndpointSlice/],
  ['a mounted ConfigMap changes', /kubelets update the mounted files in 2 pods/],
])('gains a step when %s', (ask, step) => expect(toldOf(asked(ask)).story).toMatch(step));

it.each([
  ['the API server stops', /exit|have started/],
  ['the new image does not exist', /deadline|stuck/],
  ['a container crashes', /exits.*exits/s],
])('has no idle step when %s', (ask, step) => expect(toldOf(asked(ask)).story).not.toMatch(step));

it('ends when the answer is true, if that takes only a few seconds more', () => {
  const { answer, look } = toldOf(asked('a dead node comes back'));
  const decisive = answer.clauses.filter(({ weight }) => weight === 'decisive');
  expect(look.endsAt).toBeGreaterThanOrEqual(Math.max(...decisive.map(({ at }) => at)));
});
