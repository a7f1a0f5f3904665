/** The sentences of an answer, and the choice of those that fit. They are loaded with the first answer. */

import english from '../languages/en/cluster/answers.json';
import type { AnswerFact, AnswerFacts, Obstacle, RequestCause, Weight } from './answer-facts.ts';
import { catalogue, type Translation } from './catalogue.ts';
import { durationText, inUnit } from './duration.ts';
import type { FindingFact } from './facts.ts';
import { namesIn, selectKey } from './names.ts';
import { paragraphOf, withoutStop, withStop } from './writing.ts';

/** What the words need of a clause of src/model/protocol/answer.ts. */
interface Sayable {
  readonly fact: AnswerFact;
  readonly weight: Weight;
  readonly isPassing?: true;
}

export type ClauseWords = (clause: Sayable) => string;

/** More apps than these are not named. */
const MOST_APPS = 2;
/** Of what Kubernetes says when it refuses something. */
const MOST_QUOTED_WORDS = 24;

/** Unlike a kind or a name, these English words lose their capital within a sentence. */
const COMMON_START = /^(The|A|No|Nothing|Connections|Requests|That) /;

/** `sayFinding` has the sentences of the diagnosis. */
export function clauseWordsIn(translation: Translation, sayFinding: (fact: FindingFact) => string): ClauseWords {
  const { phrases, ...messages } = catalogue('cluster/answers', english, translation);
  const names = namesIn(translation);

  /** The values that the messages share, beside those of the fact itself. */
  function valuesOf(fact: AnswerFact): object {
    const apps =
      'apps' in fact && fact.apps.length > 0 && fact.apps.length <= MOST_APPS ? names.list(fact.apps) : undefined;
    const lacking = 'without' in fact && fact.without;
    const obstacle = obstacleIn(fact);
    const hasDelay = 'afterMs' in fact && fact.afterMs !== undefined;
    return {
      ...fact,
      ...('who' in fact && names.forms('who', [fact.who], fact.say === 'component-restarted')),
      ...('apps' in fact && {
        apps,
        pods: fact.bare ? phrases.pod(fact.bare) : phrases.pods({ count: fact.count, apps }),
      }),
      ...('node' in fact && 'count' in fact && { nodes: phrases.nodes({ count: fact.count, node: fact.node ?? '' }) }),
      ...('because' in fact && { because: selectKey(fact.because) }),
      ...('end' in fact && { end: selectKey(fact.end) }),
      after: hasDelay ? phrases.after(timeText(fact.afterMs as number)) : '',
      since: lacking ? phrases.because(nameOf(lacking)) : obstacle ? phrases.obstacle(selectKey(obstacle)) : '',
      lacking: lacking ? nameOf(lacking) : undefined,
      names: 'pods' in fact && Array.isArray(fact.pods) && fact.pods.length <= 3 ? names.list(fact.pods) : undefined,
      ...ownValuesOf(fact),
    };
  }

  const nameOf = (component: string): string => names.forms('who', [`${component}@`], false).who;

  function whyOf(cause: RequestCause | undefined): string {
    if (cause === undefined) return '';
    const text = phrases.cause({ node: undefined, name: '', service: '', app: '', ...cause, is: selectKey(cause.is) });
    return phrases.why({ isMostly: cause.isMostly === true, cause: text });
  }

  /** A taint that is not tolerated evicts at once, so the time says nothing. */
  function evictionOf({ by, count }: AnswerFacts['pods-lost' | 'pods-replaced']): object {
    if (typeof by === 'object') return { after: '', why: phrases.byTaint(by.taint) };
    return { why: by === undefined ? '' : phrases.tolerationOver(count) };
  }

  function ownValuesOf(fact: AnswerFact): object | undefined {
    switch (fact.say) {
      case 'step-refused':
        return { message: quoted(fact.message) };
      case 'control-missing':
        return { isScheduler: fact.who === 'scheduler' };
      case 'others-carry-on':
        return { isServer: fact.who === 'apiserver' };
      case 'node-closed':
        return { staying: fact.pods };
      case 'pods-lost':
        return evictionOf(fact);
      case 'eviction-averted':
        return { tolerated: fact.toleratedMs === undefined ? undefined : timeText(fact.toleratedMs) };
      case 'pods-replaced':
      case 'pods-added': {
        const isWorthSaying = fact.say === 'pods-added' || fact.end === 'deleted';
        const ready = isWorthSaying && fact.readyMs !== undefined ? timeText(fact.readyMs) : undefined;
        return { ready, isByUser: fact.who === 'kubectl', ...(fact.say === 'pods-replaced' && evictionOf(fact)) };
      }
      case 'pods-missing':
        return { isSurplus: fact.has > fact.wanted };
      case 'rollout-done':
        return { took: timeText(fact.tookMs) };
      case 'jobs-started':
        return { within: timeText(fact.withinMs) };
      case 'requests-failed':
        return { within: timeText(fact.forMs), why: whyOf(fact.cause) };
      case 'requests-keep-failing':
        return { why: whyOf(fact.cause) };
      case 'dependents-deleted':
        return {
          objects: names.list(
            fact.kinds.map((one) => phrases.objects({ ...one, kinds: pluralOf(one.kind) })),
            5,
          ),
        };
      case 'permission-changed':
        return { verbs: names.list(fact.verbs, fact.verbs.length) };
      case 'dependents-orphaned':
        return { count: fact.pods };
      default:
        return undefined;
    }
  }

  return ({ fact, isPassing }) => {
    if (fact.say === 'reason') {
      const facts = [fact.finding, ...(fact.evidence ? [fact.evidence] : [])];
      // Some end with a command, and another sentence follows here.
      const reason = paragraphOf(facts.map(sayFinding).map((one) => (/[”“»]$/.test(one) ? one : withStop(one))));
      return isPassing ? phrases.passingReason(reason.replace(COMMON_START, (word) => word.toLowerCase())) : reason;
    }
    const clause = messages[fact.say](valuesOf(fact) as never);
    const sentence = isPassing ? phrases.passing(clause) : clause;
    return sentence.charAt(0).toUpperCase() + sentence.slice(1);
  };
}

