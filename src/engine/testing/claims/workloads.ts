/** What steps say of StatefulSets, Jobs, autoscalers, storage, preemption and custom resources. */
import { metricFigures } from '../../../model/api/autoscalers.ts';
import type * as Api from '../../../model/api/generated/types.ts';
import type { MilestoneFacts } from '../../../words/milestone-facts.ts';
import type { WorkloadBeatFacts } from '../../../words/workload-facts.ts';
import { type Checks, type Claim, conditionIn, isReady, type Observer } from './observer.ts';

const podOf = (name: string, seen: Observer): Api.Pod | undefined => seen.named<Api.Pod>('Pod', name);
const isGoing = (pod: Api.Pod | undefined): boolean =>
  pod === undefined || pod.metadata.deletionTimestamp !== undefined;

/** A Job of a CronJob goes by that one's name. */
const jobOf = (name: string, seen: Observer): Api.Job | undefined =>
  seen.about<Api.Job>('Job')[0] ?? seen.named<Api.Job>('Job', name);

const scalerOf = (app: string, { cluster }: Observer): Api.HorizontalPodAutoscaler | undefined =>
  (cluster.list('HorizontalPodAutoscaler') as Api.HorizontalPodAutoscaler[]).find(
    ({ spec }) => spec.scaleTargetRef.name === app,
  );

export const WORKLOADS: Checks<WorkloadBeatFacts> = {
  'operator-writes': ({ name, did, children }, seen) =>
    children.map((child) => {
      const object = seen.named(...(child.split(' ') as [string, string]));
      const owner = object?.metadata.deletionTimestamp ? undefined : object?.metadata.ownerReferences?.[0]?.name;
      return [did === 'deleted' ? undefined : name, owner];
    }),
  'operator-marks': ({ kind, name, change }, seen) => {
    const parent = seen.named(kind, name);
    return [
      change === 'status'
        ? [true, parent && 'status' in parent]
        : [change === 'held', Boolean(parent?.metadata.finalizers)],
    ];
  },
  'members-wanted': ({ app, copies }, seen) => [
    [copies, seen.named<Api.StatefulSet>('StatefulSet', app)?.spec.replicas],
  ],
  'members-made': ({ pods, after }, seen) => [
    ...pods.map((name) => seen.exists('Pod', name)),
    [after, seen.pods.find((pod) => pod.metadata.name === after && isReady(pod))?.metadata.name],
  ],
  'members-leave': ({ pods }, seen) => pods.map((name) => [true, isGoing(podOf(name, seen))]),
  'members-stranded': ({ pods }, seen) =>
    pods.map((name) => ['Unknown', seen.node(podOf(name, seen)?.spec.nodeName ?? '')]),
  'members-ready': ({ app, copies }, seen) => [[copies, seen.readyOf(app)]],

  'job-wanted': ({ job, completions, parallelism, isSuspended }, seen) => {
    const spec = jobOf(job, seen)?.spec;
    return [
      [completions, spec?.completions],
      [parallelism, spec?.parallelism],
      [isSuspended, spec?.suspend],
    ];
  },
  'job-pods-made': ({ job, pods }, { ownPods }) => [
    [pods, ownPods.filter(({ metadata }) => metadata.name.startsWith(`${job}-`)).length],
  ],
  'job-advances': ({ job, succeeded }, seen) => [[succeeded, jobOf(job, seen)?.status?.succeeded]],
  'job-pod-failed': ({ job, failed }, seen) => [[failed, jobOf(job, seen)?.status?.failed]],
  'job-suspended': ({ job }, seen) => [[true, jobOf(job, seen)?.spec.suspend]],
  'job-over': ({ job, isComplete, succeeded }, seen) => [
    ['True', conditionIn(jobOf(job, seen), isComplete ? 'Complete' : 'Failed')?.status],
    [succeeded, jobOf(job, seen)?.status?.succeeded ?? 0],
  ],
  'job-expired': ({ job }, seen) => [[true, isGoing(jobOf(job, seen) as Api.Pod | undefined)]],

  'schedule-wanted': ({ cron, schedule, isSuspended }, seen) => {
    const spec = seen.named<Api.CronJob>('CronJob', cron)?.spec;
    return [
      [schedule, spec?.schedule],
      [isSuspended, spec?.suspend],
    ];
  },
  'schedule-due': ({ cron }, seen) => [[true, jobOf(cron, seen)?.metadata.name.startsWith(`${cron}-`)]],
  'schedule-held': ({ cron }, seen) => [[1, seen.named<Api.CronJob>('CronJob', cron)?.status?.active?.length]],

  'autoscaler-wanted': ({ app, min, max }, seen) => [
    [min, scalerOf(app, seen)?.spec.minReplicas],
    [max, scalerOf(app, seen)?.spec.maxReplicas],
  ],
  'autoscaler-scales': ({ app, now, use }, seen) => {
    const { spec, status } = scalerOf(app, seen) ?? {};
    const figures = spec?.metrics?.map((metric, i) => metricFigures(metric, status?.currentMetrics?.[i]).current);
    return [
      [now, seen.workload(app)?.spec.replicas],
      [use?.current, figures?.find((figure) => figure === use?.current)],
    ];
  },
  'autoscaler-measures': ({ app }, seen) => [['True', conditionIn(scalerOf(app, seen), 'ScalingActive')?.status]],
  'autoscaler-holds': ({ app }, seen) => [
    ['ScaleDownStabilized', conditionIn(scalerOf(app, seen), 'AbleToScale')?.reason],
  ],
  'autoscaler-capped': ({ app, max }, seen) => [[max, scalerOf(app, seen)?.status?.desiredReplicas]],
  'autoscaler-blind': ({ app, conditions }, seen) =>
    conditions.map(({ reason }) => [
      true,
      scalerOf(app, seen)?.status?.conditions?.some((one) => one.reason === reason),
    ]),
};

