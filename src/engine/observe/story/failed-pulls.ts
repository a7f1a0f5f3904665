import type { Pod } from '../../../model/api/generated/types.ts';
import { statusesOf } from '../../../model/pods/pod-status.ts';
import { whyContainerFails } from '../../../model/pods/why-pod-waits.ts';
import type { Happening } from '../happenings/happening.ts';
import type { StoryContext } from './scene.ts';

/** The images that a pod cannot get, each with the pod's node. */
const failedPullsOf = (pod: Pod): string[] =>
  statusesOf(pod).flatMap((status) => {
    const wait = whyContainerFails(status);
    return wait?.because === 'image' ? `${pod.spec.nodeName} ${wait.image}` : [];
  });

/** A kubelet tries a missing image again and again. Says whether that is all, which belongs to an earlier action. */
export function retriesOldPull(scene: StoryContext): (happening: Happening) => boolean {
  const failing = scene.pods.filter((pod) => failedPullsOf(pod).length > 0);
  const pods = new Set(failing.map(({ metadata }) => metadata.uid));
  const pulls = new Set(failing.flatMap(failedPullsOf));
  return ({ what, host, detail, object }) => {
    if (what === 'image-asked') return pulls.has(`${host} ${detail}`);
    if (what !== 'image-fails' || !pods.has(object?.metadata.uid)) return false;
    return failedPullsOf(object as Pod).every((pull) => pulls.has(pull));
  };
}
