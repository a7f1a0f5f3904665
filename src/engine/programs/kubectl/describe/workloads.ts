import type { Pod, PodSpec } from '../../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../../model/api/object.ts';
import { humanDuration } from '../../../api/kinds/age.ts';
import { timeOf } from '../../../api/time.ts';
import type { Run } from '../../laptop/program.ts';
import type { Kubectl } from '../kubectl.ts';
import { labelText } from '../print/table.ts';
import { at, listAt, numberAt } from './at.ts';
import { containers, resources } from './containers.ts';
import { podTemplate, selectorLine, spread, tolerations } from './pod-parts.ts';
import { controllerOf, type DescribeWriter, longTime, type Texts } from './sheet.ts';
import { volumes } from './volumes.ts';

type List = { readonly items: readonly KubernetesObject[] };

export function describePod(sheet: DescribeWriter, object: KubernetesObject): void {
  const pod = object as unknown as Pod;
  const { spec, status = {}, metadata } = pod;
  sheet.head(object);
  sheet.field('Priority', spec.priority);
  if (spec.priorityClassName) sheet.field('Priority Class Name', spec.priorityClassName);
  sheet.field('Runtime Class Name', at(pod, 'spec.runtimeClassName'));
  if (spec.serviceAccountName) sheet.field('Service Account', spec.serviceAccountName);
  sheet.fieldOr('Node', spec.nodeName && `${spec.nodeName}/${status.hostIP ?? ''}`);
  if (status.startTime) sheet.field('Start Time', longTime(status.startTime));
  sheet.marks(object.metadata);
  if (metadata?.deletionTimestamp && status.phase !== 'Failed' && status.phase !== 'Succeeded') {
    sheet.field('Status', `Terminating (lasts ${sheet.age(metadata.deletionTimestamp)})`);
    sheet.field('Termination Grace Period', `${metadata.deletionGracePeriodSeconds}s`);
  } else sheet.field('Status', status.phase ?? '');
  if (status.reason) sheet.field('Reason', status.reason);
  if (status.message) sheet.field('Message', status.message);
  sheet.field('SeccompProfile', spec.securityContext?.seccompProfile?.type);
  sheet.field('IP', status.podIP ?? '');
  const ips = status.podIPs ?? [];
  sheet.line(0, ips.length === 0 ? 'IPs:\t<none>' : 'IPs:');
  for (const { ip } of ips) sheet.field('IP', ip, 1);
  sheet.field('Controlled By', controllerOf(object));
  if (status.nominatedNodeName) sheet.field('NominatedNodeName', status.nominatedNodeName);
  if (spec.resources) sheet.line(0, 'Resources:');
  resources(sheet, spec.resources, 1);
  if (spec.initContainers?.length)
    containers(sheet, 'Init Containers', spec.initContainers, status.initContainerStatuses ?? [], pod);
  containers(sheet, 'Containers', spec.containers, status.containerStatuses ?? [], pod);
  const ephemeral = listAt<PodSpec['containers'][0]>(pod, 'spec.ephemeralContainers');
  if (ephemeral.length > 0)
    containers(sheet, 'Ephemeral Containers', ephemeral, listAt(pod, 'status.ephemeralContainerStatuses'), pod);
  if (spec.readinessGates?.length) sheet.line(0, 'Readiness Gates:\n  Type\tStatus');
  for (const { conditionType } of spec.readinessGates ?? []) {
    const condition = status.conditions?.find(({ type }) => type === conditionType);
    sheet.line(1, `${conditionType} \t${condition?.status ?? '<none>'} `);
  }
  if (status.conditions?.length) {
    sheet.line(0, 'Conditions:');
    sheet.line(1, 'Type\tStatus');
    for (const { type, status: is } of status.conditions) sheet.line(1, `${type} \t${is} `);
  }
  volumes(sheet, spec.volumes);
  sheet.field('QoS Class', status.qosClass ?? 'BestEffort');
  sheet.labels('Node-Selectors', spec.nodeSelector);
  tolerations(sheet, spec);
  spread(sheet, spec);
}