const obstacleIn = (fact: AnswerFact): Obstacle | undefined => ('obstacle' in fact ? fact.obstacle : undefined);

/** Kinds keep their English names in every language. */
const pluralOf = (kind: string): string => `${kind.replace(/(?<![aeiou])y$/, 'ie').replace(/s$/, 'se')}s`;

/** Whole seconds, and whole minutes from two on: the rest is a matter of chance. */
function timeText(ms: number): string {
  const unit = ms < 120_000 ? 1_000 : 60_000;
  const rounded = Math.max(1, Math.round(ms / unit)) * unit;
  return rounded < 120_000 ? inUnit(rounded / 1_000, 's') : durationText(rounded);
}

const wordsIn = (text: string): string[] => text.split(/\s+/).filter(Boolean);

function quoted(message: string): string {
  const words = wordsIn(withoutStop(message.replace(/^(error|Error from server( \(\w+\))?): /, '')));
  const text = words.slice(0, MOST_QUOTED_WORDS).join(' ');
  return words.length > MOST_QUOTED_WORDS ? `${text}…` : withStop(text);
}

const WEIGHTS: Readonly<Record<Weight, number>> = {
  refusal: 0,
  decisive: 1,
  reason: 2,
  notable: 3,
  context: 4,
  minor: 5,
};

/** A blocked drain and what the users feel are never crowded out, and what lasts comes before what is over. */
export function rankOf({ fact, weight, isPassing }: Sayable): number {
  // It says why a command has failed, which the command's own error does not.
  if (fact.say === 'api-down') return WEIGHTS.refusal - 0.5;
  if (fact.say === 'eviction-refused') return WEIGHTS.refusal;
  if (fact.say.startsWith('requests-') && weight !== 'notable') return WEIGHTS.decisive - 0.5;
  if (fact.say === 'rollout-stalls' && fact.oldReady === 0 && !isPassing) return WEIGHTS.decisive - 0.25;
  if (fact.say === 'no-request-fails') return WEIGHTS.reason - 0.25;
  return WEIGHTS[weight] + (isPassing ? 0.5 : 0);
}