const claimOf = (name: string, seen: Observer): Api.PersistentVolumeClaim | undefined =>
  seen.named<Api.PersistentVolumeClaim>('PersistentVolumeClaim', name);

const isIn =
  (phase: string) =>
  ({ claim }: { readonly claim: string }, seen: Observer): Claim[] => [[phase, claimOf(claim, seen)?.status?.phase]];

const volumes = ({ cluster }: Observer): Api.PersistentVolume[] =>
  cluster.list('PersistentVolume') as Api.PersistentVolume[];

const isAttachedTo = (node: string, seen: Observer): boolean =>
  (seen.about('VolumeAttachment') as Api.VolumeAttachment[]).some(
    ({ spec, status }) => spec.nodeName === node && status?.attached,
  );

const hasDefinition = (kind: string, { cluster }: Observer): boolean =>
  (cluster.list('CustomResourceDefinition') as Api.CustomResourceDefinition[]).some(
    ({ spec }) => spec.names.kind === kind,
  );

export const MILESTONES: Checks<MilestoneFacts> = {
  'claim-wanted': (fact, seen) => [
    [fact.size, claimOf(fact.claim, seen)?.spec?.resources?.requests?.storage],
    ...isIn('Pending')(fact, seen),
  ],
  'claim-waits': isIn('Pending'),
  'claim-stuck': isIn('Pending'),
  'claim-node-chosen': ({ claim, node }, seen) => [
    [node, claimOf(claim, seen)?.metadata.annotations?.['volume.kubernetes.io/selected-node']],
  ],
  'volume-made': ({ place }, seen) => [
    [true, volumes(seen).some(({ spec }) => JSON.stringify(spec).includes(`"${place}"`))],
  ],
  'claim-bound': isIn('Bound'),
  'claim-grown': ({ claim, size }, seen) => [[size, claimOf(claim, seen)?.status?.capacity?.storage]],
  'claim-lost': isIn('Lost'),
  'claim-ending': ({ claim }, seen) => [[true, claimOf(claim, seen)?.metadata.deletionTimestamp !== undefined]],
  'volume-retained': ({ volume }, seen) => [
    ['Released', seen.named<Api.PersistentVolume>('PersistentVolume', volume)?.status?.phase],
  ],
  'volume-deleted': ({ claim }, seen) => [[false, volumes(seen).some(({ spec }) => spec?.claimRef?.name === claim)]],
  'disk-attached': ({ node }, seen) => [[true, isAttachedTo(node, seen)]],
  'disk-detached': ({ node }, seen) => [[false, isAttachedTo(node, seen)]],
  'disk-held': ({ pod }, seen) => [['Pending', podOf(pod, seen)?.status?.phase]],
  'pod-lacks-storage': ({ pod }, seen) => [seen.exists('Pod', pod), [undefined, podOf(pod, seen)?.spec.nodeName]],

  'pod-nominated': ({ pod, node }, seen) => [[node, podOf(pod, seen)?.status?.nominatedNodeName]],
  'pod-preempted': ({ pod }, seen) => [[true, isGoing(podOf(pod, seen))]],
  'room-taken': ({ pod, node }, seen) => [[node, podOf(pod, seen)?.spec.nodeName]],
  'pod-displaced': ({ pod }, seen) => [[false, seen.pods.some((one) => one.metadata.name === pod && isReady(one))]],

  'kind-added': ({ kind }, seen) => [[true, hasDefinition(kind, seen)]],
  'kind-removed': ({ kind }, seen) => [[false, hasDefinition(kind, seen)]],
  'custom-stored': ({ kind, name }, seen) => [seen.exists(kind, name)],
  'api-availability': ({ group, isAvailable }, seen) => {
    const service = seen.cluster.list('APIService').find(({ metadata }) => metadata.name.endsWith(group));
    return [[isAvailable, conditionIn(service, 'Available')?.status === 'True']];
  },
};
