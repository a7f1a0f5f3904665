/** Changes that may remove a cause. None is offered before it has worked in a copy of the cluster. */
import type { ControllerRevision, Node, ReplicaSet, Taint } from '../../../model/api/generated/types.ts';
import { goYaml } from '../../../model/api/go-yaml.ts';
import type { KubernetesObject, ObjectRef } from '../../../model/api/object.ts';
import type { Labels } from '../../../model/api/selectors.ts';
import { patchLine, targetOf } from '../../../model/protocol/command-line.ts';
import type { Repair } from '../../../model/protocol/diagnosis.ts';
import { sh } from '../../../model/text/shell-word.ts';
import { toRFC3339 } from '../../api/time.ts';
import { labelsText } from './cause.ts';
import type { Examination } from './examination.ts';

type PatchType = 'merge' | 'strategic' | 'json';

const refOf = ({ apiVersion, kind, metadata: { namespace, name } }: KubernetesObject): ObjectRef => ({
  apiVersion,
  kind,
  ...(namespace && { namespace }),
  name,
});

export function patching(object: KubernetesObject, type: PatchType, patch: object, given?: string): Repair {
  const command = given ?? patchLine(refOf(object), type, patch);
  return { command, acts: [{ act: 'patch', ref: refOf(object), type, patch, line: command }] };
}

/** Only these kinds replace their pods when their template changes. */
const hasRollouts = ({ kind }: KubernetesObject): boolean => /^(Deployment|StatefulSet|DaemonSet)$/.test(kind);

export const changingPods = (workload: KubernetesObject, spec: object): Repair[] =>
  hasRollouts(workload) ? [patching(workload, 'strategic', { spec: { template: { spec } } })] : [];

export function restarting(workload: KubernetesObject, now: number): Repair[] {
  const metadata = { annotations: { 'kubectl.kubernetes.io/restartedAt': toRFC3339(now) } };
  const command = sh`kubectl rollout restart ${targetOf(refOf(workload))}`;
  return hasRollouts(workload) ? [patching(workload, 'strategic', { spec: { template: { metadata } } }, command)] : [];
}

export const scaling = (workload: KubernetesObject, replicas: number): Repair => ({
  command: sh`kubectl scale ${targetOf(refOf(workload))} --replicas=${replicas}`,
  acts: [{ act: 'scale', ref: refOf(workload), replicas }],
});

export const resuming = (deployment: KubernetesObject): Repair =>
  patching(deployment, 'merge', { spec: { paused: null } }, sh`kubectl rollout resume ${targetOf(refOf(deployment))}`);

export function selecting(service: KubernetesObject, labels: Labels): Repair {
  const change = [{ op: 'replace', path: '/spec/selector', value: labels }];
  return patching(service, 'json', change, sh`kubectl set selector ${targetOf(refOf(service))} ${labelsText(labels)}`);
}

export const deleting = (object: KubernetesObject): Repair => ({
  command: sh`kubectl delete ${targetOf(refOf(object))}`,
  acts: [{ act: 'delete', ref: refOf(object) }],
});

/** A whole manifest is too long for a command line. */
export const creating = (manifest: object): Repair => ({ acts: [{ act: 'apply', text: goYaml(manifest) }] });

export const uncordoning = ({ metadata: { name } }: Node): Repair => ({
  command: sh`kubectl uncordon ${name}`,
  acts: [{ act: 'cordon', node: name, unschedulable: false }],
});

export function untainting(node: Node, { key, effect }: Taint): Repair {
  const taints = node.spec.taints?.filter((one) => one.key !== key || one.effect !== effect);
  return patching(node, 'merge', { spec: { taints } }, sh`kubectl taint node ${node.metadata.name} ${key}:${effect}-`);
}

export const inTurn = (repairs: readonly Repair[]): Repair => ({
  ...(repairs.every(({ command }) => command) && { command: repairs.map(({ command }) => command).join(' && ') }),
  ...(repairs[0]?.isRollback && { isRollback: true }),
  acts: repairs.flatMap(({ acts }) => acts),
});

const revisionOf = ({ metadata }: KubernetesObject): number =>
  Number(metadata.annotations?.['deployment.kubernetes.io/revision']);

export const replicaSetsOf = (exam: Examination, deployment: KubernetesObject): ReplicaSet[] =>
  exam.ownedBy<ReplicaSet>(deployment, 'ReplicaSet').toSorted((a, b) => revisionOf(b) - revisionOf(a));

/** What `kubectl rollout undo` does, if there is an earlier revision. */
export function rollingBack(exam: Examination, workload: KubernetesObject): Repair[] {
  const command = sh`kubectl rollout undo ${targetOf(refOf(workload))}`;
  const by = (type: PatchType, patch: object): Repair[] => [
    { ...patching(workload, type, patch, command), isRollback: true },
  ];
  if (workload.kind !== 'Deployment') {
    const revisions = exam.ownedBy<ControllerRevision>(workload, 'ControllerRevision');
    const [, before] = revisions.toSorted((a, b) => b.revision - a.revision);
    return before?.data ? by('strategic', before.data as object) : [];
  }
  const template = replicaSetsOf(exam, workload)[1]?.spec.template;
  if (template === undefined) return [];
  const { 'pod-template-hash': _hash, ...labels } = template.metadata?.labels ?? {};
  const value = { ...template, metadata: { ...template.metadata, labels } };
  return by('json', [{ op: 'replace', path: '/spec/template', value }]);
}
