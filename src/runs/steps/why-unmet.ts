/** Tells the author of a lesson or a figure what in the cluster has kept a step from succeeding. */
import { admitsUnknown, needsOpenRegistry, type SimulatedCluster } from '../../engine/cluster.ts';
import { hasCondition } from '../../model/api/conditions.ts';
import type { Event, Pod } from '../../model/api/generated/types.ts';
import { splitKey } from '../../model/objects/keys.ts';
import type { Condition } from '../../model/steps/conditions.ts';
import { whyNone } from './counting.ts';

export function whyUnmet(cluster: SimulatedCluster, condition: Condition): string | undefined {
  const own = condition.requests === undefined ? whyNone(cluster, condition) : whyRequestsFail(cluster);
  return own ?? whyPodsFail(cluster);
}

function whyRequestsFail(cluster: SimulatedCluster): string | undefined {
  const users = cluster.users().filter(({ isScript }) => !isScript);
  const call = users.flatMap(({ calls = [] }) => calls).findLast(({ failed }) => failed > 0);
  if (call !== undefined)
    return `Requests fail because ${splitKey(call.from).name} calls ${splitKey(call.to).name}, and that call fails. If they should not depend on it, write "followsCalls: false" under "cluster".`;
  const status = users.find(({ served }) => served?.errorStatus !== undefined)?.served?.errorStatus;
  return status === undefined
    ? undefined
    : `Requests get an error page with status ${status}, which counts as unanswered. Send them to a path that the app serves.`;
}

/** What a kubelet has last complained of, for a pod that is still not ready. */
export function whyPodsFail(cluster: SimulatedCluster): string | undefined {
  const unready = (cluster.list('Pod') as Pod[]).filter((pod) => !hasCondition(pod, 'Ready'));
  const unlisted = unready
    .flatMap(({ status }) => [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])])
    .filter(({ state }) => /^(ErrImagePull|ImagePullBackOff)$/.test(state?.waiting?.reason ?? ''))
    .find(({ image }) => !admitsUnknown(cluster.options, image) && needsOpenRegistry(image));
  if (unlisted !== undefined)
    return `The image ${unlisted.image} cannot be pulled, because Orrery does not know it. If it exists, list it under "images" in "cluster", with "{ inherit: true }".`;
  const complaint = (cluster.list('Event') as Event[]).findLast(
    ({ type, source, involvedObject, message = '' }) =>
      type === 'Warning' &&
      source?.component === 'kubelet' &&
      !/^(Error: \w+$|Back-off pulling)/.test(message) &&
      unready.some(({ metadata }) => metadata.uid === involvedObject.uid),
  );
  return complaint && `Pod ${complaint.involvedObject.name} is not ready: ${complaint.message}`;
}
