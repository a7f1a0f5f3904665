/** PodDisruptionBudgets that keep a pod on a cordoned node. */
import type { Node, Pod, PodDisruptionBudget } from '../../../model/api/generated/types.ts';
import { isBeingDeleted } from '../../../model/api/object.ts';
import { selects } from '../../../model/api/selectors.ts';
import { keyIn, keyOf } from '../../../model/objects/keys.ts';
import { type Cause, nameOf, type Observation, titleOf } from './cause.ts';
import type { Examination } from './examination.ts';

/** A budget that only waits for pods to get ready does what it is for, so it is not reported. */
export function observeBudgets(exam: Examination): Observation[] {
  if (exam.list('PodDisruptionBudget').length === 0) return [];
  return exam
    .list<Pod>('Pod')
    .flatMap((pod) => whyPodStays(exam, pod) ?? [])
    .filter(({ fact }) => fact.say !== 'budget-spent')
    .map((cause) => ({ harm: 'waits', cause }));
}

/** Undefined unless its node is cordoned, and the API server would refuse to evict it. */
export function whyPodStays(exam: Examination, pod: Pod): Cause | undefined {
  const node = pod.spec.nodeName ?? '';
  const nodeKey = keyOf('Node', '', node);
  if (!exam.object<Node>(nodeKey)?.spec.unschedulable || pod.status?.phase !== 'Running') return undefined;
  const [budget, second] = exam
    .list<PodDisruptionBudget>('PodDisruptionBudget', pod.metadata.namespace)
    .filter(({ spec }) => selects(spec?.selector, pod.metadata.labels));
  const workload = exam.workloadOf(pod);
  // A drain leaves the pods of a DaemonSet where they are.
  if (budget === undefined || workload.kind === 'DaemonSet' || isBeingDeleted(pod)) return undefined;
  const subject = keyIn(budget);
  const where = { subject, through: [nodeKey] };
  const about = { budget: nameOf(subject), node };
  if (second !== undefined) {
    const app = titleOf(keyIn(workload));
    return { ...where, fact: { say: 'budgets-overlap', ...about, other: second.metadata.name, app } };
  }
  const { spec = {}, status } = budget;
  if (!status?.expectedPods || (status.disruptionsAllowed ?? 0) > 0) return undefined;
  const field = spec.minAvailable === undefined ? 'maxUnavailable' : 'minAvailable';
  const say = (status.desiredHealthy ?? 0) < status.expectedPods ? 'budget-spent' : 'budget-blocks';
  return { ...where, fact: { say, ...about, rule: `${field}: ${spec[field]}` } };
}
