import type { Container, Pod } from '../../../model/api/generated/types.ts';
import { bytes, quantityOf } from '../../../model/api/quantity.ts';
import { sum } from '../../../model/lists.ts';
import { hasFeature } from '../../../model/versions/features.ts';
import type { DiskUsage } from '../../os/cri/messages.ts';
import { containersOf, initContainersOf, isSidecar } from './resources.ts';

const limitOf = ({ resources }: Container): string | undefined => resources?.limits?.['ephemeral-storage'];
/** The lowest limit for anything that a pod writes; undefined if it has none. */
export function lowestStorageLimit(pod: Pod): number | undefined {
  let lowest: number | undefined;
  const take = (limit: string | undefined): void => {
    if (limit) lowest = Math.min(lowest ?? Number.POSITIVE_INFINITY, bytes(limit));
  };
  for (const { emptyDir } of pod.spec.volumes ?? []) take(emptyDir?.sizeLimit);
  for (const container of initContainersOf(pod)) take(limitOf(container));
  for (const container of containersOf(pod)) take(limitOf(container));
  return lowest;
}

/**
 * Why a pod is evicted for what it has written.
 * Source: pkg/kubelet/eviction/eviction_manager.go (localStorageEviction)
 */
export function storageExcess(
  pod: Pod,
  { layers, volumes }: DiskUsage,
  version: string | undefined,
): string | undefined {
  const exceeds = (used: number | undefined, limit: string | undefined): boolean =>
    bytes(limit) > 0 && (used ?? 0) > bytes(limit);
  const emptyDirs = (pod.spec.volumes ?? []).filter(({ emptyDir }) => emptyDir);
  const full = emptyDirs.find(({ name, emptyDir }) => exceeds(volumes[name], emptyDir?.sizeLimit));
  if (full) return `Usage of EmptyDir volume "${full.name}" exceeds the limit "${full.emptyDir?.sizeLimit}". `;
  const onDisk = emptyDirs.filter(({ emptyDir }) => !emptyDir?.medium).map(({ name }) => volumes[name] ?? 0);
  const total = totalLimit(pod);
  if (exceeds(sum([...onDisk, ...Object.values(layers)]), total))
    return `Pod ephemeral local storage usage exceeds the total limit of containers ${total}. `;
  const sidecars = hasFeature(version, 'SidecarStorageLimits') ? initContainersOf(pod).filter(isSidecar) : [];
  const over = [...containersOf(pod), ...sidecars].find((container) =>
    exceeds(layers[container.name], limitOf(container)),
  );
  return over && `Container ${over.name} exceeded its local ephemeral storage limit "${limitOf(over)}". `;
}

function totalLimit(pod: Pod): string {
  const init = initContainersOf(pod);
  const together = [...containersOf(pod), ...init.filter(isSidecar)].map(limitOf);
  const most = Math.max(sum(together.map((limit) => bytes(limit))), ...init.map((one) => bytes(limitOf(one))));
  return quantityOf(most, together.find(Boolean)?.endsWith('i') === false ? 'DecimalSI' : 'BinarySI');
}
