/** A run shows when and where requests were lost. The engine's diagnosis says why a pod is stuck at its end. */
import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import type { Cause } from '../../model/drill/rows.ts';
import { keyIn } from '../../model/objects/keys.ts';
import type { Finding } from '../../model/protocol/diagnosis.ts';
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

/** The field that the diagnosis blames for a pod without a node. */
export function fieldAgainst(cluster: SimulatedCluster, pod: Pod): Cause['field'] {
  return cluster
    .diagnosis({ pod: keyIn(pod) })
    .findings.flatMap(({ fact, details }) => [fact, ...details])
    .map((fact) => (fact.say === 'confined-by' ? fact.field : FIELDS[fact.say]))
    .find(Boolean);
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
