import type { KubernetesObject } from '../../../model/api/object.ts';
import { follow } from '../kubectl/waiting.ts';
import type { Run } from '../laptop/program.ts';
import { fail, HelmError } from './failure.ts';
import type { Helm } from './helm.ts';
import { liveObject, type Placed } from './resources.ts';

/** How far an object has come. Source: github.com/fluxcd/cli-utils (pkg/kstatus/status/core.go) */
interface Progress {
  readonly status: 'Current' | 'InProgress' | 'Failed' | 'Terminating' | 'NotFound';
  readonly message: string;
}

/** The fields that are read, of whatever kind. */
interface Observed extends KubernetesObject {
  readonly spec?: {
    readonly replicas?: number;
    readonly completions?: number;
    readonly updateStrategy?: { readonly type?: string; readonly rollingUpdate?: { readonly partition?: number } };
  };
  readonly status?: Readonly<Record<string, unknown>> & {
    readonly conditions?: readonly { type: string; status: string; reason?: string; message?: string }[];
    readonly containerStatuses?: readonly { name: string; state?: { waiting?: { reason?: string } } }[];
  };
}

const CURRENT: Progress = { status: 'Current', message: '' };
const inProgress = (message: string): Progress => ({ status: 'InProgress', message });
const failed = (message: string): Progress => ({ status: 'Failed', message });

const conditionOf = ({ status }: Observed, wanted: string) =>
  Array.isArray(status?.conditions) ? status.conditions.find(({ type }) => type === wanted) : undefined;
const holds = (object: Observed, type: string): boolean => conditionOf(object, type)?.status === 'True';
const countOf = ({ status }: Observed, field: string): number => Number(status?.[field] ?? 0);

/** The first count that is too low, as in `Available: 0/2`. */
function lacking(object: Observed, wanted: number, fields: Readonly<Record<string, string>>): Progress | undefined {
  const [label, field = ''] = Object.entries(fields).find(([, name]) => countOf(object, name) < wanted) ?? [];
  return label === undefined ? undefined : inProgress(`${label}: ${countOf(object, field)}/${wanted}`);
}

function surplus(object: Observed, wanted: number): Progress | undefined {
  const extra = countOf(object, 'replicas') - wanted;
  return extra > 0 ? inProgress(`Pending termination: ${extra}`) : undefined;
}

function progressOfKind(object: Observed): Progress | undefined {
  const { kind, spec, status } = object;
  const wanted = spec?.replicas ?? 1;
  switch (kind) {
    case 'Deployment': {
      const reason = conditionOf(object, 'Progressing')?.reason;
      if (reason === 'ProgressDeadlineExceeded') return failed('Progress deadline exceeded');
      return (
        lacking(object, wanted, { Replicas: 'replicas', Updated: 'updatedReplicas' }) ??
        surplus(object, wanted) ??
        lacking(object, wanted, { Available: 'availableReplicas', Ready: 'readyReplicas' }) ??
        (reason === 'NewReplicaSetAvailable' ? undefined : inProgress('ReplicaSet not Available'))
      );
    }
    case 'StatefulSet':
      if (spec?.updateStrategy?.type === 'OnDelete') return undefined;
      return (
        lacking(object, wanted, { Replicas: 'replicas', Ready: 'readyReplicas' }) ??
        surplus(object, wanted) ??
        lacking(object, wanted - (spec?.updateStrategy?.rollingUpdate?.partition ?? 0), { updated: 'updatedReplicas' })
      );
    case 'DaemonSet':
      if (status?.observedGeneration === undefined) return inProgress('DaemonSet status.observedGeneration not found');
      return lacking(object, countOf(object, 'desiredNumberScheduled'), {
        Current: 'currentNumberScheduled',
        Updated: 'updatedNumberScheduled',
        Available: 'numberAvailable',
        Ready: 'numberReady',
      });
    case 'ReplicaSet':
      return (
        lacking(object, wanted, { Available: 'availableReplicas', Ready: 'readyReplicas' }) ?? surplus(object, wanted)
      );
    case 'Pod': {
      const crashing =
        status?.containerStatuses?.filter(({ state }) => state?.waiting?.reason === 'CrashLoopBackOff') ?? [];
      if (status?.phase === 'Succeeded' || status?.phase === 'Failed' || holds(object, 'Ready')) return undefined;
      if (crashing.length > 0)
        return failed(`Containers in CrashLoop state: ${crashing.map(({ name }) => name).join()}`);
      return inProgress(
        status?.phase === 'Running' ? 'Pod is running but is not Ready' : 'Pod is in the Pending phase',
      );
    }
    case 'Job':
      return holds(object, 'Failed')
        ? jobProgress(object)
        : status?.startTime
          ? undefined
          : inProgress('Job not started');
    case 'PersistentVolumeClaim':
      return status?.phase === 'Bound' ? undefined : inProgress(`PVC is not Bound. phase: ${status?.phase}`);
    case 'CustomResourceDefinition':
      return holds(object, 'Established') ? undefined : inProgress('Install in progress');
    default: {
      const ready = conditionOf(object, 'Ready');
      return ready === undefined || ready.status === 'True' ? undefined : inProgress(ready.message ?? '');
    }
  }
}

