/** Objects that have been deleted, and that a finalizer keeps. */
import type { CustomResourceDefinition, Pod } from '../../../model/api/generated/types.ts';
import type { KubernetesObject } from '../../../model/api/object.ts';
import { keyIn } from '../../../model/objects/keys.ts';
import { WORKLOAD_KINDS } from '../../../model/objects/kinds.ts';
import { claimKeyIn } from '../../../model/pods/why-pod-waits.ts';
import { timeOf } from '../../api/time.ts';
import { type Cause, nameOf, type Observation, titleOf } from './cause.ts';
import type { Examination } from './examination.ts';
import { patching } from './repairs.ts';

/** A controller that exists has removed its finalizer by then. */
const OVERDUE_MS = 30_000;
const KINDS = ['Namespace', 'Pod', 'Service', 'Ingress', 'ConfigMap', 'Secret', 'PersistentVolumeClaim'];
/** Kubernetes removes these itself, once something else has gone. */
const BUILT_IN = /^(foregroundDeletion|orphan)$|(^|\.)(kubernetes|k8s)\.io\//;

export function observeFinalizers(exam: Examination): Observation[] {
  const custom = exam.list<CustomResourceDefinition>('CustomResourceDefinition').map(({ spec }) => spec.names.kind);
  const isOverdue = ({ metadata: { finalizers, deletionTimestamp } }: KubernetesObject): boolean =>
    Boolean(finalizers?.length) && exam.kernel.now - (timeOf(deletionTimestamp) ?? exam.kernel.now) > OVERDUE_MS;
  return [...new Set([...KINDS, ...WORKLOAD_KINDS, ...custom])]
    .flatMap((kind) => exam.list(kind).filter(isOverdue))
    .flatMap((object): Observation | [] => {
      const cause = whyItStays(exam, object);
      return cause ? { harm: 'waits', cause } : [];
    });
}

function whyItStays(exam: Examination, object: KubernetesObject): Cause | undefined {
  const subject = keyIn(object);
  const { finalizers = [], namespace } = object.metadata;
  const finalizer = finalizers.find((name) => !BUILT_IN.test(name));
  if (finalizer !== undefined) {
    const others = finalizers.filter((name) => name !== finalizer);
    const repair = patching(object, 'merge', { metadata: { finalizers: others } });
    return { subject, fact: { say: 'finalizer-holds', object: titleOf(subject), finalizer }, repairs: [repair] };
  }
  if (object.kind !== 'PersistentVolumeClaim') return undefined;
  const user = exam
    .list<Pod>('Pod', namespace)
    .find((pod) => pod.spec.nodeName && pod.spec.volumes?.some((volume) => claimKeyIn(pod, volume) === subject));
  return user && { subject, fact: { say: 'claim-in-use', claim: nameOf(subject), pod: user.metadata.name } };
}
