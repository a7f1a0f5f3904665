import type { PersistentVolume, PersistentVolumeClaim } from '../../../../model/api/generated/types.ts';
import type { Disk } from '../../../../model/views/cloud.ts';
import { cloudCall } from '../../../api/client/cloud-api.ts';
import { objectKey } from '../../../api/client/informer.ts';
import { isSuccess } from '../../../api/client/messages.ts';
import { patchingStatus, replacing } from '../../../api/client/writes.ts';
import { toRFC3339 } from '../../../api/time.ts';
import { claimKeyOf } from '../../../api/volume-matching.ts';
import { DISK_DRIVER, diskOf, requestOf, wantsMore } from '../../../api/volumes.ts';
import { type Controller, type ControllerContext, DONE } from '../controller.ts';
import { claimsIn, volumesIn } from '../volume/stores.ts';
import { gibibytes, rpcError, SIDECAR } from './driver.ts';

/** Grows the disk of a claim that asks for more, then its volume, then the claim. Source: kubernetes-csi/external-resizer */
export const csiResizer: Controller = {
  ...SIDECAR,
  name: 'csi-resizer',
  eventSource: `external-resizer ${DISK_DRIVER}`,
  watches: ['persistentvolumeclaims', 'persistentvolumes'],
  observe: (_state, { informer, object }, context) =>
    context.enqueue(informer === 'persistentvolumes' ? claimKeyOf(object as PersistentVolume) : objectKey(object)),
  sync(_state, key, context) {
    const found = growing(key, context);
    if (!found) return DONE;
    const { claim, volume, name } = found;
    const { capacity } = volume.spec;
    const sizeGiB = gibibytes(requestOf(claim));
    if (gibibytes(capacity?.storage) >= sizeGiB) {
      context.event(claim, 'Normal', 'VolumeResizeSuccessful', 'Resize volume succeeded');
      const hasOthers = claim.status?.conditions?.some(({ type }) => type !== 'Resizing');
      const conditions = hasOthers ? [{ type: 'Resizing', $patch: 'delete' }] : null;
      return { calls: [patchingStatus(claim, { capacity, conditions })] };
    }
    if (!claim.status?.conditions?.some(({ type }) => type === 'Resizing'))
      return {
        calls: [
          patchingStatus(claim, {
            conditions: [{ type: 'Resizing', status: 'True', lastTransitionTime: toRFC3339(context.wallNow) }],
          }),
        ],
      };
    context.event(claim, 'Normal', 'Resizing', `External resizer is resizing volume ${volume.metadata.name}`);
    return { calls: [cloudCall({ action: 'ResizeDisk', name, sizeGiB })], progress: 'asked' };
  },
  resume(_state, key, _progress, [answer], context) {
    const found = growing(key, context);
    if (!found || !answer) return DONE;
    const { claim, volume } = found;
    if (isSuccess(answer))
      return {
        calls: [
          replacing({
            ...volume,
            spec: { ...volume.spec, capacity: { storage: `${(answer.body as Disk).sizeGiB}Gi` } },
          }),
        ],
      };
    const retry = `resize volume "${volume.metadata.name}" by resizer "${DISK_DRIVER}" failed: ${rpcError(answer)}`;
    context.event(claim, 'Warning', 'VolumeResizeFailed', retry);
    return { retry };
  },
};

function growing(
  key: string,
  context: ControllerContext,
): { claim: PersistentVolumeClaim; volume: PersistentVolume; name: string } | undefined {
  const claim = claimsIn(context).get(key);
  const volume = volumesIn(context).get(claim?.spec.volumeName ?? '');
  const name = volume && diskOf(volume);
  return claim && volume && name && wantsMore(claim) ? { claim, volume, name } : undefined;
}
