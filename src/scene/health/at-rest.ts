/** The most important thing that is true of a cluster now: its first finding, in two or three sentences. */

import type { HealthLine } from '../../model/cluster.ts';
import { type Diagnosis, type Finding, isOfUsers } from '../../model/protocol/diagnosis.ts';
import { say } from '../../words/index.ts';
import { cellsIn, paragraphOf, withStop } from '../../words/writing.ts';
import type { Situation } from '../kit/scene.ts';
import { aftermathOf, briefOf, causeOf, commandsOf, detailsOf, linkOf } from './finding-text.ts';
import { summaryOf } from './summary.ts';
import { TEXT } from './text.ts';
import { calmIn, troubleIn, type Verdict } from './what-is-said.ts';

/** What fits into two lines. */
const MOST_LETTERS = 230;
/** What fits into the first line, whose type is larger. */
const MOST_LEADING_LETTERS = 90;

export interface Room {
  /** What will become of the first finding, once that is known. */
  readonly outlook?: string;
  readonly mostLetters?: number;
}

export function wordsOfVerdict(verdict: Verdict, room?: Room): Situation {
  if (verdict.voice === 'finding') return situationOf(verdict.finding, room);
  if (verdict.voice === 'health') {
    const { text, line } = summaryOf(verdict.health);
    return withoutRepeat(text, line ? say(line.fact) : text);
  }
  if (verdict.apps === 0) return { lead: TEXT.rest.empty, rest: TEXT.rest.emptyHint };
  return { lead: TEXT.rest.fine(verdict.apps), rest: TEXT.rest.fineHint };
}

/** Undefined while nothing is wrong, or pods are only starting. */
export function troubleOf(health: readonly HealthLine[], diagnosis: Diagnosis): Situation | undefined {
  const trouble = troubleIn({ ...diagnosis, health });
  return trouble && wordsOfVerdict(trouble);
}

export const calmOf = (diagnosis: Diagnosis): Situation => wordsOfVerdict(calmIn(diagnosis));

/**
 * The symptom, the cause and the outlook are always said. The way between them and the evidence are, if there is room.
 * The cause comes first, unless users fail or it is too long for the first line.
 */
export function situationOf(finding: Finding, { outlook = '', mostLetters = MOST_LETTERS }: Room = {}): Situation {
  const brief = briefOf(finding);
  const cause = causeOf(finding);
  const symptom = brief === undefined ? '' : withStop(brief);
  const causeLeads = !finding.symptoms.some(isOfUsers) && cellsIn(cause) <= MOST_LEADING_LETTERS;
  const [lead = '', ...said] = (causeLeads ? [cause, symptom] : [symptom, cause]).filter(Boolean);
  const fits = (more: string): boolean => cellsIn([lead, ...said, more, outlook].join(' ')) <= mostLetters;
  const link = linkOf(finding);
  if (fits(link)) said.unshift(link);
  for (const detail of detailsOf(finding)) if (fits(detail)) said.push(detail);
  return { lead, rest: paragraphOf([...said, outlook]) };
}

/** What a short form may say of a finding, the most important first. */
export function sentencesOf(finding: Finding, outlook: string): string[] {
  const brief = briefOf(finding);
  const effect = brief === undefined ? aftermathOf(finding) : withStop(brief);
  const sentences = [causeOf(finding), effect, paragraphOf([...commandsOf(finding), outlook])];
  return [...new Set(sentences)].filter((one): one is string => Boolean(one));
}

const withoutRepeat = (brief: string, whole: string): Situation =>
  whole.startsWith(brief) ? { lead: whole, rest: '' } : { lead: withStop(brief), rest: whole };
