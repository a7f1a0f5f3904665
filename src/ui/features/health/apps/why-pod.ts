import type { ContainerStatus, Pod } from '../../../../model/api/generated/types.ts';
import { virtualTime } from '../../../../scene/kit/api-time.ts';
import { conditionOf } from './conditions.ts';
import type { AppFact } from './line.ts';
import { refusalsIn } from './refusals.ts';
import type { Surroundings } from './surroundings.ts';

const NO_IMAGE = new Set(['ErrImagePull', 'ImagePullBackOff', 'InvalidImageName', 'ErrImageNeverPull']);
const UNMADE = new Set(['CreateContainerConfigError', 'CreateContainerError', 'RunContainerError', 'StartError']);

/** What holds up a pod that is not ready; undefined while it is just on its way. */
export function whyPod(
  pod: Pod,
  { isHeard, isStopped, complaintAbout, troubleOfClaims }: Surroundings,
): AppFact | undefined {
  const { spec, status, metadata } = pod;
  const node = spec?.nodeName;
  if (node === undefined) {
    const trouble = troubleOfClaims(pod);
    if (trouble) return trouble;
    const placed = conditionOf(status?.conditions, 'PodScheduled');
    if (placed?.status !== 'False') return isStopped('scheduling') ? { say: 'pods-left', by: 'scheduling' } : undefined;
    // A pod is also nominated while its volume is made; its last refusal then ends with what preemption could not do.
    const nominated = status?.nominatedNodeName;
    if (nominated)
      return /not found$|preemption: 0/.test(placed.message ?? '')
        ? undefined
        : { say: 'room-awaited', pod: metadata.name, node: nominated };
    return { say: 'pod-fits-nowhere', pod: metadata.name ?? '', refusals: refusalsIn(placed.message ?? '') };
  }
  if (!isHeard(node)) return { say: 'node-unheard', node };
  const containers = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])];
  for (const container of containers) {
    const why = whyContainer(container);
    if (why !== undefined) return why;
  }
  const mount = complaintAbout(pod);
  if (mount !== undefined) return { say: 'volume-missing', message: mount };
  const unready = status?.containerStatuses?.find(({ ready, state }) => !ready && state?.running !== undefined);
  if (unready === undefined) return undefined;
  const hasProbe = spec?.containers.find(({ name }) => name === unready.name)?.readinessProbe !== undefined;
  return { say: 'container-unready', container: unready.name, hasProbe };
}

function whyContainer({ name, image, state, lastState, restartCount }: ContainerStatus): AppFact | undefined {
  const { reason = '', message = '' } = state?.waiting ?? {};
  if (NO_IMAGE.has(reason)) return { say: 'image-missing', image };
  if (UNMADE.has(reason)) return { say: 'container-unmade', container: name, message };
  const ended = state?.terminated ?? lastState?.terminated;
  const hasFailed = reason === 'CrashLoopBackOff' || (restartCount > 0 && ended !== undefined && ended.exitCode !== 0);
  if (!hasFailed || state?.running !== undefined) return undefined;
  return { say: 'container-ends', container: name, exitCode: ended?.exitCode, reason: ended?.reason };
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
