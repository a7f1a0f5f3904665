import type { Node, Pod } from '../../model/api/generated/types.ts';
import type { Mirror } from '../../replay/mirror/mirror.ts';

/** The tags of the API servers' images. A hosted control plane has no pods, so the version of a node stands for it. */
export function apiServerVersions(mirror: Mirror): string[] {
  const machines = mirror.machineNames();
  const tags = machines.flatMap(
    (name) =>
      mirror.object<Pod>(`Pod/kube-system/kube-apiserver-${name}`)?.spec?.containers[0]?.image?.split(':').at(-1) ?? [],
  );
  if (tags.length > 0) return tags;
  return machines
    .flatMap((name) => mirror.object<Node>(`Node//${name}`)?.status?.nodeInfo?.kubeletVersion ?? [])
    .slice(0, 1);
}
