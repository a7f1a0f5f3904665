/** Decides whether an import erases the present cluster. */
import { enlarged, type ImportPlan, type Repository } from '../../../model/import/protocol.ts';
import type { ClusterOptions } from '../../../model/state/options.ts';
import type { PresentCluster } from './present-cluster.ts';

/** What the user has ticked. Whatever is absent gets a default. */
export interface Wishes {
  readonly empty?: boolean;
  readonly larger?: boolean;
}

export interface Situation {
  readonly repository: Repository;
  /** Absent if the cluster may not be replaced. */
  readonly present?: PresentCluster;
  readonly wishes: Wishes;
}

export interface Destination {
  /** The cluster that takes the place of the present one. Without it, that one stays. */
  readonly options?: ClusterOptions;
  readonly isLarger: boolean;
}

/** The files came without a folder. */
export const isLoose = ({ files, named = [] }: Repository): boolean =>
  named.length > 0 && named.length === Object.keys(files).length;

/** Loose files may be meant for the app that was imported before. */
const isSpare = ({ repository, present }: Situation): boolean =>
  present?.holds === 'demo' || (present?.holds === 'import' && !isLoose(repository));

/** The empty cluster for which the plan is made, if the app will probably get one. */
export const expectedCluster = (situation: Situation): ClusterOptions | undefined =>
  (situation.wishes.empty ?? isSpare(situation)) ? situation.present?.options : undefined;

export function destinationOf(
  situation: Situation,
  plan: Pick<ImportPlan, 'workloads' | 'shortage' | 'copy'>,
): Destination {
  const { present, wishes } = situation;
  if (present === undefined) return { isLarger: false };
  if (plan.copy) return { options: { ...plan.copy.options, version: present.options.version }, isLarger: false };
  // Files without workloads may be meant for the demo.
  const empties = wishes.empty ?? (isSpare(situation) && plan.workloads.length > 0);
  // Larger nodes need a new cluster, so they are the default only where nothing is lost that was to be kept.
  if (plan.shortage && (wishes.larger ?? (present.holds === 'nothing' || empties)))
    return { options: enlarged(present.options, plan.shortage), isLarger: true };
  return { options: empties ? present.options : undefined, isLarger: false };
}
