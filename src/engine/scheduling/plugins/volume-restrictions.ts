import { claimKeysOf } from '../../api/volume-matching.ts';
import type { FilterStatus, Plugin } from '../framework.ts';

const NAME = 'VolumeRestrictions';
const IN_USE: FilterStatus = {
  plugin: NAME,
  reasons: [
    'node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod',
  ],
  isResolvable: true,
};

/**
 * A pod waits until its claims exist, and until no other pod has one of them that is ReadWriteOncePod.
 * Source: pkg/scheduler/framework/plugins/volumerestrictions/volume_restrictions.go
 */
export function volumeRestrictions(): Plugin {
  let isTaken = false;
  return {
    name: NAME,
    preFilter({ pod, shape, cache: { storage } }) {
      if (!shape.hasClaims) return 'skip';
      isTaken = false;
      for (const { persistentVolumeClaim: wanted } of pod.spec.volumes ?? []) {
        if (wanted === undefined) continue;
        const key = `${pod.metadata.namespace}/${wanted.claimName}`;
        const claim = storage.claims.get(key);
        if (claim === undefined)
          return {
            status: {
              plugin: NAME,
              reasons: [`persistentvolumeclaim "${wanted.claimName}" not found`],
              isResolvable: false,
            },
          };
        if (claim.spec.accessModes?.includes('ReadWriteOncePod') && storage.users.has(key)) isTaken = true;
      }
      return isTaken ? undefined : 'skip';
    },
    filter: () => (isTaken ? IN_USE : undefined),
    hint(event, pod) {
      const own = claimKeysOf(pod);
      if (event.type === 'podDeleted') return claimKeysOf(event.pod).some((key) => own.includes(key));
      return event.type === 'claimChanged' && own.includes(event.claim);
    },
  };
}
