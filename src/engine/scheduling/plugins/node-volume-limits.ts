import type { Pod } from '../../../model/api/generated/types.ts';
import { claimKeysOf } from '../../api/volume-matching.ts';
import { classNameOf, DISK_DRIVER, DISKS_PER_MACHINE } from '../../api/volumes.ts';
import type { FilterStatus, Plugin } from '../framework.ts';
import type { StorageCache } from '../storage.ts';

const FULL: FilterStatus = {
  plugin: 'NodeVolumeLimits',
  reasons: ['node(s) exceed max volume count'],
  isResolvable: true,
};

/** A machine takes only so many of the cloud's disks. Source: pkg/scheduler/framework/plugins/nodevolumelimits/csi.go */
export const nodeVolumeLimits = (): Plugin => ({
  name: FULL.plugin,
  preFilter: ({ cache, pod, shape }) =>
    shape.hasClaims && claimsOfDisks(cache.storage, pod).length > 0 ? undefined : 'skip',
  filter({ cache, pod }, slot) {
    const here = [...cache.placedPodsOn(cache.nameOf(slot))].filter((placed) => placed.slot === slot);
    const disks = new Set([{ pod }, ...here].flatMap((one) => claimsOfDisks(cache.storage, one.pod)));
    return disks.size > DISKS_PER_MACHINE ? FULL : undefined;
  },
  hint: (event) => event.type === 'nodeAdded' || (event.type === 'podDeleted' && claimKeysOf(event.pod).length > 0),
});

function claimsOfDisks({ claims, volumes, classes }: StorageCache, pod: Pod): string[] {
  return claimKeysOf(pod).filter((key) => {
    const claim = claims.get(key);
    const volume = volumes.get(claim?.spec.volumeName ?? '');
    return (volume ? volume.spec.csi?.driver : claim && classes.get(classNameOf(claim))?.provisioner) === DISK_DRIVER;
  });
}
