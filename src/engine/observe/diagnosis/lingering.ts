/** Why a pod is not ready, where none of the common reasons applies. */
import { keyIn } from '../../../model/objects/keys.ts';
import { hasCondition } from '../../../model/pods/pod-status.ts';
import { timeOf } from '../../api/time.ts';
import { type Cause, conditionOf, titleOf } from './cause.ts';
import { type Patient, statusesOf, whyContainerCannotStart } from './containers.ts';

/** A scheduler that exists has answered by then. */
const IGNORED_MS = 10_000;
/** The default of a Deployment's progressDeadlineSeconds. */
const STUCK_MINUTES = 10;

/** Undefined while it may just be on its way. */
export function whyPodLingers(patient: Patient): Cause | undefined {
  const { exam, pod, workload } = patient;
  if (hasCondition(pod, 'Ready') || pod.status?.phase === 'Succeeded') return undefined;
  const subject = keyIn(workload);
  const app = titleOf(subject);
  const { nodeName, schedulerName: scheduler = 'default-scheduler', readinessGates = [] } = pod.spec;
  const since = timeOf(conditionOf(pod, 'Ready')?.lastTransitionTime ?? pod.metadata.creationTimestamp);
  const waitedMs = exam.kernel.now - (since ?? exam.kernel.now);
  if (nodeName === undefined) {
    const isIgnored = scheduler !== 'default-scheduler' && !conditionOf(pod, 'PodScheduled') && waitedMs > IGNORED_MS;
    return isIgnored ? { subject, fact: { say: 'scheduler-missing', app, scheduler } } : undefined;
  }
  const gate = readinessGates.find(({ conditionType }) => !hasCondition(pod, conditionType));
  if (gate && hasCondition(pod, 'ContainersReady'))
    return { subject, fact: { say: 'readiness-gate', app, gate: gate.conditionType } };
  const failed = statusesOf(pod).find(({ state }) => state?.waiting?.reason?.endsWith('Error'));
  if (failed) return whyContainerCannotStart(patient, failed.name, failed.state?.waiting?.message ?? '');
  if (waitedMs <= STUCK_MINUTES * 60_000) return undefined;
  return { subject, fact: { say: 'pod-stuck', app, minutes: STUCK_MINUTES }, isUnknown: true };
}
