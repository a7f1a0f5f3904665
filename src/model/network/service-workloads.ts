import type { DaemonSet, Deployment, Job, Pod, Service } from '../api/generated/types.ts';
import { controllerOf, type KubernetesObject } from '../api/object.ts';
import { endOf } from '../api/workload-status.ts';
import { WORKLOAD_KINDS } from '../objects/kinds.ts';
import type { ObjectStore } from '../objects/object-store.ts';
import { labelsLeftToApp } from './selected-workloads.ts';

/** Not so a workload without replicas, a DaemonSet that fits no node, and whatever is suspended or has ended. */
export function isMeantToRun(object: KubernetesObject): boolean {
  const { desiredNumberScheduled, observedGeneration } = (object as DaemonSet).status ?? {};
  if (desiredNumberScheduled === 0 && observedGeneration) return false;
  if (object.kind.endsWith('Job')) return !(object as Job).spec.suspend && !endOf(object as Job);
  return (object as Deployment).spec?.replicas !== 0 && !/Succeeded|Failed/.test((object as Pod).status?.phase ?? '');
}

/** The workloads whose pods a Service selects, or else those pods themselves. */
export function workloadsBehind(store: ObjectStore, service: Service): KubernetesObject[] {
  const among = (kinds: readonly string[]): KubernetesObject[] =>
    kinds
      .flatMap((kind) => store.list(kind, service.metadata.namespace))
      .filter((one) => isMeantToRun(one) && labelsLeftToApp(service, one)?.length === 0);
  const workloads = among(WORKLOAD_KINDS);
  return workloads.length > 0 ? workloads : among(['Pod']);
}

/** The workloads whose present pods it selects, also by labels that are in no template, such as `pod-template-hash`. */
export function ownersOfSelectedPods(store: ObjectStore, service: Service): KubernetesObject[] {
  const { namespace = '' } = service.metadata;
  const ownerOf = (object: KubernetesObject): KubernetesObject => {
    const { kind = '', name = '' } = controllerOf(object) ?? {};
    return (WORKLOAD_KINDS.includes(kind) && store.get(kind, namespace, name)) || object;
  };
  const pods = service.spec.selector ? store.list('Pod', namespace) : [];
  const selected = pods.filter((pod) => isMeantToRun(pod) && labelsLeftToApp(service, pod));
  return [...new Set(selected.map((pod) => ownerOf(ownerOf(pod))))];
}

/** Whether a Service selects pods, and none of them runs or is meant to. */
export const isIdle = (store: ObjectStore, service: Service): boolean =>
  Object.keys(service.spec.selector ?? {}).length > 0 &&
  service.spec.type !== 'ExternalName' &&
  workloadsBehind(store, service).length === 0;
