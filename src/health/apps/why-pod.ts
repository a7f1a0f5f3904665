import type { Node, Pod } from '../../model/api/generated/types.ts';
import { type PodSurroundings, whyPodWaits } from '../../model/pods/why-pod-waits.ts';
import { virtualTime } from '../../scene/kit/api-time.ts';
import type { NodeRefusal } from '../../words/facts.ts';
import type { AppFact } from './line.ts';

/** What holds up a pod that is not ready, as a sentence; undefined while it is just on its way. */
export function whyPod(pod: Pod, around: PodSurroundings): AppFact | undefined {
  const wait = whyPodWaits(pod, around);
  const { name } = pod.metadata;
  switch (wait?.because) {
    case 'claim-missing':
      return { say: 'claim-missing', claim: wait.claim, isEnding: wait.isEnding };
    case 'resource-claim-missing':
      return { say: 'claim-missing', claim: wait.claim, isEnding: false };
    case 'claim-unbound':
      return { say: 'claim-unbound', claim: wait.claim, message: wait.message };
    case 'no-scheduler':
      return { say: 'pods-left', by: 'scheduling' };
    case 'gated':
      return { say: 'pod-gated', pod: name };
    case 'preempting':
      return { say: 'room-awaited', pod: name, node: wait.node };
    case 'unschedulable':
      return { say: 'pod-fits-nowhere', pod: name, refusals: withoutControlPlane(wait.refusals, pod, around) };
    case 'node-not-ready':
      return { say: 'node-unheard', node: wait.node };
    case 'mount':
      return { say: 'volume-missing', message: wait.message };
    case 'image':
      return { say: 'image-missing', image: wait.image, isInvalid: wait.isInvalid };
    case 'cannot-start':
      return { say: 'container-unmade', container: wait.container, message: wait.message };
    case 'exits':
      return { say: 'container-ends', container: wait.container, exitCode: wait.exitCode, reason: wait.reason };
    case 'unready':
      return { say: 'container-unready', container: wait.container, hasProbe: wait.hasProbe };
    // An init container that runs is part of starting.
    case 'init':
    case undefined:
      return undefined;
  }
}

const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';

/** The control plane's taint explains nothing, unless the pod may be meant to run there, or there is no other node. */
function withoutControlPlane(
  refusals: readonly NodeRefusal[],
  { spec }: Pod,
  { store }: PodSurroundings,
): readonly NodeRefusal[] {
  const { tolerations = [], nodeSelector = {} } = spec;
  if (tolerations.some(({ key, effect }) => (!key || key === CONTROL_PLANE) && (!effect || effect === 'NoSchedule')))
    return refusals;
  const avoidsOthers = refusals.some(({ because }) => because === 'affinity');
  const mayBeMeant = ({ metadata }: Node): boolean =>
    avoidsOthers && Object.entries(nodeSelector).every(([key, value]) => metadata.labels?.[key] === value);
  // A cordoned node is refused before its taints are looked at.
  const reserved = (store.list('Node') as readonly Node[])
    .filter((node) => !node.spec?.unschedulable && !mayBeMeant(node))
    .filter((node) => node.spec?.taints?.some(({ key, effect }) => key === CONTROL_PLANE && effect === 'NoSchedule'));
  const others = refusals
    .map((one) => (one.because === 'taint' ? { ...one, nodes: one.nodes - reserved.length } : one))
    .filter(({ nodes }) => nodes > 0);
  return others.length > 0 ? others : refusals;
}

const SLACK_MS = 5_000;

/** A running container that has ended at least twice, and has not yet outlasted its previous run. */
export function whyRestarting({ status }: Pod, now: number): AppFact | undefined {
  for (const { name, restartCount, state, lastState } of status?.containerStatuses ?? []) {
    const { startedAt, finishedAt, exitCode, reason } = lastState?.terminated ?? {};
    // `Unknown` is what a restart of the node leaves.
    if (restartCount < 2 || reason === 'Unknown') continue;
    const [since, from, to] = [state?.running?.startedAt, startedAt, finishedAt].map((time) => virtualTime(time));
    if (since !== undefined && from !== undefined && to !== undefined && now - since <= to - from + SLACK_MS)
      return { say: 'container-ends', container: name, exitCode, reason };
  }
  return undefined;
}
