import type { PersistentVolume, Service } from '../../../model/api/generated/types.ts';
import { objectKey } from '../../api/client/informer.ts';
import type { Delta } from '../../api/client/state.ts';
import { part } from '../../kernel/parts.ts';
import type { Controller } from './controller.ts';
import { MANAGED_BY } from './endpointslice/reconcile.ts';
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
const isOfCsi = ({ informer, object }: Delta): boolean =>
  informer === 'persistentvolumes' && (object as PersistentVolume).spec.csi !== undefined;

/** A Service without a selector, other than the API server's own, or a slice that has been mirrored before. */
function mayBeMirrored({ informer, object }: Delta): boolean {
  if (informer !== 'services') return object.metadata.labels?.[MANAGED_BY] === MIRROR;
  return (object as Service).spec.selector === undefined && objectKey(object) !== 'default/kubernetes';
}

export const MIRROR = 'endpointslicemirroring-controller.k8s.io';
const VOLUMES = 'persistentvolumes';
const CLAIMS = 'persistentvolumeclaims';

export const JOB = dormant('job', ['jobs', 'pods'], isOfJob);
export const CRON_JOB = owning('cronjob', 'cronjobs', 'jobs');
export const STATEFUL_SET = owning('statefulset', 'statefulsets', 'pods', 'controllerrevisions', CLAIMS);
export const AUTOSCALER: Dormant = {
  ...dormant('horizontal-pod-autoscaler', ['horizontalpodautoscalers']),
  reads: ['pods', 'customresourcedefinitions'],
};
export const MIRRORING = dormant('endpointslice-mirroring', ['endpoints', 'services', 'endpointslices'], mayBeMirrored);
export const CERTIFICATES = dormant('certificatesigningrequest-signing', ['certificatesigningrequests']);
export const BINDER = dormant('persistentvolume', [VOLUMES, CLAIMS, 'storageclasses', 'pods'], isOfStorage);
export const CLAIM_PROTECTOR = dormant('pvc-protection', ['pods', CLAIMS], isOfStorage);
export const VOLUME_PROTECTOR = dormant('pv-protection', [VOLUMES], isOfStorage);
export const ATTACH_DETACH: Dormant = {
  ...dormant('attachdetach', [VOLUMES, 'pods', 'volumeattachments', 'nodes'], isOfCsi),
  reads: ['csidrivers'],
};
