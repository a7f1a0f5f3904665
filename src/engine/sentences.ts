import { type Chosen, paragraphFrom, partsOf } from '../model/answers/parts.ts';
import type * as model from '../model/cluster.ts';
import type * as answers from '../model/protocol/answer.ts';
import * as diagnosis from '../model/protocol/diagnosis.ts';
import { answerWordsIn } from '../words/answers.ts';
import { NO_TRANSLATION } from '../words/catalogue.ts';
import type { ClauseWords, Fact, FaultName, FaultValues, RuleFact } from '../words/facts.ts';
import { type FindingWords, findingWordsIn } from '../words/findings.ts';
import { languageOf } from '../words/language.ts';

/**
 * What the engine says in facts, with the English sentence beside each: for programs. A sentence is made when it is read.
 */

export interface Caption extends model.Caption {
  readonly text: string;
}

export interface Mark extends model.Mark {
  readonly text: string;
}

export interface ActiveFault extends model.ActiveFault {
  /** What is broken. */
  readonly sentence: string;
}

export interface Cause extends model.Cause {
  readonly sentence: string;
}

export interface Consequence extends model.Consequence {
  readonly sentence: string;
}

export interface Consequences extends model.Consequences {
  readonly list: readonly Consequence[];
}

export interface Span extends model.Span {
  readonly name: string;
}

export interface Trace extends model.Trace {
  readonly title: string;
  readonly spans: readonly Span[];
}

export interface FaultKind extends Omit<model.FaultKind, 'on'> {
  /** What its target is. Programs switch over this, so the list never grows: see `narrowedTo`. */
  readonly on: 'machine' | 'component' | 'etcd' | 'sides' | 'pod' | 'image' | 'cluster';
  /** A fault on the `cluster` that also takes a target of this kind. */
  readonly narrowedTo?: 'balancer' | 'zone';
  /** What it does, as on a button. */
  readonly title: string;
  /** What it is expected to show, in one or two plain sentences. */
  readonly expect: string;
}

export interface HealthLine extends model.HealthLine {
  readonly title: string;
  readonly text: string;
}

export interface Frame extends model.Frame {
  readonly captions: readonly Caption[];
  readonly marks: readonly Mark[];
  readonly faults: readonly ActiveFault[];
  readonly planned: readonly ActiveFault[];
  readonly health?: readonly HealthLine[];
}

/** One cause, with what will become of it. `outlook` and `repair` are absent if no copy was asked. */
export interface Finding extends diagnosis.Finding {
  /** It names the cause, and gives the evidence. */
  readonly sentence: string;
  readonly symptoms: readonly (diagnosis.Symptom & { readonly sentence: string })[];
  readonly outlook?: diagnosis.Outlook & { readonly sentence: string };
  readonly repair?: diagnosis.Repair;
}

export interface Clause extends answers.Clause {
  readonly sentence: string;
}

/** What a change leads to. */
export interface Answer {
  /** The decisive point, in at most 14 words. */
  readonly headline: string;
  /** The same with how it comes about, in at most 40 words. */
  readonly sentence: string;
  /** What the sentence says, in its order. */
  readonly facts: readonly Clause[];
  /** What is true as well, but did not fit. */
  readonly more: readonly Clause[];
  /** The virtual time up to which the copy of the cluster was followed. */
  readonly until: number;
}

const ENGLISH = languageOf(NO_TRANSLATION);
const say = ENGLISH.sentence;

/** What a rule of a packet filter means. */
export const ruleSentence = (fact: RuleFact): string => say(fact);

const faultSentence = (fault: FaultValues): string => ENGLISH.faults[fault.kind as FaultName].begun(fault);

function withText<T extends { readonly fact: Fact }>(told: T): T & { readonly text: string } {
  return {
    ...told,
    get text() {
      return say(told.fact);
    },
  };
}

export function withSentence<T extends { readonly fact: Fact }>(told: T): T & { readonly sentence: string } {
  return {
    ...told,
    get sentence() {
      return say(told.fact);
    },
  };
}

export function activeFault(active: model.ActiveFault): ActiveFault {
  return {
    ...active,
    get sentence() {
      return faultSentence(active.fault);
    },
  };
}

let findingWords: FindingWords | undefined;

export function finding(of: diagnosis.Finding, prognosis: diagnosis.Prognosis | undefined, now: number): Finding {
  findingWords ??= findingWordsIn(NO_TRANSLATION, say);
  const facts = [...(of.changes ?? []).map(({ fact }) => fact), of.fact, ...of.details];
  const told = { ...of, sentence: facts.map(findingWords.sentence).join(' '), symptoms: of.symptoms.map(withSentence) };
  if (prognosis === undefined) return told;
  const { outlook, repair } = prognosis;
  const outlookSentence = findingWords.outlook(
    diagnosis.verdictOfOutlook(outlook),
    diagnosis.timeOfOutlook(outlook) - now,
  );
  return { ...told, outlook: { ...outlook, sentence: outlookSentence }, ...(repair && { repair }) };
}

let clauseWords: ClauseWords | undefined;

export function answer({ clauses, until }: answers.Answer): Answer {
  findingWords ??= findingWordsIn(NO_TRANSLATION, say);
  clauseWords ??= answerWordsIn(NO_TRANSLATION, findingWords.sentence).clause;
  const words = clauseWords;
  const textOf = (chosen: Chosen<answers.Clause>): string => [...chosen.values()].map(words).join(' ');
  const parts = partsOf(clauses, words);
  const chosen = paragraphFrom(clauses, parts, words);
  const facts = [...chosen].map(([clause, version]) => ({ ...clause, sentence: words(version) }));
  const more = clauses.flatMap((clause) => (chosen.has(clause) ? [] : { ...clause, sentence: words(clause) }));
  return { headline: textOf(parts.headline), sentence: textOf(chosen), facts, more, until };
}

export const consequences = ({ list, more }: model.Consequences): Consequences => ({
  list: list.map(withSentence),
  more,
});

export function trace(of: model.Trace): Trace {
  return {
    ...of,
    spans: of.spans.map((span) => ({
      ...span,
      get name() {
        return span.fact === undefined ? (span.name ?? '') : say(span.fact);
      },
    })),
    get title() {
      return say(of.fact);
    },
  };
}

export const healthLine = (line: model.HealthLine): HealthLine =>
  withText({ ...line, title: ENGLISH.health[line.id].title });

export const frame = ({ health, ...of }: model.Frame): Frame => ({
  ...of,
  captions: of.captions.map(withText),
  marks: of.marks.map(withText),
  faults: of.faults.map(activeFault),
  planned: of.planned.map(activeFault),
  ...(health && { health: health.map(healthLine) }),
});

export function faultKind(name: string, kind: model.FaultKind): FaultKind {
  const { title = '', expect = '' } = ENGLISH.faults[name as FaultName] ?? {};
  const { on } = kind;
  return {
    ...kind,
    ...(on === 'balancer' || on === 'zone' ? { on: 'cluster', narrowedTo: on } : { on }),
    title,
    expect,
  };
}
