import type { PersistentVolume } from '../../model/api/generated/types.ts';

/** The nodes or zones that a volume is tied to, if it is. */
export function placeOf({ spec }: PersistentVolume): string | undefined {
  const rules = spec.nodeAffinity?.required?.nodeSelectorTerms.flatMap((term) => term.matchExpressions ?? []);
  return rules?.find(({ operator }) => operator === 'In')?.values?.join(', ');
}
