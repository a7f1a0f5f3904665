import type { Pod } from '../../../model/api/generated/types.ts';
import { OWN_PREFIX, sentenceOf } from '../../os/shell/assumptions.ts';
import { type Kubelet, podEvent } from './kubelet.ts';

/** Records an Event for each setting of a pod that a real node would follow, and this one does not. */
export function announceUnmodelled(k: Kubelet, pod: Pod): void {
  const { hostUsers, volumes = [] } = pod.spec;
  // `procMount: Unmasked` is only valid together with this.
  if (hostUsers === false) announce(k, pod, 'a user namespace', 'hostUsers and procMount have no effect');
  for (const { name, projected } of volumes)
    if (projected?.sources?.some((source) => source.clusterTrustBundle ?? source.podCertificate))
      announce(k, pod, 'projecting trust bundles and pod certificates', `the volume ${name} lacks their files`);
}

function announce(k: Kubelet, pod: Pod, unknown: string, outcome: string): void {
  podEvent(k, pod, 'Normal', 'NotModelled', OWN_PREFIX + sentenceOf({ unknown, outcome }));
}
