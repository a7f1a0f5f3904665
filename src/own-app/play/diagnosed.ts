/** A run shows when and where requests were lost. The engine's diagnosis says why a pod is stuck, or stays, at its end. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import type { Cause } from '../../model/drill/rows.ts';
import type { Unready } from '../../model/drill/survey.ts';
import { isForLackOfRoom } from '../../model/machines/node-refusals.ts';
import { keyIn, splitKey } from '../../model/objects/keys.ts';
import type { Finding } from '../../model/protocol/diagnosis.ts';
import { says } from '../../model/says.ts';
import type { FindingFact } from '../../words/facts.ts';

const FIELDS: Readonly<Partial<Record<FindingFact['say'], Cause['field']>>> = {
  'kept-apart': 'podAntiAffinity',
  'kept-out': 'podAntiAffinity',
  'kept-together': 'podAffinity',
  'host-port-taken': 'hostPort',
  'spread-unmet': 'topologySpreadConstraints',
  'no-node-selected': 'nodeSelector',
  'no-node-affine': 'nodeAffinity',
};

const fieldIn = (facts: readonly FindingFact[]): Cause['field'] =>
  facts.map((fact) => (fact.say === 'confined-by' ? fact.field : FIELDS[fact.say])).find(Boolean);

const OF_VOLUMES = [
  'volume-without-node',
  'volume-confined',
  'volume-pinned',
  'volume-unfit',
  'volume-taken',
  'volume-released',
  'volume-name-unknown',
  'volume-unmounted',
  'volume-of-other-user',
  'claim-ending',
  'claim-without-volume',
  'claim-held',
  'claim-in-use',
  'claim-has-modes',
  'class-missing',
] as const;

const isOfVolume = (fact: FindingFact): boolean =>
  says(fact, ...OF_VOLUMES) ||
  (fact.say === 'reference-missing' && fact.kind.endsWith('Claim')) ||
  (fact.say === 'fits-nowhere' && fact.refusals.some(({ because }) => because === 'volume' || because === 'claim'));

const isOfRoom = (fact: FindingFact): boolean =>
  says(fact, 'no-room', 'request-too-large', 'room-awaited') ||
  (fact.say === 'fits-nowhere' && fact.refusals.some(isForLackOfRoom));

const findingsOf = (cluster: SimulatedCluster, pod: Pod): readonly Finding[] =>
  cluster.diagnosis({ pod: keyIn(pod) }).findings;

const factsOf = (cluster: SimulatedCluster, pod: Pod): FindingFact[] =>
  findingsOf(cluster, pod).flatMap(({ fact, details }) => [fact, ...details]);

interface Placement {
  readonly fate: NonNullable<Unready['unschedulable']>;
  readonly field?: Cause['field'];
}

/** What the diagnosis blames for a pod that the scheduler has refused. */
export function whyUnplaced(cluster: SimulatedCluster, pod: Pod): Placement {
  const facts = factsOf(cluster, pod);
  const field = fieldIn(facts);
  // A volume that could move would not help a pod whose siblings keep it away.
  if (facts.some(isOfVolume)) return field === 'podAntiAffinity' ? { fate: 'rules', field } : { fate: 'volume' };
  return facts.some(isOfRoom) ? { fate: 'room' } : { fate: 'rules', field };
}

export const awaitsDisk = (cluster: SimulatedCluster, pod: Pod): boolean =>
  factsOf(cluster, pod).some(({ say }) => say === 'disk-elsewhere');

/** The budget that keeps a pod on a node that is being drained. */
export function budgetAgainst(cluster: SimulatedCluster, pod: Pod): Omit<Cause, 'workload' | 'replicas'> | undefined {
  for (const { subject, fact } of findingsOf(cluster, pod)) {
    const about = { why: 'budget', detail: splitKey(subject).name } as const;
    if (fact.say === 'budgets-overlap') return { ...about, secondBudget: fact.other };
    if (fact.say === 'budget-blocks' || fact.say === 'budget-spent')
      return { ...about, rule: fact.rule, isSpent: fact.say === 'budget-spent' };
  }
  return undefined;
}

/** Where a run has shown only that a new pod is not ready, or that requests fail, the engine's diagnosis adds why. */
export function withDiagnoses(cluster: SimulatedCluster, causes: readonly Cause[]): Cause[] {
  const lacksReason = ({ why, fate, report, field }: Cause): boolean =>
    field === undefined && (why === 'other' || fate === 'unready' || report !== undefined);
  const findings = causes.some(lacksReason) ? cluster.diagnosis().findings : [];
  const known = findings.filter(
    ({ harm, isUnknown, fact }) => harm !== 'starts' && !isUnknown && fact.say !== 'fault-begun',
  );
  return causes.map((cause) => {
    const explains = ({ symptoms, harm, chain }: Finding): boolean =>
      cause.why === 'other'
        ? harm === 'users' && chain.includes(cause.workload)
        : symptoms.some(({ of }) => of === cause.workload);
    const finding = lacksReason(cause) ? known.find(explains) : undefined;
    return finding ? { ...cause, diagnosis: [finding.fact, ...finding.details] } : cause;
  });
}
