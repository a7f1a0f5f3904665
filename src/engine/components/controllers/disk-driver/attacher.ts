import type { VolumeAttachment } from '../../../../model/api/generated/types.ts';
import { isBeingDeleted } from '../../../../model/api/object.ts';
import { cloudCall } from '../../../api/client/cloud-api.ts';
import { type Answer, type Call, isSuccess } from '../../../api/client/messages.ts';
import { replacing } from '../../../api/client/writes.ts';
import { toRFC3339 } from '../../../api/time.ts';
import { DISK_DRIVER, diskOf } from '../../../api/volumes.ts';
import { type Controller, type ControllerContext, DONE } from '../controller.ts';
import { protect } from '../volume/protection.ts';
import { volumesIn } from '../volume/stores.ts';
import { rpcError, SIDECAR } from './driver.ts';

const FINALIZER = `external-attacher/${DISK_DRIVER.replaceAll('.', '-')}`;
/** `--reconcile-sync`. */
const RECONCILE_MS = 60_000;

/** Does in the cloud what a VolumeAttachment asks, and keeps a deleted one until its disk is free. Source: kubernetes-csi/external-attacher */
export const csiAttacher: Controller = {
  ...SIDECAR,
  name: 'csi-attacher',
  watches: ['volumeattachments'],
  reads: ['persistentvolumes'],
  wakesOn: () => true,
  sync(_state, key, context) {
    const attachment = context.store<VolumeAttachment>('volumeattachments').get(key);
    if (attachment?.spec.attacher !== DISK_DRIVER) return DONE;
    const { metadata, status } = attachment;
    if (!metadata.finalizers?.includes(FINALIZER)) return protect(attachment, FINALIZER, () => true);
    const action = isBeingDeleted(attachment) ? 'DetachDisk' : 'AttachDisk';
    if (action === 'DetachDisk' || !status?.attached)
      return { calls: [order(action, attachment, context)], progress: action };
    context.setTimer(key, RECONCILE_MS, { periodic: true });
    return DONE;
  },
  // A machine that was replaced under the same name has lost its disks, and no object says so.
  timer(_state, key, context) {
    const attachment = context.store<VolumeAttachment>('volumeattachments').get(key);
    if (!attachment?.status?.attached || isBeingDeleted(attachment)) return;
    context.call(order('AttachDisk', attachment, context), key);
    context.setTimer(key, RECONCILE_MS, { periodic: true });
  },
  resume(_state, key, action, answers, context) {
    const attachment = context.store<VolumeAttachment>('volumeattachments').get(key);
    const answer = answers[0] as Answer;
    if (attachment === undefined) return DONE;
    if (isSuccess(answer))
      return action === 'DetachDisk'
        ? protect(attachment, FINALIZER, () => false)
        : { calls: [replacing({ ...attachment, status: { attached: true } }, '/status')] };
    const field = action === 'DetachDisk' ? 'detachError' : 'attachError';
    const error = { message: rpcError(answer), time: toRFC3339(context.wallNow) };
    if (attachment.status?.[field]?.message === error.message) return { retry: error.message };
    return { calls: [replacing({ ...attachment, status: { ...attachment.status, [field]: error } }, '/status')] };
  },
};

function order(action: 'AttachDisk' | 'DetachDisk', { spec }: VolumeAttachment, context: ControllerContext): Call {
  const { persistentVolumeName = '' } = spec.source;
  const volume = volumesIn(context).get(persistentVolumeName);
  return cloudCall({ action, name: (volume && diskOf(volume)) ?? persistentVolumeName, machine: spec.nodeName });
}
