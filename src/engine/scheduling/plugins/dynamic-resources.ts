import type { Pod } from '../../../model/api/generated/types.ts';
import type { Plugin } from '../framework.ts';
import type { StorageCache } from '../storage.ts';

/** Why a pod may not enter the queue. Nobody is told of it: the pod gets neither a condition nor an Event. */
export function missingClaimMessage({ metadata, spec }: Pod, { resourceClaims }: StorageCache): string | undefined {
  if (spec.resourceClaims === undefined) return undefined;
  for (const { resourceClaimName: name } of spec.resourceClaims) {
    if (name === undefined) continue;
    const key = `${metadata.namespace}/${name}`;
    const claim = resourceClaims.get(key);
    if (claim === undefined) return `could not find ResourceClaim "${key}"`;
    if (claim.metadata.deletionTimestamp) return `resourceclaim "${name}" is being deleted`;
  }
  return undefined;
}

/**
 * No device is ever allocated, so none scores; upstream runs this score on every pod all the same.
 * Source: pkg/scheduler/framework/plugins/dynamicresources/dynamicresources.go
 */
export const dynamicResources = (): Plugin => ({
  name: 'DynamicResources',
  isLocal: true,
  score: (_cycle, { count }, out) => {
    out.fill(0, 0, count);
  },
});
