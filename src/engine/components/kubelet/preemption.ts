import type { Node, Pod } from '../../../model/api/generated/types.ts';
import { admissionRefusal, release, reserve, shortagesFor } from './admission.ts';
import type { Kubelet } from './kubelet.ts';
import { isCritical, podRequest, podRequests, qosClass } from './resources.ts';
import type { PodWorker, Verdict } from './state.ts';

export const PREEMPTED: Verdict = {
  reason: 'Preempting',
  message: 'Preempted in order to admit critical pod',
  disruption: {
    reason: 'TerminationByKubelet',
    message: 'Pod was preempted by Kubelet to accommodate a critical pod.',
  },
};

/** How much is lacking of each resource. */
type Amounts = readonly (readonly [name: string, amount: number])[];

/**
 * Admits a pod, and gives the pods that have to end for it: a critical pod that lacks only room takes that of others.
 * Source: pkg/kubelet/preemption/preemption.go
 */
export function admitOrPreempt(k: Kubelet, pod: Pod, node: Node | undefined): Verdict | PodWorker[] {
  const refusal = admissionRefusal(k, pod, node);
  if (refusal === undefined) return [];
  if (!isCritical(pod) || !refusal.reason.startsWith('OutOf')) return refusal;
  const lacking: Amounts = shortagesFor(k, pod, node).map(({ name, requested, used, capacity }) => [
    name,
    used + requested - capacity,
  ]);
  const lower = [...k.state.pods.values()].filter(
    (other) =>
      k.state.reserved.has(other.uid) && !other.isStatic && (other.pod.spec.priority ?? 0) < (pod.spec.priority ?? 0),
  );
  const left = less(lacking, lower);
  if (isShort(left)) return noVictims(left);
  const victims = chooseVictims(lower, lacking);
  for (const victim of victims) release(k, victim);
  const other = admissionRefusal(k, pod, node);
  if (other) for (const victim of victims) reserve(k, victim.pod);
  return other ?? victims;
}

/** A critical pod starts when its victims have ended. */
export function waitsForVictims({ state }: Kubelet, { pod, sandbox }: PodWorker): boolean {
  if (sandbox !== null || !isCritical(pod)) return false;
  return [...state.pods.values()].some(
    ({ stage, verdict }) => stage === 'terminating' && verdict?.reason === PREEMPTED.reason,
  );
}

const isShort = (lacking: Amounts): boolean => lacking.some(([, amount]) => amount > 0);

/** What is still lacking when these pods are gone. */
const less = (lacking: Amounts, gone: readonly PodWorker[]): Amounts =>
  lacking.map(([name, amount]) => [name, gone.reduce((left, { pod }) => left - podRequest(pod, name), amount)]);

/** A better class of service gives only what all pods of the worse ones cannot. */
function chooseVictims(lower: readonly PodWorker[], lacking: Amounts): PodWorker[] {
  const victims: PodWorker[] = [];
  let worse = lower;
  for (const qos of ['Guaranteed', 'Burstable', 'BestEffort']) {
    const these = worse.filter(({ pod }) => qosClass(pod) === qos);
    worse = worse.filter((one) => !these.includes(one));
    victims.push(...fewest(these, less(lacking, [...worse, ...victims])));
  }
  return victims;
}

/** Each time the pod that leaves the least lacking; of equal ones the smallest. */
function fewest(pods: readonly PodWorker[], lacking: Amounts): PodWorker[] {
  if (!isShort(lacking)) return [];
  const distance = ({ pod }: PodWorker): number =>
    lacking.reduce((sum, [name, amount]) => {
      const left = amount - podRequest(pod, name);
      return left > 0 ? sum + (left / amount) ** 2 : sum;
    }, 0);
  const [best, ...others] = pods.toSorted((a, b) => {
    const first = podRequests(a.pod);
    const second = podRequests(b.pod);
    return distance(a) - distance(b) || first.memoryBytes - second.memoryBytes || first.cpuMillis - second.cpuMillis;
  });
  return best ? [best, ...fewest(others, less(lacking, [best]))] : [];
}

function noVictims(lacking: Amounts): Verdict {
  const amounts = lacking.map(([name, amount]) => (amount > 0 ? `(res: ${name}, q: ${amount}), ` : '')).join('');
  return {
    reason: 'UnexpectedAdmissionError',
    message: `Unexpected error while attempting to recover from admission failure: preemption: error finding a set of pods to preempt: no set of running pods found to reclaim resources: [${amounts}]`,
  };
}
