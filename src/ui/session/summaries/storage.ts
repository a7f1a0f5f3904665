import type {
  CustomResourceDefinition,
  PersistentVolume,
  PersistentVolumeClaim,
} from '../../../model/api/generated/types.ts';
import type { Mirror } from '../mirror.ts';
import { placeOf } from '../volumes.ts';
import type { KindSummary } from './summary.ts';
import { TEXT } from './text.ts';
import { isOfOrdinal } from './workloads.ts';

/** A claim says which volume it is tied to: by its place, as the names of provisioned ones say nothing. */
export const claim: KindSummary<PersistentVolumeClaim> = {
  word: TEXT.claim,
  of: ({ metadata, spec, status }, mirror) => {
    if (metadata.deletionTimestamp) return { says: TEXT.claimEnds };
    if (status?.phase === 'Lost') return { says: TEXT.claimLost, isBad: true, cells: [{ state: 'failed' }] };
    const bound = status?.phase === 'Bound' && mirror.object<PersistentVolume>(`PersistentVolume//${spec.volumeName}`);
    if (!bound) return { says: TEXT.claimWaits, cells: [{ state: 'missing' }] };
    if (isOfOrdinal(mirror, metadata)) return undefined;
    return {
      says: TEXT.claimBound(status.capacity?.storage ?? '', placeOf(bound) ?? bound.metadata.name),
      cells: [{ state: 'ready' }],
    };
  },
};

/** A volume has a line of its own while no claim stands for it. */
export const volume: KindSummary<PersistentVolume> = {
  word: TEXT.volume,
  of: ({ spec, status: { phase } = {} }) =>
    phase === 'Bound' || phase === 'Pending'
      ? undefined
      : { says: `${spec.capacity?.storage} ${phase}`, isBad: phase === 'Failed' },
};

/** A definition has a line once there are objects of it: an install file may bring dozens that nobody uses. */
export const definition: KindSummary<CustomResourceDefinition> = {
  word: 'CRD',
  of: (given, mirror) => {
    const { length } = keysOfDefinition(mirror, given);
    return length > 0 || mirror.countOfKind(given.kind) === 1 ? { says: TEXT.stored(length) } : undefined;
  },
};

/** The objects of a definition. */
export function keysOfDefinition(mirror: Mirror, { spec: { group, names } }: CustomResourceDefinition): string[] {
  const named = [...mirror.keysOfKind(names.kind), ...mirror.keysOfKind(`${names.kind}.${group}`)];
  return named.filter((key) => mirror.object(key)?.apiVersion.startsWith(`${group}/`));
}
