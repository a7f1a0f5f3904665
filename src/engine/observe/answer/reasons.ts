/** Why something stays wrong, in the words of the diagnosis. */

import { roleOf } from '../../../model/answers/traits.ts';
import type { Deployment } from '../../../model/api/generated/types.ts';
import { controllerOf } from '../../../model/api/object.ts';
import { WORKLOAD_KINDS } from '../../../model/objects/kinds.ts';
import type { Clause } from '../../../model/protocol/answer.ts';
import { type Finding, isOfUsers } from '../../../model/protocol/diagnosis.ts';
import type { AnswerFact, FindingFact, Weight } from '../../../words/facts.ts';
import type { Look } from './look.ts';
import { clauseOf, type Phase } from './phase.ts';
import type { Recording } from './recording.ts';

/**
 * `infrastructure`: a machine or a component is down, which the step itself or another clause has said. `symptom`: it only
 * repeats a symptom, or something that other clauses say. `obstacle`: a detail that says what keeps Kubernetes from making
 * up for a cause, whereas other details are evidence.
 */
type Category = 'infrastructure' | 'symptom' | 'obstacle';

const CATEGORIES: Readonly<Record<Category, readonly FindingFact['say'][]>> = {
  infrastructure: [
    'fault-begun',
    'fault-explained',
    'fault-just-ended',
    'machine-off',
    'machine-booting',
    'agent-stopped',
    'component-down',
    'kubelet-unheard',
    'leader-late',
    'leader-missing',
    'writes-down',
    'etcd-down',
    'etcd-leaderless',
    'api-down',
    'quorum-lost',
    'node-not-ready',
    'node-missing',
  ],
  symptom: [
    'users-left-behind',
    'pods-start',
    'change-awaited',
    'requests-fail',
    'requests-recover',
    'service-without-endpoints',
    'pod-stuck',
    'job-failed',
    'budget-blocks',
    'budget-spent',
    'cause-unknown',
    'object-refused',
    'objects-refused',
    'call-impossible',
  ],
  obstacle: ['pods-tolerate', 'volume-pinned', 'volume-confined', 'limit-is-default', 'limit-range-rules'],
};

const is = (category: Category, { say }: FindingFact): boolean => CATEGORIES[category].includes(say);

/** The reasons for what the change has broken, and for what keeps it from taking effect. `told` is what else is said. */
export function reasonsOf(phase: Phase, otherwise: Look, told: readonly Clause[], hasEvents: boolean): Clause[] {
  const isAlone = told.length === 0 && !hasEvents;
  const anyway = new Set(otherwise.findings.map(({ id }) => id));
  return phase.to.findings.flatMap((finding, i) => {
    const related = relatedTo(finding, told);
    // Who answers with an error page is worth saying, even if no rule knows why.
    const isVague = finding.isUnknown && finding.fact.say !== 'requests-get-error';
    // An older mistake is a reason only for pods that do not come up now.
    const isInvolved = isTold(finding) ? related.some(isStuck) : related.length > 0;
    if (finding.harm === 'starts' || isVague || (anyway.has(finding.id) && !isInvolved)) return [];
    if (seemsToExplain(finding, phase.to.findings)) return [];
    const at = Math.max(
      phase.from.at,
      ...(related.length > 0 ? related : told).flatMap((one) => (one.weight === 'minor' ? [] : one.at)),
    );
    const reason = (fact: FindingFact, weight: Weight, evidence?: FindingFact): Clause => ({
      fact: { say: 'reason', finding: fact, ...(evidence && { evidence }) },
      at,
      weight,
      objects: [finding.subject],
      messages: [],
    });
    const details = finding.details.flatMap((detail) => (is('obstacle', detail) ? reason(detail, 'decisive') : []));
    const isDecisive = (i === 0 || hurtsUsers(finding)) && details.length === 0;
    const evidence = finding.details.find((detail) => !is('obstacle', detail) && !is('symptom', detail));
    if (isTold(finding)) return [reason(finding.fact, isDecisive ? 'decisive' : 'reason', evidence), ...details];
    // A fault is named only where nothing else says why pods or users are in trouble.
    const isNeeded = related.some(isUnexplained) || (isAlone && hurtsUsers(finding));
    const explains = is('infrastructure', finding.fact) && isNeeded;
    return explains ? [reason(finding.fact, isAlone ? 'decisive' : 'reason'), ...details] : details;
  });
}

/** A fault that has ended is one of the steps, and a warning that no longer applies is of no use. */
const FORGOTTEN: readonly FindingFact['say'][] = [
  'fault-begun',
  'fault-explained',
  'fault-just-ended',
  'breaks-on-restart',
];

