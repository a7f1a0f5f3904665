import type { PersistentVolumeClaim, Pod } from '../../../../model/api/generated/types.ts';
import { isBeingDeleted, type KubernetesObject } from '../../../../model/api/object.ts';
import { hasEnded } from '../../../../model/pods/pod-status.ts';
import { hasFeature } from '../../../../model/versions/features.ts';
import { objectKey } from '../../../api/client/informer.ts';
import { replacing } from '../../../api/client/writes.ts';
import { toRFC3339 } from '../../../api/time.ts';
import { CLAIM_PROTECTION, VOLUME_PROTECTION } from '../../../api/volumes.ts';
import type { Table } from '../../../kernel/table.ts';
import { type Controller, DONE, type Outcome } from '../controller.ts';
import { statusCall } from '../object-calls.ts';
import { CLAIM_PROTECTOR, VOLUME_PROTECTOR } from '../on-demand.ts';
import { claimsIn, newUsers, noteUser, volumesIn } from './stores.ts';

/** A deleted claim stays while a pod on some node names it, a finished one too. Source: pkg/controller/volume/pvcprotection */
export const claimProtectionController: Controller<{ readonly users: Table<Pod> }> = {
  ...CLAIM_PROTECTOR,
  workers: 1,
  create: () => ({ users: newUsers() }),
  observe({ users }, delta, context) {
    for (const key of delta.informer === 'pods' ? noteUser(users, delta) : [objectKey(delta.object)])
      context.enqueue(key);
  },
  sync({ users }, key, context) {
    const claim = claimsIn(context).get(key);
    if (claim === undefined) return DONE;
    // A pod that is deleted in the foreground waits for the claims that it owns: they cannot wait for it.
    const isDoneWith = ({ metadata }: Pod): boolean =>
      metadata.deletionGracePeriodSeconds === 0 &&
      claim.metadata.ownerReferences?.some(({ uid }) => uid === metadata.uid) === true;
    const protection = protect(claim, CLAIM_PROTECTION, () =>
      users.by('claim', key).some((pod) => pod.spec.nodeName && !isDoneWith(pod)),
    );
    if (protection.calls || !hasFeature(context.version, 'PersistentVolumeClaimUnusedSinceTime')) return protection;
    return reportUse(claim, users.by('claim', key), context.wallNow);
  },
};

const IN_USE = { status: 'False', reason: 'PodUsingPVC', message: 'A pod is currently referencing this PVC' };
const UNUSED = { status: 'True', reason: 'NoPodsUsingPVC', message: 'No pods are currently referencing this PVC' };

/** For the condition `Unused`, a pod without a node counts as a user, and a finished one does not. */
function reportUse(claim: PersistentVolumeClaim, pods: readonly Pod[], now: number): Outcome {
  if (isBeingDeleted(claim) || claim.status?.phase !== 'Bound') return DONE;
  const use = pods.every(hasEnded) ? UNUSED : IN_USE;
  const byType = new Map(claim.status.conditions?.map((one) => [one.type, one]));
  if (byType.get('Unused')?.status === use.status) return DONE;
  byType.set('Unused', { type: 'Unused', ...use, lastTransitionTime: toRFC3339(now) });
  return { calls: [statusCall(claim, { ...claim.status, conditions: [...byType.values()] })] };
}

/** A deleted volume stays while it is bound. Source: pkg/controller/volume/pvprotection */
export const volumeProtectionController: Controller = {
  ...VOLUME_PROTECTOR,
  workers: 1,
  create: () => ({}),
  observe: (_state, { object }, context) => context.enqueue(object.metadata.name),
  sync(_state, key, context) {
    const volume = volumesIn(context).get(key);
    return volume ? protect(volume, VOLUME_PROTECTION, () => volume.status?.phase === 'Bound') : DONE;
  },
};

/** Keeps a finalizer on an object until it is deleted and no longer used. */
export function protect(object: KubernetesObject, finalizer: string, isUsed: () => boolean): Outcome {
  const before = object.metadata.finalizers ?? [];
  const has = before.includes(finalizer);
  if (isBeingDeleted(object) ? !has || isUsed() : has) return DONE;
  const finalizers = has ? before.filter((one) => one !== finalizer) : [...before, finalizer];
  return { calls: [replacing({ ...object, metadata: { ...object.metadata, finalizers } })] };
}
