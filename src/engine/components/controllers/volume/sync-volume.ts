import type {
  PersistentVolume,
  PersistentVolumeClaim,
  PersistentVolumeStatus,
} from '../../../../model/api/generated/types.ts';
import type { Answer } from '../../../api/client/messages.ts';
import { deleting, failureOf, replacing } from '../../../api/client/writes.ts';
import { without } from '../../../api/share.ts';
import { toRFC3339 } from '../../../api/time.ts';
import { claimKeyOf, unannotated } from '../../../api/volume-matching.ts';
import { BOUND_BY_CONTROLLER, PROVISIONED_BY } from '../../../api/volumes.ts';
import { type ControllerContext, DONE, type Outcome } from '../controller.ts';
import { claimsIn } from './stores.ts';

/** The next write that a volume needs. Source: pkg/controller/volume/persistentvolume/pv_controller.go (syncVolume) */
export function syncVolume(volume: PersistentVolume, context: ControllerContext): Outcome {
  const { metadata, spec, status } = volume;
  const { claimRef } = spec;
  if (!claimRef?.uid) return inPhase(volume, 'Available', context);
  const claim = claimsIn(context).get(claimKeyOf(volume));
  if (claim?.metadata.uid !== claimRef.uid) {
    if (status?.phase === 'Released' || status?.phase === 'Failed') return reclaim(volume, context);
    // Data may be deleted for this, so a cache that lags is not believed.
    const path = `/api/v1/namespaces/${claimRef.namespace}/persistentvolumeclaims/${claimRef.name}`;
    return { calls: [{ method: 'GET', path }], progress: metadata.resourceVersion ?? '' };
  }
  if (!claim.spec.volumeName || claim.spec.volumeName === metadata.name) return DONE;
  // Its claim got another volume meanwhile.
  const isSpare = metadata.annotations?.[PROVISIONED_BY] && spec.persistentVolumeReclaimPolicy === 'Delete';
  return isSpare ? inPhase(volume, 'Released', context) : unbind(volume);
}

/** Releases a volume when the API server confirms that its claim is gone. */
export function releaseIfGone(volume: PersistentVolume, answer: Answer, context: ControllerContext): Outcome {
  if (answer.status !== 200 && answer.status !== 404) return { retry: failureOf(answer) };
  const isThere =
    answer.status === 200 && (answer.body as PersistentVolumeClaim).metadata.uid === volume.spec.claimRef?.uid;
  return isThere ? DONE : inPhase(volume, 'Released', context);
}

/** The write that brings a volume into a phase, unless it is there. */
export function inPhase(
  volume: PersistentVolume,
  phase: PersistentVolumeStatus['phase'],
  context: ControllerContext,
  message?: string,
): Outcome {
  if (volume.status?.phase === phase) return DONE;
  const status = { phase, lastPhaseTransitionTime: toRFC3339(context.wallNow), ...(message && { message }) };
  return { calls: [replacing({ ...volume, status }, '/status')] };
}

/** What a provisioner made is its to delete; the controller itself can delete only folders below /tmp. */
function reclaim(volume: PersistentVolume, context: ControllerContext): Outcome {
  const { metadata, spec, status } = volume;
  const { persistentVolumeReclaimPolicy: policy, hostPath } = spec;
  if (policy === 'Retain' || status?.phase === 'Failed' || metadata.deletionTimestamp) return DONE;
  const fail = (reason: string, message: string): Outcome => {
    context.event(volume, 'Warning', reason, message);
    return inPhase(volume, 'Failed', context, message);
  };
  if (policy === 'Recycle') {
    if (!hostPath && !spec.nfs) return fail('VolumeFailedRecycle', 'No recycler plugin found for the volume!');
    context.event(volume, 'Normal', 'VolumeRecycled', 'Volume recycled');
    return unbind(volume);
  }
  if (metadata.annotations?.[PROVISIONED_BY] || spec.csi) return DONE;
  if (!hostPath)
    return fail(
      'VolumeFailedDelete',
      `error getting deleter volume plugin for volume "${metadata.name}": no deletable volume plugin matched`,
    );
  if (/\/tmp\/.+/.test(hostPath.path)) return { calls: [deleting(volume)] };
  return fail('VolumeFailedDelete', `host_path deleter only supports /tmp/.+ but received provided ${hostPath.path}`);
}

/** A volume that somebody reserved by name stays reserved. */
function unbind(volume: PersistentVolume): Outcome {
  const spec = volume.metadata.annotations?.[BOUND_BY_CONTROLLER]
    ? without(volume.spec, 'claimRef')
    : { ...volume.spec, claimRef: without(volume.spec.claimRef ?? {}, 'uid') };
  return { calls: [replacing({ ...unannotated(volume, BOUND_BY_CONTROLLER), spec })] };
}
