import type { PersistentVolume } from '../../../../model/api/generated/types.ts';
import type { Disk } from '../../../../model/views/cloud.ts';
import { cloudCall } from '../../../api/client/cloud-api.ts';
import { type Answer, isSuccess } from '../../../api/client/messages.ts';
import { creating, deleting, failureOf } from '../../../api/client/writes.ts';
import { DISK_DRIVER, diskOf, requestOf } from '../../../api/volumes.ts';
import { type Controller, type ControllerContext, DONE, type Outcome } from '../controller.ts';
import { asking } from '../object-calls.ts';
import { failOrder, isToBeDeleted, type Order, takeOrder, volumeOf } from '../volume/provisioning.ts';
import { isClaimKey, volumesIn } from '../volume/stores.ts';
import { gibibytes, rpcError, SIDECAR } from './driver.ts';

const ZONE = 'topology.kubernetes.io/zone';

type Round = { readonly order: Order; readonly isMade: boolean } | { readonly volume: PersistentVolume };

/** Orders a disk for a claim, and deletes that of a released volume. Source: kubernetes-csi/external-provisioner */
export const csiProvisioner: Controller = {
  ...SIDECAR,
  name: 'csi-provisioner',
  eventSource: DISK_DRIVER,
  watches: ['persistentvolumeclaims', 'persistentvolumes'],
  reads: ['nodes', 'storageclasses'],
  sync(_state, key, context) {
    if (isClaimKey(key)) {
      const order = takeOrder(DISK_DRIVER, key, context);
      return 'claim' in order ? orderDisk(order, context) : order;
    }
    const volume = volumesIn(context).get(key);
    if (!volume || !isToBeDeleted(DISK_DRIVER, volume)) return DONE;
    return asking<Round>([cloudCall({ action: 'DeleteDisk', name: diskOf(volume) ?? '' })], { volume });
  },
  resume(_state, _key, progress, answers, context) {
    const round = progress as unknown as Round;
    const answer = answers[0] as Answer;
    if ('volume' in round) {
      if (isSuccess(answer)) return { calls: [deleting(round.volume)] };
      context.event(round.volume, 'Warning', 'VolumeFailedDelete', rpcError(answer));
      return { retry: rpcError(answer) };
    }
    const { order, isMade } = round;
    if (!isSuccess(answer)) return failOrder(order, isMade ? failureOf(answer) : rpcError(answer), context);
    if (!isMade) return asking<Round>([creating(volumeOfDisk(order, answer.body as Disk))], { order, isMade: true });
    context.event(order.claim, 'Normal', 'ProvisioningSucceeded', `Successfully provisioned volume ${order.name}`);
    return DONE;
  },
};

/** In the zone of the chosen node; a class that does not wait for one gets any zone, whether or not a pod can go there. */
function orderDisk(order: Order, context: ControllerContext): Outcome {
  const { name, claim, node, storageClass } = order;
  if (claim.spec.accessModes?.some((mode) => mode.endsWith('Many')))
    return failOrder(
      order,
      'rpc error: code = InvalidArgument desc = a disk can be attached to one machine only',
      context,
    );
  const allowed = storageClass.allowedTopologies?.flatMap(
    (term) => term.matchLabelExpressions?.find(({ key }) => key === ZONE)?.values ?? [],
  );
  const nodes = node ? [node] : [...context.store('nodes').values()];
  const zones = nodes
    .flatMap(({ metadata }) => metadata.labels?.[ZONE] ?? [])
    .filter((zone) => !allowed?.length || allowed.includes(zone))
    .sort();
  const zone = zones[Math.floor(context.random() * zones.length)];
  if (!zone)
    return failOrder(order, 'error generating accessibility requirements: no available topology found', context);
  return asking<Round>([cloudCall({ action: 'CreateDisk', name, zone, sizeGiB: gibibytes(requestOf(claim)) })], {
    order,
    isMade: false,
  });
}

function volumeOfDisk(order: Order, { name, zone, sizeGiB }: Disk): PersistentVolume {
  const fsType = order.storageClass.parameters?.['csi.storage.k8s.io/fstype'] ?? 'ext4';
  return volumeOf(
    order,
    { csi: { driver: DISK_DRIVER, volumeHandle: name, fsType }, capacity: { storage: `${sizeGiB}Gi` } },
    ZONE,
    zone,
  );
}