function jobProgress(job: Observed): Progress {
  if (holds(job, 'Failed'))
    return failed(`Job Failed. failed: ${countOf(job, 'failed')}/${job.spec?.completions ?? 1}`);
  return holds(job, 'Complete') ? CURRENT : inProgress('Job in progress');
}

/** What to wait for: that objects are ready, that Jobs have completed too, that hooks have ended, or that objects are gone. */
export type Goal = 'ready' | 'jobs' | 'hooks' | 'gone';

function progressOf(object: Observed | undefined, goal: Goal): Progress {
  if (object === undefined) return goal === 'gone' ? CURRENT : { status: 'NotFound', message: 'Resource not found' };
  const { kind, metadata, status } = object;
  if (goal === 'gone' || metadata.deletionTimestamp)
    return { status: 'Terminating', message: 'Resource scheduled for deletion' };
  if (kind === 'Job' && goal !== 'ready') return jobProgress(object);
  if (goal === 'hooks') {
    if (kind !== 'Pod' || status?.phase === 'Succeeded') return CURRENT;
    return status?.phase === 'Failed' ? failed(`pod ${metadata.name} failed`) : inProgress('Pod in progress');
  }
  const seen = status?.observedGeneration ?? metadata.generation;
  if (seen !== metadata.generation)
    return inProgress(`${kind} generation is ${metadata.generation}, but latest observed generation is ${seen}`);
  return progressOfKind(object) ?? CURRENT;
}

/** Watches the objects until each has reached the goal or failed. Source: pkg/kube/statuswait.go of Helm */
export function* waitFor(helm: Helm, objects: readonly Placed[], goal: Goal): Run<void> {
  const deadline = helm.now() + (helm.flags.duration('timeout') || 300_000);
  const interruption = new HelmError('context canceled');
  const problems: string[] = [];
  let isLate = false;
  for (const one of objects.filter(({ name }) => name !== '')) {
    const settled = (object: KubernetesObject | undefined): Progress | undefined =>
      [progressOf(object, goal)].find(({ status }) => status === 'Current' || status === 'Failed');
    const seen: Progress | undefined = isLate
      ? undefined
      : yield* follow(helm.client, one, settled, deadline - helm.now(), interruption);
    isLate ||= seen === undefined;
    const { status, message } = seen ?? progressOf(yield* liveObject(helm, one), goal);
    const state = goal === 'gone' ? 'still exists' : 'not ready';
    if (status !== 'Current')
      problems.push(
        `resource ${one.resource.kind}/${one.namespace}/${one.name} ${state}. status: ${status}, message: ${message}`,
      );
  }
  if (problems.length > 0) fail([...problems, ...(isLate ? ['context deadline exceeded'] : [])].join('\n'));
}

export const rollsBack = ({ flags }: Helm): boolean => flags.isOn('rollback-on-failure') || flags.isOn('atomic');

export const waits = (helm: Helm): boolean =>
  /^(watcher|legacy|true)$/.test(helm.flags.text('wait')) || rollsBack(helm);

export function* waitIfAsked(helm: Helm, objects: readonly Placed[]): Run<void> {
  if (waits(helm)) yield* waitFor(helm, objects, helm.flags.isOn('wait-for-jobs') ? 'jobs' : 'ready');
}