const MOST_WORDS = 40;
/** Minor things are said only in an answer that stays as short as this. */
const FEW_WORDS = 24;

/**
 * The weightiest clauses that fit into an answer, in their own order, each with as many of its details as have room.
 * `inEnglish` counts the words, so that every language says the same things.
 */
export function fitting<Clause extends Sayable>(
  clauses: readonly Clause[],
  inEnglish: ClauseWords,
): Map<Clause, Clause> {
  const lengthOf = (clause: Clause): number => wordsIn(inEnglish(clause)).length;
  const offers = clauses.flatMap((clause) => [
    { clause, version: { ...clause, fact: withoutDetails(clause) }, rank: rankOf(clause), isDetail: false },
    {
      clause,
      version: { ...clause, fact: withReasonOnly(clause) },
      rank: Math.max(rankOf(clause), WEIGHTS.reason + 0.25),
      isDetail: true,
    },
    { clause, version: clause, rank: Math.max(rankOf(clause), rankOfDetails(clause.fact)), isDetail: true },
  ]);
  const chosen = new Map<Clause, Clause>();
  let words = 0;
  for (const { clause, version, isDetail } of offers.sort((a, b) => a.rank - b.rank)) {
    const brief = chosen.get(clause);
    const isSaid = [...chosen.values()].some((other) => inEnglish(other) === inEnglish(version));
    const isExplained = [...chosen.keys()].some(
      ({ fact }) => fact.say === 'reason' && fact.finding.say === obstacleIn(version.fact),
    );
    if (isSaid || isExplained || (isDetail && brief === undefined)) continue;
    const more = lengthOf(version) - (brief ? lengthOf(brief) : 0);
    if (more < 0) continue;
    if (words + more > (clause.weight === 'minor' && !isDetail ? FEW_WORDS : MOST_WORDS)) continue;
    words += more;
    chosen.set(clause, version);
  }
  return new Map([...chosen].sort(([a], [b]) => clauses.indexOf(a) - clauses.indexOf(b)));
}

/** Details come after all clauses, but for why requests fail. A cause that nothing else hints at comes first of all. */
function rankOfDetails(fact: AnswerFact): number {
  // The finding's own sentence has had its chance by then.
  if (obstacleIn(fact) !== undefined) return WEIGHTS.reason - 0.1;
  if (!('cause' in fact) || fact.cause === undefined) return WEIGHTS.minor + 1;
  return /^(entry|dns|old-address)$/.test(fact.cause.is) ? WEIGHTS.refusal : WEIGHTS.reason + 0.25;
}

/** Why pods were evicted matters more than where their replacements run. */
const withReasonOnly = (clause: Sayable): AnswerFact =>
  clause.fact.say === 'pods-replaced'
    ? { ...clause.fact, node: undefined, readyMs: undefined }
    : withoutDetails(clause);

function withoutDetails({ fact, isPassing }: Sayable): AnswerFact {
  switch (fact.say) {
    case 'requests-failed':
    case 'requests-keep-failing':
      return { ...fact, cause: undefined };
    case 'pods-replaced':
      return { ...fact, node: undefined, readyMs: undefined, by: fact.by === 'toleration' ? undefined : fact.by };
    case 'pods-added':
      return { ...fact, node: undefined, readyMs: undefined, pods: fact.count > 1 ? undefined : fact.pods };
    case 'pods-pending':
      return { ...fact, obstacle: undefined };
    case 'rollout-stalls':
      return { ...fact, obstacle: undefined, ...(isPassing && { isBrief: true }) };
    case 'no-pod-moves':
      return { ...fact, isBrief: true };
    case 'reason':
      return { ...fact, evidence: undefined };
    case 'pods-placed':
      return { ...fact, node: undefined };
    case 'pods-terminating':
      return fact.because === 'kubelet' && !fact.isBlocking ? { ...fact, because: 'other' } : fact;
    case 'node-ready':
    case 'component-restarted':
    case 'containers-restarted':
      return { ...fact, afterMs: undefined };
    default:
      return fact;
  }
}
