import type { PersistentVolume, Pod, Volume } from '../../model/api/generated/types.ts';
import { keyOf } from '../../model/keys.ts';

/** The key of the claim behind a volume of a pod. */
export function claimKeyIn({ metadata }: Pod, { name, ephemeral, persistentVolumeClaim }: Volume): string | undefined {
  const claim = ephemeral ? `${metadata.name}-${name}` : persistentVolumeClaim?.claimName;
  return claim && keyOf('PersistentVolumeClaim', metadata.namespace, claim);
}

/** The nodes or zones that a volume is tied to, if it is. */
export function placeOf({ spec }: PersistentVolume): string | undefined {
  const rules = spec.nodeAffinity?.required?.nodeSelectorTerms.flatMap((term) => term.matchExpressions ?? []);
  return rules?.find(({ operator }) => operator === 'In')?.values?.join(', ');
}
