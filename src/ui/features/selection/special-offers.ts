import type { Mirror } from '../../../client/mirror/mirror.ts';
import type { CronJob, HorizontalPodAutoscaler, Job, Pod } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { endOf } from '../../../model/api/workload-status.ts';
import type { ObjectRef } from '../../../model/cluster.ts';
import metricsServer from '../../../model/install-files/metrics-server.yaml?raw';
import { storeOf } from '../../../model/objects/object-store.ts';
import { nodeHolding } from '../../../model/pods/why-pod-waits.ts';
import { patchLine } from '../../../model/protocol/command-line.ts';
import type { Offer } from './choice.ts';
import { OFFERS as T } from './text.ts';

/** What only these kinds offer. */
export function workloadOffers(any: KubernetesObject, ref: ObjectRef, mirror: Mirror): Offer[] {
  const object = any as Job | CronJob | HorizontalPodAutoscaler | Pod;
  if (object.kind === 'CronJob' || (object.kind === 'Job' && !endOf(object))) {
    const suspend = !object.spec.suspend;
    const patch = { spec: { suspend } };
    const line = patchLine(ref, 'strategic', patch);
    const [label, effect] = suspend ? [T.suspend, T.suspends[object.kind]] : [T.resume, T.resumes];
    return [{ id: 'suspend', label, effect, acts: [{ act: 'patch', ref, type: 'strategic', patch, line }] }];
  }
  if (object.kind === 'HorizontalPodAutoscaler' && !mirror.object('APIService//v1beta1.metrics.k8s.io'))
    return [
      {
        id: 'install',
        label: T.install,
        effect: T.installs,
        acts: [{ act: 'apply', text: metricsServer, title: 'metrics-server.yaml' }],
      },
    ];
  if (object.kind === 'Pod' && nodeHolding(object, storeOf(mirror)))
    return [
      {
        id: 'force',
        label: T.force,
        effect: T.forces,
        isDanger: true,
        acts: [{ act: 'delete', ref, gracePeriodSeconds: 0 }],
      },
    ];
  return [];
}