export const isWorthRecalling = ({ fact }: Clause): boolean =>
  fact.say !== 'reason' || !FORGOTTEN.includes(fact.finding.say);

/** Whether the change is a repair, and what is wrong at the end although no other clause says so. */
export function remainderOf(changed: Recording, unchanged: Recording, told: readonly Clause[]): Clause[] {
  const [before = [], anyway = [], after = []] = [changed.start, unchanged.end, changed.end].map(({ findings }) =>
    findings.filter(({ harm }) => harm !== 'starts' && harm !== 'blocked'),
  );
  const isAmong = (findings: readonly Finding[], { id }: Finding): boolean => findings.some((one) => one.id === id);
  const lasting = told.filter(({ isPassing }) => !isPassing);
  const at = Math.max(...changed.stepTimes, ...told.flatMap((one) => (one.weight === 'minor' ? [] : one.at)));
  const namesComponent = lasting.some(({ fact }) => roleOf(fact) === 'outage' || ('without' in fact && fact.without));
  const isSaid = (finding: Finding): boolean =>
    lasting.some(({ fact, objects }) => fact.say === 'reason' && objects[0] === finding.subject) ||
    (is('infrastructure', finding.fact) ? namesComponent : !isAmong(anyway, finding));
  const clauses = after
    .filter((finding) => !isSaid(finding) && !is('symptom', finding.fact) && !seemsToExplain(finding, after))
    // Of clauses that rank alike, the last is said first.
    .sort((a, b) => Number(hurtsUsers(a)) - Number(hurtsUsers(b)))
    .map((finding) => {
      const fact = {
        say: 'reason',
        finding: finding.fact,
        ...(isAmong(anyway, finding) && { isAsBefore: true }),
      } as const;
      return clauseOf(fact as AnswerFact, 'minor', [{ at }], [finding.subject]);
    });
  const isDeleted = ({ subject, chain, symptoms }: Finding): boolean =>
    [subject, ...chain, ...symptoms.map(({ of }) => of)].some((key) => isGivenUp(key, changed));
  const solved = before.filter((one) => isAmong(anyway, one) && !isAmong(after, one) && !isDeleted(one));
  const hasNewTrouble =
    after.some((one) => !isAmong(anyway, one)) || lasting.some(({ fact }) => roleOf(fact) === 'trouble');
  if (solved.length === 0 || hasNewTrouble) return clauses;
  return [clauseOf({ say: 'repaired', isPartial: after.length > 0 }, 'decisive', [{ at }]), ...clauses];
}

/** To delete what is broken, or to scale it to zero, is no repair. What a controller owns comes and goes with any repair. */
function isGivenUp(key: string, { start, end }: Recording): boolean {
  const [before, after] = [start, end].map(({ objects }) => objects.get(key) as Deployment | undefined);
  if (before === undefined || controllerOf(before) || ![...WORKLOAD_KINDS, 'Pod', 'Service'].includes(before.kind))
    return false;
  return after === undefined || (after.spec?.replicas === 0 && before.spec?.replicas !== 0);
}

function relatedTo({ subject, chain, symptoms }: Finding, told: readonly Clause[]): Clause[] {
  const keys = [subject, ...chain, ...symptoms.map(({ of }) => of)];
  return told.filter(({ objects }) => objects.some((key) => keys.includes(key)));
}

/** The ids of the findings that are no other news than the answer. */
export function accountedFor(changed: Recording, unchanged: Recording, told: readonly Clause[]): string[] {
  const anyway = new Set(unchanged.end.findings.map(({ id }) => id));
  return changed.end.findings.flatMap((one) => (!anyway.has(one.id) || relatedTo(one, told).length > 0 ? one.id : []));
}

const isTold = ({ fact }: Finding): boolean => !is('infrastructure', fact) && !is('symptom', fact);

const hurtsUsers = ({ symptoms }: Finding): boolean => symptoms.some(isOfUsers);

/** An earlier build fails no request, but beside failing requests it would be read as their cause. */
const seemsToExplain = ({ fact }: Finding, all: readonly Finding[]): boolean =>
  fact.say === 'image-stale' && all.some(({ harm }) => harm === 'users');

const STUCK: readonly AnswerFact['say'][] = [
  'pods-failing',
  'pods-pending',
  'pods-unready',
  'pods-missing',
  'rollout-stalls',
];

const isStuck = ({ fact }: Clause): boolean => STUCK.includes(fact.say);

const isUnexplained = ({ fact }: Clause): boolean =>
  (fact.say === 'pods-failing' || fact.say === 'pods-pending' || fact.say === 'rollout-stalls') &&
  !('without' in fact) &&
  !('isByProbe' in fact && fact.isByProbe);
