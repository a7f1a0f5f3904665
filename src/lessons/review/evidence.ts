/** Wrong fixes that delete the evidence: whatever fails, or whatever objects. What the solution removes too is not tried. */

import type { SimulatedCluster } from '../../engine/cluster.ts';
import type { Condition } from '../../model/steps/conditions.ts';
import type { Step } from '../../model/steps/steps.ts';
import { sh } from '../../model/text/shell-word.ts';
import { podsOf } from '../../runs/steps/counting.ts';
import { fieldAt, valuesAt } from '../../runs/steps/fields.ts';
import type { WrongWork } from '../format/calls.ts';
import type { Task } from '../format/lesson.ts';
import { changesIn, patchOf } from './changed-fields.ts';
import { causeLeftIn, firstToTellApart, podsIn, type Versions, versionsIn, workloadsConcerned } from './differences.ts';
import { podsOfWorkload, targetOf, type WrongWay } from './wrong-work.ts';

const wayOf = (what: WrongWork['what'], kept: Condition, ...attempts: (readonly Step[])[]): WrongWay => ({
  work: { what, right: kept.objects ?? '', wrong: '' },
  attempts,
  caughtBy: (solved, wrong) => firstToTellApart([kept], solved, wrong),
});

export const evidenceDeletedIn = (task: Task, before: SimulatedCluster, solved: SimulatedCluster): WrongWay[] => [
  ...workloadsConcerned(before, solved).flatMap((one) => [
    ...withoutFailingPods(one, before, solved),
    ...withoutSafeguards(one, before),
  ]),
  ...withoutRules(task, before, solved),
];

function withoutFailingPods(
  { object, old, which }: Versions,
  before: SimulatedCluster,
  solved: SimulatedCluster,
): WrongWay[] {
  const { pods, namespace } = podsOfWorkload(object);
  const [had = 0, has = 0] = [before, solved].map((one) => podsIn(one, object, 'ready').length);
  const deleted: WrongWay = {
    work: { what: 'pods-deleted', right: which.objects ?? '', wrong: '' },
    attempts: [[sh`kubectl delete ${targetOf({ objects: 'pods', namespace })} -l ${pods}`]],
    caughtBy: (_, wrong) => causeLeftIn(before, solved, wrong),
  };
  const ways = podsIn(before, object).length > 0 && causeLeftIn(before, solved, before) ? [deleted] : [];
  if (had === 0 || had >= has || fieldAt(old, 'spec.replicas') !== has) return ways;
  const kept = { ...which, where: { 'spec.replicas': { atLeast: has } } };
  return [...ways, wayOf('shrunk', kept, [sh`kubectl scale ${targetOf(which)} --replicas=${had}`])];
}

const OF_POD = ['initContainers', 'affinity', 'nodeSelector', 'topologySpreadConstraints', 'securityContext'];
const OF_CONTAINER = [
  'readinessProbe',
  'livenessProbe',
  'startupProbe',
  'resources',
  'securityContext',
  'volumeMounts',
];

/** The parts of a pod template that can hold a pod back. */
function withoutSafeguards({ object, old, which }: Versions, before: SimulatedCluster): WrongWay[] {
  const { pods, namespace } = podsOfWorkload(object);
  const where = { 'status.containerStatuses.*.restartCount': { above: 0 } };
  const changed = changesIn(object, old).map(({ keys }) => keys.join('.'));
  const hasRestarted = changed.length > 0 && podsOf(before, pods, { namespace, where }).length > 0;
  const isFailing = hasRestarted || podsIn(before, object, 'unready').length > 0;
  const containers = valuesAt(old, 'spec.template.spec.containers.*'.split('.'));
  return [...OF_POD, ...containers.flatMap((_, i) => OF_CONTAINER.map((name) => `containers.${i}.${name}`))]
    .map((name) => `spec.template.spec.${name}`)
    .filter((path) => [old, object].every((one) => Object.keys(fieldAt(one, path) ?? {}).length > 0))
    .filter((path) => isFailing || changed.some((one) => one.startsWith(path)))
    .map((path) =>
      wayOf('unprotected', { ...which, where: { [path]: { length: '1..' } } }, [
        patchOf(which, { keys: path.split('.') }, undefined),
      ]),
    );
}

const RULES = ['NetworkPolicy', 'ResourceQuota', 'LimitRange', 'PodDisruptionBudget', 'HorizontalPodAutoscaler'];
const ADMISSION = [
  'ValidatingWebhookConfiguration',
  'MutatingWebhookConfiguration',
  'MutatingAdmissionPolicyBinding',
  'ValidatingAdmissionPolicyBinding',
];
const ENFORCE = 'pod-security.kubernetes.io/enforce';

/** Policies, quotas, budgets and taints. They may also stand in the way of the solution's last step. */
function withoutRules({ solution }: Task, before: SimulatedCluster, solved: SimulatedCluster): WrongWay[] {
  const isWaiting = podsOf(before, 'all', { namespace: '*', are: 'unplaced' }).length > 0;
  const isPlacing = isWaiting || workloadsConcerned(before, solved).some(({ object }) => object.kind === 'DaemonSet');
  const without = (kept: Condition, command: string): WrongWay =>
    wayOf('unprotected', kept, [command], ...(solution.length > 1 ? [[command, ...solution.slice(-1)]] : []));
  return versionsIn(before, solved, [...RULES, ...ADMISSION, 'Namespace', 'Node']).flatMap(({ object, old, which }) => {
    const keptAt = (...keys: string[]): string[] =>
      valuesAt(old, keys).flatMap((value) => (valuesAt(object, keys).includes(value) ? String(value) : []));
    const { name } = object.metadata;
    if (object.kind === 'Namespace')
      return keptAt('metadata', 'labels', ENFORCE).map((level) =>
        without(
          { ...which, where: { [`metadata.labels.${ENFORCE}`]: level } },
          sh`kubectl label namespace ${name} ${ENFORCE}-`,
        ),
      );
    if (object.kind !== 'Node') return old ? without(which, sh`kubectl delete ${targetOf(which)}`) : [];
    // A controller puts the taints for a node's conditions back.
    return keptAt('spec', 'taints', '*', 'key')
      .filter((key) => isPlacing && !key.startsWith('node.kubernetes.io/'))
      .map((key) => without({ ...which, where: { 'spec.taints.*.key': key } }, sh`kubectl taint node ${name} ${key}-`));
  });
}
