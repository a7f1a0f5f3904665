import type { Diagnosis, DiagnosisOptions } from '../model/protocol/diagnosis.ts';
import type { HeldBack } from '../model/protocol/held-back.ts';
import type { ClusterQueries } from './cluster-queries.ts';

/** The diagnosis of a cluster without what a step of its story holds back. */
export function diagnosisAsShown(
  cluster: ClusterQueries,
  heldBack: readonly HeldBack[] | undefined,
  options?: DiagnosisOptions,
): Diagnosis {
  const { apps, findings } = cluster.examine(options, heldBack);
  return { apps, findings };
}
