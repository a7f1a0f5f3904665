import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Cause } from '../../model/drill/rows.ts';
import type { Finding } from '../../model/protocol/diagnosis.ts';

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