const templateOf = (object: KubernetesObject, path = 'spec.template') =>
  at<{ metadata?: object; spec: PodSpec }>(object, path) as { metadata?: object; spec: PodSpec };

function conditions(sheet: DescribeWriter, object: KubernetesObject): void {
  const list = listAt<{ type: string; status: string; reason?: string }>(object, 'status.conditions');
  if (list.length === 0) return;
  sheet.line(0, 'Conditions:');
  sheet.line(1, 'Type\tStatus\tReason');
  sheet.line(1, '----\t------\t------');
  for (const { type, status, reason = '' } of list) sheet.line(1, `${type} \t${status}\t${reason}`);
}

export function* describeDeployment(sheet: DescribeWriter, object: KubernetesObject, kubectl: Kubectl): Run<void> {
  const { metadata } = object;
  sheet.head(object);
  sheet.field('CreationTimestamp', longTime(metadata.creationTimestamp));
  sheet.marks(metadata);
  sheet.field('Selector', selectorLine(at(object, 'spec.selector')));
  const count = (field: string): number => numberAt(object, `status.${field}`);
  sheet.field(
    'Replicas',
    `${at(object, 'spec.replicas')} desired | ${count('updatedReplicas')} updated | ${count('replicas')} total | ${count('availableReplicas')} available | ${count('unavailableReplicas')} unavailable`,
  );
  sheet.field('StrategyType', at(object, 'spec.strategy.type'));
  sheet.field('MinReadySeconds', numberAt(object, 'spec.minReadySeconds'));
  const rolling = at<{ maxUnavailable?: unknown; maxSurge?: unknown }>(object, 'spec.strategy.rollingUpdate');
  if (rolling !== undefined)
    sheet.field('RollingUpdateStrategy', `${rolling.maxUnavailable} max unavailable, ${rolling.maxSurge} max surge`);
  podTemplate(sheet, templateOf(object));
  conditions(sheet, object);
  const labelSelector = selectorLine(at(object, 'spec.selector'));
  const path = `/apis/apps/v1/namespaces/${metadata.namespace}/replicasets`;
  const { items } = yield* kubectl.get<List>(path, { labelSelector });
  const own = items.filter((set) => set.metadata.ownerReferences?.some(({ uid }) => uid === metadata.uid));
  const revision = metadata.annotations?.[REVISION];
  const shown = (sets: readonly KubernetesObject[]): string =>
    sets
      .map(
        (set) =>
          `${set.metadata.name} (${numberAt(set, 'status.replicas')}/${at(set, 'spec.replicas')} replicas created)`,
      )
      .join(', ') || '<none>';
  if (own.length === 0) return;
  const isNew = (set: KubernetesObject): boolean => set.metadata.annotations?.[REVISION] === revision;
  sheet.field('OldReplicaSets', shown(own.filter((set) => !isNew(set))));
  sheet.field('NewReplicaSet', shown(own.filter(isNew)));
}

export const REVISION = 'deployment.kubernetes.io/revision';

