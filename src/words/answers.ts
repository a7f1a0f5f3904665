/** The sentences of an answer. They are loaded with the first answer. */

import english from '../languages/en/cluster/answers.json';
import type { AnswerFact, AnswerFacts, ClauseWords, RequestCause } from './answer-facts.ts';
import { catalogue, type Translation } from './catalogue.ts';
import { durationText, inUnit } from './duration.ts';
import type { FindingFact } from './facts.ts';
import { namesIn, selectKey } from './names.ts';
import { quoted, reasonIn } from './short-errors.ts';
import { paragraphOf, sentencesIn, withoutStop, withStop } from './writing.ts';

export interface AnswerWords {
  readonly clause: ClauseWords;
  /** What stands before the parts that follow the headline. */
  readonly labels: { readonly users: string; readonly wrong: string };
}

/** More apps than these are not named. */
const MOST_APPS = 2;
/** Of what Kubernetes says when it refuses something. */
const MOST_QUOTED_WORDS = 24;
/** A headline has room for so many of them. */
const MOST_REASON_WORDS = 10;

/** Unlike a kind or a name, these English words lose their capital within a sentence. */
const COMMON_START = /^(The|A|No|Nothing|Connections|Requests|That) /;

const LOWER_CASE_NAME = /^(etcd|kubelet|kube-proxy)\b/;

/** `sayFinding` has the sentences of the diagnosis. */
export function answerWordsIn(translation: Translation, sayFinding: (fact: FindingFact) => string): AnswerWords {
  const { labels, phrases, ...messages } = catalogue('cluster/answers', english, translation);
  const names = namesIn(translation);

  /** The values that the messages share, beside those of the fact itself. */
  function valuesOf(fact: AnswerFact, isBrief: boolean): object {
    const apps =
      'apps' in fact && fact.apps.length > 0 && fact.apps.length <= MOST_APPS ? names.list(fact.apps) : undefined;
    const lacking = 'without' in fact && fact.without;
    const obstacle = 'obstacle' in fact && fact.obstacle;
    const hasDelay = 'afterMs' in fact && fact.afterMs !== undefined;
    return {
      ...fact,
      isBrief,
      ...('status' in fact && { symptom: symptomOf(fact) }),
      ...(lacking && names.forms('lacking', [`${lacking}@`], false)),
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
      names: 'pods' in fact && Array.isArray(fact.pods) && fact.pods.length <= 3 ? names.list(fact.pods) : undefined,
      ...ownValuesOf(fact, isBrief),
    };
  }

  const nameOf = (component: string): string => names.forms('who', [`${component}@`], false).who;

  function whyOf(cause: RequestCause | undefined, isOver: boolean): string {
    if (cause === undefined) return '';
    const text = phrases.cause({
      node: undefined,
      name: '',
      service: '',
      app: '',
      isOver,
      ...cause,
      is: selectKey(cause.is),
    });
    return phrases.why({ isMostly: cause.isMostly === true, cause: text });
  }

  /** A taint that is not tolerated evicts at once, so the time says nothing. */
  const evictionOf = ({ by }: AnswerFacts['pods-lost' | 'pods-replaced']): object =>
    typeof by === 'object' ? { after: '', why: phrases.byTaint(by.taint) } : { why: '', isLate: by === 'toleration' };

  /** Whole seconds, and whole minutes from two on: the rest is a matter of chance. */
  function timeText(ms: number): string {
    if (ms < 119_500) return inUnit(Math.max(1, Math.round(ms / 1_000)), 's');
    const minutes = Math.round(ms / 60_000);
    return minutes < 60 ? phrases.minutes(minutes) : durationText(minutes * 60_000);
  }

  function ownValuesOf(fact: AnswerFact, isBrief: boolean): object | undefined {
    switch (fact.say) {
      case 'step-refused':
        return {
          message: isBrief
            ? quoted(reasonIn(fact.message), MOST_REASON_WORDS)
            : quoted(fact.message, MOST_QUOTED_WORDS),
        };
      case 'cluster-replaced':
        return { isReady: fact.ready === fact.nodes };
      case 'control-missing':
        return { isScheduler: fact.who === 'scheduler' };
      case 'control-unsteady':
        return { count: fact.losers.length, who: names.forms('who', fact.losers, false).who };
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
        if (fact.say === 'pods-added')
          return { ready, isByUser: fact.who === 'kubectl', isMore: fact.total > fact.count };
        return { ready, ...evictionOf(fact), ...(fact.afterMs === undefined && { isLate: false }) };
      }
      case 'pods-missing':
        return { isSurplus: fact.has > fact.wanted };
      case 'rollout-partial':
        return { total: fact.updated + fact.old };
      case 'rollout-done':
        return { took: timeText(fact.tookMs) };
      case 'jobs-started':
        return { within: timeText(fact.withinMs) };
      case 'requests-failed':
        return { within: timeText(fact.forMs), why: whyOf(fact.cause, true) };
      case 'requests-keep-failing':
        return { why: whyOf(fact.cause, false) };
      case 'dependents-deleted': {
        const pods = fact.kinds.filter(({ kind }) => kind === 'Pod');
        const kinds = isBrief && pods.length > 0 ? pods : fact.kinds;
        const objects = kinds.map((one) => phrases.objects({ ...one, kinds: pluralOf(one.kind) }));
        return { objects: names.list(objects, isBrief ? 2 : 5) };
      }
      case 'permission-changed':
        return { verbs: names.list(fact.verbs, isBrief ? 4 : fact.verbs.length) };
      case 'dependents-orphaned':
        return { count: fact.pods };
      default:
        return undefined;
    }
  }

  const clause: ClauseWords = ({ fact, isPassing, isOverdue, isBrief }) => {
    if (fact.say === 'reason') {
      const facts = [fact.finding, ...(fact.evidence ? [fact.evidence] : [])];
      // Some end with a command, and another sentence follows here.
      const whole = paragraphOf(facts.map(sayFinding).map((one) => (/[”“»]$/.test(one) ? one : withStop(one))));
      const [reason = ''] = isBrief ? sentencesIn(whole) : [whole];
      return isPassing ? phrases.passingReason(reason.replace(COMMON_START, (word) => word.toLowerCase())) : reason;
    }
    const text = messages[fact.say](valuesOf(fact, isBrief === true) as never);
    const sentence = isPassing ? phrases.passing(text) : isOverdue ? phrases.overdue(withoutStop(text)) : text;
    return LOWER_CASE_NAME.test(sentence) ? sentence : sentence.charAt(0).toUpperCase() + sentence.slice(1);
  };
  return { clause, labels };
}

/** Kinds keep their English names in every language. */
const pluralOf = (kind: string): string => `${kind.replace(/(?<![aeiou])y$/, 'ie').replace(/s$/, 'se')}s`;

/** What is wrong with a pod, by the status that `kubectl get pods` prints. */
function symptomOf({ status, isOutOfMemory }: { status: string; isOutOfMemory?: boolean }): string {
  if (status === 'Pending' || status === 'Running') return status;
  if (status.endsWith('CrashLoopBackOff')) return isOutOfMemory ? 'memory' : 'crash';
  return /ImagePullBackOff$|ErrImageNeverPull$|InvalidImageName$/.test(status) ? 'image' : 'other';
}
