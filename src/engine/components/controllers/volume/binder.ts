import type { PersistentVolume, PersistentVolumeClaim, Pod } from '../../../../model/api/generated/types.ts';
import { objectKey } from '../../../api/client/informer.ts';
import { claimKeyOf, isFullyBound } from '../../../api/volume-matching.ts';
import { defineTable, type Table } from '../../../kernel/table.ts';
import { type Controller, type ControllerContext, DONE } from '../controller.ts';
import { BINDER } from '../on-demand.ts';
import { claimsIn, isClaimKey, newUsers, noteUser, volumesIn } from './stores.ts';
import { syncClaim } from './sync-claim.ts';
import { releaseIfGone, syncVolume } from './sync-volume.ts';

interface BinderState {
  readonly users: Table<Pod>;
  /** Claims that are not bound: the only ones for which a resync can do anything. */
  readonly pending: Table<true>;
  /** A resync is due that may bind one of them. */
  isHopeful: boolean;
}

/** --pvclaimbinder-sync-period */
const RESYNC_MS = 15_000;
const newPending = defineTable<true>('controllers/pending-claims');

/**
 * Binds claims and volumes to each other, one write at a time, and asks provisioners for the volumes that are missing.
 * Source: pkg/controller/volume/persistentvolume/pv_controller.go
 */
export const persistentVolumeController: Controller<BinderState> = {
  ...BINDER,
  serviceAccount: 'persistent-volume-binder',
  workers: 1,
  create: () => ({ users: newUsers(), pending: newPending(), isHopeful: false }),
  observe(state, delta, context) {
    if (delta.informer === 'pods') noteUser(state.users, delta);
    else if (delta.informer === 'storageclasses') planResync(state, context, true);
    else if (delta.informer === 'persistentvolumes') observeVolume(state, delta.object as PersistentVolume, context);
    else observeClaim(state, delta.object as PersistentVolumeClaim, delta.type === 'delete', context);
  },
  sync({ users }, key, context) {
    if (isClaimKey(key)) {
      const claim = claimsIn(context).get(key);
      return claim ? syncClaim(claim, users.by('claim', key), context) : DONE;
    }
    const volume = volumesIn(context).get(key);
    return volume ? syncVolume(volume, context) : DONE;
  },
  resume(_state, key, version, [answer], context) {
    const volume = volumesIn(context).get(key);
    return answer && volume?.metadata.resourceVersion === version ? releaseIfGone(volume, answer, context) : DONE;
  },
  timer(state, _name, context) {
    state.isHopeful = false;
    for (const key of state.pending.keys()) context.enqueue(key);
    planResync(state, context, false);
  },
};

function observeVolume(state: BinderState, volume: PersistentVolume, context: ControllerContext): void {
  context.enqueue(volume.metadata.name);
  if (volume.spec.claimRef?.uid) context.enqueue(claimKeyOf(volume));
  // As upstream, a claim that came before its volume finds it at the next resync.
  else planResync(state, context, true);
}

function observeClaim(
  state: BinderState,
  claim: PersistentVolumeClaim,
  isGone: boolean,
  context: ControllerContext,
): void {
  const key = objectKey(claim);
  context.enqueue(key);
  for (const volume of volumesIn(context).keysBy('claim', key)) context.enqueue(volume);
  if (isGone || isFullyBound(claim)) state.pending.delete(key);
  else state.pending.set(key, true);
  if (state.pending.size > 0) planResync(state, context, false);
  else {
    state.isHopeful = false;
    context.cancelTimer('resync');
  }
}

/** A resync counts as a heartbeat, unless something has changed for the claims that wait. */
function planResync(state: BinderState, context: ControllerContext, isHopeful: boolean): void {
  if (state.pending.size === 0 || state.isHopeful) return;
  state.isHopeful = isHopeful;
  context.setTimer('resync', RESYNC_MS - (context.now % RESYNC_MS), { periodic: !isHopeful });
}
