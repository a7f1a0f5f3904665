/** Puts an answer into the page's language. This is loaded with the first action. */
import type { Answer, Clause } from '../../../model/protocol/answer.ts';
import type { AnswerLine } from '../../../scene/health/what-is-said.ts';
import { type ClauseWords, clauseWordsIn, fitting, rankOf } from '../../../words/answers.ts';
import { NO_TRANSLATION, PAGE_TRANSLATION, type Translation } from '../../../words/catalogue.ts';
import { findingWordsIn } from '../../../words/findings.ts';
import { say } from '../../../words/index.ts';

const wordsIn = (translation: Translation): ClauseWords =>
  clauseWordsIn(translation, findingWordsIn(translation, say).sentence);

const WORDS = wordsIn(PAGE_TRANSLATION);
const ENGLISH = PAGE_TRANSLATION === NO_TRANSLATION ? WORDS : wordsIn(NO_TRANSLATION);

export const linesOf = ({ clauses }: Answer): AnswerLine[] =>
  [...fitting(clauses, ENGLISH).values()].map((clause) => ({
    text: WORDS(clause),
    at: clause.at,
    objects: clause.objects,
    isDecisive: clause.weight === 'decisive' || clause.weight === 'refusal',
    rank: rankOf(clause),
    lost: lostIn(clause.fact),
  }));

function lostIn(fact: Clause['fact']): string | undefined {
  if (fact.say === 'api-down') return fact.because === 'etcd' || fact.because === 'quorum' ? 'etcd' : 'apiserver';
  return fact.say === 'control-missing' ? fact.who : undefined;
}
