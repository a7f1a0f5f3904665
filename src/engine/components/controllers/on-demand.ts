import type { PersistentVolume } from '../../../model/api/generated/types.ts';
import { part } from '../../kernel/parts.ts';
import type { Controller } from './controller.ts';
import { isTracked } from './job/pods.ts';
import { isOfStorage } from './volume/stores.ts';

/** What a manager knows of a controller that sleeps. The rest of it is in the part `controllers`. */
export type Dormant = Pick<Controller, 'name' | 'watches' | 'reads' | 'wakesOn'>;

declare module '../../kernel/parts.ts' {
  interface Parts {
    controllers: readonly Controller[];
  }
}

/** The whole controller, which is needed only once it has woken. */
export const awake = (listed: Controller | Dormant): Controller =>
  'sync' in listed ? listed : (part('controllers').find(({ name }) => name === listed.name) as Controller);

export const JOB: Dormant = {
  name: 'job-controller',
  watches: ['jobs', 'pods'],
  wakesOn: ({ informer, object }) => informer === 'jobs' || isTracked(object),
};

export const CRON_JOB: Dormant = {
  name: 'cronjob-controller',
  watches: ['cronjobs', 'jobs'],
  wakesOn: ({ informer }) => informer === 'cronjobs',
};

export const STATEFUL_SET: Dormant = {
  name: 'statefulset-controller',
  watches: ['statefulsets', 'pods', 'controllerrevisions', 'persistentvolumeclaims'],
  wakesOn: ({ informer }) => informer === 'statefulsets',
};

export const AUTOSCALER: Dormant = {
  name: 'horizontal-pod-autoscaler-controller',
  watches: ['horizontalpodautoscalers'],
  reads: ['pods', 'customresourcedefinitions'],
  wakesOn: () => true,
};

export const ENDPOINTS: Dormant = {
  name: 'endpoints-controller',
  watches: ['services', 'pods', 'endpoints'],
  wakesOn: ({ informer }) => informer === 'endpoints',
};

export const MIRRORING: Dormant = {
  name: 'endpointslice-mirroring-controller',
  watches: ['endpoints', 'services', 'endpointslices'],
  wakesOn: ({ informer }) => informer === 'endpoints',
};

export const CERTIFICATES: Dormant = {
  name: 'certificatesigningrequest-signing-controller',
  watches: ['certificatesigningrequests'],
  wakesOn: () => true,
};

export const BINDER: Dormant = {
  name: 'persistentvolume-controller',
  watches: ['persistentvolumes', 'persistentvolumeclaims', 'storageclasses', 'pods'],
  wakesOn: isOfStorage,
};

export const CLAIM_PROTECTOR: Dormant = {
  name: 'pvc-protection-controller',
  watches: ['pods', 'persistentvolumeclaims'],
  wakesOn: isOfStorage,
};

export const VOLUME_PROTECTOR: Dormant = {
  name: 'pv-protection-controller',
  watches: ['persistentvolumes'],
  wakesOn: isOfStorage,
};

export const ATTACH_DETACH: Dormant = {
  name: 'attachdetach-controller',
  watches: ['persistentvolumes', 'pods', 'volumeattachments', 'nodes'],
  reads: ['csidrivers'],
  wakesOn: ({ informer, object }) =>
    informer === 'persistentvolumes' && (object as PersistentVolume).spec.csi !== undefined,
};
