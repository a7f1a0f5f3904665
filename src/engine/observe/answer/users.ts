/** What the users feel of a change. */
import { topicOf } from '../../../model/answers/traits.ts';
import { isAddOn } from '../../../model/apps/add-ons.ts';
import { isSystemKey, keyIn } from '../../../model/objects/keys.ts';
import type { Clause } from '../../../model/protocol/answer.ts';
import type { AnswerFact, FindingFact, RequestCause } from '../../../words/facts.ts';
import { nameOf } from '../diagnosis/cause.ts';
import type { Look } from './look.ts';
import { clauseOf } from './phase.ts';
import type { Recording, RequestCount } from './recording.ts';

/** Requests that have failed within so long before the end are taken to go on failing. */
const LATELY_MS = 30_000;
/** The first and the last second of an outage have answered requests too. */
const ALL = 0.9;
/** "All" says nothing of fewer requests. */
const ENOUGH = 5;

/** So few requests also get lost without a change, such as when an autoscaler removes a pod. */
const STRAY = 2;

/** `times` are those of all that the answer says otherwise. What the users feel is never said before its cause. */
export function clausesOfUsers(
  changed: Recording,
  unchanged: Recording,
  times: readonly number[],
  told: readonly Clause[],
): Clause[] {
  const settledAt = Math.max(...times, ...changed.stepTimes);
  const { requests, start, end, usersStoppedAt } = changed;
  const last = requests.at(-1);
  if (last === undefined || last.sent === 0 || (end.users.length === 0 && usersStoppedAt === undefined)) return [];
  const failures = failuresIn(requests);
  const [first] = failures;
  const latest = failures.at(-1);
  const wouldFail = isFailing(unchanged);
  if (isFailing(changed)) {
    // What stopped users would have felt of later events is not known.
    if ((usersStoppedAt ?? settledAt) < settledAt) return [];
    const before = requests.findLast(({ at }) => at <= last.at - LATELY_MS) ?? { sent: 0, failed: 0 };
    const isAll =
      last.failed - before.failed >= ALL * (last.sent - before.sent) || percentsOf(end).every((one) => one === 0);
    // A pod that never listens only seems to be starting.
    const cause = changed.mainCause(last.at - LATELY_MS);
    const fact = {
      say: 'requests-keep-failing',
      isAll: isAll && last.sent > before.sent,
      isAsBefore: wouldFail,
      ...unlessTold(cause?.is === 'starting' ? undefined : cause, told),
    } as const;
    return [clauseOf(fact, wouldFail ? 'notable' : 'decisive', [first ?? start, { at: settledAt }])];
  }
  if (wouldFail) {
    const { stepTimes } = changed;
    const afterMs = stepTimes.length === 1 && latest ? latest.at - (stepTimes[0] as number) : undefined;
    return [
      clauseOf({ say: 'requests-served-again', afterMs }, 'decisive', [
        latest ?? start,
        { at: Math.min(...times, settledAt) },
      ]),
    ];
  }
  if (first === undefined || latest === undefined) {
    const hasSeenAll = (usersStoppedAt ?? settledAt) >= settledAt && changed.looks.every(areAllServed);
    const optional = Math.max(
      0,
      ...changed.looks.flatMap(({ users }) => users.map(({ optionalCalls = [] }) => optionalCalls.length)),
    );
    // Said of an app that the users do not reach, it would seem to prove that the app had no downtime.
    const isProof = hasSeenAll && (told.length === 0 || told.some((clause) => concernsUsers(clause, changed)));
    return isProof ? [clauseOf({ say: 'no-request-fails', optional }, 'reason', [{ at: settledAt }])] : [];
  }
  // Failures that would have happened anyway cannot be told from the others.
  const anyway = unchanged.requests.at(-1)?.failed ?? 0;
  if (anyway > STRAY || (anyway > 0 && last.failed <= anyway + STRAY)) return [];
  const before = requests[requests.indexOf(first) - 1] ?? { at: start.at, sent: 0 };
  const isAll = last.failed >= ENOUGH && last.failed >= ALL * (latest.sent - before.sent);
  const cause = changed.mainCause();
  // Calls to a Service that is only being created would not have worked without it either.
  const isNew = (name: string): boolean => !start.list('Service').some((one) => nameOf(keyIn(one)) === name);
  if (cause?.is === 'no-endpoints' && !cause.isMostly && isNew(cause.service)) return [];
  // If a later step has ended the failures, the pods might never have listened.
  const why = cause?.is === 'starting' && changed.stepTimes.length > 1 ? {} : unlessTold(cause, told);
  const fact = { say: 'requests-failed', count: last.failed, forMs: latest.at - before.at, isAll, ...why } as const;
  return [clauseOf(fact, isAll ? 'decisive' : 'reason', [latest, { at: Math.min(...times, settledAt) }])];
}

/** Whether it is about something that their requests pass through, or about the cluster below that. */
function concernsUsers({ fact, objects }: Clause, { looks }: Recording): boolean {
  if (objects.length === 0) return topicOf(fact) !== 'steps';
  const isNeeded = (key: string, look: Look): boolean => {
    const object = look.objects.get(key);
    return look.reachOfUsers.has(key) || (object !== undefined && (object.kind === 'Node' || isAddOn(object)));
  };
  return objects.some((key) => isSystemKey(key) || looks.some((look) => isNeeded(key, look)));
}

/** These say why pods cannot look up names. */
const OF_DNS: readonly (AnswerFact | FindingFact)['say'][] = [
  'names-fail',
  'rules-stale',
  'policy-blocks-dns',
  'dns-service-missing',
];

/** The cause of failed requests, unless another clause says the same or traces it further. */
function unlessTold(cause: RequestCause | undefined, told: readonly Clause[]): { cause?: RequestCause } {
  const says = ({ fact, isPassing }: Clause): boolean => {
    if (isPassing) return false;
    if (cause?.is === 'dns') return OF_DNS.includes(fact.say === 'reason' ? fact.finding.say : fact.say);
    if (cause?.is === 'dead-node') return fact.say === 'node-not-ready';
    if (cause?.is === 'no-name') return fact.say === 'reason';
    return (
      cause?.is === 'no-endpoints' && (fact.say === 'reason' || (fact.say === 'endpoints-changed' && fact.to === 0))
    );
  };
  return cause === undefined || told.some(says) ? {} : { cause };
}

/** The samples in which the count has risen for good. A request that seems lost may still be answered. */
function failuresIn(requests: readonly RequestCount[]): RequestCount[] {
  const rises: RequestCount[] = [];
  for (const sample of requests) {
    while ((rises.at(-1)?.failed ?? 0) > sample.failed && rises.length > 0) rises.pop();
    if (sample.failed > (rises.at(-1)?.failed ?? 0)) rises.push(sample);
  }
  return rises;
}

function isFailing({ requests, end }: Recording): boolean {
  const lastFailure = failuresIn(requests).at(-1)?.at ?? Number.NEGATIVE_INFINITY;
  const { sent = 0, failed = 0 } = requests.at(-1) ?? {};
  const isStray =
    failed > 0 && failed <= STRAY && failed < sent * (1 - ALL) && percentsOf(end).every((one) => one >= 100 * ALL);
  if (isStray) return false;
  return lastFailure > (requests.at(-1)?.at ?? end.at) - LATELY_MS || !areAllServed(end);
}

/** Unlike the counts, these shares take an error page such as 404 for a failure. */
const percentsOf = ({ users }: Look): number[] =>
  users.length > 0 ? users.map(({ served }) => served?.percent ?? 100) : [100];

const areAllServed = (look: Look): boolean => percentsOf(look).every((percent) => percent === 100);