/** ReplicaSets, StatefulSets and DaemonSets: each tells how its pods are. */
export function* describeSet(sheet: DescribeWriter, object: KubernetesObject, kubectl: Kubectl): Run<void> {
  const { kind, metadata } = object;
  const selector =
    kind === 'ReplicationController'
      ? labelText(at<Texts>(object, 'spec.selector'))
      : selectorLine(at(object, 'spec.selector'));
  sheet.head(object);
  if (kind === 'StatefulSet') sheet.field('CreationTimestamp', longTime(metadata.creationTimestamp));
  sheet.field('Selector', selector);
  if (kind === 'DaemonSet')
    sheet.field('Node-Selector', labelText(at<Texts>(object, 'spec.template.spec.nodeSelector')));
  sheet.marks(metadata);
  const count = (field: string): number => numberAt(object, `status.${field}`);
  if (kind.startsWith('Replica')) {
    sheet.field('Controlled By', controllerOf(object));
    sheet.field('Replicas', `${count('replicas')} current / ${at(object, 'spec.replicas')} desired`);
  } else if (kind === 'StatefulSet') {
    statefulSetFields(sheet, object, kubectl.has('KubectlDescribeStatefulSet'));
  } else {
    sheet.line(0, `Desired Number of Nodes Scheduled: ${count('desiredNumberScheduled')}`);
    sheet.line(0, `Current Number of Nodes Scheduled: ${count('currentNumberScheduled')}`);
    sheet.line(0, `Number of Nodes Scheduled with Up-to-date Pods: ${count('updatedNumberScheduled')}`);
    sheet.line(0, `Number of Nodes Scheduled with Available Pods: ${count('numberAvailable')}`);
    sheet.line(0, `Number of Nodes Misscheduled: ${count('numberMisscheduled')}`);
  }
  const { items } = yield* kubectl.get<List>(`/api/v1/namespaces/${metadata.namespace}/pods`, {
    labelSelector: selector,
  });
  const own = items.filter((pod) => pod.metadata.ownerReferences?.some(({ uid }) => uid === metadata.uid));
  const inPhase = (phase: string): number => own.filter((pod) => at(pod, 'status.phase') === phase).length;
  sheet.field(
    'Pods Status',
    `${inPhase('Running')} Running / ${inPhase('Pending')} Waiting / ${inPhase('Succeeded')} Succeeded / ${inPhase('Failed')} Failed`,
  );
  podTemplate(sheet, templateOf(object));
  if (kind.startsWith('Replica')) conditions(sheet, object);
  if (kind === 'StatefulSet') claimTemplates(sheet, listAt(object, 'spec.volumeClaimTemplates'));
}

function statefulSetFields(sheet: DescribeWriter, object: KubernetesObject, showsPolicies: boolean): void {
  if (showsPolicies) {
    sheet.field('Service Name', at(object, 'spec.serviceName') || undefined);
    sheet.field('Pod Management Policy', at(object, 'spec.podManagementPolicy'));
  }
  sheet.field('Replicas', `${at(object, 'spec.replicas')} desired | ${numberAt(object, 'status.replicas')} total`);
  sheet.field('Update Strategy', at(object, 'spec.updateStrategy.type'));
  sheet.field('Partition', at(object, 'spec.updateStrategy.rollingUpdate.partition'), 1);
  sheet.field('MaxUnavailable', at(object, 'spec.updateStrategy.rollingUpdate.maxUnavailable'), 1);
  const retention = at<Texts>(object, 'spec.persistentVolumeClaimRetentionPolicy');
  if (!showsPolicies || retention === undefined) return;
  sheet.line(0, 'Persistent Volume Claim Retention Policy:');
  sheet.field('WhenDeleted', retention.whenDeleted, 1);
  sheet.field('WhenScaled', retention.whenScaled, 1);
}

function claimTemplates(sheet: DescribeWriter, templates: readonly KubernetesObject[]): void {
  if (templates.length === 0) {
    sheet.line(0, 'Volume Claims:\t<none>');
    return;
  }
  sheet.line(0, 'Volume Claims:');
  for (const template of templates) {
    sheet.field('Name', template.metadata.name, 1);
    sheet.field('StorageClass', at(template, 'spec.storageClassName') ?? '', 1);
    sheet.labels('Labels', template.metadata.labels, '  ');
    sheet.annotations('  Annotations', template.metadata.annotations);
    sheet.field('Capacity', at(template, 'spec.resources.requests.storage') ?? '<default>', 1);
    sheet.field('Access Modes', `[${listAt<string>(template, 'spec.accessModes').join(' ')}]`, 1);
  }
}

