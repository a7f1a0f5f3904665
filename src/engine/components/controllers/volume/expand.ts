import type { PersistentVolumeClaim } from '../../../../model/api/generated/types.ts';
import { objectKey } from '../../../api/client/informer.ts';
import { requestOf, wantsMore } from '../../../api/volumes.ts';
import { type Controller, DONE } from '../controller.ts';
import { claimsIn } from './stores.ts';

/** No built-in plugin grows a volume: this only says whom a claim waits for. Source: pkg/controller/volume/expand */
export const expandController: Controller = {
  name: 'expand-controller',
  eventSource: 'volume_expand',
  watches: ['persistentvolumeclaims'],
  workers: 10,
  wakesOn: ({ object }) => wantsMore(object as PersistentVolumeClaim),
  create: () => ({}),
  observe(_state, { object, old }, context) {
    if (!old || requestOf(old as PersistentVolumeClaim) !== requestOf(object as PersistentVolumeClaim))
      context.enqueue(objectKey(object));
  },
  sync(_state, key, context) {
    const claim = claimsIn(context).get(key);
    if (claim && wantsMore(claim))
      context.event(claim, 'Normal', 'ExternalExpanding', 'waiting for an external controller to expand this PVC');
    return DONE;
  },
};
