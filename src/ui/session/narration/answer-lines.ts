/** Puts an answer into the page's language. This is loaded with the first action. */

import { type Chosen, partsOf } from '../../../model/answers/parts.ts';
import type { Answer, Clause } from '../../../model/protocol/answer.ts';
import { TEXT } from '../../../scene/health/text.ts';
import type { AnswerLine } from '../../../scene/health/what-is-said.ts';
import { type AnswerWords, answerWordsIn } from '../../../words/answers.ts';
import { NO_TRANSLATION, PAGE_TRANSLATION, type Translation } from '../../../words/catalogue.ts';
import { findingWordsIn } from '../../../words/findings.ts';
import { say } from '../../../words/index.ts';

const wordsIn = (translation: Translation): AnswerWords =>
  answerWordsIn(translation, findingWordsIn(translation, say).sentence);

const WORDS = wordsIn(PAGE_TRANSLATION);
const ENGLISH = PAGE_TRANSLATION === NO_TRANSLATION ? WORDS : wordsIn(NO_TRANSLATION);

/** These tell of something that happens and ends. The others tell of a state, which is still true a minute later. */
const EVENTS: ReadonlySet<Clause['fact']['say']> = new Set([
  'component-restarted',
  'leader-changed',
  'pods-replaced',
  'pods-added',
  'pods-removed',
  'pods-adopted',
  'pods-placed',
  'pods-cleared',
  'pods-recover',
  'containers-restarted',
  'rollout-delayed',
  'rollout-done',
  'rollout-undone',
  'replicas-set',
  'job-over',
  'object-recreated',
  'object-reverted',
  'dependents-deleted',
  'files-updated',
]);

export function linesOf({ clauses }: Answer): AnswerLine[] {
  if (clauses.length === 0) return [];
  const { headline, users, wrong } = partsOf(clauses, ENGLISH.clause);
  // Nothing is said below a headline that has not come true yet.
  const from = Math.min(...[...headline.keys()].map(({ at }) => at));
  // One mark covers the rest of the headline, so no state may follow it.
  const told = [...headline.values()];
  const firstOver = told[told.findLastIndex(({ fact }) => !EVENTS.has(fact.say)) + 1];
  const linesFor = (chosen: Chosen<Clause>, label?: string): AnswerLine[] =>
    [...chosen.values()].map((clause) => ({
      text: WORDS.clause(clause),
      textAfterwards: clause === firstOver ? TEXT.over(WORDS.clause(clause)) : undefined,
      at: Math.max(from, clause.at),
      objects: clause.objects,
      isDecisive: label === undefined || clause.weight === 'decisive',
      label,
      lost: lostIn(clause.fact),
    }));
  return [...linesFor(headline), ...linesFor(users, WORDS.labels.users), ...linesFor(wrong, WORDS.labels.wrong)];
}

function lostIn(fact: Clause['fact']): string | undefined {
  if (fact.say === 'api-down') return fact.because === 'etcd' || fact.because === 'quorum' ? 'etcd' : 'apiserver';
  return fact.say === 'control-missing' ? fact.who : undefined;
}
