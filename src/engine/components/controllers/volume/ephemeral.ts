import type { PersistentVolumeClaimTemplate, Pod } from '../../../../model/api/generated/types.ts';
import { controllerOf, controllerReference, isBeingDeleted, isControlledBy } from '../../../../model/api/object.ts';
import { objectKey } from '../../../api/client/informer.ts';
import type { Call } from '../../../api/client/messages.ts';
import type { Delta } from '../../../api/client/state.ts';
import { creating } from '../../../api/client/writes.ts';
import { type Controller, DONE } from '../controller.ts';
import { claimsIn } from './stores.ts';

const isNewUser = ({ informer, object, old }: Delta): boolean =>
  informer === 'pods' &&
  old?.metadata.uid !== object.metadata.uid &&
  (object as Pod).spec?.volumes?.some(({ ephemeral }) => ephemeral) === true;

/** Makes the claims of generic ephemeral volumes; the pod owns them, so they go with it. Source: pkg/controller/volume/ephemeral */
export const ephemeralVolumeController: Controller = {
  name: 'ephemeral-volume-controller',
  eventSource: 'ephemeral_volume',
  watches: ['pods', 'persistentvolumeclaims'],
  workers: 5,
  wakesOn: isNewUser,
  create: () => ({}),
  observe(_state, delta, context) {
    const { type, object } = delta;
    if (isNewUser(delta)) context.enqueue(objectKey(object));
    const owner = type === 'delete' ? controllerOf(object) : undefined;
    if (owner?.kind === 'Pod') context.enqueue(`${object.metadata.namespace}/${owner.name}`);
  },
  sync(_state, key, context) {
    const pod = context.store<Pod>('pods').get(key);
    if (pod === undefined || isBeingDeleted(pod)) return DONE;
    const calls: Call[] = [];
    for (const { name, ephemeral } of pod.spec.volumes ?? []) {
      if (ephemeral?.volumeClaimTemplate === undefined) continue;
      const claim = claimsIn(context).get(`${key}-${name}`);
      if (claim === undefined) calls.push(creatingClaim(pod, name, ephemeral.volumeClaimTemplate));
      else if (!isControlledBy(claim, pod)) {
        const retry = `ephemeral volume ${name}: PVC ${key}-${name} was not created for pod ${key} (pod is not owner)`;
        context.event(pod, 'Warning', 'FailedBinding', retry);
        return { retry };
      }
    }
    return { calls };
  },
};

function creatingClaim(pod: Pod, volume: string, template: PersistentVolumeClaimTemplate): Call {
  const { name, namespace } = pod.metadata;
  const metadata = {
    ...template.metadata,
    name: `${name}-${volume}`,
    namespace,
    ownerReferences: [controllerReference(pod)],
  };
  return creating({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata, spec: template.spec });
}
