import type { Node, Pod } from '../../../model/api/generated/types.ts';
import { cpuMillis as millicores } from '../../../model/api/quantity.ts';
import { requestedOn, requestsOf } from '../../../model/pods/resource-requests.ts';
import type { Mirror } from '../../../replay/mirror/mirror.ts';

/** The most processor time that a pod could ask for and get, as `3` or `500m`; undefined when that is not what it lacks. */
export function largestFit(pod: Pod, mirror: Mirror): string | undefined {
  const isShort = pod.status?.conditions?.some(
    ({ type, status, message }) =>
      type === 'PodScheduled' && status === 'False' && message?.includes('Insufficient cpu'),
  );
  if (pod.spec?.nodeName !== undefined || isShort !== true) return undefined;
  const free = mirror.keysOfKind('Node').map((key) => {
    const { metadata, spec, status } = mirror.object<Node>(key) as Node;
    const isOpen = spec?.unschedulable !== true && !spec?.taints?.some(({ effect }) => effect !== 'PreferNoSchedule');
    return isOpen ? millicores(status?.allocatable?.cpu) - requestedOn(metadata.name ?? '', mirror).cpuMillis : 0;
  });
  const most = Math.max(0, ...free);
  if (most < 100 || most >= requestsOf(pod).cpuMillis) return undefined;
  return most >= 1000 ? String(Math.floor(most / 1000)) : `${Math.floor(most / 100) * 100}m`;
}
