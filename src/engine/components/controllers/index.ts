import { daemonSetController } from './daemonset/index.ts';
import { deploymentController } from './deployment/index.ts';
import { disruptionController } from './disruption/index.ts';
import { endpointsController } from './endpoints/index.ts';
import { endpointSliceController } from './endpointslice/index.ts';
import { garbageCollector } from './garbage-collector/index.ts';
import { ttlAfterFinishedController } from './job/ttl.ts';
import { controllerManager } from './manager.ts';
import { namespaceController } from './namespace/index.ts';
import { nodeIpamController } from './node-ipam/index.ts';
import { nodeLifecycleController } from './node-lifecycle/index.ts';
import * as dormant from './on-demand.ts';
import { podGc } from './pod-gc/index.ts';
import { replicaSetController } from './replicaset/index.ts';
import { replicationController } from './replicaset/replication.ts';
import { resourceQuotaController } from './resource-quota/index.ts';
import { rootCAPublisher, serviceAccountController } from './service-account/index.ts';
import { tokenController } from './service-account/tokens.ts';
import { taintEvictionController } from './taint-eviction/index.ts';
import { ephemeralVolumeController } from './volume/ephemeral.ts';
import { expandController } from './volume/expand.ts';

/** One row each, in the order in which they see a change. */
const manager = controllerManager({ component: 'controller-manager', name: 'kube-controller-manager' }, [
  deploymentController,
  replicaSetController,
  daemonSetController,
  endpointSliceController,
  nodeLifecycleController,
  taintEvictionController,
  serviceAccountController,
  rootCAPublisher,
  nodeIpamController,
  garbageCollector,
  namespaceController,
  podGc,
  resourceQuotaController,
  disruptionController,
  dormant.STATEFUL_SET,
  dormant.JOB,
  dormant.CRON_JOB,
  dormant.AUTOSCALER,
  ttlAfterFinishedController,
  replicationController,
  endpointsController,
  dormant.MIRRORING,
  dormant.CERTIFICATES,
  dormant.BINDER,
  dormant.CLAIM_PROTECTOR,
  dormant.VOLUME_PROTECTOR,
  ephemeralVolumeController,
  expandController,
  dormant.ATTACH_DETACH,
  tokenController,
]);

export const definition: typeof manager = { ...manager, inPlace: true };