export function describeJob(sheet: DescribeWriter, object: KubernetesObject): void {
  sheet.head(object);
  sheet.field('Selector', selectorLine(at(object, 'spec.selector')));
  sheet.marks(object.metadata);
  sheet.field('Controlled By', controllerOf(object));
  sheet.field('Parallelism', at(object, 'spec.parallelism'));
  sheet.fieldOr('Completions', at(object, 'spec.completions'), '<unset>');
  sheet.field('Completion Mode', at(object, 'spec.completionMode'));
  sheet.field('Suspend', at(object, 'spec.suspend'));
  sheet.field('Backoff Limit', at(object, 'spec.backoffLimit'));
  sheet.field('TTL Seconds After Finished', at(object, 'spec.ttlSecondsAfterFinished'));
  const start = at(object, 'status.startTime');
  const end = at(object, 'status.completionTime');
  if (start) sheet.field('Start Time', longTime(start));
  if (end) sheet.field('Completed At', longTime(end));
  if (start && end) sheet.field('Duration', humanDuration((timeOf(end) ?? 0) - (timeOf(start) ?? 0)));
  const deadline = at(object, 'spec.activeDeadlineSeconds');
  if (deadline !== undefined) sheet.field('Active Deadline Seconds', `${deadline}s`);
  const ready = at(object, 'status.ready');
  const active = `${numberAt(object, 'status.active')} Active${ready === undefined ? '' : ` (${ready} Ready)`}`;
  const ended = `${numberAt(object, 'status.succeeded')} Succeeded / ${numberAt(object, 'status.failed')} Failed`;
  sheet.field('Pods Statuses', `${active} / ${ended}`);
  if (at(object, 'spec.completionMode') === 'Indexed')
    sheet.fieldOr('Completed Indexes', at(object, 'status.completedIndexes'));
  podTemplate(sheet, templateOf(object));
}

export function describeCronJob(sheet: DescribeWriter, object: KubernetesObject, kubectl: Kubectl): void {
  sheet.head(object);
  sheet.marks(object.metadata);
  sheet.field('Schedule', at(object, 'spec.schedule'));
  sheet.field('Concurrency Policy', at(object, 'spec.concurrencyPolicy'));
  const suspend = at<boolean>(object, 'spec.suspend');
  sheet.field('Suspend', suspend === undefined ? '<unset>' : suspend ? 'True' : 'False');
  if (kubectl.has('KubectlDescribeMoreFields')) sheet.fieldOr('Time Zone', at(object, 'spec.timeZone'), '<unset>');
  sheet.fieldOr('Successful Job History Limit', at(object, 'spec.successfulJobsHistoryLimit'), '<unset>');
  sheet.fieldOr('Failed Job History Limit', at(object, 'spec.failedJobsHistoryLimit'), '<unset>');
  const deadline = at(object, 'spec.startingDeadlineSeconds');
  sheet.fieldOr('Starting Deadline Seconds', deadline && `${deadline}s`, '<unset>');
  const job = 'spec.jobTemplate.spec';
  const selector = at<object>(object, `${job}.selector`);
  sheet.fieldOr('Selector', selector && selectorLine(selector), '<unset>');
  sheet.fieldOr('Parallelism', at(object, `${job}.parallelism`), '<unset>');
  sheet.fieldOr('Completions', at(object, `${job}.completions`), '<unset>');
  const limit = at(object, `${job}.activeDeadlineSeconds`);
  if (limit !== undefined) sheet.field('Active Deadline Seconds', `${limit}s`);
  podTemplate(sheet, templateOf(object, `${job}.template`));
  const last = at(object, 'status.lastScheduleTime');
  sheet.fieldOr('Last Schedule Time', last && longTime(last), '<unset>');
  const active = listAt<{ name: string }>(object, 'status.active').map(({ name }) => name);
  sheet.fieldOr('Active Jobs', active.join(', '));
}
