import type { Container, Job, Pod, PodFailurePolicyRule, PodSpec } from '../../../../model/api/generated/types.ts';
import { controllerReference, isBeingDeleted, type KubernetesObject } from '../../../../model/api/object.ts';
import type { Call } from '../../../api/client/messages.ts';
import { pathOf } from '../../../api/client/writes.ts';
import { mapField } from '../../../api/share.ts';
import { timeOf } from '../../../api/time.ts';
import { stored } from '../object-calls.ts';

/** Keeps a pod in the API until its Job has counted it. */
const TRACKING = 'batch.kubernetes.io/job-tracking';
const INDEX = 'batch.kubernetes.io/job-completion-index';
const FAILURES = 'batch.kubernetes.io/job-index-failure-count';
const IGNORED = 'batch.kubernetes.io/job-index-ignored-failure-count';
const INDEX_ENV = {
  name: 'JOB_COMPLETION_INDEX',
  valueFrom: { fieldRef: { fieldPath: `metadata.labels['${INDEX}']` } },
};
/** Room for the five random characters of a name. */
const MAX_PREFIX = 58;

export const isTracked = ({ metadata }: KubernetesObject): boolean => metadata.finalizers?.includes(TRACKING) === true;
export const hasSucceeded = ({ status }: Pod): boolean => status?.phase === 'Succeeded';
export const uidOf = ({ metadata }: KubernetesObject): string => metadata.uid ?? '';

/** Takes the finalizer from a pod. */
export function releaseCall(pod: Pod): Call {
  const body = { metadata: { '$deleteFromPrimitiveList/finalizers': [TRACKING] } };
  return { method: 'PATCH', path: pathOf(pod), contentType: 'application/strategic-merge-patch+json', body };
}

/** A pod that is being deleted has failed already, unless the Job waits for its end. Source: pkg/controller/job/job_controller.go */
export function hasFailed(job: Job, pod: Pod): boolean {
  if (pod.status?.phase === 'Failed') return true;
  return job.spec.podReplacementPolicy !== 'Failed' && isBeingDeleted(pod) && !hasSucceeded(pod);
}

const numberAt = ({ metadata }: Pod, key: string, otherwise: number): number =>
  /^\d+$/.test(metadata.annotations?.[key] ?? '') ? Number(metadata.annotations?.[key]) : otherwise;

/** Its completion index; Infinity without one, which no Job asks for. */
export const indexOf = (pod: Pod): number => numberAt(pod, INDEX, Number.POSITIVE_INFINITY);

/** How often an index has failed, this failed pod included. Source: pkg/controller/job/indexed_job_utils.go */
export function failuresOfIndex(job: Job, pod: Pod): { counted: number; ignored: number } {
  const counts = isIgnored(job, pod) ? 0 : 1;
  return { counted: numberAt(pod, FAILURES, 0) + counts, ignored: numberAt(pod, IGNORED, 0) + 1 - counts };
}

/** When a pod ended, as well as its status says. Source: pkg/controller/job/backoff_utils.go (getFinishedTime) */
export function finishedAt({ metadata, status }: Pod): number {
  const ends = status?.containerStatuses?.map(({ state }) => timeOf(state?.terminated?.finishedAt)) ?? [];
  if (ends.length > 0 && ends.every((end) => end !== undefined)) return Math.max(...ends);
  const unready = status?.conditions?.find((condition) => condition.type === 'Ready' && condition.status === 'False');
  const marked =
    (timeOf(metadata.deletionTimestamp ?? metadata.creationTimestamp) ?? 0) -
    (metadata.deletionGracePeriodSeconds ?? 0) * 1000;
  return timeOf(unready?.lastTransitionTime) ?? marked;
}

export const isIgnored = (job: Job, pod: Pod): boolean => ruleFor(job, pod)?.action === 'Ignore';

/** The first rule of the failure policy that a failed pod meets. Source: pkg/controller/job/pod_failure_policy.go */
export function ruleFor(job: Job, pod: Pod): { action: string; message: string } | undefined {
  for (const [index, rule] of (job.spec.podFailurePolicy?.rules ?? []).entries()) {
    const met = howItMeets(rule, pod);
    if (met !== undefined)
      return { action: rule.action, message: `${met} matching ${rule.action} rule at index ${index}` };
  }
  return undefined;
}

function howItMeets(
  { onExitCodes, onPodConditions }: PodFailurePolicyRule,
  { metadata, status = {} }: Pod,
): string | undefined {
  const pod = `${metadata.namespace}/${metadata.name}`;
  if (onExitCodes === undefined) {
    const found = status.conditions?.find((has) =>
      onPodConditions?.some((wanted) => wanted.type === has.type && wanted.status === has.status),
    );
    return found && `Pod ${pod} has condition ${found.type}`;
  }
  for (const { name, state } of [...(status.containerStatuses ?? []), ...(status.initContainerStatuses ?? [])]) {
    const code = state?.terminated?.exitCode;
    if (!code || (onExitCodes.containerName ?? name) !== name) continue;
    if (onExitCodes.values.includes(code) === (onExitCodes.operator === 'In'))
      return `Container ${name} for pod ${pod} failed with exit code ${code}`;
  }
  return undefined;
}

/** A new pod of a Job; with an index, in the place of the pod that failed at it last. */
export function newPod(job: Job, index?: number, replaced?: Pod): object {
  const { name } = job.metadata;
  const { labels, annotations, finalizers = [] } = job.spec.template.metadata ?? {};
  const spec = job.spec.template.spec as PodSpec;
  const metadata = stored({
    generateName: `${name}-`,
    labels,
    annotations,
    finalizers: [...new Set([...finalizers, TRACKING])],
    ownerReferences: [controllerReference(job)],
  });
  if (index === undefined) return { apiVersion: 'v1', kind: 'Pod', metadata, spec };
  const { counted = 0, ignored = 0 } = replaced ? failuresOfIndex(job, replaced) : {};
  const failures = job.spec.backoffLimitPerIndex !== undefined && {
    [FAILURES]: String(counted),
    ...(ignored > 0 && { [IGNORED]: String(ignored) }),
  };
  const suffix = `-${index}-`;
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      ...metadata,
      generateName: name.slice(0, MAX_PREFIX - suffix.length) + suffix,
      labels: { ...labels, [INDEX]: String(index) },
      annotations: { ...annotations, [INDEX]: String(index), ...failures },
    },
    spec: mapField(
      { ...spec, hostname: `${name}-${index}`, containers: withIndexEnv(spec.containers) },
      'initContainers',
      withIndexEnv,
    ),
  };
}

function withIndexEnv(containers: Container[]): Container[] {
  return containers.map((one) =>
    one.env?.some(({ name }) => name === INDEX_ENV.name) ? one : { ...one, env: [...(one.env ?? []), INDEX_ENV] },
  );
}
