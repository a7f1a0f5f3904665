import type { Mirror } from '../../mirror/mirror.ts';
import type { Pod } from '../../model/api/generated/types.ts';
import { podSurroundingsIn } from '../../model/pods/why-pod-waits.ts';
import type { Apps } from './apps.ts';
import { isReady } from './conditions.ts';
import type { AppFact } from './line.ts';
import { whyPod } from './why-pod.ts';

/** Why the object with this key is not as it was asked for; undefined if it is. */
export function diagnosisOf(key: string, { lines }: Apps, mirror: Mirror): AppFact | undefined {
  const pod = key.startsWith('Pod/') ? mirror.object<Pod>(key) : undefined;
  if (pod === undefined) return lines.find(({ of }) => of === key)?.why;
  return isReady(pod) || pod.metadata.deletionTimestamp ? undefined : whyPod(pod, podSurroundingsIn(mirror));
}
