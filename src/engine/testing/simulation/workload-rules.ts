import type {
  CronJob,
  Endpoints,
  HorizontalPodAutoscaler,
  Job,
  Pod,
  ReplicationController,
  Service,
  StatefulSet,
} from '../../../model/api/generated/types.ts';
import { controllerOf, isBeingDeleted, type KubernetesObject } from '../../../model/api/object.ts';
import { objectKey } from '../../api/client/informer.ts';
import { endpointsOf, selectsPods } from '../../api/endpoints.ts';
import { endOf } from '../../api/jobs.ts';
import { deepEqual } from '../../api/share.ts';
import { timeOf } from '../../api/time.ts';
import { hasSucceeded, isTracked, uidOf } from '../../components/controllers/job/pods.ts';
import type { ContainerdState } from '../../components/runtime/state.ts';
import type { SimulatedCluster } from '../../index.ts';
import { fail } from './violation.ts';

/** What holds of every write of StatefulSets' pods, Jobs and autoscalers. */
export class WorkloadRules {
  private readonly cluster: SimulatedCluster;
  /** By the uid of a Job: its pods that have succeeded, and those that its status has listed. */
  private readonly jobs = new Map<string, { readonly succeeded: Set<string>; readonly listed: Set<string> }>();

  constructor(cluster: SimulatedCluster) {
    this.cluster = cluster;
  }

  written(object: KubernetesObject, before: KubernetesObject | undefined): void {
    const owner = object.kind === 'Pod' ? controllerOf(object) : undefined;
    if (owner?.kind === 'StatefulSet' && before === undefined) this.memberMade(object);
    if (owner?.kind === 'Job' && hasSucceeded(object as Pod)) this.jobs.get(owner.uid)?.succeeded.add(uidOf(object));
    if (object.kind === 'Job') this.jobWritten(object as Job, before as Job | undefined);
    if (object.kind !== 'HorizontalPodAutoscaler') return;
    const { spec, status } = object as HorizontalPodAutoscaler;
    if (
      status === undefined ||
      status.lastScaleTime === (before as HorizontalPodAutoscaler | undefined)?.status?.lastScaleTime
    )
      return;
    if (status.desiredReplicas < (spec.minReplicas ?? 1) || status.desiredReplicas > spec.maxReplicas)
      fail('an autoscaler stays within its bounds', `${objectKey(object)}: ${status.desiredReplicas}`);
  }

  /** Whoever deletes a Node vouches that nothing runs there. */
  private memberMade(pod: KubernetesObject): void {
    for (const { metadata } of this.cluster.list('Node')) {
      const runtime = this.cluster.kernel.state<ContainerdState>(`containerd@${metadata.name}`);
      const containers = runtime?.sandboxes
        .by('pod', objectKey(pod))
        .flatMap(({ id }) => runtime.containers.by('sandbox', id));
      if (!runtime?.rebooted && containers?.some(({ state }) => state === 'RUNNING'))
        fail('no two pods have one ordinal', `${objectKey(pod)} still runs on ${metadata.name}`);
    }
  }

  private jobWritten(job: Job, before: Job | undefined): void {
    if (before === undefined) this.jobs.set(uidOf(job), { succeeded: new Set(), listed: new Set() });
    const books = this.jobs.get(uidOf(job));
    if (books === undefined) return;
    const rule = 'a pod of a Job is counted once';
    const [was, is] = [before, job].map((one) => Object.values(one?.status?.uncountedTerminatedPods ?? {}).flat()) as [
      string[],
      string[],
    ];
    for (const uid of is.filter((one) => !was.includes(one))) {
      if (books.listed.has(uid)) fail(rule, `${objectKey(job)} lists ${uid} again`);
      books.listed.add(uid);
    }
    const { succeeded = 0, failed = 0 } = job.status ?? {};
    const counted = failed + is.length + (job.spec.completionMode === 'Indexed' ? 0 : succeeded);
    if (counted !== books.listed.size || succeeded > books.succeeded.size)
      fail(rule, `${objectKey(job)} counts ${succeeded} and ${failed}`);
  }
}

/** What of these kinds is not yet as it was asked for, as sentences. */
export function* unmetWorkloads(cluster: SimulatedCluster): Generator<string> {
  for (const set of [...cluster.list('StatefulSet'), ...cluster.list('ReplicationController')] as (
    | StatefulSet
    | ReplicationController
  )[]) {
    const { status, spec, metadata } = set;
    const counts = [
      status?.replicas,
      status?.readyReplicas,
      ...(set.kind === 'StatefulSet' ? [set.status?.updatedReplicas] : []),
    ];
    if (
      isBeingDeleted(set) ||
      status?.observedGeneration !== metadata.generation ||
      counts.some((count = 0) => count !== spec.replicas)
    )
      yield `${set.kind} ${objectKey(set)} has ${counts.join(', ')} of ${spec.replicas}`;
  }
  for (const job of cluster.list('Job') as Job[])
    if (isBeingDeleted(job) || !(endOf(job) || job.spec.suspend)) yield `Job ${objectKey(job)} is not over`;
  for (const pod of cluster.list('Pod') as Pod[])
    if (hasSucceeded(pod) && isTracked(pod)) yield `Pod ${objectKey(pod)} is not counted`;
  for (const cron of cluster.list('CronJob') as CronJob[])
    if ((timeOf(cron.status?.lastScheduleTime ?? cron.metadata.creationTimestamp) ?? 0) < cluster.now - 65_000)
      yield `CronJob ${objectKey(cron)} has missed a run`;
  for (const { spec, metadata } of cluster.list('HorizontalPodAutoscaler') as HorizontalPodAutoscaler[]) {
    const target = cluster.get(spec.scaleTargetRef.kind, metadata.namespace ?? null, spec.scaleTargetRef.name) as
      | StatefulSet
      | undefined;
    const replicas = target?.spec.replicas;
    if (replicas && (replicas < (spec.minReplicas ?? 1) || replicas > spec.maxReplicas))
      yield `autoscaler ${metadata.name} leaves ${replicas} replicas`;
  }
  for (const service of (cluster.list('Service') as Service[]).filter(selectsPods)) {
    const { namespace = '', name } = service.metadata;
    const live = cluster.get('Endpoints', namespace, name) as Endpoints | undefined;
    if (!deepEqual(live?.subsets, endpointsOf(service, cluster.list('Pod', namespace) as Pod[]).subsets))
      yield `Endpoints ${namespace}/${name} are old`;
  }
}
