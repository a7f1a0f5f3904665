import type { PersistentVolume } from '../../../model/api/generated/types.ts';
import type { Delta } from '../../api/client/state.ts';
import { part } from '../../kernel/parts.ts';
import type { Controller } from './controller.ts';
import { isTracked } from './job/pods.ts';
import { isOfStorage } from './volume/stores.ts';

/** What a manager knows of a controller that sleeps. The rest of it is in the part `controllers`. */
export type Dormant = Pick<Controller, 'name' | 'watches' | 'reads' | 'wakesOn'>;

declare module '../../api/kinds/later-checks.ts' {
  interface ControllersPart {
    readonly controllers: readonly Controller[];
  }
}

/** The whole controller, which is needed only once it has woken. */
export const awake = (listed: Controller | Dormant): Controller =>
  'sync' in listed ? listed : (part('controllers').controllers.find(({ name }) => name === listed.name) as Controller);

const dormant = (name: string, watches: Controller['watches'], wakesOn: Dormant['wakesOn'] = () => true): Dormant => ({
  name: `${name}-controller`,
  watches,
  wakesOn,
});
/** It wakes with the first object of the first informer. */
const owning = (name: string, ...watches: Controller['watches']): Dormant =>
  dormant(name, watches, ({ informer }) => informer === watches[0]);
const isOfJob = ({ informer, object }: Delta): boolean => informer === 'jobs' || isTracked(object);
const isOfEndpoints = ({ informer }: Delta): boolean => informer === 'endpoints';
const isOfCsi = ({ informer, object }: Delta): boolean =>
  informer === 'persistentvolumes' && (object as PersistentVolume).spec.csi !== undefined;
const [VOLUMES, CLAIMS] = ['persistentvolumes', 'persistentvolumeclaims'] as const;

export const JOB = dormant('job', ['jobs', 'pods'], isOfJob);
export const CRON_JOB = owning('cronjob', 'cronjobs', 'jobs');
export const STATEFUL_SET = owning('statefulset', 'statefulsets', 'pods', 'controllerrevisions', CLAIMS);
export const AUTOSCALER: Dormant = {
  ...dormant('horizontal-pod-autoscaler', ['horizontalpodautoscalers']),
  reads: ['pods', 'customresourcedefinitions'],
};
export const ENDPOINTS = dormant('endpoints', ['services', 'pods', 'endpoints'], isOfEndpoints);
export const MIRRORING = owning('endpointslice-mirroring', 'endpoints', 'services', 'endpointslices');
export const CERTIFICATES = dormant('certificatesigningrequest-signing', ['certificatesigningrequests']);
export const BINDER = dormant('persistentvolume', [VOLUMES, CLAIMS, 'storageclasses', 'pods'], isOfStorage);
export const CLAIM_PROTECTOR = dormant('pvc-protection', ['pods', CLAIMS], isOfStorage);
export const VOLUME_PROTECTOR = dormant('pv-protection', [VOLUMES], isOfStorage);
export const ATTACH_DETACH: Dormant = {
  ...dormant('attachdetach', [VOLUMES, 'pods', 'volumeattachments', 'nodes'], isOfCsi),
  reads: ['csidrivers'],
};
